"""SQL for the facts that decide whether and when a chat is read."""

from collections.abc import Mapping

from sqlalchemy import func, select, text

from commerce_agent.application.ports.conversations.message_store import AUTOMATIC, THROUGH_API
from commerce_agent.application.ports.conversations.send_store import SendKind
from commerce_agent.domain.events.proposal_events import ProposalCreated
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.proposals.tables import IS_WORK, proposals
from commerce_agent.infrastructure.persistence.tables import (
    conversations,
    messages,
    webhook_endpoints,
)
from shared.channels.events import BROADCAST_LIST
from shared.kernel.ids import ConversationId
from shared.persistence.tables import sends


class SqlReadingFacts(TenantStore):
    """SQL implementation of `ReadingFacts`."""

    async def have_both_written(self, conversation_id: ConversationId) -> bool:
        chat = {"tenant_id": self._tenant_id, "conversation_id": conversation_id}
        has_mark = messages.c.content.has_key
        to_many = has_mark(BROADCAST_LIST)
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

    async def has_trade(self, customer_id: CustomerId) -> bool:
        theirs = {"tenant_id": self._tenant_id, "customer_id": customer_id}
        placed = select(func.count(orders.c.number)).filter_by(**theirs)
        chats = select(conversations.c.id).filter_by(**theirs)
        cards = select(func.count()).where(proposals.c.conversation_id.in_(chats), text(IS_WORK))
        return bool(await self._connection.scalar(placed) or await self._connection.scalar(cards))

    async def has_proposal_webhook(self) -> bool:
        query = select(webhook_endpoints.c.events).filter_by(tenant_id=self._tenant_id, active=True)
        patterns = {"*", "proposal.*", ProposalCreated.name}
        return any(map(patterns.intersection, await self._connection.scalars(query)))

    async def failed_chats(self) -> Mapping[ConversationId, int]:
        query = (
            select(conversations.c.id, conversations.c.failed_readings)
            .filter_by(tenant_id=self._tenant_id)
            .where(conversations.c.reading_due_at.is_not(None), conversations.c.failed_readings > 0)
            .order_by(conversations.c.id)
        )
        return dict((await self._connection.execute(query)).all())
