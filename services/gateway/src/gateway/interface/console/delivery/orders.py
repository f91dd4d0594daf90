"""Shipping on the order pages: the order form's delivery fields, and tracking."""

from dataclasses import replace
from typing import Any
from zoneinfo import ZoneInfo

from fastapi import Response
from pydantic import Field, NaiveDatetime

from commerce_agent.application.ports.delivery import NotTrackable
from commerce_agent.application.services.orders.new_order import NewOrder
from commerce_agent.domain.services.delivery.couriers import ShippingOffer
from commerce_agent.domain.value_objects.customers.phone import BadPhone
from commerce_agent.domain.value_objects.delivery import BadDelivery, Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.ids import OrderId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from shared.kernel import limits

router = console_router("/console/orders", Scope.ORDERS_READ)


class DeliveryDetailsForm(FormModel):
    recipient_name: str = Field(default="", max_length=limits.CONTACT_NAME)
    recipient_phone: str = Field(default="", max_length=limits.PHONE)
    sender_name: str = Field(default="", max_length=limits.CONTACT_NAME)
    sender_phone: str = Field(default="", max_length=limits.PHONE)
    scheduled_for: NaiveDatetime | None = None
    """In the shop's time zone."""
    courier: str = Field(default="", max_length=limits.COURIER_SERVICE)

    async def with_details(
        self, view: View, new: NewOrder
    ) -> tuple[NewOrder, ShippingOffer | None]:
        """Add the recipient, sender, time, and a quote for the chosen or the cheapest service.

        Raises `FieldError`, and as `DeliveryService.offer` does.
        """
        time = self.scheduled_for and self.scheduled_for.replace(
            tzinfo=ZoneInfo(view.shop.timezone)
        )
        with errors_on("recipient_phone", BadPhone):
            delivery = replace(
                new.delivery,
                recipient_name=self.recipient_name,
                recipient_phone=self.recipient_phone,
                scheduled_for=time,
            )
        if delivery.method is DeliveryMethod.SHIPPING:
            with errors_on("sender_phone", BadPhone, BadDelivery):
                delivery = replace(
                    delivery, sender_name=self.sender_name, sender_phone=self.sender_phone
                )
        shipping = view.services.shipping
        offer = None
        needs_fee = delivery.method is DeliveryMethod.SHIPPING and new.shipping_fee is None
        if needs_fee and (await shipping.settings.get(view.tenant_id)).account:
            offer = await shipping.offer(
                view.tenant_id,
                delivery,
                new.items,
                customer_id=new.customer_id,
                is_for_staff=True,
                warnings=[],  # pricing the order finds them again
            )
            codes = [each.code for each in offer.rates]
            quote = offer.choose(self.courier if self.courier in codes else codes[0])
            delivery = replace(delivery, quote=quote)
        return replace(new, delivery=delivery), offer


def details_of(delivery: Delivery | None) -> dict[str, Any]:
    """Return the fields of `DeliveryDetailsForm` for an existing order."""
    if delivery is None:
        return {}
    return {
        "recipient_name": delivery.recipient_name,
        "recipient_phone": delivery.recipient_phone,
        "sender_name": delivery.sender_name,
        "sender_phone": delivery.sender_phone,
        "scheduled_for": delivery.scheduled_for and delivery.scheduled_for.replace(tzinfo=None),
        "courier": delivery.quote.code if delivery.quote else "",
    }


@router.get("/{order_id}/tracking")
async def tracking_dialog(view: CurrentView, order_id: OrderId) -> Response:
    order = await view.services.order_queries.get(view.tenant_id, order_id)
    tracking = await view.services.shipping.track(order)
    if tracking is None:
        raise NotTrackable
    return view.fragment("console/delivery/tracking.html", tracking=tracking)
