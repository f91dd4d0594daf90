"""Selecting many orders, and marking them prepared or shipped together."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from commerce_agent.application.queries.order_queries import OrderOverview, OrderOverviews
from commerce_agent.application.queries.packing_queries import PackingGroup, PackingQueries
from commerce_agent.application.queries.page import MAX_PAGE_SIZE
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.order import OrderNotFound
from commerce_agent.domain.services.packing import packing_hold
from commerce_agent.domain.value_objects.ids import OrderId
from shared.kernel.errors import Invalid
from shared.kernel.ids import TenantId

MAX_ORDERS: Final = MAX_PAGE_SIZE


class TooManyOrders(Invalid):
    code = "too_many_orders"
    message = "At most 200 orders can be handled at once. Choose some of them."


@dataclass(frozen=True, slots=True)
class PackingService:
    uow: UnitOfWorkFactory
    queries: PackingQueries
    overviews: OrderOverviews

    async def select(
        self, tenant_id: TenantId, order_ids: Sequence[OrderId] | None
    ) -> list[OrderOverview]:
        """Return the given orders, each once, or for ``None`` all that are ready to pack.

        Raises `OrderNotFound`, `TooManyOrders`.
        """
        if order_ids is None:
            page = await self.queries.list(tenant_id, PackingGroup.READY, limit=MAX_ORDERS)
            if page.next_cursor:
                raise TooManyOrders
            return [each for each in page.data if not packing_hold(each.order, each.payments)]
        wanted = _distinct(order_ids)
        found = await self.overviews.get_many(tenant_id, wanted)
        if missing := [str(each) for each in wanted if each not in found]:
            raise OrderNotFound(order_ids=missing)
        return [found[each] for each in wanted]


def _distinct(order_ids: Sequence[OrderId]) -> list[OrderId]:
    distinct = list(dict.fromkeys(order_ids))
    if len(distinct) > MAX_ORDERS:
        raise TooManyOrders
    return distinct
