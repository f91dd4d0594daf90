"""A payment provider as the shop sees it: pages on which customers pay, and what became of them.

Whatever a provider sends is a hint. Money is believed only where it was asked for
(`PaymentGateway.check_transaction_status`), and only with the reference, amount, currency and
environment of the attempt.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Final, Protocol, runtime_checkable

from shared.kernel.errors import Conflict, Invalid, Unavailable
from shared.kernel.money import Money


class ProviderUnavailable(Unavailable):
    """The payment provider does not answer. What was asked may have happened or not."""

    code = "payment_provider_unavailable"
    message = "The payment provider does not answer. What was asked may have happened or not."


class ProviderRefused(Invalid):
    """The payment provider does not accept this. ``data['reason']`` is what it said."""

    code = "payment_refused"
    message = "The payment provider does not accept this. ``data['reason']`` is what it said."


class BadPage(ProviderRefused):
    """No provider would make this page."""

    code = "bad_payment_page"
    message = "No provider would make this page."


class AccountRefused(Conflict):
    """The payment provider does not know this key, or the account may not do this."""

    code = "payment_account_refused"
    message = "The payment provider does not know this key, or the account may not do this."


class ReferenceTaken(Conflict):
    """The provider already has a payment under this reference: ask for its status."""

    code = "payment_reference_taken"
    message = "The provider already has a payment under this reference: ask for its status."


MIN_PAGE_LIFETIME: Final = timedelta(minutes=5, seconds=15)
"""Midtrans makes none of less than five whole minutes, and the call itself takes time."""


class TransactionState(StrEnum):
    """What a provider says of a payment, in one vocabulary for all of them."""

    UNKNOWN = "unknown"
    """It knows no payment of this reference, or the customer has not chosen a method yet."""
    PENDING = "pending"
    PAID = "paid"
    FAILED = "failed"
    """This try failed or was taken back; while the page lives the customer may try again."""
    EXPIRED = "expired"
    CANCELLED = "cancelled"
    PARTLY_REFUNDED = "partly_refunded"
    REFUNDED = "refunded"
    DISPUTED = "disputed"
    """The customer's bank wants the money back."""

    @property
    def has_money(self) -> bool:
        """Whether the customer's money came in, whatever became of it since."""
        return self in (
            TransactionState.PAID,
            TransactionState.PARTLY_REFUNDED,
            TransactionState.REFUNDED,
            TransactionState.DISPUTED,
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentItem:
    """A line of the provider's page. Their amounts add up to what is asked for; a discount is
    negative."""

    code: str
    name: str
    unit_price: Money
    quantity: int = 1


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentPage:
    """What a page is made of.

    Raises:
        BadPage: there are lines, and they come to something else than ``amount``; or it would be
            open for less than `MIN_PAGE_LIFETIME`.
    """

    reference: str
    """``[A-Za-z0-9-]{1,50}``, one for each attempt."""
    amount: Money
    items: Sequence[PaymentItem]
    """For the customer's eyes; providers that cannot show them leave them out."""
    description: str
    customer_name: str = ""
    customer_phone: str = ""
    opens_at: datetime
    """The moment of the call: a provider that counts minutes is given those from here."""
    closes_at: datetime
    """Nobody can pay after this."""
    return_url: str | None = None

    def __post_init__(self) -> None:
        come_to = sum((item.unit_price * item.quantity for item in self.items), _nothing(self))
        if self.items and come_to != self.amount:
            raise BadPage(f"the lines come to {come_to.amount}, not {self.amount.amount}")
        if self.closes_at - self.opens_at < MIN_PAGE_LIFETIME:
            raise BadPage("there is too little time left to pay")


def _nothing(page: PaymentPage) -> Money:
    return Money(0, page.amount.currency)


@dataclass(frozen=True, slots=True, kw_only=True)
class Transaction:
    """A page that a customer can pay on."""

    url: str
    provider_id: str = ""
    """The provider's own name for it, where it needs one later."""
    page_token: str = ""
    """What `PageCancellation.cancel_page` needs."""


@dataclass(frozen=True, slots=True, kw_only=True)
class TransactionStatus:
    """What the provider answered when it was asked."""

    reference: str
    """Equal to ``provider_id`` if the provider does not say which payment this belongs to."""
    state: TransactionState
    amount: Money | None = None
    """What was paid, or is asked for, less ``customer_fee``; ``None`` while it knows of no
    payment."""
    customer_fee: Money | None = None
    """The provider's fee, if the customer paid it on top of ``amount``. The provider keeps it."""
    refunded: Money | None = None
    """Everything that went back so far."""
    refunds_unavailable: bool = False
    """Refunds take a second request, and that one failed: ``refunded`` says nothing."""
    provider_id: str = ""
    """Of the payment itself: two payments under one reference differ here."""
    method: str = ""
    """Such as ``bca_va`` or ``qris``, in the provider's words."""
    is_production: bool = False
    paid_at: datetime | None = None
    unreadable: str = ""
    """Describes, for staff, a part of the answer that could not be interpreted."""
    is_reference_inferred: bool = False
    """The provider did not name the reference; the platform matched the transaction to it."""
    raw: Mapping[str, object]
    """The answer as it came, for the record."""


@dataclass(frozen=True, slots=True)
class Notification:
    """What a provider's webhook is about. Nothing else in it is believed."""

    reference: str
    """Empty if the webhook names the payment by ``provider_id`` alone."""
    provider_id: str = ""
    transaction_id: str = ""
    """Set if the provider may find the payment by this id only. It is stored, and passed as
    ``provider_id`` in later calls."""
    reports_settlement: bool = False
    """The webhook says that money came. Staff get a ticket if the status does not confirm it."""


class PaymentGateway(Protocol):
    """One account at one provider. No call is made inside a transaction.

    Every method raises `ProviderUnavailable` when nobody knows whether it happened, and
    `AccountRefused` when the key is not accepted.
    """

    @property
    def is_production(self) -> bool:
        """Whether real money moves; false for the provider's test environment."""
        ...

    async def create_transaction(self, page: PaymentPage) -> Transaction:
        """Open a page. Asked again with the same reference it makes a new page, and the old one
        dies, or it gives the same one.

        Raises:
            ReferenceTaken: somebody began to pay under this reference.
            ProviderRefused: the page cannot be made.
        """
        ...

    async def check_transaction_status(
        self, reference: str, provider_id: str = ""
    ) -> TransactionStatus:
        """Ask what became of it. One that the provider does not know is `TransactionState.UNKNOWN`.
        ``provider_id`` is that of `Transaction`, or a `Notification.transaction_id`."""
        ...

    async def cancel(self, reference: str, provider_id: str = "") -> TransactionStatus:
        """Call a payment off before the money has moved; returns how it stands afterwards."""
        ...

    async def expire(self, reference: str, provider_id: str = "") -> TransactionStatus:
        """End the page now; returns how it stands afterwards, which may be paid."""
        ...

    async def refund(
        self, reference: str, amount: Money, *, key: str, reason: str, provider_id: str = ""
    ) -> TransactionStatus:
        """Send money back; the same ``key`` again is the same refund.

        Raises:
            ProviderRefused: this payment cannot be refunded by its provider's API.
        """
        ...

    def is_genuine(self, headers: Mapping[str, str], body: bytes) -> bool:
        """Whether a webhook shows that its sender knows this account's secret, compared in constant
        time. ``headers`` have lower-case names. Whatever the body holds, this does not raise."""
        ...

    def parse_notification(self, headers: Mapping[str, str], body: bytes) -> Notification:
        """Read a webhook that was `is_genuine` when it was accepted.

        Raises:
            ProviderRefused: it names no payment.
        """
        ...


@runtime_checkable
class PageCancellation(Protocol):
    """An optional part of a `PaymentGateway` whose pages outlive `PaymentGateway.expire`."""

    async def cancel_page(self, page: Transaction) -> bool:
        """Cancel the page itself. Returns whether it is certain that nobody can use it now."""
        ...
