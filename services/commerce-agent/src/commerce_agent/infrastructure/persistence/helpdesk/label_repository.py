"""SQL storage for labels."""

from collections.abc import Collection, Sequence
from uuid import UUID

from sqlalchemy import RowMapping, TextClause, bindparam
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
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from commerce_agent.infrastructure.persistence.base.visibility import EVERYTHING, VisibilityFilter
from commerce_agent.infrastructure.persistence.helpdesk.tables import labels
from shared.kernel.ids import ConversationId, TenantId, new_ids

# Rows are inserted in sorted order, so that concurrent batches do not deadlock.
_APPLY = """
    INSERT INTO conversation_labels (tenant_id, id, conversation_id, label_id, applied_by, actor,
                                     reason, confidence, batch_id)
    SELECT :tenant, l.id, l.conversation_id, l.label_id, l.applied_by, l.actor, l.reason,
           l.confidence, :batch
    FROM jsonb_to_recordset(:labels) AS l (
        id uuid, conversation_id uuid, label_id uuid, applied_by text, actor text, reason text,
        confidence double precision)
    JOIN conversations
        ON conversations.tenant_id = :tenant AND conversations.id = l.conversation_id AND {seen}
    ORDER BY l.conversation_id, l.label_id
    ON CONFLICT (tenant_id, conversation_id, label_id) WHERE removed_at IS NULL DO NOTHING
    RETURNING conversation_id, label_id
"""
_REMOVE = """
    UPDATE conversation_labels SET removed_by = :actor, removed_at = platform_now()
    WHERE tenant_id = :tenant AND conversation_id = :conversation AND label_id = :label
      AND removed_at IS NULL AND {beside}
"""
_UNDO = """
    UPDATE conversation_labels SET removed_by = :actor, removed_at = platform_now()
    WHERE tenant_id = :tenant AND batch_id = :batch AND removed_at IS NULL
      AND {beside}
    RETURNING conversation_id, label_id
"""


class SqlLabelRepository(OneRowRepository[Label]):
    def __init__(
        self, connection: AsyncConnection, tenant_id: TenantId, seen: VisibilityFilter = EVERYTHING
    ) -> None:
        super().__init__(connection, tenant_id, _LABELS)
        self._visibility = seen

    async def usable(self) -> Sequence[Label]:
        found = await self._all(labels.c.active)
        return sorted(found, key=lambda label: label.name)

    async def apply(
        self, labels: Collection[ConversationLabel], *, batch_id: UUID
    ) -> Sequence[LabelAssignment]:
        rows = [
            {
                "id": row_id,
                "conversation_id": label.conversation_id,
                "label_id": label.label_id,
                "applied_by": label.applied_by,
                "actor": label.actor,
                "reason": label.reason,
                "confidence": label.confidence,
            }
            for row_id, label in zip(new_ids(len(labels)), labels, strict=True)
        ]
        params = {"tenant": self._tenant_id, "batch": batch_id, "labels": rows}
        statement = self._visibility.text(_APPLY.format(seen=self._visibility.condition))
        put_on = statement.bindparams(bindparam("labels", type_=JSONB))
        return [LabelAssignment(*row) for row in await self._connection.execute(put_on, params)]

    async def take_off(
        self, conversation_id: ConversationId, label_id: LabelId, *, actor: str
    ) -> bool:
        params = {
            "tenant": self._tenant_id,
            "conversation": conversation_id,
            "label": label_id,
            "actor": actor,
        }
        return (
            await self._connection.execute(self._with_visibility(_REMOVE), params)
        ).rowcount == 1

    async def undo(self, batch_id: UUID, *, actor: str) -> Sequence[LabelAssignment]:
        params = {"tenant": self._tenant_id, "batch": batch_id, "actor": actor}
        removed = await self._connection.execute(self._with_visibility(_UNDO), params)
        return [LabelAssignment(*row) for row in removed]

    def _with_visibility(self, statement: str) -> TextClause:
        return self._visibility.text(
            statement.format(beside=self._visibility.beside("conversation_labels"))
        )


def _to_row(label: Label) -> Row:
    return {
        "name": label.name,
        "color": label.color,
        "description": label.description,
        "active": label.active,
    }


def to_label(row: RowMapping) -> Label:
    return Label(
        id=row["id"],
        tenant_id=row["tenant_id"],
        name=row["name"],
        color=row["color"],
        description=row["description"],
        active=row["active"],
        version=row["version"],
    )


_LABELS = AggregateMapping(
    table=labels,
    to_row=_to_row,
    from_row=to_label,
    missing=LabelNotFound,
    refusals={"uq_labels_tenant_id_name": LabelNameTaken},
)
