"""The fields and rules of an order that its basket, settlement and fulfilment share."""

from copy import copy
from dataclasses import field
from datetime import datetime
from typing import Self, TypedDict

from commerce_agent.domain.entities.orders.decisions import BlockableStep, Decision
from commerce_agent.domain.entities.orders.errors import illegal_transition
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.events.order_events import OrderCancelled, OrderLineSet
from commerce_agent.domain.services.pricing import NO_TERMS, Charge, PriceTerms, total
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.ids import (
    WALK_IN,
    CustomerId,
    OrderId,
    ReplyId,
)
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.orders.cancellation import CancellationRequest
from commerce_agent.domain.value_objects.orders.corrections import (
    CorrectionRequest,
    RequestedCorrection,
    RequestStatus,
)
from commerce_agent.domain.value_objects.orders.deals import Deal, DealStatus
from commerce_agent.domain.value_objects.orders.due_date import DueDate
from commerce_agent.domain.value_objects.orders.ready_day import ReadyDay, not_before
from commerce_agent.domain.value_objects.orders.sale_kind import SaleKind
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import Adjustments, Refunds
from shared.kernel.events import Aggregate, DomainEvent
from shared.kernel.ids import TenantId
from shared.kernel.money import Money

_BASKET_EVENTS = (OrderLineSet, OrderCancelled)


