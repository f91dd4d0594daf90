"""Where an order stands, and where it may go from there."""

from collections.abc import Mapping
from enum import StrEnum


class OrderStatus(StrEnum):
    """An order's states; the value is what the database and REST say."""

    DRAFT = "draft"
    """The customer is still choosing; nothing is promised to anybody."""
    CONFIRMED = "confirmed"
    """The customer said yes to the recap; the stock is held until ``expires_at``."""
    PAID = "paid"
    """The provider says so; the stock has left the shelf."""
    PROCESSING = "processing"
    SHIPPED = "shipped"
    DELIVERED = "delivered"
    CANCELLED = "cancelled"
    EXPIRED = "expired"
    """Nobody paid in time; the stock is free again."""
    REFUNDED = "refunded"
    """All of the money went back."""

    def can_transition_to(self, target: "OrderStatus") -> bool:
        return target in TRANSITIONS[self]

    @property
    def is_final(self) -> bool:
        return not TRANSITIONS[self]

    @property
    def holds_stock(self) -> bool:
        """Whether units are reserved for it."""
        return self is OrderStatus.CONFIRMED

    @property
    def is_paid(self) -> bool:
        """Whether the shop has the money."""
        return self in (_S.PAID, _S.PROCESSING, _S.SHIPPED, _S.DELIVERED)


_S = OrderStatus

TRANSITIONS: Mapping[OrderStatus, frozenset[OrderStatus]] = {
    _S.DRAFT: frozenset({_S.CONFIRMED, _S.CANCELLED}),
    _S.CONFIRMED: frozenset({_S.PAID, _S.CANCELLED, _S.EXPIRED}),
    # a paid order is refunded, never just called off: the money would vanish with it
    _S.PAID: frozenset({_S.PROCESSING, _S.SHIPPED, _S.REFUNDED}),
    _S.PROCESSING: frozenset({_S.SHIPPED, _S.REFUNDED}),
    _S.SHIPPED: frozenset({_S.DELIVERED, _S.REFUNDED}),
    _S.DELIVERED: frozenset({_S.REFUNDED}),
    _S.CANCELLED: frozenset(),
    # paid after all, and the stock could be held once more
    _S.EXPIRED: frozenset({_S.PAID}),
    _S.REFUNDED: frozenset(),
}
"""The whole graph."""
