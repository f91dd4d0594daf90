"""SQL storage for labels."""

from collections.abc import Collection, Sequence
from dataclasses import asdict
from uuid import UUID

from sqlalchemy import RowMapping, bindparam, update
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.label import (
    ConversationLabel,
    Label,
    LabelNameTaken,
    LabelNotFound,
)
from commerce_agent.domain.repositories.label_repository import LabelAssignment
from commerce_agent.domain.value_objects.ids import LabelId
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from commerce_agent.infrastructure.persistence.base.visibility import EVERYTHING, VisibilityFilter
from commerce_agent.infrastructure.persistence.helpdesk.tables import conversation_labels, labels
from shared.kernel.ids import ConversationId, TenantId, new_id
from shared.persistence.mapping import from_row, to_row
from shared.persistence.metadata import NOW

# Rows are inserted in sorted order, so that concurrent batches do not deadlock.
_APPLY = """
    INSERT INTO conversation_labels (tenant_id, id, conversation_id, label_id, applied_by, actor,
                                     reason, confidence, batch_id)
    SELECT :tenant, l.id, l.conversation_id, l.label_id, l.applied_by, l.actor, l.reason,
           l.confidence, :batch
    FROM jsonb_to_recordset(:labels) AS l (
        id uuid, conversation_id uuid, label_id uuid, applied_by text, actor text, reason text,
        confidence double precision)
    JOIN visible_conversations c ON c.tenant_id = :tenant AND c.id = l.conversation_id
    ORDER BY l.conversation_id, l.label_id
    ON CONFLICT (tenant_id, conversation_id, label_id) WHERE removed_at IS NULL DO NOTHING
    RETURNING conversation_id, label_id
"""


def to_label(row: RowMapping) -> Label:
    return from_row(Label, row)


class SqlLabelRepository(OneRowRepository[Label]):
    _mapping = AggregateMapping(
        table=labels,
        to_row=lambda label: to_row(label, labels, but=("created_at",)),
        from_row=to_label,
        missing=LabelNotFound,
        refusals={"uq_labels_tenant_id_name": LabelNameTaken},
    )

    def __init__(
        self,
        connection: AsyncConnection,
        tenant_id: TenantId,
        visibility: VisibilityFilter = EVERYTHING,
    ) -> None:
        super().__init__(connection, tenant_id)
        self._visibility = visibility

    async def usable(self) -> Sequence[Label]:
        found = await self._all(labels.c.active)
        return sorted(found, key=lambda label: label.name)

    async def apply(
        self, labels: Collection[ConversationLabel], *, batch_id: UUID
    ) -> Sequence[LabelAssignment]:
        rows = [asdict(label) | {"id": new_id()} for label in labels]
        put_on = self._visibility.query(_APPLY).bindparams(bindparam("labels", type_=JSONB))
        return [
            LabelAssignment(*row) for row in await self._run(put_on, batch=batch_id, labels=rows)
        ]

    async def take_off(
        self, conversation_id: ConversationId, label_id: LabelId, *, actor: str
    ) -> bool:
        return bool(await self._take_off(actor, conversation_id=conversation_id, label_id=label_id))

    async def undo(self, batch_id: UUID, *, actor: str) -> Sequence[LabelAssignment]:
        return await self._take_off(actor, batch_id=batch_id)

    async def _take_off(self, actor: str, **where: UUID) -> Sequence[LabelAssignment]:
        statement = (
            update(conversation_labels)
            .filter_by(tenant_id=self._tenant_id, removed_at=None, **where)
            .where(self._visibility.allows(conversation_labels))
            .values(removed_by=actor, removed_at=NOW)
            .returning(conversation_labels.c.conversation_id, conversation_labels.c.label_id)
        )
        return [LabelAssignment(*row) for row in await self._connection.execute(statement)]
