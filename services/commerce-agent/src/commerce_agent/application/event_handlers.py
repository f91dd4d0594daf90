"""The table of domain events and the handlers that follow them in the same transaction.

A unit of work writes its aggregates, passes the events that they recorded to `handle_events`, and
repeats that for what the handlers changed. An event given to ``uow.tx.record`` is only stored.
"""

from collections.abc import Awaitable, Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from types import UnionType
from typing import Any, Final

from commerce_agent.application import tasks
from commerce_agent.application.services import expenses
from commerce_agent.application.services.bank_lines.links.open_credits import plan_search
from commerce_agent.application.services.channels.shutdown import check_shop_sessions
from commerce_agent.application.services.conversations.ai_modes import follow_shop_settings
from commerce_agent.application.services.conversations.order_follow_up import update_chat_states
from commerce_agent.application.services.conversations.participants import release_assignments
from commerce_agent.application.services.conversations.recorded_proposals import (
    check_new_proposals,
    note_decided_card,
    settle_card_messages,
)
from commerce_agent.application.services.customers.customer_service import recount_orders
from commerce_agent.application.services.follow_ups import planning
from commerce_agent.application.services.orders.changes import review_waiting_correction
from commerce_agent.application.services.orders.correction_requests import end_request
from commerce_agent.application.services.orders.delivery_confirmations import (
    give_counted_when_packed,
)
from commerce_agent.application.services.payments.cod.collections import follow_collections
from commerce_agent.application.services.shipments.booking import review_bookings
from commerce_agent.application.services.tickets.called_off import resolve_called_off
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.events.conversation_events import ConversationMoved
from commerce_agent.domain.events.order_events import (
    OrderCancelled,
    OrderConfirmed,
    OrderCorrected,
    OrderDealDecided,
    OrderDealProposed,
    OrderDelivered,
    OrderEvent,
    OrderExpired,
    OrderLineSet,
    OrderPaid,
    OrderPartPaid,
    OrderPrepared,
    OrderProofRejected,
    OrderRefunded,
    OrderReopened,
    OrderRestored,
    OrderRestRequested,
    OrderResumed,
    OrderReversed,
    OrderShipped,
    OrderTrackingSet,
)
from commerce_agent.domain.events.payment_events import (
    PaymentReceived,
    PaymentRefunded,
    PaymentRefundReversed,
    PaymentReversed,
)
from commerce_agent.domain.events.proposal_events import ProposalClosed, ProposalCreated
from commerce_agent.domain.events.tenant_events import (
    MemberChanged,
    TenantResumed,
    TenantSuspended,
    TenantUpdated,
)
from shared.kernel.events import DomainEvent
from shared.kernel.tasks import Task


@dataclass(frozen=True)
class Step[H]:
    """Rows of the table: event types, which include their subclasses, and the handler of each."""

    handlers: Mapping[type[DomainEvent] | UnionType, H]

    def match(self, events: Sequence[DomainEvent]) -> Iterator[tuple[H, DomainEvent]]:
        for event in events:
            for types, handler in self.handlers.items():
                if isinstance(event, types):
                    yield handler, event


class ForEach(Step[Callable[[UnitOfWork, Any], Awaitable[None]]]):
    """Calls a handler with one event at a time, in the order of the events."""

    async def run(self, uow: UnitOfWork, events: Sequence[DomainEvent]) -> None:
        for handler, event in self.match(events):
            await handler(uow, event)


class Batch(Step[Callable[[UnitOfWork, Sequence[Any]], Awaitable[None]]]):
    """Calls a handler once with all its events, so that it handles an order or customer once."""

    async def run(self, uow: UnitOfWork, events: Sequence[DomainEvent]) -> None:
        for types, handler in self.handlers.items():
            if batch := [event for event in events if isinstance(event, types)]:
                await handler(uow, batch)


class Enqueue(Step[Callable[[Any], Task | None]]):
    """Enqueues the task that a handler returns for an event, in the order of the events."""

    async def run(self, uow: UnitOfWork, events: Sequence[DomainEvent]) -> None:
        for handler, event in self.match(events):
            if task := handler(event):
                await uow.tx.enqueue(task)


EVENT_HANDLERS: Final[Mapping[str, ForEach | Batch | Enqueue]] = {
    "assignments": ForEach({
        MemberChanged: release_assignments,
    }),
    "customers' requests": ForEach({
        OrderCancelled | OrderExpired | OrderRefunded | OrderReversed: end_request,
    }),
    "stock": ForEach({
        OrderPrepared: give_counted_when_packed,
    }),
    "follow-ups": ForEach({
        OrderLineSet: planning.plan_basket_reminder,
        OrderDelivered: planning.plan_order_rating,
        ConversationMoved: planning.plan_chat_rating,
    }),
    "courier bookings": Batch({
        OrderEvent | PaymentRefunded | PaymentRefundReversed: review_bookings,
    }),
    "couriers' money": Batch({
        OrderEvent: follow_collections,
    }),
    "expenses": ForEach({
        PaymentReceived | PaymentReversed: expenses.book_provider_fee,
    }),
    "notifications": Enqueue({
        OrderPaid: tasks.paid_notification,
        OrderShipped | OrderExpired: tasks.status_notification,
        OrderTrackingSet: tasks.tracking_notification,
        OrderProofRejected: tasks.proof_rejected_notification,
        OrderRestRequested: tasks.rest_due_notification,
        OrderPartPaid: tasks.part_paid_notification,
        PaymentRefunded: tasks.refund_notification,
        PaymentReceived: tasks.unmatched_payment_notification,
    }),
    "bank lines": Batch({
        OrderConfirmed | OrderCorrected | OrderPartPaid | OrderReopened
        | OrderRestored: plan_search,
    }),
    "deals": Enqueue({
        OrderDealProposed | OrderDealDecided: tasks.deal_follow_up,
    }),
    "changes that wait for staff": Batch({
        OrderPaid | OrderPartPaid | OrderPrepared | OrderShipped | OrderDelivered
        | OrderCorrected | OrderCancelled: review_waiting_correction,
    }),
    "AI modes": ForEach({
        TenantUpdated: follow_shop_settings,
    }),
    "sessions": ForEach({
        TenantSuspended | TenantResumed: check_shop_sessions,
    }),
    "conversation states": Batch({
        OrderConfirmed | OrderPaid | OrderShipped | OrderDelivered | OrderCancelled | OrderExpired
        | OrderReopened | OrderCorrected | OrderPartPaid | OrderRestored: update_chat_states,
    }),
    "orders that a chat called off": ForEach({
        OrderCancelled | OrderExpired | OrderRefunded | OrderReversed
        | OrderDelivered: resolve_called_off,
    }),
    "messages of decided cards": ForEach({
        ProposalClosed: settle_card_messages,
    }),
    "activity": ForEach({
        ProposalClosed: note_decided_card,
    }),
    "proposals": Batch({
        ProposalCreated: check_new_proposals,
    }),
    "customers' order counts": Batch({
        OrderPaid | OrderRefunded | OrderReversed | OrderReopened | OrderCorrected
        | OrderPartPaid | OrderCancelled | OrderResumed | OrderRestored | PaymentRefunded
        | PaymentRefundReversed: recount_orders,
    }),
}  # fmt: skip
"""The steps run from top to bottom, which is also the order in which they take locks."""


async def handle_events(uow: UnitOfWork, events: Sequence[DomainEvent]) -> bool:
    """Run the handlers of these events, and return whether there was one."""
    steps = [step for step in EVENT_HANDLERS.values() if any(step.match(events))]
    for step in steps:
        await step.run(uow, events)
    return bool(steps)
