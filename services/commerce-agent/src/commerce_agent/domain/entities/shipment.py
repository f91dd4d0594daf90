"""Shipment entity: one booking of a courier for an order, from the request to the delivery."""

from datetime import datetime, timedelta
from enum import StrEnum
from math import ceil
from typing import Final

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.events.shipment_events import ShipmentChanged
from commerce_agent.domain.services.delivery.couriers import (
    COURIERS,
    CollectionMethod,
    RateProvider,
)
from commerce_agent.domain.value_objects.ids import OrderId, ShipmentId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.payments import PaymentMethod
from shared.kernel.errors import Conflict, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId

_MIN_INTERVAL: Final = timedelta(seconds=10)
_MAX_INTERVAL: Final = timedelta(hours=3)


class ShipmentNotFound(NotFound):
    code = "shipment_not_found"
    message = "The shipment was not found."


class AlreadyBooked(Conflict):
    code = "already_booked"
    message = "A courier is already booked for this order, or is being booked."


class ShipmentNotCancellable(Conflict):
    code = "shipment_not_cancellable"
    message = "A booking can be cancelled only until the courier has the parcel."


class ShipmentNotInDoubt(Conflict):
    code = "shipment_not_in_doubt"
    message = "This booking's outcome is known, or the courier service is still being asked."


class ShipmentStatus(StrEnum):
    PENDING = "pending"
    """Waiting for the provider's answer."""
    UNKNOWN = "unknown"
    """A request got no answer, so the provider may have booked it."""
    BOOKED = "booked"
    IN_TRANSIT = "in_transit"
    DELIVERED = "delivered"
    RETURNED = "returned"
    CANCELLED = "cancelled"
    FAILED = "failed"
    """Not booked, or lost on its way."""

    @property
    def is_live(self) -> bool:
        return self in LIVE_STATUSES


_S = ShipmentStatus

UNCONFIRMED_STATUSES: Final = (_S.PENDING, _S.UNKNOWN)
OPEN_STATUSES: Final = (*UNCONFIRMED_STATUSES, _S.BOOKED, _S.IN_TRANSIT)
LIVE_STATUSES: Final = (*OPEN_STATUSES, _S.DELIVERED)
"""An order has at most one shipment in these."""


class ShipmentProblem(StrEnum):
    """A reason for staff to act. Its ticket's text has the code ``shipment_<value>``."""

    NOT_BOOKED = "not_booked"
    OUTCOME_UNKNOWN = "outcome_unknown"
    UNREACHABLE = "unreachable"
    ORDER_CHANGED = "order_changed"
    """The booking no longer fitted its order, and was cancelled."""
    ORDER_DIFFERS = "order_differs"
    """The booking no longer fits its order, and it is too late to cancel it."""
    NOT_CANCELLED = "not_cancelled"
    COURIER_CANCELLED = "courier_cancelled"
    NOT_SENT = "not_sent"
    """The order is marked shipped, but its booking ended before a courier took the parcel."""
    HELD_UP = "held_up"
    RETURNING = "returning"
    LOST = "lost"

    @property
    def ticket_issue(self) -> str:
        return f"shipment_{self}"


ENDED_BOOKING_PROBLEMS: Final = (
    ShipmentProblem.NOT_BOOKED,
    ShipmentProblem.ORDER_CHANGED,
    ShipmentProblem.COURIER_CANCELLED,
    ShipmentProblem.NOT_SENT,
)
"""The booking ended before a courier had the parcel. A new booking solves these."""


def may_leave(order: Order) -> bool:
    """Check that the order is paid, or may be sent before it is."""
    is_collected = order.is_paid_at_hand_over or order.collect_later
    return order.status.is_paid or (order.status is OrderStatus.CONFIRMED and is_collected)


def cash_to_collect(order: Order) -> int:
    """Return a courier's COD amount. Money that is collected later is asked for in the chat."""
    is_cod = order.payment_method is PaymentMethod.COD and not order.collect_later
    return order.amount_due.amount if is_cod else 0


def quoted_service(order: Order) -> str:
    """Return the courier service that the customer chose, such as ``jne:reg``, if any."""
    return order.delivery.quote.code if order.delivery and order.delivery.quote else ""


def needs_courier(order: Order, earlier: Shipment | None) -> bool:
    """Check for a parcel in the shop, or a shipped one whose ``earlier`` booking has ended."""
    if order.fulfilment_status is FulfilmentStatus.SHIPPED and earlier is not None:
        return not order.tracking or earlier.is_named_by(order)
    return not (order.fulfilment_status.is_dispatched or order.is_pick_up)


def units_to_send(order: Order) -> int:
    return sum(ceil(each.quantity) for each in order.refunds.remaining(order.lines))


