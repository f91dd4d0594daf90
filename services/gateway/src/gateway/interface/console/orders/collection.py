"""Money that staff collect themselves: checking proofs, and completing cash and COD orders."""

from typing import Annotated

from fastapi import Form
from pydantic import Field
from starlette.responses import Response

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.domain.value_objects.ids import MessageId, OrderId
from commerce_agent.domain.value_objects.text import BadText
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, done, errors_on
from gateway.interface.console.orders.actions import CancelForm, order_dialog
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.controllers.crm.payments.collection_controller import proof_file
from gateway.interface.i18n.translations import _

router = console_router("/console/orders/{order_id:uuid}", Scope.ORDERS_WRITE)
files_router = console_router("/console/payments/proofs", Scope.PAYMENTS_RECORD)


class RejectForm(FormModel):
    reason: str = Field(max_length=200)


@files_router.get("/{proof_id:uuid}/file")
async def download_proof(view: CurrentView, proof_id: MessageId) -> Response:
    return await proof_file(view.container, view.tenant_id, proof_id)


@router.get("/approve-proof")
async def approve_dialog(view: CurrentView, order_id: OrderId) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    return await order_dialog(view, "approve_proof", order_id)


@router.post("/approve-proof")
async def approve(view: CurrentView, order_id: OrderId) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    try:
        await view.container.payment_proofs.approve(
            view.tenant_id, order_id, actor=view.caller.name
        )
    except OutOfStock as error:
        message = _("This order expired and its items have sold out. Add stock, then try again.")
        raise FieldError("", message) from error
    return done(_("The payment is recorded."))


@router.get("/reject-proof")
async def reject_dialog(view: CurrentView, order_id: OrderId) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    return await order_dialog(view, "reject_proof", order_id)


@router.post("/reject-proof")
async def reject(
    view: CurrentView, order_id: OrderId, form: Annotated[RejectForm, Form()]
) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    with errors_on("reason", BadText):
        await view.container.payment_proofs.reject(
            view.tenant_id, order_id, reason=form.reason, actor=view.caller.name
        )
    return done(_("The proof is rejected."))


@router.get("/hand-over")
async def hand_over_dialog(view: CurrentView, order_id: OrderId) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    return await order_dialog(view, "hand_over", order_id)


@router.post("/hand-over")
async def hand_over(view: CurrentView, order_id: OrderId) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    await view.container.cash_orders.hand_over(view.tenant_id, order_id, actor=view.caller.name)
    return done(_("The order is completed."))


@router.get("/return")
async def return_dialog(view: CurrentView, order_id: OrderId) -> Response:
    return await order_dialog(view, "return", order_id)


@router.post("/return")
async def take_back(
    view: CurrentView, order_id: OrderId, form: Annotated[CancelForm, Form()]
) -> Response:
    with errors_on("reason", BadText):
        await view.container.cash_orders.take_back(
            view.tenant_id, order_id, actor=view.caller.name, reason=form.reason
        )
    return done(_("The items are back in stock."))
