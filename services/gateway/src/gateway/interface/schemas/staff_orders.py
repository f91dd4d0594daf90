"""Request and response schemas for order filters, one-step orders and timelines."""

from datetime import date, datetime
from typing import Annotated, Any

from fastapi import Depends, Query
from pydantic import Field

from commerce_agent.application.queries.order_overview import OrderFilter
from commerce_agent.application.services.orders.staff_orders import NewOrder
from commerce_agent.domain.value_objects.fulfilment_status import FulfilmentStatus
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payment_method import PaymentMethod
from gateway.interface.schemas.common import RequestBody, ResponseBody
from gateway.interface.schemas.orders import DeliveryBody, ItemAdd


async def order_filter(
    status: OrderStatus | None = None,
    customer_id: CustomerId | None = None,
    first_day: Annotated[
        date | None,
        Query(alias="from", description="Placed on or after this day, in the shop's time zone."),
    ] = None,
    last_day: Annotated[
        date | None, Query(alias="to", description="Placed on or before this day.")
    ] = None,
    search: Annotated[
        str,
        Query(max_length=100, description="Part of the order number, customer name or phone."),
    ] = "",
    fulfilment_status: FulfilmentStatus | None = None,
    payment_method: PaymentMethod | None = None,
) -> OrderFilter:
    return OrderFilter(
        statuses=[status] if status else [],
        customer_id=customer_id,
        first_day=first_day,
        last_day=last_day,
        search=search,
        fulfilment_status=fulfilment_status,
        payment_method=payment_method,
    )


OrderFilterQuery = Annotated[OrderFilter, Depends(order_filter)]


class OrderPlacement(RequestBody):
    """A whole order. Prices and fees come from the catalogue and the selling rules."""

    customer_id: CustomerId
    items: list[ItemAdd] = Field(min_length=1, max_length=50)
    delivery: DeliveryBody
    shipping_service: str | None = Field(
        default=None, max_length=100, description="For an address that couriers serve: `jne:reg`."
    )
    voucher_code: str | None = Field(default=None, max_length=64)
    payment_method: PaymentMethod | None = None

    def new_order(self) -> NewOrder:
        return NewOrder(
            customer_id=self.customer_id,
            items=[each.item() for each in self.items],
            delivery=self.delivery.delivery(),
            note=self.delivery.note or "",
            voucher_code=self.voucher_code,
            payment_method=self.payment_method,
        )


class TimelineEntryResponse(ResponseBody):
    name: str = Field(description="The event's name, as in webhooks.")
    body: dict[str, Any]
    occurred_at: datetime
