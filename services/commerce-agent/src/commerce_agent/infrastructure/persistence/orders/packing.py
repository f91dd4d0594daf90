"""SQL read queries for the orders that wait to be packed."""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from sqlalchemy import Date, DateTime, Select, cast, func, select

from commerce_agent.application.queries.order_queries import MAX_COUNT, OrderOverview
from commerce_agent.application.queries.packing_queries import PackingGroup
from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.shipment import ShipmentProblem, ShipmentStatus
from commerce_agent.domain.value_objects.delivery import DeliveryMethod
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.infrastructure.persistence.base.paging import select_page
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.orders.queries import TO_SEND, overview_page
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.shipments import shipments
from shared.kernel.ids import TenantId
from shared.persistence.tables import tenants
from shared.persistence.unit_of_work import Transaction

_IS_PICK_UP = orders.c.delivery["method"].astext == DeliveryMethod.PICK_UP.value
_AGREED_TIME = cast(orders.c.delivery["scheduled_for"].astext, DateTime(timezone=True))


class SqlPackingQueries(SqlQueries):
    """SQL implementation of `PackingQueries`. Each call is its own transaction."""

    async def list(
        self, tenant_id: TenantId, group: PackingGroup, *, limit: int, cursor: str | None = None
    ) -> Page[OrderOverview]:
        query = _oldest_first(tenant_id, group)
        key = {"at": orders.c.confirmed_at, "id": orders.c.id}
        async with Transaction(self._database, tenant_id) as tx:
            page = await select_page(tx.connection, query, limit, cursor, **key)
            return await overview_page(tx.connection, tenant_id, page)

    async def count(self, tenant_id: TenantId) -> Mapping[PackingGroup, int]:
        capped = (_oldest_first(tenant_id, each).limit(MAX_COUNT) for each in PackingGroup)
        query = select(
            *(
                select(func.count()).select_from(each.subquery()).scalar_subquery()
                for each in capped
            )
        )
        return dict(zip(PackingGroup, (await self._execute(tenant_id, query)).one(), strict=True))

    async def find_by_numbers(
        self, tenant_id: TenantId, numbers: Collection[str], waybills: Collection[str]
    ) -> Sequence[tuple[OrderId, str, str]]:
        waybill = func.upper(func.substring(orders.c.tracking, "[A-Za-z0-9-]*[0-9][A-Za-z0-9-]*"))
        query = select(orders.c.id, orders.c.number, orders.c.tracking).where(
            orders.c.tenant_id == tenant_id, orders.c.number.in_(numbers) | waybill.in_(waybills)
        )
        return [(row[0], row[1], row[2]) for row in await self._execute(tenant_id, query)]


def _oldest_first(tenant_id: TenantId, group: PackingGroup) -> Select[Any]:
    zone = select(tenants.c.timezone).where(tenants.c.id == tenant_id).scalar_subquery()
    today = cast(func.timezone(zone, select(func.platform_now()).scalar_subquery()), Date)
    due_on = func.greatest(orders.c.ready_on, cast(func.timezone(zone, _AGREED_TIME), Date), today)
    in_group = {
        PackingGroup.READY: _IS_PICK_UP.is_not(True) & (due_on == today),
        PackingGroup.LATER: _IS_PICK_UP.is_not(True) & (due_on > today),
        PackingGroup.PICK_UP: _IS_PICK_UP,
    }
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
    is_waiting = orders.c.id.in_(of_shop.where(TO_SEND).union_all(not_sent))
    return (
        select(orders)
        .where(orders.c.tenant_id == tenant_id, is_waiting, ~orders.c.is_test, in_group[group])
        .order_by(orders.c.confirmed_at, orders.c.id)
    )
