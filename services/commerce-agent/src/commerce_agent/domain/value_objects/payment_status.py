"""Payment statuses and their allowed transitions."""

from collections.abc import Mapping
from enum import StrEnum


class PaymentStatus(StrEnum):
    """A payment attempt's status, as stored in the database and returned by the API."""

    STARTING = "starting"
    """The checkout page is being created and may or may not exist at the provider."""
    OPEN = "open"
    """The customer can pay on the page."""
    PAID = "paid"
    """The provider received money. It is not necessarily applied to the order."""
    FAILED = "failed"
    """The provider did not create the checkout page."""
    EXPIRED = "expired"
    CANCELLED = "cancelled"
    REVERSED = "reversed"
    """The provider reversed the payment."""
    PARTLY_REFUNDED = "partly_refunded"
    REFUNDED = "refunded"
    DISPUTED = "disputed"
    """The customer's bank disputes the payment."""

    def can_become(self, target: "PaymentStatus") -> bool:
        return target in TRANSITIONS[self]

    @property
    def is_open(self) -> bool:
        """True if the customer may still be paying. An order has at most one open attempt."""
        return self in (PaymentStatus.STARTING, PaymentStatus.OPEN)

    @property
    def has_money(self) -> bool:
        """True if money was captured and not reversed, even if it was refunded."""
        return self in _MONEY


_S = PaymentStatus
_MONEY = frozenset({_S.PAID, _S.PARTLY_REFUNDED, _S.REFUNDED, _S.DISPUTED})

TRANSITIONS: Mapping[PaymentStatus, frozenset[PaymentStatus]] = {
    _S.STARTING: frozenset({_S.OPEN, _S.FAILED, _S.EXPIRED, _S.CANCELLED}) | _MONEY,
    _S.OPEN: frozenset({_S.EXPIRED, _S.CANCELLED}) | _MONEY,
    # Late payment: a transfer was in progress when the page closed.
    _S.FAILED: _MONEY,
    _S.EXPIRED: _MONEY,
    _S.CANCELLED: _MONEY,
    _S.REVERSED: _MONEY,
    # A paid attempt never reopens; only the provider can reverse it.
    _S.PAID: (_MONEY - {_S.PAID}) | {_S.REVERSED},
    _S.PARTLY_REFUNDED: frozenset({_S.REFUNDED, _S.DISPUTED, _S.REVERSED}),
    _S.DISPUTED: (_MONEY - {_S.DISPUTED}) | {_S.REVERSED},
    _S.REFUNDED: frozenset(),
}
"""Allowed status transitions."""
