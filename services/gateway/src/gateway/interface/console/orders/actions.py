"""Console actions on an order: fulfil it, cancel it or ask for its money."""

from typing import Annotated

from fastapi import Form
from pydantic import Field
from starlette.responses import Response

from commerce_agent.domain.entities.conversation import ConversationNotFound
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.text import BadText
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.shipments.postage import PostageForm, postage_accounts
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.ids import ConversationId

router = console_router("/console/orders/{order_id:uuid}", Scope.ORDERS_WRITE)
fulfilment_router = console_router(router.prefix, Scope.ORDERS_FULFIL)


class ShipForm(PostageForm):
    tracking: str = Field(default="", max_length=limits.TRACKING_NUMBER)


class CancelForm(FormModel):
    reason: str = Field(default="", max_length=limits.ORDER_REASON)
    notify: bool = False
    keep_deposit: bool = False


@fulfilment_router.post("/prepare")
async def prepare(view: CurrentView, order_id: OrderId) -> Response:
    await view.services.orders.prepare(view.tenant_id, order_id)
    return done(_("The order is being prepared."))


@fulfilment_router.get("/ship")
async def ship_dialog(view: CurrentView, order_id: OrderId) -> Response:
    return view.fragment(
        "console/orders/dialogs/ship.html",
        order=await view.services.order_queries.get(view.tenant_id, order_id),
        postage=await view.services.tracking_numbers.offered_postage(view.tenant_id, order_id),
        accounts=await postage_accounts(view, view.services.money_accounts),
    )


@fulfilment_router.post("/ship")
async def ship(view: CurrentView, order_id: OrderId, form: Annotated[ShipForm, Form()]) -> Response:
    postage = form.entered_postage(view) if form.tracking else None  # hidden without a number
    with errors_on("tracking", BadText):
        order = await view.services.orders.ship(
            view.tenant_id, order_id, tracking=form.tracking, postage=postage
        )
    if order.is_pick_up:
        return done(_("The order is ready for pick-up."))
    return done(_("The order is shipped."))


@fulfilment_router.post("/deliver")
async def deliver(view: CurrentView, order_id: OrderId) -> Response:
    await view.services.orders.deliver(view.tenant_id, order_id)
    return done(_("The order is completed."))


@router.get("/cancel")
async def cancel_dialog(view: CurrentView, order_id: OrderId) -> Response:
    return await order_dialog(view, "cancel", order_id)


@router.post("/cancel")
async def cancel(
    view: CurrentView, order_id: OrderId, form: Annotated[CancelForm, Form()]
) -> Response:
    if form.keep_deposit:
        view.require(Scope.PAYMENTS_RECORD)
    with errors_on("reason", BadText):
        order = await view.services.orders.cancel(
            view.tenant_id, order_id, actor=view.caller.name, **dict(form)
        )
    if order.status.is_final:
        return done(_("The order is cancelled."))
    return done(_("The order will be cancelled once it is certain that it was not paid."))


@router.post("/silence")
async def set_silence(view: CurrentView, order_id: OrderId, is_silent: bool) -> Response:
    await view.services.orders.set_silent(view.tenant_id, order_id, is_silent)
    if is_silent:
        return done(_("The customer gets no messages about this order."))
    return done(_("From now on, the customer gets messages about this order."))


@router.post("/payment-link")
async def create_link(view: CurrentView, order_id: OrderId) -> Response:
    await view.services.payments.start(view.tenant_id, order_id)
    return done(_("The payment link is ready."))


@router.post("/send-payment-link")
async def send_link(view: CurrentView, order_id: OrderId, conversation: ConversationId) -> Response:
    await send_payment_link(view, conversation, order_id)
    return done(_("The customer is told how to pay."))


async def send_payment_link(view: View, conversation_id: ConversationId, order_id: OrderId) -> None:
    """Send the link as the signed-in member. Raises as `Outreach.send_payment_link` does."""
    view.require(Scope.CONVERSATIONS_WRITE)
    outreach = view.helpdesk.outreach
    await outreach.send_payment_link(view.tenant_id, conversation_id, order_id, sender=view.caller)


async def visible_chat(view: View, chat: ConversationId | None) -> ConversationId | None:
    """Return the chat's id, unless the member may not open it."""
    if chat and view.caller.viewer:
        try:
            await view.helpdesk.conversation_queries.get(view.tenant_id, chat)
        except ConversationNotFound:
            return None
    return chat


async def order_dialog(view: View, name: str, order_id: OrderId) -> Response:
    order = await view.services.order_queries.get(view.tenant_id, order_id)
    return view.fragment(f"console/orders/dialogs/{name}.html", order=order)
