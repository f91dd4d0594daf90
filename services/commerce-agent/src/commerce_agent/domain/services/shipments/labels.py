"""The content of a parcel's shipping label, and the orders that get none."""

from dataclasses import dataclass
from typing import Final

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.entities.shipment import (
    UNCONFIRMED_STATUSES,
    Shipment,
    cash_to_collect,
    may_leave,
)
from commerce_agent.domain.services.delivery.couriers import COURIERS, split_tracking
from commerce_agent.domain.services.delivery.tracking_numbers import NotAParcel, sole_waybill
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.ids import OrderId
from shared.kernel.errors import Conflict
from shared.kernel.money import Money

MAX_BARCODE_LENGTH: Final = 26
"""A longer Code 128 does not fit a label at two dots a bar on a 203 dpi printer."""


class NoLabel(Conflict):
    code = "no_label"
    message = "This order has ended, or must be paid before it is sent."


@dataclass(frozen=True, slots=True)
class Party:
    """A parcel's sender or recipient. What is not known is empty."""

    name: str
    phone: str
    address: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ShippingLabel:
    """A label. Its only amount is the cash to collect."""

    order_id: OrderId
    number: str
    is_test: bool
    sender: Party
    recipient: Party
    courier: str
    service: str
    routing_code: str
    tracking: str
    barcode: str
    """The bare tracking number, or else the order's number."""
    grams: int
    cod_amount: Money | None
    lines: tuple[OrderLine, ...]
    is_weight_known: bool = True
    """False if `grams` is the shop's default, and no courier was told it."""


def shipping_label(
    order: Order, shipment: Shipment | None, *, shop: Party, customer: Party, grams: int
) -> ShippingLabel:
    """Build the label of an order and its latest shipment, if it has one.

    Raises:
        NotAParcel, NoLabel: it would be wrong to send a parcel with it now.
    """
    delivery = order.delivery
    if delivery is None or order.is_pick_up:
        raise NotAParcel
    if order.number is None or not may_leave(order) or (order.lacks_deposit and not shipment):
        raise NoLabel

    booking = _live_booking(order, shipment)
    if booking is None:
        courier, service = _unbooked_service(order, delivery)
        routing_code = ""
    else:
        courier = booking.courier_name
        service = booking.service
        routing_code = booking.routing_code
        grams = booking.grams

    waybill = sole_waybill(order.tracking)
    fits_barcode = 0 < len(waybill) <= MAX_BARCODE_LENGTH
    cod = cash_to_collect(order)
    sender = Party(delivery.sender_name, delivery.sender_phone) if delivery.sender_name else shop
    recipient = Party(
        delivery.recipient_name or customer.name,
        delivery.recipient_phone or customer.phone,
        delivery.full_address,
    )
    return ShippingLabel(
        order_id=order.id,
        number=order.number,
        is_test=order.is_test,
        sender=sender,
        recipient=recipient,
        courier=courier,
        service=service.upper(),
        routing_code=routing_code,
        tracking=order.tracking,
        barcode=waybill if fits_barcode else order.number,
        grams=grams,
        cod_amount=Money(cod, order.currency) if cod else None,
        lines=tuple(order.refunds.remaining(order.lines)),
    )


def _live_booking(order: Order, shipment: Shipment | None) -> Shipment | None:
    """Return the shipment if the parcel goes with it. Raises `NoLabel` if it forbids a label."""
    if shipment is None:
        return None
    if shipment.has_failed_for(order):
        raise NoLabel("The booking has failed or ended. Book again, or enter a tracking number.")
    if not shipment.status.is_live:
        return None

    if shipment.status in UNCONFIRMED_STATUSES:
        raise NoLabel("The courier has not confirmed the booking yet.")
    if shipment.is_cancelling or not shipment.fits(order):
        raise NoLabel("The booking is being cancelled, or no longer fits the order.")
    return shipment


def _unbooked_service(order: Order, delivery: Delivery) -> tuple[str, str]:
    """Return the quote's courier and service, unless the tracking number names another courier."""
    named, _ = split_tracking(order.tracking)
    quote = delivery.quote
    if quote and quote.courier and named in ("", quote.courier):
        return COURIERS.get(quote.courier, quote.courier), quote.service
    return COURIERS.get(named, ""), ""
