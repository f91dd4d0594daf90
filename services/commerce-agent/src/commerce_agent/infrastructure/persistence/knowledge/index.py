"""BM25 ranking of knowledge passages in SQL."""

import time
from collections.abc import Mapping, Sequence
from typing import Final

from commerce_agent.application.ports.knowledge import LexicalMatches, PassageKey, StoredPassage
from commerce_agent.domain.services.knowledge.terms import QueryWord
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.driver.prepared import Prepared
from shared.persistence.unit_of_work import Transaction

_MIN_CACHED_PASSAGES: Final = 1000
_STATISTICS_TTL_SECONDS: Final = 60.0
_STATISTICS: Final = Prepared(
    "SELECT count(*), greatest(avg(length), 1)::float8 FROM knowledge_passages"
    " WHERE tenant_id = :tenant"
)
# BM25 with k1 = 0.6 and b = 0.6. A query word counts once, by its best term.
# OFFSET 0 keeps one index lookup per term, whatever the table's statistics say.
_MATCH: Final = Prepared(
    """
    WITH words AS (
        SELECT word, array_agg(term) AS terms, array_agg(weight) AS weights,
               max((SELECT count(*) FROM knowledge_terms
                    WHERE tenant_id = :tenant AND term = q.term)) AS frequency
        FROM unnest(CAST(:words AS int[]), CAST(:terms AS text[]), CAST(:weights AS float8[]))
             AS q(word, term, weight)
        GROUP BY word
    )
    SELECT entry_id, position, bit_or(1 << words.word) AS matched,
           sum(m.score * ln(greatest(CAST(:passages AS int) + 1, m.matches + 1)
                            / (m.matches + 0.5::float8))) AS score,
           (SELECT array_agg(ARRAY[word, frequency]) FROM words WHERE frequency > 0) AS frequencies
    FROM words, LATERAL (
        SELECT entry_id, position, count(*) OVER () AS matches,
               max(q.weight * t.count * 1.6::float8 / (t.count + 0.24::float8
                   + 0.36::float8 * t.length / CAST(:length AS float8))) AS score
        FROM unnest(words.terms, words.weights) AS q(term, weight),
             LATERAL (SELECT entry_id, position, count, length FROM knowledge_terms
                      WHERE tenant_id = :tenant AND term = q.term OFFSET 0) AS t
        GROUP BY entry_id, position
    ) AS m
    GROUP BY entry_id, position ORDER BY 4 DESC, entry_id DESC, position LIMIT :limit
    """
)
_PASSAGES: Final = Prepared(
    """
    SELECT k.entry_id, k.position, e.title, e.source, p.text
    FROM unnest(CAST(:entries AS uuid[]), CAST(:positions AS int[])) AS k(entry_id, position),
         LATERAL (SELECT text FROM knowledge_passages WHERE tenant_id = :tenant
                  AND entry_id = k.entry_id AND position = k.position OFFSET 0) AS p,
         LATERAL (SELECT title, source FROM knowledge_entries
                  WHERE tenant_id = :tenant AND id = k.entry_id OFFSET 0) AS e
    """
)


class SqlKnowledgeIndex:
    """SQL implementation of `KnowledgeIndex`."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self._statistics: dict[TenantId, tuple[float, int, float]] = {}

    async def match(
        self, tenant_id: TenantId, words: Sequence[QueryWord], *, limit: int
    ) -> LexicalMatches:
        values = {
            "tenant": tenant_id,
            "words": [index for index, word in enumerate(words) for _ in word.terms],
            "terms": [term for word in words for term in word.terms],
            "weights": [weight for word in words for weight in word.terms.values()],
            "limit": limit,
        }
        async with Transaction(self._database, tenant_id) as tx:
            passages, length = await self._statistics_of(tx)
            corpus = {"passages": passages, "length": length}
            rows = await _MATCH.fetch(tx.connection, values | corpus)
        return LexicalMatches(
            scores={(row["entry_id"], row["position"]): row["score"] for row in rows},
            matched={
                (row["entry_id"], row["position"]): frozenset(
                    word.text for index, word in enumerate(words) if row["matched"] >> index & 1
                )
                for row in rows
            },
            frequencies=dict(rows[0]["frequencies"]) if rows else {},
            passages=passages,
        )

    async def _statistics_of(self, tx: Transaction) -> tuple[int, float]:
        """Return the passages' number and mean length. In a large shop they change slowly."""
        expires, passages, length = self._statistics.get(tx.tenant_id, (0.0, 0, 1.0))
        if time.monotonic() >= expires:
            [(passages, length)] = await _STATISTICS.fetch(tx.connection, {"tenant": tx.tenant_id})
            if passages >= _MIN_CACHED_PASSAGES:
                expires = time.monotonic() + _STATISTICS_TTL_SECONDS
                self._statistics[tx.tenant_id] = (expires, passages, length)
        return passages, length

    async def passages(
        self, tenant_id: TenantId, keys: Sequence[PassageKey]
    ) -> Mapping[PassageKey, StoredPassage]:
        if not keys:
            return {}
        entries, positions = zip(*keys, strict=True)
        values = {"tenant": tenant_id, "entries": entries, "positions": positions}
        async with Transaction(self._database, tenant_id) as tx:
            rows = await _PASSAGES.fetch(tx.connection, values)
        return {
            (row["entry_id"], row["position"]): StoredPassage(
                title=row["title"], source=row["source"], text=row["text"]
            )
            for row in rows
        }
