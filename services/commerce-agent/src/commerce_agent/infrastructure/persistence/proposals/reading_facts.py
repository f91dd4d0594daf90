"""SQL for the facts that decide whether and when a chat is read."""

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from functools import reduce
from operator import or_
from typing import Any, Final
from uuid import UUID

from sqlalchemy import ColumnElement, Select, func, select, text

from commerce_agent.application.ports.conversations.message_store import AUTOMATIC, THROUGH_API
from commerce_agent.application.ports.conversations.send_store import SendKind
from commerce_agent.application.ports.readings import ReadingFailed
from commerce_agent.application.ports.turns.shop_agent import ToolResultStep
from commerce_agent.application.tasks import READING_TASK
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, TicketId
from commerce_agent.domain.value_objects.replies import NO_FACTS, TurnFacts
from commerce_agent.domain.value_objects.ticket_status import UNSOLVED
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.proposals.tables import IS_WORK, proposals
from commerce_agent.infrastructure.persistence.tables import (
    conversations,
    messages,
    turn_steps,
    turns,
    webhook_endpoints,
)
from commerce_agent.infrastructure.persistence.tickets.tables import tickets
from commerce_agent.infrastructure.persistence.turns.journal_codec import from_json
from shared.channels.events import BROADCAST_LIST
from shared.kernel.ids import ConversationId, TenantId
from shared.kernel.tasks import Queue
from shared.persistence.tables import queue_messages, sends

_HAS_PRODUCT: Final = text(
    """
    SELECT EXISTS (SELECT FROM products WHERE tenant_id = :tenant AND active
                     AND search @@ to_tsquery('simple', :query))
    """
)
# A write scope includes its read scope.
_HAS_PROPOSAL_KEY: Final = text(
    """
    SELECT EXISTS (
        SELECT FROM api_keys
        WHERE tenant_id = :tenant AND revoked_at IS NULL
          AND (expires_at IS NULL OR expires_at > platform_now())
          AND scopes && ARRAY['*', 'conversations:read', 'conversations:write']
          AND scopes && ARRAY['*', 'orders:read', 'orders:write'])
    """
)


def select_both_written(
    tenant_id: TenantId, conversation_id: ConversationId | ColumnElement[Any]
) -> Select[Any]:
    """Build `ReadingFacts.have_both_written`, for one chat or for those of an outer query."""
    chat = {"tenant_id": tenant_id, "conversation_id": conversation_id}
    has_mark = messages.c.content.has_key
    to_many = has_mark(BROADCAST_LIST)
    by_contact = messages.c.direction == "in"
    by_staff = ~(by_contact | has_mark(AUTOMATIC) | has_mark(THROUGH_API))

    replies = select(func.count()).select_from(sends).filter_by(**chat)
    replies = replies.where(sends.c.kind.in_((SendKind.STAFF, SendKind.AI))).correlate_except(sends)
    first_broadcast_at = func.min(messages.c.sent_at).filter(by_staff & to_many)
    last_answer_at = func.max(messages.c.sent_at).filter(by_contact & ~to_many)
    has_shop_written = (
        func.bool_or(by_staff & ~to_many)
        | (first_broadcast_at <= last_answer_at)
        | (replies.scalar_subquery() > 0)
    )
    query = select(func.bool_or(by_contact) & has_shop_written).select_from(messages)
    return query.filter_by(**chat).correlate_except(messages)


class SqlReadingFacts(TenantStore):
    """SQL implementation of `ReadingFacts`."""

    async def have_both_written(self, conversation_id: ConversationId) -> bool:
        query = select_both_written(self._tenant_id, conversation_id)
        return bool(await self._connection.scalar(query))

    async def tool_facts(self, conversation_id: ConversationId, since: datetime) -> TurnFacts:
        query = (
            select(turn_steps.c.body)
            .join(turns)
            .where(turns.c.tenant_id == self._tenant_id, turns.c.conversation_id == conversation_id)
            .where(turns.c.started_at >= since, turns.c.journal_removed_at.is_(None))
            .where(turn_steps.c.kind == "tool")
        )
        steps = (from_json("tool", body) for body in await self._connection.scalars(query))
        facts = (step.known for step in steps if isinstance(step, ToolResultStep))
        return reduce(or_, facts, NO_FACTS)

    async def has_product_named(self, words: Collection[str]) -> bool:
        query = " | ".join(f"'{word}':A" for word in words)  # A is the weight of the name
        return bool(query and await self._scalar(_HAS_PRODUCT, query=query))

    async def last_order_id(self, customer_id: CustomerId) -> OrderId | None:
        ordered_at = func.coalesce(orders.c.confirmed_at, orders.c.approval_requested_at)
        query = select(orders.c.id).filter_by(tenant_id=self._tenant_id, customer_id=customer_id)
        query = query.where(ordered_at.is_not(None)).order_by(ordered_at.desc()).limit(1)
        order_id: OrderId | None = await self._connection.scalar(query)
        return order_id

    async def has_order_or_open_card(self, customer_id: CustomerId) -> bool:
        theirs = {"tenant_id": self._tenant_id, "customer_id": customer_id}
        placed = select(func.count(orders.c.number)).filter_by(**theirs)
        chats = select(conversations.c.id).filter_by(**theirs)
        cards = select(func.count()).where(proposals.c.conversation_id.in_(chats), text(IS_WORK))
        return bool(await self._connection.scalar(placed) or await self._connection.scalar(cards))

    async def has_proposal_program(self) -> bool:
        if await self._scalar(_HAS_PROPOSAL_KEY):
            return True
        query = select(webhook_endpoints.c.events).filter_by(tenant_id=self._tenant_id, active=True)
        return any(
            pattern == "*" or pattern.startswith("proposal.")
            for patterns in await self._connection.scalars(query)
            for pattern in patterns
        )

    async def queued_readings(self) -> Mapping[ConversationId, bool]:
        query = select(*queue_messages.c["key", "payload"]).filter_by(
            tenant_id=self._tenant_id, queue=Queue.CRM_TASKS, kind=READING_TASK
        )
        return {
            ConversationId(UUID(key)): bool(payload.get("must_reply"))
            for key, payload in await self._connection.execute(query)
        }

    async def failure_tickets(self) -> Sequence[TicketId]:
        query = (
            select(tickets.c.id)
            .where(tickets.c.tenant_id == self._tenant_id, tickets.c.status.in_(UNSOLVED))
            .where(tickets.c.system_text["code"].astext == ReadingFailed.code)
            .order_by(tickets.c.id)
        )
        return (await self._connection.scalars(query)).all()

    async def failed_chats(self) -> Mapping[ConversationId, int]:
        query = (
            select(conversations.c.id, conversations.c.failed_readings)
            .filter_by(tenant_id=self._tenant_id)
            .where(conversations.c.reading_due_at.is_not(None), conversations.c.failed_readings > 0)
            .order_by(conversations.c.id)
        )
        return dict((await self._connection.execute(query)).all())
