"""The dialog that refunds some of an order's items at what the customer paid for them."""

from collections.abc import Sequence
from typing import Annotated
from uuid import UUID

from fastapi import Form, Query, Response
from pydantic import Field

from commerce_agent.application.services.payments.refunds import split_refund
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.basket import MAX_LINES
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.refund_shares import quote_refund, refundable
from commerce_agent.domain.value_objects.ids import LineId, OrderId, PaymentId
from commerce_agent.domain.value_objects.pricing import RefundItems
from commerce_agent.domain.value_objects.tenants.role import Right
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import done
from gateway.interface.console.orders.payments import PaymentRefundForm
from gateway.interface.console.orders.quantities import TypedQuantity, steps_by_line
from gateway.interface.console.orders.recording import account_names
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _
from shared.kernel.exact import Exact

router = console_router("/console/payments/{payment_id:uuid}/refund-items", Scope.ORDERS_WRITE)


class RefundItemsForm(PaymentRefundForm):
    line: list[LineId] = Field(default=[], max_length=MAX_LINES)
    units: list[TypedQuantity] = []
    shipping: bool = False
    fees: bool = False

    def items(self, ordered: Sequence[OrderLine] = ()) -> RefundItems:
        """Read the quantities in the units of the order's lines. Raises `FieldError`."""
        typed = steps_by_line(self.line, self.units, {line.id: line.unit for line in ordered})
        lines: dict[UUID, Exact] = {line_id: steps for line_id, steps in typed.items() if steps}
        return RefundItems(lines=lines, shipping=self.shipping, fees=self.fees)


@router.get("")
async def refund_items_dialog(
    view: CurrentView,
    payment_id: PaymentId,
    order_id: Annotated[OrderId | None, Query(alias="order")] = None,
) -> Response:
    payment, order = await _load(view, payment_id, order_id)
    return view.fragment(
        "console/pricing/refund_items.html",
        payment=payment,
        order=order,
        left=refundable(order, order.gross_paid),
        shares=[],
        parts={},
        left_over=0,
        accounts=await account_names(view),
    )


@router.post("/preview")
async def preview(
    view: CurrentView, payment_id: PaymentId, form: Annotated[RefundItemsForm, Form()]
) -> Response:
    payment, order = await _load(view, payment_id, form.order)
    shares = quote_refund(order, form.items(order.lines), left=order.gross_paid)
    amount = sum(each.amount for each in shares)
    receipts = await view.services.payment_queries.list(view.tenant_id, order_id=order.id)
    paying = [each for each in receipts.data if order.id in each.gross_applied]
    units_left = sum(each.quantity for each in order.refunds.remaining(order.lines))
    ends = sum(each.units for each in shares) == units_left
    return view.fragment(
        "console/pricing/_refund_total.html",
        order=order,
        shares=shares,
        parts=split_refund(order, paying, amount, first=payment),
        left_over=order.gross_paid - amount
        if ends and not order.fulfilment_status.is_dispatched
        else 0,
    )


@router.post("")
async def refund_items(
    view: CurrentView, payment_id: PaymentId, form: Annotated[RefundItemsForm, Form()]
) -> Response:
    _payment, order = await _load(view, payment_id, form.order)
    payment = await form.refund(view, payment_id, items=form.items(order.lines))
    if payment.refund_due is not None:
        return done(_("The payment provider is processing the refund."))
    return done(_("The items are refunded."))


async def _load(
    view: View, payment_id: PaymentId, order_id: OrderId | None
) -> tuple[Payment, Order]:
    """Load the receipt with one of the orders that it pays: the given one, or else its first."""
    view.caller.require_right(Right.REFUND)
    payment = await view.services.payment_queries.get(view.tenant_id, payment_id)
    order_id = order_id or next(iter(payment.applied), payment.order_id)
    return payment, await view.services.order_queries.get(view.tenant_id, order_id)
