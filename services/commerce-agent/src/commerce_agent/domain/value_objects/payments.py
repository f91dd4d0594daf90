"""Values of payments: providers, statuses and methods."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from enum import StrEnum
from typing import Final

from shared.kernel.errors import Detail, Invalid


class PaymentProvider(StrEnum):
    """A payment provider. The values appear in URLs and in the inbox table."""

    MIDTRANS = "midtrans"
    XENDIT = "xendit"
    SANDBOX = "sandbox"
    """The built-in test provider, with a checkout page and no real money."""

    def moves_money(self, key: str) -> bool | None:
        """Check by its prefix whether a key is a production key; ``None`` if undecidable."""
        if key.startswith(_TEST_KEYS.get(self, ())):
            return False
        return True if key.startswith(_LIVE_KEYS.get(self, ())) else None


_TEST_KEYS = {
    PaymentProvider.MIDTRANS: ("SB-Mid-",),
    PaymentProvider.XENDIT: ("xnd_development_",),
}
_LIVE_KEYS = {PaymentProvider.XENDIT: ("xnd_production_",)}
"""Some Midtrans test keys share the production prefix, so only its server can tell."""

XENDIT_SESSION_PREFIX: Final = "ps-"
_XENDIT_REQUEST_PREFIX: Final = "pr-"


def is_xendit_invoice(provider_id: str) -> bool:
    """Check whether an id of Xendit's is that of an invoice of its old API, which has no prefix."""
    prefixes = (XENDIT_SESSION_PREFIX, _XENDIT_REQUEST_PREFIX)
    return bool(provider_id) and not provider_id.startswith(prefixes)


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

    def can_become(self, target: PaymentStatus) -> bool:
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


class ManualMethod(StrEnum):
    """How a customer paid the shop directly. Common synonyms are accepted on input."""

    CASH = "cash"
    BANK_TRANSFER = "bank_transfer"
    QRIS = "qris"
    """The shop's own printed QRIS code."""

    @property
    def is_taken_at_counter(self) -> bool:
        """True if a cashier can see the money arrive, without the shop's bank account."""
        return self is not ManualMethod.BANK_TRANSFER

    @classmethod
    def _missing_(cls, value: object) -> ManualMethod | None:
        name = re.sub(r"[\s-]+", "_", str(value).strip().lower())
        return next((each for each in cls if name == each or name in _SYNONYMS[each]), None)


_SYNONYMS = {
    ManualMethod.CASH: {"tunai"},
    ManualMethod.BANK_TRANSFER: {"transfer", "bank", "transfer_bank", "manual_transfer"},
    ManualMethod.QRIS: {"static_qris", "qris_static", "qris_statis", "qr"},
}


class PaymentMethod(StrEnum):
    """How the customer agreed to pay an order. The recap names it."""

    LINK = "link"
    """A payment provider's checkout page."""
    BANK_TRANSFER = "bank_transfer"
    QRIS = "qris"
    """The shop's own static QRIS code."""
    CASH = "cash"
    """Cash at pick-up."""
    COD = "cod"
    """Cash on delivery."""
    DYNAMIC_QRIS = "dynamic_qris"
    """A provider's QRIS code for exactly this order."""
    BCA_VA = "bca_va"
    """A provider's virtual account for exactly this order, as are those below."""
    BNI_VA = "bni_va"
    BRI_VA = "bri_va"
    MANDIRI_VA = "mandiri_va"
    PERMATA_VA = "permata_va"

    @property
    def bank(self) -> str:
        """The bank's name for a virtual account; otherwise empty."""
        return VIRTUAL_ACCOUNTS.get(self, "")

    @property
    def has_provider_code(self) -> bool:
        """True if a provider issues a QRIS code or an account number that is sent in the chat."""
        return self is PaymentMethod.DYNAMIC_QRIS or self in VIRTUAL_ACCOUNTS

    @property
    def needs_proof(self) -> bool:
        """True if the customer pays the shop directly and staff check that the money arrived."""
        return self in (PaymentMethod.BANK_TRANSFER, PaymentMethod.QRIS)

    @property
    def is_paid_at_hand_over(self) -> bool:
        """True if the order is prepared and shipped before it is paid."""
        return self in (PaymentMethod.CASH, PaymentMethod.COD)

    @property
    def without_courier(self) -> PaymentMethod:
        """The method for goods that reached the customer with no courier to collect for them."""
        return PaymentMethod.CASH if self is PaymentMethod.COD else self

    @property
    def needs_provider(self) -> bool:
        """True if a payment provider collects the money."""
        return self.manual_method is None

    @property
    def manual_method(self) -> ManualMethod | None:
        """The method under which staff record the money, or ``None`` if a provider collects it."""
        if self.is_paid_at_hand_over:
            return ManualMethod.CASH
        return ManualMethod(self.value) if self.needs_proof else None


VIRTUAL_ACCOUNTS: Final = {
    PaymentMethod.BCA_VA: "BCA",
    PaymentMethod.BNI_VA: "BNI",
    PaymentMethod.BRI_VA: "BRI",
    PaymentMethod.MANDIRI_VA: "Mandiri",
    PaymentMethod.PERMATA_VA: "Permata",
}
"""The virtual account methods, with their banks' names."""


@dataclass(frozen=True, slots=True)
class PaymentCode:
    """The content of a QRIS code, or a virtual account number."""

    value: str
    biller: str = ""
    """The company code that Mandiri's bill payment asks for before the number."""


_CLOCK_SKEW: Final = timedelta(minutes=5)
EARLIEST_PAYMENT: Final = datetime(2000, 1, 1, tzinfo=UTC)


def check_paid_at(paid_at: datetime | None, now: datetime, error: type[Invalid]) -> None:
    """Raise ``error`` if money cannot have moved at the time that staff gave."""
    if paid_at is not None and paid_at > now + _CLOCK_SKEW:
        raise error(Detail("The date of a payment cannot be in the future."), field="paid_at")
    if paid_at is not None and paid_at < EARLIEST_PAYMENT:
        raise error(Detail("The date of the payment is too long ago."), field="paid_at")
