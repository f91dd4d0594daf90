"""SQL for the recorded sales that wait for staff to say that they were delivered."""

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Final

from sqlalchemy import DateTime, cast, func, select

from commerce_agent.application.queries.order_queries import OrderOverview
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.orders.queries import overviews_of
from commerce_agent.infrastructure.persistence.orders.recorded_sales import (
    IS_CALLED_OFF_IN_CHAT,
    IS_LISTED,
    IS_PROPOSED,
    SALE_TIME,
    passed_at,
)
from commerce_agent.infrastructure.persistence.orders.repository import read_orders
from commerce_agent.infrastructure.persistence.orders.tables import orders
from shared.kernel.ids import TenantId
from shared.persistence.tables import tenants
from shared.persistence.unit_of_work import Transaction

MAX_LISTED: Final = 100


class SqlUndeliveredQueries(SqlQueries):
    async def list(
        self, tenant_id: TenantId, *, among: Collection[OrderId] | None = None
    ) -> Sequence[OrderOverview]:
        """List up to `MAX_LISTED` sales, oldest first.

        Those that a chat has called off come first, and those that staff still have come last.
        """
        is_kept = orders.c.hand_over_declined_at.is_not(None) & ~IS_PROPOSED
        query = select(orders).where(orders.c.tenant_id == tenant_id, IS_LISTED)
        if among is not None:
            query = query.where(orders.c.id.in_(among))
        query = query.order_by(~IS_CALLED_OFF_IN_CHAT, is_kept, SALE_TIME, orders.c.id)
        async with Transaction(self._database, tenant_id) as tx:
            found = await read_orders(tx.connection, tenant_id, query.limit(MAX_LISTED))
            return await overviews_of(tx.connection, tenant_id, found)

    async def has_day_passed(
        self, tenant_id: TenantId, sale: Order, *, agreed_at: datetime
    ) -> bool:
        """Check whether a sale that is not yet recorded would be listed at once."""
        scheduled_for = sale.delivery.scheduled_for if sale.delivery else None
        times = (
            sale.sale_time if scheduled_for or sale.ready else agreed_at,
            scheduled_for,
            agreed_at,
        )
        sale_time, scheduled, agreed = (cast(each, DateTime(timezone=True)) for each in times)
        has_passed = (
            passed_at(sale_time, scheduled, agreed, tenants.c.timezone) <= func.platform_now()
        )
        query = select(has_passed).where(tenants.c.id == tenant_id)
        return bool((await self._execute(tenant_id, query)).scalar())

    async def called_off(self, tenant_id: TenantId, among: Collection[OrderId]) -> set[OrderId]:
        """Return those of the sales that a chat has called off, and staff have not decided on."""
        if not among:
            return set()
        query = select(orders.c.id).where(
            orders.c.tenant_id == tenant_id, orders.c.id.in_(among), IS_CALLED_OFF_IN_CHAT
        )
        async with Transaction(self._database, tenant_id) as tx:
            return set(await tx.connection.scalars(query))
