"""What staff do with an order: fulfil it, cancel it, ask for its money or record it."""

from typing import Annotated

from fastapi import Form
from pydantic import Field
from starlette.responses import Response

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.services.payments.manual_payments import AmountTooHigh, AmountTooLow
from commerce_agent.domain.value_objects.delivery import DeliveryMethod
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.domain.value_objects.text import BadText
from gateway.crm.dependencies import get_outreach
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, done, errors_on, parse_money
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.formatting.values import money
from gateway.interface.i18n.translations import _
from shared.kernel.ids import ConversationId

router = console_router("/console/orders/{order_id:uuid}", Scope.ORDERS_WRITE)


class ShipForm(FormModel):
    tracking: str = Field(default="", max_length=100)


class CancelForm(FormModel):
    reason: str = Field(default="", max_length=500)


class RecordForm(FormModel):
    method: ManualMethod
    amount: str = Field(max_length=30)
    note: str = Field(default="", max_length=200)
    allow_overpayment: bool = False


class ReverseForm(FormModel):
    reason: str = Field(max_length=200)


@router.post("/prepare")
async def prepare(view: CurrentView, order_id: OrderId) -> Response:
    await view.container.orders.prepare(view.tenant_id, order_id)
    return done(_("The order is being prepared."))


@router.get("/ship")
async def ship_dialog(view: CurrentView, order_id: OrderId) -> Response:
    return await order_dialog(view, "ship", order_id)


@router.post("/ship")
async def ship(view: CurrentView, order_id: OrderId, form: Annotated[ShipForm, Form()]) -> Response:
    with errors_on("tracking", BadText):
        order = await view.container.orders.ship(view.tenant_id, order_id, tracking=form.tracking)
    if order.delivery is not None and order.delivery.method is DeliveryMethod.PICK_UP:
        return done(_("The order is ready for pick-up."))
    return done(_("The order is shipped."))


@router.post("/deliver")
async def deliver(view: CurrentView, order_id: OrderId) -> Response:
    await view.container.orders.deliver(view.tenant_id, order_id)
    return done(_("The order is completed."))


@router.get("/cancel")
async def cancel_dialog(view: CurrentView, order_id: OrderId) -> Response:
    return await order_dialog(view, "cancel", order_id)


@router.post("/cancel")
async def cancel(
    view: CurrentView, order_id: OrderId, form: Annotated[CancelForm, Form()]
) -> Response:
    with errors_on("reason", BadText):
        order = await view.container.orders.cancel(
            view.tenant_id, order_id, actor=view.caller.name, reason=form.reason
        )
    if order.status.is_final:
        return done(_("The order is cancelled."))
    return done(_("The order will be cancelled once it is certain that it was not paid."))


@router.post("/payment-link")
async def create_link(view: CurrentView, order_id: OrderId) -> Response:
    await view.container.payments.start(view.tenant_id, order_id)
    return done(_("The payment link is ready."))


@router.post("/send-payment-link")
async def send_link(view: CurrentView, order_id: OrderId, conversation: ConversationId) -> Response:
    await send_payment_link(view, conversation, order_id)
    return done(_("The customer is told how to pay."))


@router.get("/record-payment")
async def record_dialog(view: CurrentView, order_id: OrderId) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    return await order_dialog(view, "record_payment", order_id)


@router.post("/record-payment")
async def record_payment(
    view: CurrentView, order_id: OrderId, form: Annotated[RecordForm, Form()]
) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    order = await view.container.order_queries.get(view.tenant_id, order_id)
    total = money(order.total)
    try:
        await view.container.manual_payments.record(
            view.tenant_id,
            order_id,
            method=form.method,
            amount=parse_money("amount", form.amount, order.currency),
            actor=view.caller.name,
            note=form.note,
            allow_overpayment=form.allow_overpayment,
        )
    except AmountTooLow as error:
        message = _("The total is %(total)s. Record it once all of it has arrived.", total=total)
        raise FieldError("amount", message) from error
    except AmountTooHigh as error:
        message = _(
            "The total is %(total)s. Enter that if you gave change, or tick the box below.",
            total=total,
        )
        raise FieldError("amount", message) from error
    except OutOfStock as error:
        message = _("This order expired and its items have sold out. Add stock, then try again.")
        raise FieldError("", message) from error
    return done(_("The payment is recorded."))


@router.get("/reverse-payment")
async def reverse_dialog(view: CurrentView, order_id: OrderId) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    return await order_dialog(view, "reverse_payment", order_id)


@router.post("/reverse-payment")
async def reverse_payment(
    view: CurrentView, order_id: OrderId, form: Annotated[ReverseForm, Form()]
) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    with errors_on("reason", BadText):
        await view.container.manual_payments.reverse(
            view.tenant_id, order_id, reason=form.reason, actor=view.caller.name
        )
    return done(_("The payment is reversed."))


async def send_payment_link(view: View, conversation_id: ConversationId, order_id: OrderId) -> None:
    """Send the link as the signed-in member. Raises as `Outreach.send_payment_link` does."""
    view.require(Scope.CONVERSATIONS_WRITE)
    outreach = await get_outreach(view.request)
    await outreach.send_payment_link(view.tenant_id, conversation_id, order_id, sender=view.caller)


async def order_dialog(view: View, name: str, order_id: OrderId) -> Response:
    order = await view.container.order_queries.get(view.tenant_id, order_id)
    return view.fragment(f"console/orders/dialogs/{name}.html", order=order)
