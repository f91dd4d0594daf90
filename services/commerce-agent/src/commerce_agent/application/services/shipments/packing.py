"""Selecting many orders, and marking them prepared or shipped together."""

from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from typing import Final, TypeAlias

from commerce_agent.application.queries.order_queries import OrderOverview, OrderOverviews
from commerce_agent.application.queries.packing_queries import (
    PACKING_GROUPS,
    PackingGroup,
    PackingQueries,
)
from commerce_agent.application.queries.page import MAX_PAGE_SIZE, Page
from commerce_agent.application.services.orders.steps import noting
from commerce_agent.application.services.orders.transitions import ship_order
from commerce_agent.application.services.payments.rest import process_rest
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.activity.orders import GoodsShipped, PackingStarted
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import (
    IllegalOrderTransition,
    OrderNotFound,
    RestUnpaid,
)
from commerce_agent.domain.entities.shipment import UNCONFIRMED_STATUSES, Shipment
from commerce_agent.domain.services.shipments.packing import is_packable, packing_blocker
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from shared.kernel.errors import Conflict, DomainError, Invalid, NotFound
from shared.kernel.ids import TenantId

MAX_ORDERS: Final = MAX_PAGE_SIZE
_MAX_SUMMED_ORDERS: Final = 1000


class TooManyOrders(Invalid):
    code = "too_many_orders"
    message = "At most 200 orders can be handled at once. Choose some of them."


class CourierNotBooked(Conflict):
    code = "courier_not_booked"
    message = (
        "The booking of this order's courier has failed or is not settled. "
        "If the parcel leaves anyway, ship it from the order's page."
    )


@dataclass(frozen=True, slots=True)
class StepOutcome:
    """The result of a step for one order. A step that was already taken succeeds."""

    order_id: OrderId
    number: str | None
    error: DomainError | None = None
    shipment: Shipment | None = None
    """The shipment that a booking has started."""


Step: TypeAlias = Callable[[UnitOfWork, Order], Awaitable[Shipment | None]]


@dataclass(frozen=True, slots=True)
class PackingService:
    uow: UnitOfWorkFactory
    queries: PackingQueries
    overviews: OrderOverviews

    async def ready(self, tenant_id: TenantId) -> Page[OrderOverview]:
        """Return the first page of the parcels to send now, blocked or not."""
        which = PACKING_GROUPS[PackingGroup.READY]
        return await self.queries.list(tenant_id, which, limit=MAX_ORDERS)

    async def in_shop(self, tenant_id: TenantId, day: date | None) -> Page[OrderOverview]:
        """Return the orders for `packing_days`. The result has a cursor if there are too many."""
        found: list[OrderOverview] = []
        cursor = None
        while True:
            page = await self.queries.list_in_shop(tenant_id, day, limit=MAX_ORDERS, cursor=cursor)
            found += page.data
            cursor = page.next_cursor
            if cursor is None or len(found) >= _MAX_SUMMED_ORDERS:
                return Page(tuple(found), cursor)

    async def select(
        self, tenant_id: TenantId, order_ids: Sequence[OrderId] | None
    ) -> list[OrderOverview]:
        """Return the given orders, each once, or for ``None`` all that are ready to pack.

        Raises `OrderNotFound`, `TooManyOrders`.
        """
        if order_ids is None:
            page = await self.ready(tenant_id)
            if page.next_cursor:
                raise TooManyOrders
            return [each for each in page.data if not packing_blocker(each.order, each.payments)]
        wanted = _distinct(order_ids)
        found = await self.overviews.get_many(tenant_id, wanted)
        if missing := [str(each) for each in wanted if each not in found]:
            raise OrderNotFound(order_ids=missing)
        return [found[each] for each in wanted]

    async def prepare(
        self, tenant_id: TenantId, order_ids: Sequence[OrderId] | None
    ) -> list[StepOutcome]:
        """Mark the orders, or all that are ready, as being prepared. Raises `TooManyOrders`."""
        return await self._apply(tenant_id, order_ids, _prepare)

    async def ship(
        self, tenant_id: TenantId, order_ids: Sequence[OrderId] | None
    ) -> list[StepOutcome]:
        """Mark the orders, or all that are ready, as shipped. Raises `TooManyOrders`."""
        return await self._apply(tenant_id, order_ids, ship_once)

    async def _apply(
        self, tenant_id: TenantId, order_ids: Sequence[OrderId] | None, step: Step
    ) -> list[StepOutcome]:
        if order_ids is None:
            order_ids = [each.order.id for each in await self.select(tenant_id, None)]
        return await apply_step(self.uow, tenant_id, order_ids, step)


