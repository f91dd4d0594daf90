"""Order queries for the console and the REST API."""

from typing import Protocol

from commerce_agent.application.queries.order_overview import OrderFilter
from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from shared.kernel.ids import TenantId


class OrderQueries(Protocol):
    """Read-only queries on a tenant's orders. Results are neither locked nor saved back."""

    async def get(self, tenant_id: TenantId, order_id: OrderId) -> Order:
        """Raises `OrderNotFound`."""
        ...

    async def list(
        self,
        tenant_id: TenantId,
        *,
        limit: int = 50,
        cursor: str | None = None,
        status: OrderStatus | None = None,
        customer_id: CustomerId | None = None,
        number: str | None = None,
        matching: OrderFilter | None = None,
    ) -> Page[Order]:
        """List orders, newest first. Raises `BadCursor`, `BadLimit`."""
        ...
