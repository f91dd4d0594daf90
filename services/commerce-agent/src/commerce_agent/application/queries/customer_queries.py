"""Read models of customers and their timelines."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from enum import StrEnum
from typing import Final, Protocol
from uuid import UUID

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.domain.value_objects.customers.contact import MarketingConsent
from commerce_agent.domain.value_objects.ids import CustomerId
from shared.kernel.ids import TenantId
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class CustomerRow:
    id: CustomerId
    name: str | None
    phone: str | None
    address: str | None
    language: str | None
    note: str | None
    opted_out: bool
    blocked: bool
    total_orders: int
    """The number of orders that are paid and not refunded."""
    total_spent: Money
    is_vip: bool
    """Determined by the shop's VIP rule."""
    addresses: tuple[str, ...]
    """The customer's WhatsApp addresses, oldest first."""
    version: int
    created_at: datetime
    marketing_consent: MarketingConsent | None = None
    written_language: str | None = None
    ai_mode: AiMode | None = None

    @property
    def is_private(self) -> bool:
        return self.ai_mode is AiMode.PRIVATE

    @property
    def preferred_language(self) -> str | None:
        """The language of notifications, as in `Customer.preferred_language`."""
        return self.language or self.written_language


@dataclass(frozen=True, slots=True, kw_only=True)
class CustomerFilter:
    """Filters for a list of customers. Only ``search`` and ``ai_mode`` find private contacts."""

    search: str | None = None
    """Part of a name or number."""
    ai_mode: AiMode | None = None
    include_tests: bool = True

    def with_tests_if_searching(self) -> CustomerFilter:
        """Let a search by text, or for the private contacts, find test customers too."""
        is_search = (self.search or "").strip() or self.ai_mode is AiMode.PRIVATE
        return replace(self, include_tests=True) if is_search else self


ALL_CUSTOMERS: Final = CustomerFilter()


class CustomerQueries(Protocol):
    """Read-only queries on a tenant's customers."""

    async def get(self, tenant_id: TenantId, customer_id: CustomerId) -> CustomerRow:
        """Raises `CustomerNotFound`."""
        ...

    async def names(
        self, tenant_id: TenantId, customer_ids: Collection[CustomerId]
    ) -> Mapping[CustomerId, str]:
        """Return the name, or else the number, of each of these customers that has one."""
        ...

    async def list(
        self,
        tenant_id: TenantId,
        which: CustomerFilter = ALL_CUSTOMERS,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[CustomerRow]:
        """List customers, newest first, without the walk-in customer.

        Raises `BadCursor`, `BadLimit`.
        """
        ...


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
