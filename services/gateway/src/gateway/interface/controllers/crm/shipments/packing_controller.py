"""Routes for packing: the orders that are ready, their pick list, labels and common steps."""

from typing import Annotated, Self

from fastapi import Depends, Query
from pydantic import Field, model_validator

from commerce_agent.application.queries.packing_queries import (
    PACKING_GROUPS,
    PackingGroup,
    PackingQueries,
)
from commerce_agent.application.services.shipments.labels import ShippingLabelService
from commerce_agent.application.services.shipments.packing import (
    MAX_ORDERS,
    PackingService,
    StepOutcome,
)
from commerce_agent.domain.services.shipments.packing import packing_blocker, pick_list
from commerce_agent.domain.value_objects.ids import OrderId, VariantId
from gateway.crm.dependencies import PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.controllers.crm.orders.responses import (
    Responses,
)
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas import common
from gateway.interface.schemas.orders import OrderResponse
from gateway.interface.schemas.units import ExactOutput, RoundedSteps, ShownUnit, UnitBody, exact_of
from shared.kernel.ids import TenantId

router = tenant_router("/shipments", tag="shipments")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.ORDERS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.ORDERS_FULFIL))]


class OrderSelection(common.RequestBody):
    """Either `order_ids`, or `all_ready` for every order that is ready to pack."""

    order_ids: list[OrderId] | None = Field(default=None, min_length=1, max_length=MAX_ORDERS)
    all_ready: bool = False

    @model_validator(mode="after")
    def _check_choice(self) -> Self:
        if self.all_ready == (self.order_ids is not None):
            raise ValueError("give either order_ids or all_ready")
        return self


class Refusal(common.ResponseBody):
    """An error that concerns one order of several."""

    code: str
    detail: str


class OrderOutcome(common.ResponseBody):
    """`error` is null if the order has taken the step, now or earlier."""

    order_id: OrderId
    number: str | None
    error: Refusal | None


class OrderOutcomes(common.ResponseBody):
    data: list[OrderOutcome]


class PackingPage(common.PageOf[OrderResponse]):
    """`held` names the page's orders that cannot leave yet. They are not in `data`."""

    held: list[OrderOutcome]


class PickedLine(common.ResponseBody):
    """An order's share of a variant. `details` holds the line's options and note."""

    number: str
    quantity: RoundedSteps
    details: str
    exact_quantity: ExactOutput = exact_of("quantity")


class PickResponse(common.ResponseBody):
    variant_id: VariantId
    sku: str
    name: str
    quantity: RoundedSteps
    unit: ShownUnit = UnitBody()
    lines: list[PickedLine]
    exact_quantity: ExactOutput = exact_of("quantity")


class PickListResponse(common.ResponseBody):
    order_ids: list[OrderId]
    data: list[PickResponse]


class LabelParty(common.ResponseBody):
    name: str
    phone: str
    address: str


class LabelLine(common.ResponseBody):
    sku: str
    name: str
    details: str
    quantity: RoundedSteps
    unit: ShownUnit = UnitBody()
    exact_quantity: ExactOutput = exact_of("quantity")


class ShippingLabelResponse(common.ResponseBody):
    """A text that is not known is empty. A dropshipper's label does not name the shop."""

    order_id: OrderId
    number: str
    is_test: bool
    sender: LabelParty
    recipient: LabelParty
    courier: str
    service: str
    routing_code: str
    tracking: str
    barcode: str = Field(
        description="For Code 128: the bare tracking number. It is `number` if there is none, "
        "or if it has spaces or more than 26 characters."
    )
    grams: int
    cod_amount: common.MoneyAmount | None
    lines: list[LabelLine]


class ShippingLabels(common.ResponseBody):
    data: list[ShippingLabelResponse]
    skipped: list[OrderOutcome] = Field(description="The orders that get no label, and why.")


@router.get("/ready")
async def list_orders_to_pack(
    tenant: Reader,
    queries: Service[PackingQueries],
    responses: Responses,
    group: PackingGroup = PackingGroup.READY,
    limit: common.Limit = 50,
    cursor: common.Cursor = None,
) -> PackingPage:
    """List the orders that are ready to pack, the earliest due date first.

    The group `later` has the orders that are due after today, and `pick_up` today's pick-ups.
    Recorded sales are listed before their first payment too.
    """
    page = await queries.list(tenant, PACKING_GROUPS[group], limit=limit, cursor=cursor)
    checked = [(row.order, packing_blocker(row.order, row.payments)) for row in page.data]
    return PackingPage(
        data=await responses.many([order for order, blocker in checked if not blocker]),
        held=[
            OrderOutcome.model_validate(StepOutcome(order.id, order.number, blocker))
            for order, blocker in checked
            if blocker
        ],
        next_cursor=page.next_cursor,
    )


@router.get("/pick-list", responses=errors(404))
async def get_pick_list(
    tenant: Reader,
    packing: Service[PackingService],
    order_ids: Annotated[list[OrderId] | None, Query()] = None,
) -> PickListResponse:
    """Sum the orders' units by variant, less refunded units. The default is all that are ready."""
    orders = [each.order for each in await packing.select(tenant, order_ids)]
    return PickListResponse(
        order_ids=[each.id for each in orders],
        data=[PickResponse.model_validate(each) for each in pick_list(orders)],
    )


@router.get("/labels", responses=errors(404))
async def get_shipping_labels(
    tenant: Reader,
    service: Service[ShippingLabelService],
    order_ids: Annotated[list[OrderId] | None, Query()] = None,
) -> ShippingLabels:
    """Get the labels of these orders. The default is all that are ready to pack."""
    labels, skipped = await service.labels(tenant, order_ids)
    return ShippingLabels.model_validate({"data": labels, "skipped": skipped})


@router.post("/prepare")
async def prepare_orders(
    body: OrderSelection, tenant: Writer, packing: Service[PackingService]
) -> OrderOutcomes:
    """Mark orders as being prepared. One that cannot be has an `error`; the rest go through."""
    return OrderOutcomes.model_validate({"data": await packing.prepare(tenant, body.order_ids)})


@router.post("/ship")
async def ship_orders(
    body: OrderSelection, tenant: Writer, packing: Service[PackingService]
) -> OrderOutcomes:
    """Mark orders as shipped. One that cannot be has an `error`; the rest go through.

    A held order's error is `correction_waiting`, `refund_under_way`, `cancellation_under_way` or
    `rest_unpaid`. It is `courier_not_booked` if the order's booking has failed, is not confirmed or
    no longer fits. A request takes at most 200 orders.
    """
    return OrderOutcomes.model_validate({"data": await packing.ship(tenant, body.order_ids)})