async def apply_step(
    begin: UnitOfWorkFactory, tenant_id: TenantId, order_ids: Sequence[OrderId], step: Step
) -> list[StepOutcome]:
    """Give each order its own transaction, so that a refusal stops no other order.

    Raises `TooManyOrders`.
    """
    outcomes = []
    for order_id in _distinct(order_ids):
        number = None
        try:
            async with begin(tenant_id) as uow:
                order = await uow.orders.get(order_id)
                number = order.number
                shipment = await step(uow, order)
                await uow.commit()
            outcomes.append(StepOutcome(order_id, number, shipment=shipment))
        except (Conflict, Invalid, NotFound) as error:
            outcomes.append(StepOutcome(order_id, number, error))
    return outcomes


async def _prepare(uow: UnitOfWork, order: Order) -> None:
    with suppress(RestUnpaid):
        await require_no_blocker(uow, order)
    _require_packable(order)
    if not _has_reached(order, FulfilmentStatus.PROCESSING):
        async with noting(uow, order, PackingStarted):
            order.prepare(at=await uow.now())


async def ship_once(uow: UnitOfWork, order: Order, new_tracking: str = "") -> None:
    """Ship a locked order unless it has left. Raises `Conflict` if it may not leave."""
    shipment = (await uow.shipments.latest_of([order.id])).get(order.id)
    is_stranded = shipment is not None and shipment.lacks_courier(order)
    if (
        _has_reached(order, FulfilmentStatus.SHIPPED, FulfilmentStatus.DELIVERED)
        and not is_stranded
    ):
        return
    await require_no_blocker(uow, order)
    _require_packable(order)
    if shipment is not None and _is_unsettled(shipment, order):
        raise CourierNotBooked(shipment_id=str(shipment.id))
    at = await uow.now()
    async with noting(uow, order, GoodsShipped):
        if new_tracking:
            order.set_tracking(new_tracking, at=at)
        await ship_order(uow, order, at=at)
    await process_rest(uow, order, at=at)


async def require_no_blocker(uow: UnitOfWork, order: Order) -> None:
    """Raise the order's `packing_blocker`. Its refund may come from another order's payment."""
    payments = await uow.payments.receipts_of(order.id) if order.refunds.asked else ()
    if blocker := packing_blocker(order, payments):
        raise blocker


def _require_packable(order: Order) -> None:
    if not is_packable(order):
        raise IllegalOrderTransition("This order is not paid, or has ended.")


def _is_unsettled(shipment: Shipment, order: Order) -> bool:
    """Check for a parcel that staff meant to book, and that no courier is known to expect."""
    if not shipment.status.is_live:
        return shipment.has_failed_for(order)
    is_booked = shipment.status not in UNCONFIRMED_STATUSES and not shipment.is_cancelling
    return not (is_booked and shipment.fits(order))


def _has_reached(order: Order, *stages: FulfilmentStatus) -> bool:
    """Check whether the step is a repetition. An order that has ended keeps its last stage."""
    return order.fulfilment_status in stages and not order.status.is_final


def _distinct(order_ids: Sequence[OrderId]) -> list[OrderId]:
    distinct = list(dict.fromkeys(order_ids))
    if len(distinct) > MAX_ORDERS:
        raise TooManyOrders
    return distinct
