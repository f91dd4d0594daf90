"""SQL read queries for the orders that wait to be packed."""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from sqlalchemy import ColumnElement, Select, any_, func, select

from commerce_agent.application.queries.order_queries import MAX_COUNT, OrderOverview
from commerce_agent.application.queries.packing_queries import (
    PACKING_GROUPS,
    PackingFilter,
    PackingGroup,
)
from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.shipment import ShipmentProblem, ShipmentStatus
from commerce_agent.domain.value_objects.delivery import DeliveryMethod
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.orders.conditions import IS_LATER, TO_SEND, is_due_on
from commerce_agent.infrastructure.persistence.orders.queries import (
    overview_page,
    select_by_due_date,
)
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.shipments import shipments
from shared.kernel.ids import TenantId
from shared.persistence.unit_of_work import Transaction

_IS_PICK_UP = (orders.c.delivery["method"].astext == DeliveryMethod.PICK_UP.value).is_(True)


class SqlPackingQueries(SqlQueries):
    """SQL implementation of `PackingQueries`. Each call is its own transaction."""

    async def list(
        self, tenant_id: TenantId, which: PackingFilter, *, limit: int, cursor: str | None = None
    ) -> Page[OrderOverview]:
        query = waiting_orders(tenant_id, which)
        async with Transaction(self._database, tenant_id) as tx:
            page = await select_by_due_date(tx.connection, query, limit, cursor)
            return await overview_page(tx.connection, tenant_id, page)

    async def count(self, tenant_id: TenantId) -> Mapping[PackingGroup, int]:
        capped = (
            waiting_orders(tenant_id, each).limit(MAX_COUNT) for each in PACKING_GROUPS.values()
        )
        query = select(
            *(
                select(func.count()).select_from(each.subquery()).scalar_subquery()
                for each in capped
            )
        )
        return dict(zip(PACKING_GROUPS, (await self._execute(tenant_id, query)).one(), strict=True))

    async def find_by_numbers(
        self, tenant_id: TenantId, numbers: Collection[str], waybills: Collection[str]
    ) -> Sequence[tuple[OrderId, str, str]]:
        waybill = func.upper(func.substring(orders.c.tracking, "[A-Za-z0-9-]*[0-9][A-Za-z0-9-]*"))
        query = select(orders.c.id, orders.c.number, orders.c.tracking).where(
            orders.c.tenant_id == tenant_id, orders.c.number.in_(numbers) | waybill.in_(waybills)
        )
        return [(row[0], row[1], row[2]) for row in await self._execute(tenant_id, query)]


def waiting_orders(tenant_id: TenantId | ColumnElement[Any], which: PackingFilter) -> Select[Any]:
    """Select the orders to make or send, and those whose courier booking came to nothing."""
    of_shop = select(orders.c.id).where(orders.c.tenant_id == tenant_id).correlate(None)
    parcels = select(shipments.c.order_id).where(shipments.c.tenant_id == tenant_id)
    is_booked = parcels.where(
        shipments.c.order_id == orders.c.id, shipments.c.status == ShipmentStatus.BOOKED
    ).exists()
    not_sent = of_shop.where(
        orders.c.id.in_(parcels.where(shipments.c.problem == ShipmentProblem.NOT_SENT)),
        orders.c.status.in_([OrderStatus.CONFIRMED, OrderStatus.SHIPPED]),
        orders.c.fulfilment_status == FulfilmentStatus.SHIPPED,
        (orders.c.tracking == "") | is_booked,
    )
    waiting = of_shop.where(TO_SEND).union_all(not_sent)
    # With IN, PostgreSQL may join these few ids with a scan of all orders.
    is_waiting = orders.c.id == any_(func.array(waiting.scalar_subquery()))
    query = select(orders).where(orders.c.tenant_id == tenant_id, is_waiting, ~orders.c.is_test)
    if which.is_pick_up is not None:
        query = query.where(_IS_PICK_UP if which.is_pick_up else ~_IS_PICK_UP)
    if which.is_later is not None:
        query = query.where(IS_LATER if which.is_later else ~IS_LATER)
    if which.due_day:
        query = query.where(is_due_on(tenant_id, which.due_day))
    return query
