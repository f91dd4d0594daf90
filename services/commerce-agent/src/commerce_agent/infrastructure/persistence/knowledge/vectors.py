"""Embeddings in PostgreSQL, compared with pgvector.

Vectors are stored as ``real[]`` and cast to ``vector`` in the query. The schema and backups are
then the same with and without the extension, and for models of any dimension.

A search has two stages, as in pgvector's binary quantization: the Hamming distance of the signs
picks candidates from the index alone, and the exact cosine distance ranks them.
"""

import math
import time
from collections.abc import Mapping, Sequence
from typing import Final

from commerce_agent.application.ports.knowledge import Corpus, PassageKey, PendingText, Vector
from commerce_agent.application.tasks import embed_task
from shared.kernel.ids import TenantId
from shared.persistence.database import Database, connection
from shared.persistence.driver.prepared import Prepared
from shared.persistence.provisioning import HAS_PGVECTOR
from shared.persistence.unit_of_work import Transaction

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
