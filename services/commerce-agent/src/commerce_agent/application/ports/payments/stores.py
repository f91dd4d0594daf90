"""Ports that store provider responses, proofs, QRIS images, reconciliations and sandbox data.

Business code never reads the sandbox's records: it uses a `PaymentGateway`, as for any provider.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from enum import StrEnum
from typing import Protocol
from uuid import UUID, uuid5

from commerce_agent.application.ports.payments.gateway import (
    PaymentItem,
    PaymentPage,
    TransactionStatus,
)
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payments.proof import (
    PaymentProof,
    Proof,
    ProofStatus,
    UnmatchedProof,
)
from commerce_agent.domain.value_objects.ids import (
    CustomerId,
    MessageId,
    OrderId,
    PaymentAccountId,
    PaymentId,
)
from commerce_agent.domain.value_objects.payments import PaymentCode
from shared.kernel.errors import Conflict, NotFound
from shared.kernel.ids import TenantId
from shared.kernel.money import Money
from shared.media.kinds import private_path


class ProviderOperation(StrEnum):
    """An operation requested from a payment provider."""

    OPEN = "open"
    STATUS = "status"
    END = "end"
    REFUND = "refund"
    RECORD = "record"
    """No provider was asked: staff stated what happened."""


class PaymentAuditLog(Protocol):
    """Append-only log of provider responses. No payment counts as paid without a row here."""

    async def add(
        self,
        payment_id: PaymentId,
        question: ProviderOperation,
        transaction_status: TransactionStatus,
        *,
        asked_at: datetime,
    ) -> None:
        """Record a response, in the transaction that applies it."""
        ...

    async def belongs_to_another(
        self, transaction_id: str, payment_id: PaymentId, *, only_inferred: bool = False
    ) -> bool:
        """Check whether an earlier response tied this transaction to a different payment.

        Locks the id until the commit, so two payments cannot both take it. ``only_inferred``
        ignores responses in which the provider itself named the reference.
        """
        ...

    async def find_payment_id(self, provider_id: str) -> PaymentId | None:
        """Find the payment that a response tied this transaction or invoice to."""
        ...


class PaymentProofStore(Protocol):
    """One tenant's proofs. Writers hold the lock of the proof's order."""

    async def add(self, proof: PaymentProof) -> bool:
        """Add a proof, unless its order already has that message's. Returns whether it did."""
        ...

    async def of_order(self, order_id: OrderId) -> Sequence[PaymentProof]:
        """Return an order's proofs, oldest first."""
        ...

    async def of_messages(self, ids: Sequence[MessageId]) -> Sequence[PaymentProof]: ...

    async def reopen(self, order_id: OrderId, ids: Sequence[MessageId]) -> bool:
        """Let these proofs of an order wait again. Returns whether any had been decided."""
        ...

    async def waiting_for(self, order: Order) -> Sequence[Proof]:
        """Return the proofs that wait on an order, or else the unmatched ones that may pay it."""
        ...

    async def unread_beside(self, order: Order) -> Sequence[PaymentProof]:
        """List the proofs without an amount on the customer's other orders that may pay it too."""

    async def latest_orders(self, customer_id: CustomerId) -> Sequence[OrderId]:
        """Return the placed orders that a customer's proof may be for: unpaid, then the newest."""
        ...

    async def is_downloading(self, customer_id: CustomerId) -> bool:
        """Check whether a picture or document of the customer still waits for its download."""
        ...

    async def has_unfiled(self, customer_id: CustomerId, *, since: datetime) -> bool:
        """Check whether the customer has sent a picture or document that is filed as no proof."""
        ...

    async def decide(
        self,
        order_id: OrderId,
        status: ProofStatus,
        *,
        at: datetime,
        actor: str = "",
        reason: str = "",
    ) -> None:
        """Give all of an order's waiting proofs their final status."""
        ...


class UnmatchedProofStore(Protocol):
    """One tenant's proofs that are on no order yet."""

    async def save(self, proof: UnmatchedProof) -> None: ...

    async def find(self, proof_id: MessageId) -> UnmatchedProof | None: ...

    async def waiting(self, customer_id: CustomerId) -> Sequence[UnmatchedProof]:
        """Return a customer's proofs that are not dismissed, oldest first."""
        ...

    async def may_pay(self, order: Order) -> Sequence[UnmatchedProof]:
        """Return the waiting proofs that staff may yet put on an unpaid order, oldest first."""
        ...

    async def dismiss(self, proof_id: MessageId, *, actor: str, at: datetime) -> None:
        """Close a proof, unless it was closed or put on an order meanwhile."""
        ...

    async def leave_basket(self, basket: Order) -> None:
        """Make the proofs of a dropped basket the customer's again."""
        ...

    async def remove(self, proof_id: MessageId) -> None: ...

    async def follow_customer(self, *, source: CustomerId, target: CustomerId) -> None: ...


