"""Read models of customers for the console and the REST API."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.marketing_consent import MarketingConsent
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
        *,
        limit: int = 50,
        cursor: str | None = None,
        search: str | None = None,
    ) -> Page[CustomerRow]:
        """List customers, newest first. ``search`` matches part of a name or number.

        Raises `BadCursor`, `BadLimit`.
        """
        ...
