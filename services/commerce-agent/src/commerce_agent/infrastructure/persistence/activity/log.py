"""SQL storage for the activity."""

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Final
from uuid import UUID

from sqlalchemy import ColumnElement, func, select, text, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.activity.step import Step, StoredStep
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.infrastructure.persistence.activity.rows import (
    names_subject,
    read_steps,
    step_data,
)
from commerce_agent.infrastructure.persistence.activity.tables import (
    activities,
    activity_steps,
    activity_subjects,
)
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from shared.kernel.audit_actor import current_actor
from shared.kernel.ids import ConversationId, TenantId, new_id

_RECORDS: Final = text(
    """
    WITH receipts AS (
        SELECT id FROM payments WHERE tenant_id = :tenant AND id = ANY(:ids)
        UNION SELECT id FROM payments WHERE tenant_id = :tenant AND order_id = ANY(:ids)
        UNION SELECT payment_id FROM ledger_entries
        WHERE tenant_id = :tenant AND order_id = ANY(:ids)
    ), sales AS (
        SELECT id FROM orders WHERE tenant_id = :tenant AND id = ANY(
            CAST(:ids AS uuid[])
            || ARRAY(SELECT order_id FROM payments
                     WHERE tenant_id = :tenant AND id = ANY(ARRAY(TABLE receipts)))
            || ARRAY(SELECT order_id FROM ledger_entries
                     WHERE tenant_id = :tenant AND payment_id = ANY(ARRAY(TABLE receipts))))
    ), records AS (
        SELECT CAST(:ids AS uuid[]) || ARRAY(TABLE receipts) AS ids
    )
    SELECT ARRAY(
        SELECT id FROM conversations WHERE tenant_id = :tenant AND id = ANY(
            CAST(:ids AS uuid[]) || ARRAY(
                SELECT conversation_id FROM proposals WHERE tenant_id = :tenant AND id = ANY(:ids)
                UNION SELECT conversation_id FROM proposals, records
                WHERE tenant_id = :tenant AND recorded_as = ANY(records.ids)
                UNION SELECT c.id FROM orders o
                JOIN conversations c ON c.tenant_id = :tenant AND c.customer_id = o.customer_id
                JOIN proposals p ON p.tenant_id = :tenant AND p.conversation_id = c.id
                WHERE o.tenant_id = :tenant AND o.id = ANY(ARRAY(TABLE sales))
                  AND p.status = 'recorded_elsewhere' AND p.recorded_as IS NULL)) ORDER BY id),
        ARRAY(SELECT id FROM sales ORDER BY id)
    """
)
_HAS_NOTIFIED: Final = text(
    """
    SELECT EXISTS (
        SELECT FROM orders o
        JOIN conversations c ON c.tenant_id = :tenant AND c.customer_id = o.customer_id
        JOIN sends s ON s.tenant_id = :tenant AND s.conversation_id = c.id
        WHERE o.tenant_id = :tenant AND o.id = ANY(:ids)
          AND s.state IN ('sending', 'sent', 'unknown')
          AND strpos(CAST(s.notice AS text), CAST(o.id AS text)) > 0
          AND s.created_at >= coalesce(CAST(:since AS timestamptz), o.created_at))
    """
)


class SqlActivityLog(TenantStore):
    """SQL implementation of `ActivityLog`."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        super().__init__(connection, tenant_id)
        self._actor = current_actor()
        self._is_undoing = False

    @property
    def is_noting(self) -> bool:
        return self._actor.request_id is not None and not self._is_undoing

    @property
    def is_undoing(self) -> bool:
        return self._is_undoing

    async def note(self, step: Step) -> None:
        if self.is_noting:
            await self._insert(step, activity_id=await self._own_activity())

    async def note_undone(self, step: Step) -> None:
        if self._actor.request_id is None:
            return
        key = step.subject_ids[0]
        named = await self._read(names_subject(key), activity_steps.c.kind == step.kind)
        noted = [
            each
            for each in named
            if each.step.subject_ids[0] == key
            and (each.undone is None or each.undone.id == self._actor.request_id)
        ]
        if noted:
            await self.mark_undone(noted)
        else:
            await self._insert(step, undone_by=await self._own_activity())

    async def begin_undo(self) -> None:
        self._is_undoing = True
        key = func.hashtextextended(f"undo {self._tenant_id}", 0)
        await self._connection.execute(select(func.pg_advisory_xact_lock(key)))

    async def mark_undone(self, steps: Collection[StoredStep]) -> None:
        standing = [each.id for each in steps if each.undone is None]
        if not standing or self._actor.request_id is None:
            return
        statement = update(activity_steps).filter_by(tenant_id=self._tenant_id, undone_by=None)
        statement = statement.where(activity_steps.c.id.in_(standing))
        await self._connection.execute(statement.values(undone_by=await self._own_activity()))

    async def renew(self, stored: StoredStep, step: Step) -> None:
        await self.mark_undone([stored])
        if stored.done is not None:
            await self._insert(step, activity_id=stored.done.id)

    async def history(self, subject_id: UUID, kind: type[Step]) -> Sequence[StoredStep]:
        names = [name for name, each in Step.KINDS.items() if issubclass(each, kind)]
        return await self._read(names_subject(subject_id), activity_steps.c.kind.in_(names))

    async def steps_of(self, activity_id: UUID) -> Sequence[StoredStep]:
        return await self._read(activity_steps.c.activity_id == activity_id)

    async def standing(self, subject_id: UUID, *kinds: type[Step]) -> Sequence[StoredStep]:
        steps = await self._read(names_subject(subject_id), activity_steps.c.undone_by.is_(None))
        return [each for each in steps if isinstance(each.step, kinds or Step)]

    async def undone_now(self) -> Sequence[StoredStep]:
        if self._actor.request_id is None:
            return []
        return await self._read(activity_steps.c.undone_by == self._actor.request_id)

    async def records_among(
        self, subject_ids: Collection[UUID]
    ) -> tuple[list[ConversationId], list[OrderId]]:
        conversation_ids, order_ids = (await self._run(_RECORDS, ids=list(subject_ids))).one()
        return conversation_ids, order_ids

    async def has_notified_customer(
        self, order_ids: Collection[UUID], *, since: datetime | None = None
    ) -> bool:
        return bool(await self._scalar(_HAS_NOTIFIED, ids=list(order_ids), since=since))

    async def _own_activity(self) -> UUID | None:
        """Store the request's activity, unless an earlier step has, and return its id."""
        actor = self._actor
        statement = insert(activities).values(
            tenant_id=self._tenant_id,
            id=actor.request_id,
            actor=actor.name,
            actor_id=actor.id,
            batch_id=actor.batch_id,
        )
        await self._connection.execute(statement.on_conflict_do_nothing())
        return actor.request_id

    async def _insert(self, step: Step, **links: UUID | None) -> None:
        key = {"tenant_id": self._tenant_id, "id": new_id()}
        row = key | links | {"kind": step.kind, "data": step_data(step)}
        await self._connection.execute(insert(activity_steps).values(row))
        subjects = [
            {"tenant_id": self._tenant_id, "subject_id": subject_id, "step_id": key["id"]}
            for subject_id in step.subject_ids
        ]
        if subjects:
            await self._connection.execute(insert(activity_subjects), subjects)

    async def _read(self, *where: ColumnElement[bool]) -> list[StoredStep]:
        return await read_steps(self._connection, self._tenant_id, *where)
