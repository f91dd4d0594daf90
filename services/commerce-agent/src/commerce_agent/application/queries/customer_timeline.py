"""Read model of everything that happened with one customer, newest first."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from typing import Protocol
from uuid import UUID

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.role import Viewer
from shared.kernel.ids import TenantId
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


class CustomerTimeline(Protocol):
    async def list(
        self,
        tenant_id: TenantId,
        customer_id: CustomerId,
        *,
        kinds: frozenset[TimelineKind],
        viewer: Viewer | None = None,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[TimelineEntry]:
        """List entries of these kinds that the viewer may see. Raises `BadCursor`, `BadLimit`."""
        ...
