"""SQL read queries for labels and quick replies."""

import builtins

from sqlalchemy import func, or_, select

from commerce_agent.application.queries.helpdesk_queries import AppliedLabelRow
from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.conversation import ConversationNotFound
from commerce_agent.domain.entities.label import Label, LabelNotFound
from commerce_agent.domain.entities.quick_reply import QuickReply, QuickReplyNotFound
from commerce_agent.domain.value_objects.ids import LabelId, QuickReplyId
from commerce_agent.infrastructure.persistence.base.queries import ViewerQueries
from commerce_agent.infrastructure.persistence.helpdesk.label_repository import to_label
from commerce_agent.infrastructure.persistence.helpdesk.quick_reply_repository import to_quick_reply
from commerce_agent.infrastructure.persistence.helpdesk.tables import (
    conversation_labels,
    labels,
    quick_replies,
)
from shared.kernel.ids import ConversationId, TenantId
from shared.persistence.mapping import from_row

_APPLIED_LABELS = """
    SELECT s.label_id, l.name, l.color, s.applied_by, s.actor,
           s.reason, s.confidence, s.applied_at
    FROM visible_conversations c
    LEFT JOIN conversation_labels s
        ON s.tenant_id = c.tenant_id AND s.conversation_id = c.id AND s.removed_at IS NULL
    LEFT JOIN labels l ON l.tenant_id = s.tenant_id AND l.id = s.label_id
    WHERE c.tenant_id = :tenant AND c.id = :conversation
    ORDER BY l.name
"""


class SqlHelpdeskQueries(ViewerQueries):
    """Reads labels and quick replies. Hidden conversations are not found or counted."""

    async def label(self, tenant_id: TenantId, label_id: LabelId) -> Label:
        """Raises `LabelNotFound`."""
        query = select(labels).where(labels.c.tenant_id == tenant_id, labels.c.id == label_id)
        return to_label(await self._get_row(tenant_id, query, LabelNotFound))

    async def labels(self, tenant_id: TenantId) -> builtins.list[tuple[Label, int]]:
        """List all labels by name, each with the number of conversations that have it."""
        counts = (
            select(conversation_labels.c.label_id, func.count().label("count"))
            .where(
                conversation_labels.c.tenant_id == tenant_id,
                conversation_labels.c.removed_at.is_(None),
                self._visibility.allows(conversation_labels),
            )
            .group_by(conversation_labels.c.label_id)
            .subquery()
        )
        query = (
            select(labels, func.coalesce(counts.c.count, 0).label("conversations"))
            .outerjoin(counts, counts.c.label_id == labels.c.id)
            .where(labels.c.tenant_id == tenant_id)
            .order_by(labels.c.name)
        )
        rows = (await self._execute(tenant_id, query)).mappings().all()
        return [(to_label(row), row["conversations"]) for row in rows]

    async def labels_on(
        self, tenant_id: TenantId, conversation_id: ConversationId
    ) -> builtins.list[AppliedLabelRow]:
        """List a conversation's labels by name. Raises `ConversationNotFound`."""
        params = {"tenant": tenant_id, "conversation": conversation_id}
        query = self._visibility.query(_APPLIED_LABELS)
        rows = (await self._execute(tenant_id, query, params)).all()
        if not rows:
            raise ConversationNotFound
        return [from_row(AppliedLabelRow, row._mapping) for row in rows if row.label_id is not None]

    async def quick_reply(self, tenant_id: TenantId, reply_id: QuickReplyId) -> QuickReply:
        """Raises `QuickReplyNotFound`."""
        query = select(quick_replies).filter_by(tenant_id=tenant_id, id=reply_id)
        return to_quick_reply(await self._get_row(tenant_id, query, QuickReplyNotFound))

    async def quick_replies(
        self,
        tenant_id: TenantId,
        *,
        limit: int = 50,
        cursor: str | None = None,
        category: str | None = None,
        team: str | None = None,
        search: str | None = None,
    ) -> Page[QuickReply]:
        """List quick replies by shortcut. A ``team`` filter includes those without a team.

        Raises `BadCursor`, `BadLimit`.
        """
        query = select(quick_replies).where(quick_replies.c.tenant_id == tenant_id)
        if category is not None:
            query = query.where(quick_replies.c.category == category)
        if team is not None:
            query = query.where(quick_replies.c.team.in_(["", team]))
        if search:
            columns = (quick_replies.c.shortcut, quick_replies.c.content)
            found = (column.icontains(search, autoescape=True) for column in columns)
            query = query.where(or_(*found))
        key = quick_replies.c.shortcut
        page = await self._select_page(tenant_id, query, limit, cursor, shortcut=key)
        return page.map(to_quick_reply)