class Shipment(Aggregate):
    """A courier booking. Its id is its reference at the provider, which books each only once.

    It changes only under its order's lock, and its status never moves backwards.
    """

    id: ShipmentId
    tenant_id: TenantId
    order_id: OrderId
    provider: RateProvider
    courier: str
    service: str
    collection: CollectionMethod
    grams: int
    units: int
    cod_amount: int
    """The rupiah that the courier collects; zero for none."""
    actor: str
    created_at: datetime
    requested_at: datetime
    """The time of the latest request to book, retry or cancel."""
    status: ShipmentStatus = ShipmentStatus.PENDING
    may_exist: bool = False
    """True from just before a request is sent, unless that one certainly booked nothing."""
    is_cancelling: bool = False
    provider_id: str = ""
    waybill: str = ""
    """The bare tracking number. A courier may assign it after the booking."""
    routing_code: str = ""
    price: int | None = None
    """The rupiah that the provider charges the shop."""
    problem: ShipmentProblem | None = None
    detail: str = ""
    """The provider's or the platform's words about the problem."""
    answered_at: datetime | None = None
    check_at: datetime | None = None
    """The time of the worker's next step; ``None`` once it has ended or waits for staff."""
    version: int = 1

    @property
    def courier_name(self) -> str:
        return COURIERS.get(self.courier, self.courier)

    @property
    def tracking(self) -> str:
        """The tracking number as an order has it, such as ``JNE 0123456789``."""
        return f"{self.courier_name} {self.waybill}" if self.waybill else ""

    @property
    def can_cancel(self) -> bool:
        return self.status in (*UNCONFIRMED_STATUSES, _S.BOOKED)

    @property
    def is_in_doubt(self) -> bool:
        """True if the provider cannot say how it stands, so that staff may settle it."""
        doubts = (ShipmentProblem.OUTCOME_UNKNOWN, ShipmentProblem.UNREACHABLE)
        return self.status in OPEN_STATUSES and self.problem in doubts

    def is_named_by(self, order: Order) -> bool:
        return bool(self.waybill) and self.waybill in order.tracking

    def has_failed_for(self, order: Order) -> bool:
        """Check that it ended with a problem, and that its order has not gone another way."""
        has_failed = self.problem is not None and not self.status.is_live
        has_other_number = bool(order.tracking) and not self.is_named_by(order)
        is_to_send = may_leave(order) and needs_courier(order, self)
        return has_failed and is_to_send and not has_other_number

    def lacks_courier(self, order: Order) -> bool:
        """Check for an order that is marked shipped while its parcel is still in the shop."""
        return self.problem is ShipmentProblem.NOT_SENT and self.has_failed_for(order)

    def fits(self, order: Order) -> bool:
        """Check that the order should still go out as it was booked."""
        if not may_leave(order) or self.cod_amount != cash_to_collect(order):
            return False
        if not order.fulfilment_status.is_dispatched:
            return self.units == units_to_send(order)
        has_other_number = bool(order.tracking) and not self.is_named_by(order)
        is_superseded = has_other_number or order.fulfilment_status is FulfilmentStatus.DELIVERED
        return not (is_superseded and self.can_cancel)

    def move(self, status: ShipmentStatus, *, at: datetime) -> None:
        """Advance to a later status, which ends any problem. Any other status is ignored."""
        rank = list(ShipmentStatus).index
        if self.status in OPEN_STATUSES and rank(status) > rank(self.status):
            self.status = status
            self.problem = None
            self.detail = ""
            if status not in OPEN_STATUSES:
                self.check_at = None
                self.is_cancelling = False
            self.record_change(at=at)

    def withdraw_from(self, order: Order, *, at: datetime) -> None:
        """End a booking that no courier will carry out, and take its number off the order."""
        if self.is_named_by(order):
            order.set_tracking("", at=at)
        self.move(_S.CANCELLED, at=at)

    def set_waybill(self, waybill: str, order: Order, *, at: datetime) -> None:
        """Store a new waybill and put it on the order, unless staff gave that another number."""
        if waybill not in ("", self.waybill) and order.delivery is not None:  # or it was erased
            is_ours = not order.tracking or self.is_named_by(order)
            self.waybill = waybill
            if is_ours:
                order.set_tracking(self.tracking, at=at)

    def set_problem(self, problem: ShipmentProblem | None, detail: str, *, at: datetime) -> None:
        self.detail = "".join(c if c.isprintable() else " " for c in detail[:500])
        if problem is not self.problem:
            self.problem = problem
            self.record_change(at=at)

    def cancel(self, *, at: datetime) -> None:
        """Cancel it at once if nothing was sent, or else ask the worker to.

        Raises `ShipmentNotCancellable`.
        """
        if self.status is _S.CANCELLED or self.is_cancelling:
            return
        if not self.can_cancel:
            raise ShipmentNotCancellable(status=self.status.value)
        if self.may_exist:
            self.is_cancelling = True
            self.ask_again(at=at)
        else:
            self.move(_S.CANCELLED, at=at)

    def ask_again(self, *, at: datetime) -> None:
        self.requested_at = self.check_at = at
        self.problem = None
        self.detail = ""

    def schedule(self, *, at: datetime) -> None:
        """Plan the next check, later the longer ago the request was."""
        if self.status in OPEN_STATUSES:
            wait = max((at - self.requested_at) / 2, _MIN_INTERVAL)
            self.check_at = at + min(wait, _MAX_INTERVAL)

    def record_change(self, *, at: datetime) -> None:
        self._record(
            ShipmentChanged(
                tenant_id=self.tenant_id,
                occurred_at=at,
                shipment_id=self.id,
                order_id=self.order_id,
                status=self.status.value,
                problem=self.problem and self.problem.value,
            )
        )

    def begin_booking(self) -> None:
        """Note, before the provider is called, that a booking may exist from now on."""
        self.may_exist = True

    def record_failed_call(self, *, is_outcome_unknown: bool) -> None:
        """Keep the doubt about a booking only if this call or an earlier one may have made it."""
        was_sent = self.status is ShipmentStatus.UNKNOWN  # before, or by a second worker
        self.may_exist = was_sent or is_outcome_unknown

    def identify_booking(self, provider_id: str) -> None:
        """Take the id of the booking that staff found at the provider."""
        self.provider_id = provider_id

    def record_booking(
        self, provider_id: str, *, price: int | None, routing_code: str, at: datetime
    ) -> None:
        """Take over the provider's answer. What it leaves out stays as it was."""
        self.provider_id = provider_id
        self.may_exist = True
        self.answered_at = at
        self.price = self.price if price is None else price
        self.routing_code = routing_code or self.routing_code

    def give_up_cancelling(self) -> None:
        self.is_cancelling = False

    def stop_checking(self) -> None:
        self.check_at = None
