"""SQL for the facts that decide whether and when a chat is read."""

from sqlalchemy import func, select

from commerce_agent.application.ports.conversations.message_store import AUTOMATIC, THROUGH_API
from commerce_agent.application.ports.conversations.send_store import SendKind
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.tables import messages
from shared.kernel.ids import ConversationId
from shared.persistence.tables import sends


class SqlReadingFacts(TenantStore):
    """SQL implementation of `ReadingFacts`."""

    async def have_both_written(self, conversation_id: ConversationId) -> bool:
        chat = {"tenant_id": self._tenant_id, "conversation_id": conversation_id}
        has_mark = messages.c.content.has_key
        to_many = has_mark("broadcast_list")
        by_contact = messages.c.direction == "in"
        by_staff = ~(by_contact | has_mark(AUTOMATIC) | has_mark(THROUGH_API))

        replies = select(func.count()).select_from(sends).filter_by(**chat)
        replies = replies.where(sends.c.kind.in_((SendKind.STAFF, SendKind.AI)))
        first_broadcast_at = func.min(messages.c.sent_at).filter(by_staff & to_many)
        last_answer_at = func.max(messages.c.sent_at).filter(by_contact & ~to_many)
        has_shop_written = (
            func.bool_or(by_staff & ~to_many)
            | (first_broadcast_at <= last_answer_at)
            | (replies.scalar_subquery() > 0)
        )
        query = select(func.bool_or(by_contact) & has_shop_written).select_from(messages)
        return bool(await self._connection.scalar(query.filter_by(**chat)))
