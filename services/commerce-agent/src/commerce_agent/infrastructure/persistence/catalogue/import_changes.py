"""SQL storage for what the last catalogue import changed."""

from collections.abc import Mapping, Sequence
from uuid import UUID

from sqlalchemy import (
    Column,
    Text,
    Uuid,
    select,
    text,
)
from sqlalchemy.dialects.postgresql import JSONB, insert

from commerce_agent.application.ports.imports.import_changes import LastImport
from commerce_agent.domain.services.imports.changes import ProductChange
from commerce_agent.domain.services.imports.exported_stock import StockMove
from commerce_agent.domain.services.imports.updates import Answer
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from commerce_agent.infrastructure.persistence.base.bulk import insert_many
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.orders.tables import MOVEMENT
from shared.kernel.ids import new_id
from shared.persistence.metadata import tenant_table, timestamp_column

import_changes = tenant_table(
    "import_changes",
    Column("import_id", Uuid, primary_key=True),
    Column("product_id", Uuid, primary_key=True),
    Column("id", Uuid, primary_key=True),
    Column("name", Text, nullable=False),
    Column("before", JSONB, nullable=False),
    Column("after", JSONB, nullable=False),
    timestamp_column("created_at", now=True),
)
"""One row for each product that a batch of an import changed. It outlives a deleted product."""

import_answers = tenant_table(
    "import_answers",
    Column("question", Text, primary_key=True),
    Column("answer", Text, nullable=False),
    Column("import_id", Uuid, nullable=False),
)
"""The owner's stored answers about the notes and names on her lists."""

_LAST = text("""
    SELECT import_id, max(created_at), count(DISTINCT product_id) FROM import_changes
    WHERE tenant_id = :tenant GROUP BY import_id ORDER BY 2 DESC LIMIT 1
""")
_FORGET = text("""
    DELETE FROM import_changes WHERE tenant_id = :tenant AND import_id IN (
        SELECT import_id FROM import_changes WHERE tenant_id = :tenant AND import_id <> :import_id
        GROUP BY import_id HAVING NOT :only_earlier OR max(created_at) < (
            SELECT min(created_at) FROM import_changes
            WHERE tenant_id = :tenant AND import_id = :import_id))
""")
_PRODUCTS = text("""
    SELECT DISTINCT product_id FROM import_changes
    WHERE tenant_id = :tenant AND import_id = :import_id ORDER BY product_id LIMIT :limit
""")
_COUNTED = text("""
    SELECT v.id FROM import_changes c
    JOIN variants v ON v.tenant_id = c.tenant_id AND v.product_id = c.product_id
    WHERE c.tenant_id = :tenant AND c.import_id = :import_id AND c.product_id = ANY(:ids)
      AND c.after -> CAST(v.id AS text) ? 'on_hand'
      AND EXISTS (
        SELECT FROM stock_movements m WHERE m.tenant_id = :tenant AND m.variant_id = v.id
          AND m.kind = 'counted' AND m.created_at > c.created_at)
""")
_TAKE = text("""
    WITH taken AS (
        DELETE FROM import_changes
        WHERE tenant_id = :tenant AND import_id = :import_id AND product_id = ANY(:ids) RETURNING *)
    SELECT product_id, name, before, after FROM taken ORDER BY created_at
""").columns(before=JSONB, after=JSONB)


class SqlImportChanges(TenantStore):
    """SQL implementation of `ImportChanges`."""

    async def add(self, import_id: UUID, changes: Sequence[ProductChange]) -> None:
        key = {"tenant_id": self._tenant_id, "import_id": import_id}
        rows = [
            key
            | {"id": new_id(), "product_id": each.product_id, "name": each.name}
            | {"before": each.before, "after": each.after}
            for each in changes
        ]
        await insert_many(self._connection, import_changes, rows)

    async def answers(self) -> dict[str, Answer]:
        query = select(import_answers).filter_by(tenant_id=self._tenant_id)
        return {row.question: Answer(row.answer) for row in await self._connection.execute(query)}

    async def add_answers(self, import_id: UUID, answers: Mapping[str, Answer]) -> None:
        key = {"tenant_id": self._tenant_id, "import_id": import_id}
        rows = [key | {"question": asked, "answer": answer} for asked, answer in answers.items()]
        statement = insert(import_answers)
        upsert = statement.on_conflict_do_update(
            index_elements=["tenant_id", "question"],
            set_={"answer": statement.excluded.answer, "import_id": statement.excluded.import_id},
        )
        if rows:
            await self._connection.execute(upsert, rows)

    async def forget_answers(self, import_id: UUID) -> None:
        await self._delete_rows(import_answers, import_id=import_id)

    async def last(self) -> LastImport | None:
        row = (await self._run(_LAST)).one_or_none()
        return None if row is None else LastImport(*row)

    async def forget_others(self, import_id: UUID, *, only_earlier: bool) -> None:
        await self._run(_FORGET, import_id=import_id, only_earlier=only_earlier)

    async def products(self, import_id: UUID, limit: int) -> Sequence[ProductId]:
        return (await self._run(_PRODUCTS, import_id=import_id, limit=limit)).scalars().all()

    async def counted_since(self, import_id: UUID, ids: Sequence[ProductId]) -> set[VariantId]:
        return set((await self._run(_COUNTED, import_id=import_id, ids=list(ids))).scalars())

    async def stock_moves(self, ids: Sequence[VariantId]) -> dict[VariantId, list[StockMove]]:
        moves = MOVEMENT
        query = (
            select(moves.variant_id, moves.created_at, moves.on_hand)
            .where(moves.tenant_id == self._tenant_id)
            .where(moves.variant_id.in_(ids), moves.on_hand != 0)
        )
        ledgers: dict[VariantId, list[StockMove]] = {}
        for variant_id, *move in await self._connection.execute(query):
            ledgers.setdefault(variant_id, []).append(StockMove(*move))
        return ledgers

    async def take(self, import_id: UUID, ids: Sequence[ProductId]) -> Sequence[ProductChange]:
        changes: dict[ProductId, ProductChange] = {}
        for row in await self._run(_TAKE, import_id=import_id, ids=list(ids)):
            change = ProductChange(*row)
            changes.setdefault(change.product_id, ProductChange(*row[:2])).extend(change)
        return list(changes.values())