class OrderState(Aggregate):
    """The base of every part of `Order`. A field that one part owns is declared in that part."""

    id: OrderId
    tenant_id: TenantId
    customer_id: CustomerId
    currency: str
    created_at: datetime
    status: OrderStatus = OrderStatus.DRAFT
    number: str | None = None
    """Human-readable number such as ``KB-2611-0042``, assigned on confirmation."""
    lines: tuple[OrderLine, ...] = ()
    delivery: Delivery | None = None
    charges: tuple[Charge, ...] = ()
    note: str = ""
    is_test: bool = False
    """Placed through a test channel: it moves no stock or real money and stays out of reports."""
    asked_in: ReplyId | None = None
    """The reply that delivers the recap to the customer; ``None`` if staff showed it."""
    confirmed_at: datetime | None = None
    expires_at: datetime | None = None
    """End of the stock reservation of a confirmed order."""
    called_off: CancellationRequest | None = None
    tracking: str = ""
    version: int = 1
    payment_method: PaymentMethod | None = None
    """``None`` if the shop offers only payment links, or staff placed the order without one."""
    fulfilment_status: FulfilmentStatus = FulfilmentStatus.UNFULFILLED
    proof_at: datetime | None = None
    """Since when a payment proof waits for staff. The reservation does not expire meanwhile."""
    adjustments: Adjustments = field(default_factory=Adjustments)
    included_charges: tuple[Charge, ...] = ()
    """Tax and service charge that the prices already contain. They add nothing to the total."""
    replaces: OrderId | None = None
    """The order that this draft changes. On a placed order, the one that had ended before it."""
    replaces_number: str = ""
    is_correction: bool = False
    """True for a basket that corrects that order in place. It ends without a number."""
    is_staff_change: bool = False
    """Staff or a program began this change, so its order may be part-paid."""
    is_quiet_change: bool = False
    """Staff began this change and asked that the customer is not told of it."""
    refunds: Refunds = field(default_factory=Refunds)
    paid: int = 0
    """The money applied to the order, less what was refunded, reversed or taken off again."""
    deposit: int = 0
    """The part of the total that is asked for first; zero if all of it is."""
    collect_later: bool = False
    """The goods may leave the shop before they are paid."""
    ready: ReadyDay | None = None
    due_date: DueDate | None = None
    """When the goods are due. Saving the order sets it, by `due_date_of`."""
    corrected_at: datetime | None = None
    """The time of the last correction."""
    requested: RequestedCorrection | None = None
    terms: PriceTerms = NO_TERMS
    """The terms that it was priced on. An order of release 0.3.0 or earlier has none."""
    deal: Deal | None = None
    is_recorded: bool = False
    """The mark of `SaleKind.RECORDED`. An opening balance has it too."""
    is_silent: bool = False
    """The customer gets only the messages about it that staff ask for."""
    is_opening_balance: bool = False
    """The mark of `SaleKind.OPENING_BALANCE`."""
    approval_requested_at: datetime | None = None
    """Since when the customer's yes waits for staff. A change to the recap ends the wait."""
    payment_question_at: datetime | None = None
    """Since when staff are asked whether it was paid."""
    at_counter: bool = field(default=False, init=False)
    """True while it is placed and handed over in one step. Only its events store this."""
    is_beside_basket: bool = field(default=False, init=False)
    """True while it is placed for a customer who may keep another draft. It is not stored."""
    _steps: tuple[Self, ...] = field(default_factory=tuple, init=False, repr=False)

    @property
    def kind(self) -> SaleKind:
        """The origin of the order. `of_kind` reads the same marks in SQL."""
        if self.is_opening_balance:
            return SaleKind.OPENING_BALANCE
        if self.is_recorded:
            return SaleKind.RECORDED
        return SaleKind.STAFF if self.asked_in is None else SaleKind.CHAT

    @property
    def takes_charges(self) -> bool:
        """True if the shop's payment terms apply. At the counter, staff take any payment."""
        return self.kind.rules.takes_charges and not self.at_counter

    @property
    def decisions(self) -> tuple[Decision, ...]:
        """The decisions that wait for staff on this order. Indexes repeat the conditions in SQL."""
        request = self.waiting_request
        is_confirmed = self.status is OrderStatus.CONFIRMED
        is_waiting = {
            Decision.CORRECTION: request and not request.cancels,
            Decision.CANCELLATION: request and request.cancels,
            Decision.APPROVAL: self.awaits_approval,
            Decision.DEAL: self.waiting_deal,
            Decision.PAYMENT_QUESTION: is_confirmed and self.payment_question_at,
        }
        return tuple(decision for decision in is_waiting if is_waiting[decision])

    def blocked_by(self, step: BlockableStep) -> Decision | None:
        """Return the first of `decisions` that blocks a step."""
        blocking = (decision for decision in self.decisions if step in decision.rules.blocks)
        return next(blocking, None)

    def require_not_blocked(self, step: BlockableStep) -> None:
        """Raise the `refusal` of the decision that blocks a step."""
        if decision := self.blocked_by(step):
            raise decision.rules.refusal

    @property
    def waiting_request(self) -> CorrectionRequest | None:
        """The correction or cancellation that the customer has asked for, until staff decide."""
        requested = self.requested
        return (
            requested.request if requested and requested.status is RequestStatus.WAITING else None
        )

    @property
    def waiting_deal(self) -> Deal | None:
        """The deal that staff have yet to decide. A basket has no recap meanwhile."""
        is_waiting = self.deal is not None and self.deal.status is DealStatus.WAITING
        is_unpaid = self.status in (OrderStatus.DRAFT, OrderStatus.CONFIRMED)
        return self.deal if is_waiting and is_unpaid else None

    @property
    def awaits_approval(self) -> bool:
        return self.is_open and self.approval_requested_at is not None

    @property
    def is_open(self) -> bool:
        """True while the order is a draft and its lines can change."""
        return self.status is OrderStatus.DRAFT

    @property
    def holds_stock(self) -> bool:
        """True while the order's units are reserved: it is unpaid and still in the shop.

        An expired order holds them only for a late proof, and has no ``expires_at`` meanwhile.
        """
        if self.status is OrderStatus.EXPIRED:
            return self.proof_at is not None and self.expires_at is None
        return self.status.holds_stock and not self.fulfilment_status.is_dispatched

    @property
    def has_sold_stock(self) -> bool:
        """True while the order's units are deducted: it is paid, or has left unpaid."""
        has_left = self.status is OrderStatus.CONFIRMED and self.fulfilment_status.is_dispatched
        return self.status.is_paid or has_left

    @property
    def has_expired(self) -> bool:
        return self.status is OrderStatus.EXPIRED

    @property
    def is_paid_at_hand_over(self) -> bool:
        """True for a cash or COD order."""
        return self.payment_method is not None and self.payment_method.is_paid_at_hand_over

    @property
    def has_rest_deal(self) -> bool:
        """True if staff agreed to a deposit now and the rest at a hand-over that can collect it."""
        deal = self.adjustments.deposit_deal
        can_collect = self.delivery is None or self.delivery.can_collect_cash
        return deal is not None and deal.rest_on_delivery and can_collect

    @property
    def pays_rest_on_delivery(self) -> bool:
        """True if what is left after a deposit has no day of its own, but comes with the goods."""
        has_day = self.collect_later or self.adjustments.credit is not None
        is_ahead = self.fulfilment_status is not FulfilmentStatus.DELIVERED
        return (self.has_rest_deal or self.is_paid_at_hand_over) and is_ahead and not has_day

    @property
    def is_walk_in(self) -> bool:
        """True for a sale that names no customer."""
        return self.customer_id == WALK_IN

    def has_same_buyer(self, other: OrderState) -> bool:
        """Check that one person made both orders. Each walk-in sale has its own buyer."""
        return self.id == other.id if self.is_walk_in else self.customer_id == other.customer_id

    @property
    def is_pick_up(self) -> bool:
        return self.delivery is not None and self.delivery.method is DeliveryMethod.PICK_UP

    @property
    def is_in_shop(self) -> bool:
        """True until the goods are with a courier or the customer, so also if ready for pick-up."""
        is_ready = self.is_pick_up and self.fulfilment_status is FulfilmentStatus.SHIPPED
        return is_ready or not self.fulfilment_status.is_dispatched

    def notifies(self, chosen: bool | None = None) -> bool:
        """Check whether the customer is sent a message. ``chosen`` is staff's wish for this one."""
        return not self.is_silent if chosen is None else chosen

    @property
    def can_expire(self) -> bool:
        """True while the reservation runs towards a payment deadline."""
        return self.holds_stock and self.expires_at is not None and self.called_off is None

    def deadline_ahead(self, at: datetime) -> datetime | None:
        """Return the deadline to tell a customer. One that passed in an outage has yet to move."""
        return None if self.is_overdue(at) else self.expires_at

    def is_overdue(self, at: datetime) -> bool:
        """Check whether the stock reservation has expired without payment."""
        return self.holds_stock and self.expires_at is not None and at >= self.expires_at

    @property
    def catalogue_lines(self) -> tuple[OrderLine, ...]:
        """The lines that have a product: all but the custom ones."""
        return tuple(each for each in self.lines if not each.is_custom)

    @property
    def subtotal(self) -> Money:
        """The sum of the lines, without charges."""
        return sum((each.amount for each in self.lines), Money(0, self.currency))

    @property
    def total(self) -> Money:
        """The amount the customer pays, including charges."""
        return total(self.subtotal, self.charges)

    def reservation_start(self, at: datetime, scheduled_for: datetime | None = None) -> datetime:
        """Count from the agreed time or ready day for cash and COD, which are paid no earlier."""
        agreed = scheduled_for or (self.delivery.scheduled_for if self.delivery else None)
        return not_before(self.ready, max(at, agreed or at)) if self.is_paid_at_hand_over else at

    def pull_steps(self) -> tuple[Self, ...]:
        """Return and forget how the order stood before each of its steps, oldest first."""
        steps = self._steps
        self._steps = ()
        return steps

    def continue_from(self, saved: Self) -> None:
        """Take over what saving the previous step has assigned."""
        self.version = saved.version
        self.due_date = saved.due_date

    def _move_to(self: Self, status: OrderStatus) -> None:
        """Begin a step, which may keep the status. Call it before the step changes any field."""
        self._steps += (copy(self),)
        self.status = status

    def _record(self, event: DomainEvent) -> None:
        # Programs hear of a correction from its order, and must not take its basket for a purchase.
        if not (self.is_correction and isinstance(event, _BASKET_EVENTS)):
            super()._record(event)

    def _require_transition(self, target: OrderStatus) -> None:
        if not self.status.can_transition_to(target):
            raise illegal_transition(self.status.value, target.value)

    def _event_fields(self, at: datetime) -> _EventFields:
        return {
            "tenant_id": self.tenant_id,
            "occurred_at": at,
            "order_id": self.id,
            "customer_id": self.customer_id,
        }

    def _numbered_fields(self, at: datetime) -> _NumberedFields:
        return {**self._event_fields(at), "number": self.number or ""}


class _EventFields(TypedDict):
    """Fields common to all order events."""

    tenant_id: TenantId
    occurred_at: datetime
    order_id: OrderId
    customer_id: CustomerId


class _NumberedFields(_EventFields):
    number: str
