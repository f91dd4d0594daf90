"""Read model of everything that happened with one customer, newest first."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from uuid import UUID

from shared.kernel.money import Money


class TimelineKind(StrEnum):
    CHAT = "chat"
    """The customer's messages of one day in one conversation."""
    ORDER = "order"
    PAYMENT = "payment"
    REFUND = "refund"
    TICKET = "ticket"


@dataclass(frozen=True, slots=True, kw_only=True)
class TimelineEntry:
    id: UUID
    kind: TimelineKind
    at: datetime
    subject_id: UUID
    """The conversation, order or ticket. For a payment or refund, its order."""
    number: str | None
    """The order's or ticket's number."""
    status: str | None
    text: str
    """The day's first message, the order's items, the payment method or the ticket's subject."""
    amount: Money | None
    messages: int | None
