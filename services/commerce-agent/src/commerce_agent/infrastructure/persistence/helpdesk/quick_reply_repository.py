"""SQL storage for quick replies."""

from collections.abc import Sequence
from dataclasses import asdict

from sqlalchemy import RowMapping

from commerce_agent.domain.entities.quick_reply import (
    QuickReply,
    QuickReplyNotFound,
    ReplyDraft,
    ShortcutTaken,
)
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from commerce_agent.infrastructure.persistence.helpdesk.tables import quick_replies
from shared.persistence.mapping import from_row, to_row


def _to_row(reply: QuickReply) -> Row:
    return to_row(reply, quick_replies, but=("used", "created_at"), **asdict(reply.draft))


def to_quick_reply(row: RowMapping) -> QuickReply:
    return from_row(QuickReply, row, draft=from_row(ReplyDraft, row))


class SqlQuickReplyRepository(OneRowRepository[QuickReply]):
    _mapping = AggregateMapping(
        table=quick_replies,
        to_row=_to_row,
        from_row=to_quick_reply,
        missing=QuickReplyNotFound,
        refusals={"uq_quick_replies_tenant_id_shortcut": ShortcutTaken},
    )

    async def find_by_shortcut(self, shortcut: str) -> QuickReply | None:
        return await self._first(quick_replies.c.shortcut == shortcut, quick_replies.c.active)

    async def usable(self) -> Sequence[QuickReply]:
        return await self._all(quick_replies.c.active)

    async def count_use(self, reply: QuickReply) -> None:
        await self._update_rows(quick_replies, {"id": reply.id}, used=quick_replies.c.used + 1)
