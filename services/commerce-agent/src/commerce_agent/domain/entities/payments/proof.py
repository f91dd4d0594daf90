"""A photo or PDF that a customer sent as proof of a payment, or that may be one."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Final, NamedTuple, Protocol

from commerce_agent.domain.value_objects.ids import CustomerId, MessageId, OrderId
from shared.kernel.errors import Conflict, Invalid, NotFound

PROOF_WINDOW: Final = timedelta(days=1)
"""A file may be the proof of a recap, a payment deadline or an order that is this close in time."""


class ProofNotFound(NotFound):
    code = "payment_proof_not_found"
    message = "There is no such payment proof."


class NoProofWaiting(Conflict):
    code = "no_proof_waiting"
    message = "This order has no payment proof to check. A colleague may have checked it already."


class ProofNotUnmatched(Conflict):
    code = "proof_not_unmatched"
    message = "This proof is already on an order or dismissed. A colleague may have dealt with it."


class WrongOrderForProof(Invalid):
    code = "wrong_order_for_proof"
    message = "Choose a placed order of the customer who sent the proof."


class ProofStatus(StrEnum):
    WAITING = "waiting"
    APPROVED = "approved"
    REJECTED = "rejected"
    CLOSED = "closed"
    """Staff found nothing to book, or the order was paid through a provider first."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ProofReading:
    """A model's reading of an image. It helps staff, and confirms nothing."""

    is_proof: bool
    amount: int | None = None
    """In minor units of the shop's currency."""
    paid_at: datetime | None = None
    note: str = ""
    """The payer's own remark, which may name orders."""


class ProofFile(NamedTuple):
    """The fields that the proofs of one file share."""

    id: MessageId
    path: str
    mimetype: str
    digest: str
    read_amount: int | None = None
    read_paid_at: datetime | None = None


class _Placed(Protocol):
    @property
    def confirmed_at(self) -> datetime | None: ...


@dataclass(frozen=True, slots=True, kw_only=True)
class Proof:
    """A customer's claim to have paid. It never pays an order: only staff do."""

    id: MessageId
    """The message that carried the file."""
    path: str
    mimetype: str
    digest: str
    """The file's SHA-256, by which a proof that is used twice is found."""
    created_at: datetime
    read_amount: int | None = None
    """The amount that a model read, in minor units. Like the time, it is unchecked."""
    read_paid_at: datetime | None = None

    @property
    def file(self) -> ProofFile:
        return ProofFile(
            self.id, self.path, self.mimetype, self.digest, self.read_amount, self.read_paid_at
        )

    def may_pay(self, order: _Placed) -> bool:
        """Check that it is recent enough for a placed order, whose money is then not asked for."""
        placed_at = order.confirmed_at
        return placed_at is not None and self.created_at > placed_at - PROOF_WINDOW


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentProof(Proof):
    """A proof on an order. A file has one for each order that it pays."""

    order_id: OrderId
    status: ProofStatus = ProofStatus.WAITING
    decided_by: str = ""
    decided_at: datetime | None = None
    reason: str = ""
    """Why it was rejected. The customer is told."""


@dataclass(frozen=True, slots=True, kw_only=True)
class UnmatchedProof(Proof):
    """A proof that is still the customer's: its amount matches no order, or a recap."""

    customer_id: CustomerId
    basket_id: OrderId | None = None
    """The basket that it was sent for. Its order gets the proof, whatever it costs by then."""
    is_test: bool = False
    dismissed_by: str = ""
    dismissed_at: datetime | None = None

    @property
    def is_waiting(self) -> bool:
        return self.dismissed_at is None
