"""Routes for booking couriers, and Biteship's webhook."""

from datetime import datetime
from typing import Annotated, Literal, Self

from fastapi import APIRouter, Query, Request
from pydantic import Field, model_validator

from commerce_agent.application.ports.delivery import notified_booking
from commerce_agent.application.services.shipments.booking import ShipmentService
from commerce_agent.application.services.shipments.packing import PackingService
from commerce_agent.domain.entities.shipment import Shipment, ShipmentProblem, ShipmentStatus
from commerce_agent.domain.services.delivery.couriers import CollectionMethod, RateProvider
from commerce_agent.domain.value_objects.ids import OrderId, ShipmentId
from commerce_agent.infrastructure.persistence.shipments import SqlShipmentQueries
from gateway.application.public_urls import BITESHIP_WEBHOOK_PREFIX
from gateway.crm.dependencies import CurrentCaller, Service
from gateway.interface.controllers.crm.shipments.packing_controller import (
    OrderOutcome,
    OrderSelection,
    Reader,
    Refusal,
    Writer,
)
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.http.route_access import PUBLIC
from gateway.interface.schemas import common
from shared.kernel import limits
from shared.kernel.ids import TenantId

router = tenant_router("/shipments", tag="shipments")
webhook = APIRouter(include_in_schema=False, dependencies=PUBLIC)


class ShipmentsCreate(OrderSelection):
    """`service`, such as `jne:reg`, is for orders without a courier's quote.

    With `replace_quote` it is for all. `collection` defaults to the courier account's.
    """

    collection: CollectionMethod | None = None
    service: str = Field(default="", max_length=limits.COURIER_SERVICE)
    replace_quote: bool = False


class ShipmentSettlement(common.RequestBody):
    """`retry` asks again. `booked` needs Biteship's order id as `provider_id`."""

    outcome: Literal["retry", "booked", "not_booked"]
    provider_id: str = Field(default="", max_length=limits.PROVIDER_ID)

    @model_validator(mode="after")
    def _check_id(self) -> Self:
        if bool(self.provider_id.strip()) != (self.outcome == "booked"):
            raise ValueError("give provider_id with the outcome booked, and only then")
        return self


class ShipmentResponse(common.ResponseBody):
    id: ShipmentId = Field(description="Also the booking's reference at the provider.")
    order_id: OrderId
    status: ShipmentStatus
    is_cancelling: bool
    is_in_doubt: bool = Field(description="It can be settled.")
    problem: ShipmentProblem | None
    detail: str
    provider: RateProvider
    provider_id: str
    courier: str
    service: str
    collection: CollectionMethod
    waybill: str
    grams: int
    cod_amount: common.MoneyAmount
    price: common.MoneyAmount | None = Field(description="The provider's charge to the shop.")
    actor: str
    created_at: datetime

    @classmethod
    def of(cls, shipment: Shipment) -> ShipmentResponse:
        fields = {name: getattr(shipment, name) for name in cls.model_fields}
        for name in ("cod_amount", "price"):
            if fields[name] is not None:
                fields[name] = common.MoneyAmount(amount=fields[name], currency="IDR")
        return cls(**fields)


class BookedOrder(OrderOutcome):
    """Either the order's new `shipment` or an `error`."""

    shipment: ShipmentResponse | None = None


class BookedOrders(common.ResponseBody):
    data: list[BookedOrder]


@router.post("", responses=errors(409))
async def book_couriers(
    body: ShipmentsCreate,
    tenant: Writer,
    caller: CurrentCaller,
    shipments: Service[ShipmentService],
    packing: Service[PackingService],
) -> BookedOrders:
    """Prepare orders and book their couriers. The shipments are `pending` until a worker has.

    An order that cannot be booked has an `error`, such as `already_booked`; the rest go through.
    Returns 409 `booking_not_set_up` if the shop has no courier account with a pick-up address.
    """
    outcomes = await shipments.book(
        tenant,
        body.order_ids or [each.order.id for each in await packing.select(tenant, None)],
        actor=caller.name,
        collection=body.collection,
        service=body.service,
        replace_quote=body.replace_quote,
    )
    return BookedOrders(
        data=[
            BookedOrder(
                order_id=each.order_id,
                number=each.number,
                error=each.error and Refusal.model_validate(each.error),
                shipment=each.shipment and ShipmentResponse.of(each.shipment),
            )
            for each in outcomes
        ]
    )


@router.get("")
async def list_shipments(
    tenant: Reader,
    queries: Service[SqlShipmentQueries],
    order_id: OrderId | None = None,
    status: Annotated[list[ShipmentStatus] | None, Query()] = None,
    limit: common.Limit = 50,
    cursor: common.Cursor = None,
) -> common.PageOf[ShipmentResponse]:
    """List shipments, newest first."""
    page = await queries.list(
        tenant, order_id=order_id, statuses=status or (), limit=limit, cursor=cursor
    )
    return common.page_of(page, ShipmentResponse.of)


@router.get("/{shipment_id}")
async def get_shipment(
    shipment_id: ShipmentId, tenant: Reader, shipments: Service[ShipmentService]
) -> ShipmentResponse:
    """Get a shipment.

    Its `status` never moves backwards. Its `problem` is `not_booked` (`detail` has the reason),
    `outcome_unknown`, `order_changed` (cancelled automatically), `order_differs` (the order changed
    after it was shipped), `not_cancelled`, `courier_cancelled`, `not_sent` (the order is marked
    shipped without a live booking), `held_up`, `returning`, `lost` or `unreachable` (the account
    gives no status). Each problem opens a ticket.
    """
    return ShipmentResponse.of(await shipments.get(tenant, shipment_id))


@router.post("/{shipment_id}/cancel", responses=errors(409))
async def cancel_shipment(
    shipment_id: ShipmentId, tenant: Writer, shipments: Service[ShipmentService]
) -> ShipmentResponse:
    """Cancel a booking. It `is_cancelling` until the provider has answered; the order stays.

    Returns 409 `shipment_not_cancellable` once the courier has the parcel.
    """
    return ShipmentResponse.of(await shipments.cancel(tenant, shipment_id))


@router.post("/{shipment_id}/settle", responses=errors(409, 503))
async def settle_shipment(
    shipment_id: ShipmentId,
    body: ShipmentSettlement,
    tenant: Writer,
    shipments: Service[ShipmentService],
) -> ShipmentResponse:
    """Settle a shipment that `is_in_doubt`. Returns 409 `shipment_not_in_doubt` for any other.

    After `not_booked` the order can be booked again, so look in the provider's dashboard first.

    `retry` finds the booking or makes it; do not use it after changing to another Biteship account.
    `booked` checks the `provider_id` and follows that booking.
    """
    if body.outcome == "not_booked":
        return ShipmentResponse.of(await shipments.dismiss(tenant, shipment_id))
    return ShipmentResponse.of(
        await shipments.retry(tenant, shipment_id, provider_id=body.provider_id)
    )


@webhook.post(BITESHIP_WEBHOOK_PREFIX + "{tenant_id}")
async def receive_biteship_webhook(
    tenant_id: TenantId, request: Request, shipments: Service[ShipmentService]
) -> dict[str, str]:
    """Check the booking that the body names. Biteship signs nothing, so no more of it is used."""
    if provider_id := notified_booking(await request.body()):
        await shipments.check_soon(tenant_id, provider_id)
    return {"status": "ok"}
