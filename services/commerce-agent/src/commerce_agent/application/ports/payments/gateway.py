"""Port for a payment provider: hosted payment pages, their status, and refunds.

A webhook is only a trigger. Money is counted only from a status that the platform requested
(`PaymentGateway.check_transaction_status`), and only if reference, amount, currency and environment
match the attempt.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Final, Protocol, runtime_checkable

from commerce_agent.domain.value_objects.payments import PaymentCode, PaymentMethod
from shared.kernel.errors import Conflict, Invalid, Unavailable
from shared.kernel.money import Money


class ProviderUnavailable(Unavailable):
    code = "payment_provider_unavailable"
    message = (
        "The payment provider is not responding. The request may or may not have taken effect."
    )


class ProviderRefused(Invalid):
    """A request was rejected. ``data['reason']`` holds the provider's explanation."""

    code = "payment_refused"
    message = "The payment provider rejected the request."


class BadPage(ProviderRefused):
    code = "bad_payment_page"
    message = "The payment page's details are invalid."


class VirtualAccountRefund(ProviderRefused):
    code = "virtual_account_refund"
    message = (
        "The provider cannot refund a virtual account payment. Transfer the money to the customer "
        "yourself, then record the refund as made by hand."
    )


class AccountRefused(Conflict):
    code = "payment_account_refused"
    message = "The payment provider does not accept this key, or the account lacks the permission."


class MethodNotActivated(AccountRefused):
    message = "The payment provider has not activated this payment method."


class ReferenceTaken(Conflict):
    code = "payment_reference_taken"
    message = "The provider already has a payment with this reference. Check its status."


MIN_PAGE_LIFETIME: Final = timedelta(minutes=5, seconds=15)
"""Midtrans requires at least five whole minutes, and the call itself takes time."""


