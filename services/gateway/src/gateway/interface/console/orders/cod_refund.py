"""The dialog that refunds a COD order whose money its courier still holds."""

from typing import Annotated

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.services.payments.refunds import RefundRequest
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.tenants.role import Right
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import done, parse_money
from gateway.interface.console.orders.payments import RefundWayForm, refundable_amount
from gateway.interface.console.orders.recording import account_names
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.formatting.values import money
from gateway.interface.i18n.translations import _
from shared.kernel import limits

router = console_router("/console/orders/{order_id:uuid}/refund", Scope.ORDERS_WRITE)


class CodRefundForm(RefundWayForm):
    amount: str = Field(max_length=limits.AMOUNT)
    reason: str = Field(default="", max_length=limits.REASON)
    restock: bool | None = None
    paid: int | None = None
    """What the customer had paid when the form was drawn, so that a double tap refunds once."""


@router.get("")
async def refund_dialog(view: CurrentView, order_id: OrderId) -> Response:
    view.caller.require_right(Right.REFUND)
    order = await view.services.order_queries.get(view.tenant_id, order_id)
    accounts = await account_names(view)
    return view.fragment("console/orders/dialogs/refund.html", order=order, accounts=accounts)


@router.post("")
async def refund(
    view: CurrentView, order_id: OrderId, form: Annotated[CodRefundForm, Form()]
) -> Response:
    view.caller.require_right(Right.REFUND)
    order = await view.services.order_queries.get(view.tenant_id, order_id)
    amount = parse_money("amount", form.amount, order.currency)
    request = RefundRequest(
        actor=view.caller.name,
        amount=amount.amount,
        reason=form.reason,
        by_hand=True,
        restock=form.restock,
        method=form.method,
        paid_from=form.paid_from,
    )
    with refundable_amount(order.currency):
        await view.services.payments.refund_order(
            view.tenant_id, order_id, request, expected_paid=form.paid
        )
    return done(_("%(amount)s is refunded.", amount=money(amount)))
