"""Order statuses with their allowed transitions, and where an order's goods are."""

from collections.abc import Mapping
from enum import StrEnum


class OrderStatus(StrEnum):
    """An order's status, as stored in the database and returned by the API."""

    DRAFT = "draft"
    """The customer is still choosing; no stock is reserved."""
    CONFIRMED = "confirmed"
    """Placed and not paid. Stock is reserved until ``expires_at``, or until dispatch."""
    PAID = "paid"
    """The provider confirmed the payment; the stock is deducted."""
    PROCESSING = "processing"
    SHIPPED = "shipped"
    DELIVERED = "delivered"
    CANCELLED = "cancelled"
    EXPIRED = "expired"
    """Not paid in time; the reserved stock was released."""
    REFUNDED = "refunded"
    """Fully refunded."""

    def can_transition_to(self, target: OrderStatus) -> bool:
        return target in TRANSITIONS[self]

    @property
    def is_final(self) -> bool:
        return not TRANSITIONS[self]

    @property
    def holds_stock(self) -> bool:
        """True if stock can be reserved in this status; see `Order.holds_stock`."""
        return self is OrderStatus.CONFIRMED

    @property
    def is_paid(self) -> bool:
        """True if the order is paid and not fully refunded."""
        return self in PAID_STATUSES


_S = OrderStatus

PAID_STATUSES = (_S.PAID, _S.PROCESSING, _S.SHIPPED, _S.DELIVERED)
EVER_PAID_STATUSES = (*PAID_STATUSES, _S.REFUNDED)
TO_FULFIL_STATUSES = (_S.PAID, _S.PROCESSING)
"""Paid, and still in the shop."""
OPEN_STATUSES = (_S.CONFIRMED, *TO_FULFIL_STATUSES)
"""Placed, and still to be paid or sent."""
IN_PROGRESS_STATUSES = (*OPEN_STATUSES, _S.SHIPPED)
ENDED_UNPAID_STATUSES = (_S.CANCELLED, _S.EXPIRED)

TRANSITIONS: Mapping[OrderStatus, frozenset[OrderStatus]] = {
    _S.DRAFT: frozenset({_S.CONFIRMED, _S.CANCELLED}),
    _S.CONFIRMED: frozenset({_S.PAID, _S.CANCELLED, _S.EXPIRED}),
    # A paid order can only be refunded: cancelling it would lose track of the money.
    _S.PAID: frozenset({_S.PROCESSING, _S.SHIPPED, _S.REFUNDED}),
    _S.PROCESSING: frozenset({_S.SHIPPED, _S.REFUNDED}),
    _S.SHIPPED: frozenset({_S.DELIVERED, _S.REFUNDED}),
    _S.DELIVERED: frozenset({_S.REFUNDED}),
    _S.CANCELLED: frozenset(),
    # A late payment, if the stock can be reserved again.
    _S.EXPIRED: frozenset({_S.PAID}),
    _S.REFUNDED: frozenset(),
}
"""Allowed status transitions."""


class FulfilmentStatus(StrEnum):
    """An order's fulfilment. Once the order is paid, its `OrderStatus` follows it."""

    UNFULFILLED = "unfulfilled"
    PROCESSING = "processing"
    SHIPPED = "shipped"
    """On its way, or ready for pick-up."""
    DELIVERED = "delivered"
    RETURNED = "returned"
    """Refused or never collected, and back in stock."""

    def can_transition_to(self, target: FulfilmentStatus) -> bool:
        return target in _NEXT.get(self, ())

    @property
    def is_dispatched(self) -> bool:
        """True once the goods have left the stock, also if they came back."""
        return self not in (FulfilmentStatus.UNFULFILLED, FulfilmentStatus.PROCESSING)


_NEXT = {
    FulfilmentStatus.UNFULFILLED: (FulfilmentStatus.PROCESSING, FulfilmentStatus.SHIPPED),
    FulfilmentStatus.PROCESSING: (FulfilmentStatus.SHIPPED,),
    FulfilmentStatus.SHIPPED: (FulfilmentStatus.DELIVERED, FulfilmentStatus.RETURNED),
    # Otherwise a hand-over that was recorded by mistake could never be undone.
    FulfilmentStatus.DELIVERED: (FulfilmentStatus.RETURNED,),
}
