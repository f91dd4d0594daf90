"""Where an attempt to pay stands, and where it may go from there."""

from collections.abc import Mapping
from enum import StrEnum


class PaymentStatus(StrEnum):
    """An attempt's states; the value is what the database and REST say."""

    STARTING = "starting"
    """We mean to open a page; the provider may have it already or not."""
    OPEN = "open"
    """The customer can pay on the page."""
    PAID = "paid"
    """The provider has money for it. Whether that pays the order is another question."""
    FAILED = "failed"
    """The provider did not make the page."""
    EXPIRED = "expired"
    CANCELLED = "cancelled"
    REVERSED = "reversed"
    """The provider had its money and took that back."""
    PARTLY_REFUNDED = "partly_refunded"
    REFUNDED = "refunded"
    DISPUTED = "disputed"
    """The customer's bank wants the money back."""

    def can_become(self, target: "PaymentStatus") -> bool:
        return target in TRANSITIONS[self]

    @property
    def is_open(self) -> bool:
        """Whether somebody may be paying: an order has at most one such attempt."""
        return self in (PaymentStatus.STARTING, PaymentStatus.OPEN)

    @property
    def has_money(self) -> bool:
        """Whether the provider has, or had, money that it did not take back."""
        return self in _MONEY


_S = PaymentStatus
_MONEY = frozenset({_S.PAID, _S.PARTLY_REFUNDED, _S.REFUNDED, _S.DISPUTED})

TRANSITIONS: Mapping[PaymentStatus, frozenset[PaymentStatus]] = {
    _S.STARTING: frozenset({_S.OPEN, _S.FAILED, _S.EXPIRED, _S.CANCELLED}) | _MONEY,
    _S.OPEN: frozenset({_S.EXPIRED, _S.CANCELLED}) | _MONEY,
    # money comes late: a transfer was under way when the page ended
    _S.FAILED: _MONEY,
    _S.EXPIRED: _MONEY,
    _S.CANCELLED: _MONEY,
    _S.REVERSED: _MONEY,
    # from money there is no way back to waiting; only the provider itself takes it back
    _S.PAID: (_MONEY - {_S.PAID}) | {_S.REVERSED},
    _S.PARTLY_REFUNDED: frozenset({_S.REFUNDED, _S.DISPUTED, _S.REVERSED}),
    _S.DISPUTED: (_MONEY - {_S.DISPUTED}) | {_S.REVERSED},
    _S.REFUNDED: frozenset(),
}
"""The whole graph."""
