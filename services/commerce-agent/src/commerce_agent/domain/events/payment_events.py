"""Domain events of payments and payment accounts. Amounts are in minor units."""

from datetime import datetime

from commerce_agent.domain.value_objects.ids import (
    CustomerId,
    MessageId,
    OrderId,
    PaymentAccountId,
    PaymentId,
)
from shared.kernel.events import DomainEvent


class PaymentEvent(DomainEvent):
    payment_id: PaymentId
    order_id: OrderId
    reference: str


class PaymentStarted(PaymentEvent):
    name = "payment.started"

    amount: int
    currency: str
    closes_at: datetime


class PaymentRecorded(PaymentEvent):
    """Staff recorded money that they took outside a provider."""

    name = "payment.recorded"

    amount: int
    currency: str
    method: str
    actor: str


class PaymentReceived(PaymentEvent):
    """Money was received; ``applied`` is true if it pays for the order."""

    name = "payment.received"

    amount: int
    currency: str
    applied: bool
    is_correction: bool = False
    """The money is not new: a reversed payment had it with other details."""
    provider_fee: int | None = None
    """The part of the amount that the provider keeps, if it said so."""


class PaymentApplied(PaymentEvent):
    """Unapplied money now pays ``applied_to``. A negative amount was taken off that order."""

    name = "payment.applied"

    applied_to: OrderId
    amount: int
    currency: str
    actor: str


class PaymentRefunded(PaymentEvent):
    """A refund completed; ``amount`` covers this refund only."""

    name = "payment.refunded"

    amount: int
    currency: str
    by_hand: bool
    """Staff refunded manually, outside the provider."""
    actor: str
    reason: str


class PaymentRefundReversed(PaymentEvent):
    """Staff took back a refund that they had recorded by mistake."""

    name = "payment.refund_reversed"

    amount: int
    currency: str
    actor: str
    reason: str


class PaymentReversed(PaymentEvent):
    """The provider reversed a payment that it had confirmed, or ``actor`` a recorded one."""

    name = "payment.reversed"

    amount: int
    currency: str
    actor: str = ""


class PaymentDisputed(PaymentEvent):
    name = "payment.disputed"


class PaymentEnded(PaymentEvent):
    """The attempt ended without payment; ``status`` is the resulting status."""

    name = "payment.ended"

    status: str


class PaymentAccountAdded(DomainEvent):
    name = "payment_account.added"

    account_id: PaymentAccountId
    provider: str
    is_production: bool


class PaymentAccountUpdated(DomainEvent):
    name = "payment_account.updated"

    account_id: PaymentAccountId
    fields: tuple[str, ...]


class CustomerProofUnmatched(DomainEvent):
    """A customer sent a payment proof that matches no order and no recap."""

    name = "customer.proof_unmatched"

    customer_id: CustomerId
    proof_id: MessageId
