"""Routes for shipping rates, the choice of a courier service, and tracking."""

from typing import Annotated

from fastapi import Depends

from commerce_agent.application.ports.delivery import NotTrackable
from commerce_agent.application.queries.order_queries import OrderQueries
from commerce_agent.application.services.delivery.service import DeliveryService
from commerce_agent.domain.services.delivery.couriers import Tracking
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.ids import OrderId
from gateway.crm.dependencies import PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.controllers.crm.orders.responses import Responses
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.delivery import (
    RateRequest,
    RatesResponse,
    ServiceChoice,
    TrackingResponse,
)
from gateway.interface.schemas.orders import OrderResponse
from shared.kernel.ids import TenantId

router = tenant_router("", tag="shipping")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.ORDERS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.ORDERS_WRITE))]


@router.post("/shipping-rates", responses=errors(404, 503))
async def estimate_shipping(
    body: RateRequest, tenant: Reader, shipping: Service[DeliveryService]
) -> RatesResponse:
    """Get the shipping rates for an address and a weight or some items, without an order.

    Returns 422 `place_unclear`, `outside_delivery_area`, `shipping_fee_needed` or
    `no_shipping_rate`, and 503
    `couriers_unavailable` if neither the couriers nor a fallback zone has a fee.
    """
    delivery = Delivery(method=DeliveryMethod.SHIPPING, address=body.address)
    items = [each.item() for each in body.items]
    offer = await shipping.estimate(
        tenant, delivery, items, grams=body.grams(), customer_id=body.customer_id
    )
    return RatesResponse.of(offer)


@router.get("/orders/{order_id}/shipping-rates", responses=errors(409, 503))
async def list_order_shipping_rates(
    order_id: OrderId,
    tenant: Reader,
    orders: Service[OrderQueries],
    shipping: Service[DeliveryService],
) -> RatesResponse:
    """Get the shipping rates for an order's address and weight."""
    return RatesResponse.of(await shipping.offer_for(await orders.get(tenant, order_id)))


@router.put("/orders/{order_id}/shipping-service", responses=errors(409, 503))
async def set_order_shipping_service(
    order_id: OrderId,
    body: ServiceChoice,
    tenant: Writer,
    orders: Service[OrderQueries],
    shipping: Service[DeliveryService],
    responses: Responses,
) -> OrderResponse:
    """Get a quote for one courier service and save it with a draft order.

    It holds for six hours, while the address and the weight stay the same. Returns 422
    `service_unclear` for a service that is not offered.
    """
    offer = await shipping.offer_for(await orders.get(tenant, order_id))
    order = await shipping.choose(tenant, order_id, offer, body.service)
    return await responses.one(order)


@router.get(
    "/orders/{order_id}/tracking", response_model=TrackingResponse, responses=errors(409, 503)
)
async def get_order_tracking(
    order_id: OrderId,
    tenant: Reader,
    orders: Service[OrderQueries],
    shipping: Service[DeliveryService],
) -> Tracking:
    """Ask the courier where an order's parcel is.

    Returns 409 `not_trackable` without a courier account or a tracking number of a known courier,
    and 404 `tracking_not_found` if the courier does not know the number.
    """
    tracking = await shipping.track(await orders.get(tenant, order_id))
    if tracking is None:
        raise NotTrackable
    return tracking
