"""Booking couriers in the console, and cancelling or settling a booking."""

from typing import Annotated, Any

from fastapi import Form, Query, Response
from fastapi.responses import RedirectResponse
from pydantic import Field

from commerce_agent.application.ports.delivery import (
    BookingNotFound,
    CourierKeyRefused,
    CouriersUnavailable,
)
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.shipment import (
    AlreadyBooked,
    ShipmentStatus,
    may_leave,
    needs_courier,
    quoted_service,
)
from commerce_agent.domain.services.delivery.couriers import CollectionMethod, NoShippingRate, Rate
from commerce_agent.domain.services.shipments.packing import packing_blocker
from commerce_agent.domain.value_objects.ids import OrderId, ShipmentId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.shipments.packing import SelectionForm, latest_shipments, report
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from shared.kernel import limits

router = console_router("/console/packing", Scope.ORDERS_FULFIL)


class BookingForm(SelectionForm):
    collection: CollectionMethod | None = None
    service: str = Field(default="", max_length=limits.COURIER_SERVICE)
    replace_quote: bool = False


class RetryForm(FormModel):
    provider_id: str = Field(default="", max_length=limits.PROVIDER_ID)


@router.get("/book")
async def booking_dialog(
    view: CurrentView, order_ids: Annotated[list[OrderId] | None, Query()] = None
) -> Response:
    if not order_ids:
        return RedirectResponse("/console/packing", 303)
    tenant = view.tenant_id
    account = (await view.services.shipping.settings.get(tenant)).account
    rows = await view.services.packing.select(tenant, order_ids)
    earlier = await latest_shipments(view, order_ids)
    booked = {key for key, each in earlier.items() if each.status.is_live}
    orders = [each.order for each in rows if each.order.id not in booked]
    leaving = [row for row in rows if may_leave(row.order)]
    free = [row.order for row in leaving if not packing_blocker(row.order, row.payments)]
    unquoted = [each for each in orders if not quoted_service(each)]
    # A rate lookup is charged, so services are offered only where one may have to be chosen.
    undecided = unquoted or [each for each in orders if each.id in earlier]
    services = []
    problem = ""
    if undecided and account and account.can_book:
        try:
            deliveries = [each.delivery for each in undecided if each.delivery]
            services = await view.services.shipping.courier_services(tenant, deliveries)
        except (CourierKeyRefused, CouriersUnavailable, NoShippingRate) as error:
            problem = error_message(error)
    return view.fragment(
        "console/shipments/book.html",
        account=account,
        orders=orders,
        bookable=sum(each in free for each in orders),
        booked=len(booked),
        unquoted=len(unquoted),
        services=[(each.code, _service_label(each)) for each in services],
        problem=problem,
    )


def _service_label(rate: Rate) -> str:
    match rate.only_collection:
        case CollectionMethod.PICK_UP:
            return _("%(service)s (pick-up only)", service=rate.name)
        case CollectionMethod.DROP_OFF:
            return _("%(service)s (drop-off only)", service=rate.name)
    return rate.name


@router.post("/book")
async def book(view: CurrentView, form: Annotated[BookingForm, Form()]) -> Response:
    outcomes = await view.services.shipments.book(
        view.tenant_id,
        form.order_ids,
        actor=view.caller.name,
        collection=form.collection,
        service=form.service,
        replace_quote=form.replace_quote,
    )
    return report(view, outcomes, _("Booking. The tracking numbers will appear here."))


@router.post("/bookings/{shipment_id}/cancel")
async def cancel(view: CurrentView, shipment_id: ShipmentId) -> Response:
    shipment = await view.services.shipments.cancel(view.tenant_id, shipment_id)
    if shipment.status is ShipmentStatus.CANCELLED:
        return done(_("The booking is cancelled."))
    return done(_("The courier is being asked to cancel the booking."))


@router.get("/bookings/{shipment_id}/settle")
async def settle_dialog(view: CurrentView, shipment_id: ShipmentId) -> Response:
    shipment = await view.services.shipments.get(view.tenant_id, shipment_id)
    return view.fragment("console/shipments/settle.html", shipment=shipment)


@router.post("/bookings/{shipment_id}/retry")
async def retry(
    view: CurrentView, shipment_id: ShipmentId, form: Annotated[RetryForm, Form()]
) -> Response:
    with errors_on("provider_id", BookingNotFound, AlreadyBooked):
        await view.services.shipments.retry(
            view.tenant_id, shipment_id, provider_id=form.provider_id
        )
    return done(_("Biteship is being asked again."))


@router.post("/bookings/{shipment_id}/dismiss")
async def dismiss(view: CurrentView, shipment_id: ShipmentId) -> Response:
    await view.services.shipments.dismiss(view.tenant_id, shipment_id)
    return done(_("The booking is cancelled."))


async def booking_panel(view: View, order: Order) -> dict[str, Any]:
    """Return what an order's page shows of its courier."""
    shipment = (await latest_shipments(view, [order.id])).get(order.id)
    account = (await view.services.shipping.settings.get(view.tenant_id)).account
    is_wanted = may_leave(order) and needs_courier(order, shipment)
    return {"shipment": shipment, "can_book": bool(account and account.can_book) and is_wanted}