class TransactionState(StrEnum):
    """A payment's state at its provider, normalized across providers."""

    UNKNOWN = "unknown"
    """The provider has no such payment, or the customer has not chosen a method yet."""
    PENDING = "pending"
    PAID = "paid"
    FAILED = "failed"
    """This attempt failed or was reversed. The customer may retry while the page is open."""
    EXPIRED = "expired"
    CANCELLED = "cancelled"
    PARTLY_REFUNDED = "partly_refunded"
    REFUNDED = "refunded"
    DISPUTED = "disputed"
    """The customer's bank has requested a chargeback."""

    @property
    def has_money(self) -> bool:
        """True if the customer's money was received, even if it was refunded or disputed since."""
        return self in (
            TransactionState.PAID,
            TransactionState.PARTLY_REFUNDED,
            TransactionState.REFUNDED,
            TransactionState.DISPUTED,
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentItem:
    """A line item of the payment page. The items add up to the total; a discount is negative."""

    code: str
    name: str
    unit_price: Money
    quantity: int = 1


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentPage:
    """The request for a new payment page.

    Raises:
        BadPage: the items, if any, do not add up to ``amount``, or the page would be open for less
            than `MIN_PAGE_LIFETIME`.
    """

    reference: str
    """``[A-Za-z0-9-]{1,50}``, one for each attempt."""
    amount: Money
    items: Sequence[PaymentItem]
    """Shown to the customer, where the provider supports it."""
    description: str
    customer_name: str = ""
    customer_phone: str = ""
    opens_at: datetime
    """The time of the call. Providers that take a duration get it counted from here."""
    closes_at: datetime
    """The page accepts no payment after this time."""
    return_url: str | None = None
    method: PaymentMethod | None = None
    """Asks for this method's code instead of a page. A provider without codes may ignore it."""

    def __post_init__(self) -> None:
        total = sum((item.unit_price * item.quantity for item in self.items), _zero(self))
        if self.items and total != self.amount:
            raise BadPage(f"the items add up to {total.amount}, not {self.amount.amount}")
        if self.closes_at - self.opens_at < MIN_PAGE_LIFETIME:
            raise BadPage("there is too little time left to pay")


def _zero(page: PaymentPage) -> Money:
    return Money(0, page.amount.currency)


@dataclass(frozen=True, slots=True, kw_only=True)
class Transaction:
    """A payment page that the provider has created."""

    url: str
    provider_id: str = ""
    """The provider's id of the page, if later calls need one."""
    page_token: str = ""
    """The token that `PageCancellation.cancel_page` needs."""
    code: PaymentCode | None = None
    """The code that `PaymentPage.method` asked for. Only the sandbox gives a ``url`` too."""
    closes_at: datetime | None = None
    """When the provider ends the page, if that may be before `PaymentPage.closes_at`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class TransactionStatus:
    """The provider's response to a status request."""

    reference: str
    """Equal to ``provider_id`` if the provider does not say which payment this belongs to."""
    state: TransactionState
    amount: Money | None = None
    """The amount paid or due, less ``customer_fee``. ``None`` if the payment is unknown."""
    customer_fee: Money | None = None
    """The provider's fee, if the customer paid it on top of ``amount``. The provider keeps it."""
    provider_fee: Money | None = None
    """The part of ``amount`` that the provider keeps, if it says."""
    refunded: Money | None = None
    """The total refunded so far."""
    refunds_unavailable: bool = False
    """True if a separate request for refunds or disputes failed, so that those are unknown."""
    provider_id: str = ""
    """The transaction's own id, which distinguishes two payments under one reference."""
    method: str = ""
    """The provider's name for the payment method, such as ``bca_va`` or ``qris``."""
    is_production: bool = False
    paid_at: datetime | None = None
    unreadable: str = ""
    """Describes, for staff, a part of the response that could not be interpreted."""
    is_reference_inferred: bool = False
    """The provider did not name the reference; the platform matched the transaction to it."""
    raw: Mapping[str, object]
    """The raw response, for the audit log."""


@dataclass(frozen=True, slots=True)
class Notification:
    """The payment that a provider's webhook refers to. The rest of the webhook is not trusted."""

    reference: str
    """Empty if the webhook names the payment by ``provider_id`` alone."""
    provider_id: str = ""
    transaction_id: str = ""
    """Set if the provider may find the payment by this id only. It is stored, and passed as
    ``provider_id`` in later calls."""
    reports_settlement: bool = False
    """The webhook says that money came. Staff get a ticket if the status does not confirm it."""
    reports_dispute: bool = False
    """The webhook says that the customer disputes the payment. Staff get a ticket."""
    confirms_setup: bool = False
    """Its arrival shows that the account makes pages and sends their webhooks here."""


class PaymentGateway(Protocol):
    """A client for one account at one provider. Never called inside a transaction.

    Every method raises `ProviderUnavailable` if the outcome is unknown, and `AccountRefused` if the
    key is not accepted.
    """

    @property
    def is_production(self) -> bool:
        """True if real money moves, false in the provider's test environment."""
        ...

    async def create_transaction(self, page: PaymentPage) -> Transaction:
        """Create a payment page.

        A repeated call with the same reference either returns the same page or makes a new one.

        Raises:
            ReferenceTaken: a payment under this reference has already begun.
            ProviderRefused: the page cannot be created.
        """
        ...

    async def check_transaction_status(
        self, reference: str, provider_id: str = ""
    ) -> TransactionStatus:
        """Fetch a payment's status, which is `TransactionState.UNKNOWN` if the provider has none.

        ``provider_id`` is that of `Transaction`, or a `Notification.transaction_id`.
        """
        ...

    async def cancel(self, reference: str, provider_id: str = "") -> TransactionStatus:
        """Cancel a payment before the money has moved, and return the resulting status."""
        ...

    async def expire(self, reference: str, provider_id: str = "") -> TransactionStatus:
        """Expire the page now, and return the resulting status, which may be paid."""
        ...

    async def refund(
        self, reference: str, amount: Money, *, key: str, reason: str, provider_id: str = ""
    ) -> TransactionStatus:
        """Refund an amount. ``key`` is the idempotency key.

        Raises:
            ProviderRefused: this payment cannot be refunded by its provider's API.
        """
        ...

    def is_genuine(self, headers: Mapping[str, str], body: bytes) -> bool:
        """Verify a webhook's signature or token in constant time.

        ``headers`` have lower-case names. Never raises, whatever the body holds.
        """
        ...

    def parse_notification(self, headers: Mapping[str, str], body: bytes) -> Notification:
        """Parse a webhook that passed `is_genuine` when it was accepted.

        Raises:
            ProviderRefused: it names no payment.
        """
        ...


@runtime_checkable
class PageCancellation(Protocol):
    """An optional part of a `PaymentGateway` whose pages outlive `PaymentGateway.expire`."""

    async def cancel_page(self, page: Transaction) -> bool:
        """Cancel the page itself. Returns ``True`` if it is certain that the page is unusable."""
        ...
