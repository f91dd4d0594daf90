"""Plans the automatic follow-ups that domain events call for, in the events' transaction."""

from collections.abc import Sequence
from datetime import timedelta
from typing import Final
from uuid import UUID, uuid5

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.follow_up import FollowUp
from commerce_agent.domain.events.conversation_events import ConversationMoved
from commerce_agent.domain.events.order_events import OrderDelivered, OrderEvent, OrderLineSet
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus
from commerce_agent.domain.value_objects.follow_up_rules import FollowUpKind
from commerce_agent.domain.value_objects.ids import FollowUpId, OrderId
from shared.kernel.events import DomainEvent
from shared.kernel.ids import ConversationId

_RECENT_CHAT: Final = timedelta(days=3)
"""Staff who tidy up older chats cause no rating questions."""


async def plan_follow_ups(uow: UnitOfWork, events: Sequence[DomainEvent]) -> None:
    """Plan each follow-up once: its id is derived from what it is about."""
    for event in events:
        kind = _kind_for(event)
        if kind is None or not (await uow.tenants.get(event.tenant_id)).follow_ups[kind].enabled:
            continue
        if isinstance(event, ConversationMoved):
            await _plan_for_chat(uow, event)
        elif isinstance(event, OrderEvent):
            await _plan_for_order(uow, kind, event)


def _kind_for(event: DomainEvent) -> FollowUpKind | None:
    match event:
        case OrderLineSet() if event.quantity:
            return FollowUpKind.ABANDONED_BASKET
        case OrderDelivered():
            return FollowUpKind.ORDER_RATING
        case ConversationMoved(after=ConversationStatus.RESOLVED):
            return FollowUpKind.CHAT_RATING
    return None


async def _plan_for_order(uow: UnitOfWork, kind: FollowUpKind, event: OrderEvent) -> None:
    order = await uow.orders.get(event.order_id)
    if kind is FollowUpKind.ABANDONED_BASKET and (order.replaces or not order.is_open):
        return  # a change to a placed order, or one that staff made and placed in one step
    if conversation_id := await uow.follow_ups.latest_conversation(event.customer_id):
        key = uuid5(event.order_id, kind)
        await _plan(uow, event, kind, key, conversation_id, order_id=event.order_id)


async def _plan_for_chat(uow: UnitOfWork, event: ConversationMoved) -> None:
    written_at = await uow.follow_ups.last_customer_message_at(event.conversation_id)
    if written_at is not None and event.occurred_at - written_at < _RECENT_CHAT:
        key = uuid5(event.conversation_id, f"rating {written_at.timestamp()}")
        await _plan(uow, event, FollowUpKind.CHAT_RATING, key, event.conversation_id)


async def _plan(
    uow: UnitOfWork,
    cause: DomainEvent,
    kind: FollowUpKind,
    key: UUID,
    conversation_id: ConversationId,
    order_id: OrderId | None = None,
) -> None:
    rule = (await uow.tenants.get(cause.tenant_id)).follow_ups[kind]
    follow_up = FollowUp.plan(
        FollowUpId(key),
        kind,
        tenant_id=cause.tenant_id,
        conversation_id=conversation_id,
        due_at=cause.occurred_at + rule.delay,
        at=cause.occurred_at,
    )
    follow_up.order_id = order_id
    if await uow.follow_ups.add_once(follow_up):
        uow.tx.record(*follow_up.pull_events())