def qr_image_path(tenant_id: TenantId, code: PaymentCode) -> str:
    """Return the media store path of a code's image."""
    return private_path(tenant_id, uuid5(tenant_id, code.value), "image/png")


class QrImages(Protocol):
    async def save(self, tenant_id: TenantId, code: PaymentCode) -> None:
        """Draw the code and store it at `qr_image_path`. Raises `Unavailable`."""
        ...


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentSnapshot:
    """A payment's state in the platform's or the provider's records, in minor units."""

    status: str
    captured: int
    refunded: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Difference:
    """A mismatch between the provider's record and the platform's, which was then corrected."""

    payment_id: PaymentId
    reference: str
    currency: str
    ours: PaymentSnapshot
    theirs: PaymentSnapshot


@dataclass(frozen=True, slots=True, kw_only=True)
class Reconciliation:
    """The reconciliation of one day, in the shop's time zone."""

    day: date
    checked: int
    differences: tuple[Difference, ...]
    done_at: datetime | None
    """``None`` while it is in progress."""


class ReconciliationStore(Protocol):
    """The reconciliations of one tenant."""

    async def next(self, day: date) -> PaymentId | None:
        """Return the day's next unchecked payment, or ``None`` if all are checked."""
        ...

    async def note(self, day: date, payment_id: PaymentId, difference: Difference | None) -> None:
        """Record that a payment was checked, with its difference if any."""
        ...

    async def close(self, day: date) -> None:
        """Mark the day as reconciled."""
        ...


class NoSandboxPayment(NotFound):
    code = "no_sandbox_payment"
    message = "There is no such payment page."


class SandboxPaymentEnded(Conflict):
    code = "sandbox_payment_ended"
    message = "This page no longer accepts payments."


class SandboxState(StrEnum):
    OPEN = "open"
    FAILED = "failed"
    """An attempt failed; the customer may try again."""
    PAID = "paid"
    CANCELLED = "cancelled"
    EXPIRED = "expired"

    @property
    def can_be_paid(self) -> bool:
        return self in (SandboxState.OPEN, SandboxState.FAILED)


@dataclass(frozen=True, slots=True, kw_only=True)
class SandboxPayment:
    id: UUID
    tenant_id: TenantId
    account_id: PaymentAccountId
    code: str = field(repr=False)
    """The secret last part of the page's URL. Knowing it is enough to pay."""
    reference: str
    amount: Money
    items: Sequence[PaymentItem]
    description: str
    shop: str
    language: str
    """The shop's language, used if the page supports none that the browser requests."""
    timezone: str
    return_url: str | None
    closes_at: datetime
    state: SandboxState
    paid: Money | None
    """The amount paid, which may differ from ``amount``."""
    refunds: Mapping[str, int]
    """The refunded amounts, by idempotency key."""
    changed_at: datetime

    @property
    def refunded(self) -> Money:
        return Money(sum(self.refunds.values()), self.amount.currency)


class SandboxPayments(Protocol):
    """Stores sandbox payments. Each call is one short transaction."""

    async def open(
        self, tenant_id: TenantId, account_id: PaymentAccountId, page: PaymentPage
    ) -> SandboxPayment:
        """Create a page, or return the existing one with this reference."""
        ...

    async def find(
        self, tenant_id: TenantId, account_id: PaymentAccountId, reference: str
    ) -> SandboxPayment | None: ...

    async def of_code(self, code: str) -> SandboxPayment:
        """Get a page by its code. Raises `NoSandboxPayment`, also if the shop's sandbox is off."""
        ...

    async def set_state(
        self, payment: SandboxPayment, state: SandboxState, *, paid: Money | None = None
    ) -> SandboxPayment:
        """Change the state. Raises `SandboxPaymentEnded` if it is paid, cancelled or overdue."""
        ...

    async def refund(self, payment: SandboxPayment, amount: Money, *, key: str) -> SandboxPayment:
        """Refund once per key. Raises `SandboxPaymentEnded` if the amount exceeds what is left."""
        ...
