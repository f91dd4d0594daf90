"""SQL read queries for orders."""

from collections.abc import Sequence
from uuid import UUID

from sqlalchemy import ColumnElement, select

from commerce_agent.application.queries.order_overview import OrderFilter
from commerce_agent.application.queries.page import (
    Page,
    decode_cursor,
    encode_cursor,
    page_of,
    validate_limit,
)
from commerce_agent.domain.entities.order import Order, OrderNotFound
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.infrastructure.persistence.orders.filters import order_conditions
from commerce_agent.infrastructure.persistence.orders.repository import read_orders
from commerce_agent.infrastructure.persistence.orders.tables import orders
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction


class SqlOrderQueries:
    """SQL implementation of `OrderQueries`. Each call is its own transaction."""

    def __init__(self, database: Database) -> None:
        self._database = database

    async def get(self, tenant_id: TenantId, order_id: OrderId) -> Order:
        found = await self._select(tenant_id, orders.c.id == order_id)
        if not found:
            raise OrderNotFound
        return found[0]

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
        limit = validate_limit(limit)
        which: list[ColumnElement[bool]] = []
        if cursor is not None:
            which.append(orders.c.id < decode_cursor(cursor, id=UUID)["id"])
        if status is not None:
            which.append(orders.c.status == status.value)
        if customer_id is not None:
            which.append(orders.c.customer_id == customer_id)
        if number is not None:
            which.append(orders.c.number == number)
        if matching is not None:
            async with Transaction(self._database, tenant_id) as tx:
                which += await order_conditions(tx.connection, tenant_id, matching)
        found = await self._select(tenant_id, *which, limit=limit + 1)
        return page_of(found, limit, lambda order: encode_cursor(id=order.id))

    async def _select(
        self, tenant_id: TenantId, *which: ColumnElement[bool], limit: int | None = None
    ) -> Sequence[Order]:
        query = (
            select(orders)
            .where(orders.c.tenant_id == tenant_id, *which)
            .order_by(orders.c.id.desc())
            .limit(limit)
        )
        async with Transaction(self._database, tenant_id) as tx:
            return await read_orders(tx.connection, tenant_id, query)
