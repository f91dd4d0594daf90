"""BM25 ranking of knowledge passages in SQL."""

from collections.abc import Mapping, Sequence
from typing import Final

from commerce_agent.application.ports.knowledge_index import (
    LexicalMatches,
    PassageKey,
    StoredPassage,
)
from commerce_agent.domain.services.knowledge.terms import QueryWord
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.driver.prepared import Prepared
from shared.persistence.unit_of_work import Transaction

# BM25 with k1 = 0.6 and b = 0.6. A query word counts once, by its best term.
# OFFSET 0 keeps one index lookup per term, whatever the table's statistics say.
_MATCH: Final = Prepared(
    """
    WITH corpus AS MATERIALIZED (
        SELECT count(*)::float8 AS passages, greatest(avg(length), 1)::float8 AS length
        FROM knowledge_passages WHERE tenant_id = :tenant
    ), matches AS MATERIALIZED (
        SELECT q.word, t.entry_id, t.position,
               max(q.weight * t.count * 1.6::float8 / (t.count + 0.24::float8
                   + 0.36::float8 * t.length / (SELECT length FROM corpus))) AS score
        FROM unnest(CAST(:words AS int[]), CAST(:terms AS text[]), CAST(:weights AS float8[]))
             AS q(word, term, weight),
             LATERAL (SELECT entry_id, position, count, length FROM knowledge_terms
                      WHERE tenant_id = :tenant AND term = q.term OFFSET 0) AS t
        GROUP BY q.word, t.entry_id, t.position
    ), words AS MATERIALIZED (
        SELECT word, count(*) AS frequency,
               ln(1 + ((SELECT passages FROM corpus) - count(*) + 0.5) / (count(*) + 0.5)) AS idf
        FROM matches GROUP BY word
    )
    SELECT entry_id, position, sum(score * idf) AS score, (SELECT passages FROM corpus) AS passages,
           (SELECT array_agg(ARRAY[word, frequency]) FROM words) AS frequencies
    FROM matches JOIN words USING (word)
    GROUP BY entry_id, position ORDER BY 3 DESC, entry_id DESC, position LIMIT :limit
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
            rows = await _MATCH.fetch(tx.connection, values)
        return LexicalMatches(
            scores={(row["entry_id"], row["position"]): row["score"] for row in rows},
            frequencies=dict(rows[0]["frequencies"]) if rows else {},
            passages=int(rows[0]["passages"]) if rows else 0,
        )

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
