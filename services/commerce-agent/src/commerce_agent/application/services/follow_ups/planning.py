"""Plans the automatic follow-ups that domain events call for, in the events' transaction."""

from datetime import timedelta
from typing import Final
from uuid import UUID, uuid5

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.follow_up import FollowUp
from commerce_agent.domain.events.conversation_events import ConversationMoved
from commerce_agent.domain.events.order_events import (
    OrderDelivered,
    OrderDeliveredSilently,
    OrderEvent,
    OrderLineSet,
)
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus
from commerce_agent.domain.value_objects.follow_up_rules import FollowUpKind
from commerce_agent.domain.value_objects.ids import FollowUpId, OrderId
from shared.kernel.events import DomainEvent
from shared.kernel.ids import ConversationId

_RECENT_CHAT: Final = timedelta(days=3)
"""Staff who tidy up older chats cause no rating questions."""


async def plan_basket_reminder(uow: UnitOfWork, event: OrderLineSet) -> None:
    if event.quantity and await _is_enabled(uow, event, FollowUpKind.ABANDONED_BASKET):
        order = await uow.orders.get(event.order_id)
        # Not for a change to a placed order, or one that staff made and placed in one step.
        if order.is_open and not order.replaces:
            await _plan_for_order(uow, FollowUpKind.ABANDONED_BASKET, event)


async def plan_order_rating(uow: UnitOfWork, event: OrderDelivered) -> None:
    is_silent = event.at_counter or isinstance(event, OrderDeliveredSilently)
    if is_silent or not await _is_enabled(uow, event, FollowUpKind.ORDER_RATING):
        return
    if (await uow.orders.get(event.order_id)).notifies():
        await _plan_for_order(uow, FollowUpKind.ORDER_RATING, event)


async def plan_chat_rating(uow: UnitOfWork, event: ConversationMoved) -> None:
    is_resolved = event.after == ConversationStatus.RESOLVED
    if is_resolved and await _is_enabled(uow, event, FollowUpKind.CHAT_RATING):
        written_at = await uow.follow_ups.last_customer_message_at(event.conversation_id)
        if written_at is not None and event.occurred_at - written_at < _RECENT_CHAT:
            key = uuid5(event.conversation_id, f"rating {written_at.timestamp()}")
            await _plan(uow, event, FollowUpKind.CHAT_RATING, key, event.conversation_id)


async def _is_enabled(uow: UnitOfWork, cause: DomainEvent, kind: FollowUpKind) -> bool:
    return (await uow.tenants.get(cause.tenant_id)).follow_ups[kind].enabled


async def _plan_for_order(uow: UnitOfWork, kind: FollowUpKind, event: OrderEvent) -> None:
    if conversation_id := await uow.follow_ups.latest_conversation(event.customer_id):
        key = uuid5(event.order_id, kind)
        await _plan(uow, event, kind, key, conversation_id, order_id=event.order_id)


async def _plan(
    uow: UnitOfWork,
    cause: DomainEvent,
    kind: FollowUpKind,
    key: UUID,
    conversation_id: ConversationId,
    order_id: OrderId | None = None,
) -> None:
    """Plan a follow-up once: ``key`` is derived from what it is about."""
    rule = (await uow.tenants.get(cause.tenant_id)).follow_ups[kind]
    follow_up = FollowUp.plan(
        FollowUpId(key),
        kind,
        tenant_id=cause.tenant_id,
        conversation_id=conversation_id,
        due_at=cause.occurred_at + rule.delay,
        at=cause.occurred_at,
    )
    follow_up.refer_to_order(order_id)
    await uow.follow_ups.add_once(follow_up)
