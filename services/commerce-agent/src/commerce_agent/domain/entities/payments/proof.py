"""A photo or PDF that a customer sent as proof of a payment, or that may be one."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from typing import NamedTuple

from commerce_agent.domain.value_objects.ids import MessageId, OrderId
from shared.kernel.errors import Conflict, NotFound


class ProofNotFound(NotFound):
    code = "payment_proof_not_found"
    message = "There is no such payment proof."


class NoProofWaiting(Conflict):
    code = "no_proof_waiting"
    message = "This order has no payment proof to check. A colleague may have checked it already."


class ProofStatus(StrEnum):
    WAITING = "waiting"
    APPROVED = "approved"
    REJECTED = "rejected"
    CLOSED = "closed"
    """Staff found nothing to book, or the order was paid through a provider first."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ReceiptReading:
    """A model's reading of an image. It helps staff, and confirms nothing."""

    is_receipt: bool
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


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentProof:
    """A customer's claim to have paid. It never pays an order: only staff do."""

    id: MessageId
    """The message that carried the file. It has one proof for each order that it names."""
    order_id: OrderId
    path: str
    mimetype: str
    digest: str
    """The file's SHA-256, by which a proof that is used twice is found."""
    created_at: datetime
    status: ProofStatus = ProofStatus.WAITING
    decided_by: str = ""
    decided_at: datetime | None = None
    reason: str = ""
    """Why it was rejected. The customer is told."""
    read_amount: int | None = None
    """The amount that a model read, in minor units. Like the time, it is unchecked."""
    read_paid_at: datetime | None = None
