"""Route for the content of shipping labels."""

from typing import Annotated

from fastapi import APIRouter, Query
from pydantic import Field

from commerce_agent.application.services.shipments.labels import ShippingLabelService
from commerce_agent.domain.value_objects.ids import OrderId
from gateway.crm.dependencies import Service
from gateway.interface.controllers.crm.shipments.packing_controller import OrderOutcome, Reader
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.common import MoneyAmount, ResponseBody

router = APIRouter(
    prefix="/v1/crm/tenants/{tenant_id}/shipments", tags=["shipments"], route_class=ApiRoute
)


class LabelParty(ResponseBody):
    name: str
    phone: str
    address: str


class LabelLine(ResponseBody):
    sku: str
    name: str
    details: str
    quantity: int


class ShippingLabelResponse(ResponseBody):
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
    barcode: str = Field(description="For Code 128: the bare tracking number, or else `number`.")
    grams: int
    cod_amount: MoneyAmount | None
    lines: list[LabelLine]


class ShippingLabels(ResponseBody):
    data: list[ShippingLabelResponse]
    skipped: list[OrderOutcome] = Field(description="The orders that get no label, and why.")


@router.get("/labels", responses=errors(404))
async def get_shipping_labels(
    tenant: Reader,
    service: Service[ShippingLabelService],
    order_ids: Annotated[list[OrderId] | None, Query()] = None,
) -> ShippingLabels:
    """Get the labels of these orders. The default is all that are ready to pack."""
    labels, skipped = await service.labels(tenant, order_ids)
    return ShippingLabels.model_validate({"data": labels, "skipped": skipped})
