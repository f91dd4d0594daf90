"""The console's dialog that reversed a payment, which the Undo button has replaced."""

from typing import Annotated

from fastapi import Form
from pydantic import Field
from starlette.responses import RedirectResponse, Response

from commerce_agent.domain.value_objects.ids import OrderId, PaymentId
from commerce_agent.domain.value_objects.text import BadText
from gateway.interface.console.forms import FormModel, done, errors_on
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel import limits


class ReverseForm(FormModel):
    reason: str = Field(max_length=limits.REASON)
    payment: PaymentId | None = None
    notify: bool = False


async def reverse_dialog(
    view: CurrentView, order_id: OrderId, payment: PaymentId | None = None
) -> Response:
    """Lead to the order's page, which has the button."""
    return RedirectResponse(f"/console/orders/{order_id}", status_code=303)


async def reverse_payment(
    view: CurrentView, order_id: OrderId, form: Annotated[ReverseForm, Form()]
) -> Response:
    with errors_on("reason", BadText):
        await view.manual_payments.reverse(
            view.tenant_id,
            order_id,
            reason=form.reason,
            actor=view.caller.name,
            payment_id=form.payment,
            notify=form.notify,
        )
    return done(_("The payment is taken out of your books."))
