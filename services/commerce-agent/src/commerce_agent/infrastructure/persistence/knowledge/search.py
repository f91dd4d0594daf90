"""Search of knowledge passages in SQL: BM25 ranking, and embeddings compared with pgvector.

Vectors are stored as ``real[]`` and cast to ``vector`` in the query. The schema and backups are
then the same with and without the extension, and for models of any dimension.

A search has two stages, as in pgvector's binary quantization: the Hamming distance of the signs
picks candidates from the index alone, and the exact cosine distance ranks them.
"""

import math
import time
from collections.abc import Mapping, Sequence
from typing import Final

from commerce_agent.application.ports.knowledge import (
    Corpus,
    LexicalMatches,
    PassageKey,
    PendingText,
    StoredPassage,
    Vector,
)
from commerce_agent.application.tasks import embed_task
from commerce_agent.domain.services.knowledge.terms import QueryWord
from shared.kernel.ids import TenantId
from shared.persistence.database import Database, connection
from shared.persistence.driver.prepared import Prepared
from shared.persistence.mapping import from_row
from shared.persistence.provisioning import HAS_PGVECTOR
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
    SELECT k.entry_id, k.position, e.*, p.text
    FROM unnest(CAST(:entries AS uuid[]), CAST(:positions AS int[])) AS k(entry_id, position),
         LATERAL (SELECT text FROM knowledge_passages WHERE tenant_id = :tenant
                  AND entry_id = k.entry_id AND position = k.position OFFSET 0) AS p,
         LATERAL (SELECT title, source, image, is_correction, wordings FROM knowledge_entries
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
        return {(row["entry_id"], row["position"]): from_row(StoredPassage, row) for row in rows}


CANDIDATES: Final = 100
_RECHECK_SECONDS: Final = 60.0

_HAS_PGVECTOR: Final = Prepared(HAS_PGVECTOR)
# A full join can only be hashed or merged, so stale statistics cannot make it quadratic.
_PENDING: Final = Prepared(
    """
    WITH texts AS MATERIALIZED (
        SELECT 'knowledge' AS corpus, p.entry_id AS source_id, p.position, concat_ws(E'\\n', (
            SELECT title FROM knowledge_entries WHERE tenant_id = :tenant AND id = p.entry_id
        ), p.text) AS text
        FROM knowledge_passages p WHERE p.tenant_id = :tenant
        UNION ALL
        SELECT 'products', id, 0, left(concat_ws(E'\\n', name, category, description), 1000)
        FROM products WHERE tenant_id = :tenant AND active
    ), stored AS MATERIALIZED (
        SELECT corpus, source_id, position, digest FROM embeddings WHERE tenant_id = :tenant
    ), different AS MATERIALIZED (
        SELECT corpus, source_id, position, digest, text
        FROM (SELECT *, md5(:model || text) AS digest FROM texts) AS current
        FULL JOIN stored USING (corpus, source_id, position, digest)
        WHERE text IS NULL OR stored.digest IS NULL
    ), outdated AS (
        DELETE FROM embeddings WHERE tenant_id = :tenant AND (
            (corpus, source_id, position) IN (
                SELECT corpus, source_id, position FROM different WHERE text IS NULL)) IS TRUE
    )
    SELECT * FROM different WHERE text IS NOT NULL LIMIT :limit
    """
)
_INSERT: Final = Prepared(
    """
    INSERT INTO embeddings (tenant_id, corpus, source_id, position, digest, model, signs, vector)
    VALUES (:tenant, :corpus, :source, :position, :digest, :model,
            CAST(CAST(:signs AS text) AS varbit), :vector)
    ON CONFLICT DO NOTHING
    """
)
_NEAREST: Final = Prepared(
    """
    WITH query AS MATERIALIZED (
        SELECT CAST(CAST(:signs AS text) AS varbit) AS signs,
               CAST(CAST(:vector AS real[]) AS vector) AS vector
    ), candidates AS (
        (SELECT source_id, position FROM embeddings
         WHERE tenant_id = :tenant AND corpus = :corpus AND model = :model
           AND length(signs) = :dimensions
         ORDER BY bit_count(signs # (SELECT signs FROM query)) LIMIT :candidates)
        UNION SELECT * FROM unnest(CAST(:sources AS uuid[]), CAST(:positions AS int[]))
    )
    SELECT c.source_id, c.position, 1 - e.distance AS similarity
    FROM candidates c, LATERAL (
        SELECT CAST(vector AS vector) <=> (SELECT vector FROM query) AS distance FROM embeddings
        WHERE tenant_id = :tenant AND corpus = :corpus AND source_id = c.source_id
          AND position = c.position AND model = :model AND length(signs) = :dimensions OFFSET 0
    ) AS e
    """
)


class SqlVectorStore:
    """SQL implementation of `VectorStore`."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self._is_available = False
        self._recheck_at = 0.0

    async def is_available(self) -> bool:
        if time.monotonic() >= self._recheck_at:
            async with connection(self._database.engine) as opened:
                [(self._is_available,)] = await _HAS_PGVECTOR.fetch(opened, {})
            self._recheck_at = time.monotonic() + _RECHECK_SECONDS
        return self._is_available

    async def request_update(self, tenant_id: TenantId) -> None:
        async with Transaction(self._database, tenant_id) as tx:
            await tx.enqueue(embed_task())
            await tx.commit()

    async def pending(self, tenant_id: TenantId, model: str, *, limit: int) -> list[PendingText]:
        async with Transaction(self._database, tenant_id) as tx:
            values = {"tenant": tenant_id, "model": model, "limit": limit}
            rows = await _PENDING.fetch(tx.connection, values)
            await tx.commit()
        return [
            PendingText(corpus=Corpus(corpus), key=(source, position), text=text, digest=digest)
            for corpus, source, position, digest, text in rows
        ]

    async def put(
        self, tenant_id: TenantId, model: str, vectors: Mapping[PendingText, Vector]
    ) -> None:
        async with Transaction(self._database, tenant_id) as tx:
            for text, vector in vectors.items():
                row = {
                    "tenant": tenant_id,
                    "corpus": text.corpus.value,
                    "source": text.key[0],
                    "position": text.key[1],
                    "digest": text.digest,
                    "model": model,
                }
                await _INSERT.fetch(tx.connection, row | _vector_values(vector))
            await tx.commit()

    async def nearest(
        self,
        tenant_id: TenantId,
        corpus: Corpus,
        model: str,
        query: Vector,
        *,
        also: Sequence[PassageKey],
    ) -> dict[PassageKey, float]:
        values = {
            "tenant": tenant_id,
            "corpus": corpus.value,
            "model": model,
            "dimensions": len(query),
            "candidates": CANDIDATES,
            "sources": [source for source, _ in also],
            "positions": [position for _, position in also],
        }
        async with Transaction(self._database, tenant_id) as tx:
            rows = await _NEAREST.fetch(tx.connection, values | _vector_values(query))
        # a zero vector has no direction, and its distance is NaN
        return {(source, at): score for source, at, score in rows if not math.isnan(score)}


def _vector_values(vector: Vector) -> dict[str, object]:
    return {"vector": vector, "signs": "".join("1" if value > 0 else "0" for value in vector)}
