"""Console actions on recorded money: apply it, correct it, or waive the rest."""

from typing import Annotated, Final

from fastapi import Form
from pydantic import Field
from starlette.responses import Response

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.queries.order_queries import (
    OrderFilter,
)
from commerce_agent.application.services.payments.corrections import (
    NotNear,
)
from commerce_agent.application.services.payments.receipts import BadReceipt
from commerce_agent.domain.entities.payment import BadApplication
from commerce_agent.domain.entities.voucher import VoucherRefused
from commerce_agent.domain.services.payments.near_amounts import near_receipt
from commerce_agent.domain.services.payments.receipt_shares import AmountTooHigh, AmountTooLow
from commerce_agent.domain.value_objects.ids import OrderId, PaymentId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.text import BadText
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, done, errors_on, parse_money
from gateway.interface.console.orders.actions import order_dialog
from gateway.interface.console.orders.recording import ReceiptFields, account_names
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.money import Money

router = console_router("/console", Scope.PAYMENTS_RECORD)

_MAX_CHOICES: Final = 20


class WaiveForm(FormModel):
    reason: str = Field(max_length=limits.REASON)


class CorrectForm(ReceiptFields):
    amount: str = Field(default="", max_length=limits.AMOUNT)
    reason: str = Field(default="", max_length=limits.REASON)


class ApplyForm(FormModel):
    order: OrderId
    amount: str = Field(default="", max_length=limits.AMOUNT)
    honour_voucher: bool = False
    unapplied: int
    """The unapplied money when the form was drawn, so that a double tap applies once."""


@router.get("/orders/{order_id:uuid}/waive")
async def waive_dialog(view: CurrentView, order_id: OrderId) -> Response:
    return await order_dialog(view, "waive", order_id)


@router.post("/orders/{order_id:uuid}/waive")
async def waive(
    view: CurrentView, order_id: OrderId, form: Annotated[WaiveForm, Form()]
) -> Response:
    with errors_on("reason", BadText):
        await view.services.manual_payments.waive(
            view.tenant_id, order_id, reason=form.reason, actor=view.caller.name
        )
    return done(_("The rest is waived."))


@router.get("/payments/{payment_id:uuid}/correct")
async def correct_dialog(view: CurrentView, payment_id: PaymentId) -> Response:
    payment = await view.services.payment_queries.get(view.tenant_id, payment_id)
    paid = await view.services.order_overviews.get_many(view.tenant_id, list(payment.order_ids))
    orders = {order_id: overview.order for order_id, overview in paid.items()}
    return view.fragment(
        "console/orders/dialogs/correct_payment.html",
        payment=payment,
        received=Money(payment.balance.captured, payment.balance.currency),
        near=near_receipt(payment, orders),
        accounts=await account_names(view),
    )


@router.post("/payments/{payment_id:uuid}/correct")
async def correct(
    view: CurrentView, payment_id: PaymentId, form: Annotated[CorrectForm, Form()]
) -> Response:
    wrong = await view.services.payment_queries.get(view.tenant_id, payment_id)
    amount = parse_money("amount", form.amount, wrong.balance.currency) if form.amount else None
    try:
        await view.services.manual_payments.correct(
            view.tenant_id,
            payment_id,
            actor=view.caller.name,
            method=form.method,
            paid_into=form.account,
            paid_at=form.moment(view, unless=wrong.paid_at or wrong.created_at),
            reason=form.reason,
            amount=amount,
        )
    except NotNear as error:
        raise FieldError("amount", error_message(error)) from error
    except BadReceipt as error:
        raise FieldError(str(error.data["field"]), error_message(error)) from error
    return done(_("The payment is corrected."))


@router.get("/payments/{payment_id:uuid}/apply")
async def apply_dialog(
    view: CurrentView, payment_id: PaymentId, order: OrderId | None = None
) -> Response:
    """Offer the named order, or else the customer's orders that wait for money."""
    overviews = view.services.order_overviews
    tenant_id = view.tenant_id
    payment = await view.services.payment_queries.get(tenant_id, payment_id)
    source = await view.services.order_queries.get(tenant_id, payment.order_id)
    if order is not None:
        rows = [await overviews.get(tenant_id, order)]
    else:
        unpaid = [OrderStatus.CONFIRMED, OrderStatus.EXPIRED]
        which = OrderFilter(statuses=unpaid, customer_id=source.customer_id)
        rows = list((await overviews.list(tenant_id, which, limit=_MAX_CHOICES)).data)
    orders = [
        row.order
        for row in rows
        if row.order.is_payable
        and row.order.has_same_buyer(source)
        and row.order.is_test == source.is_test
        and not await overviews.find_replacement(row.order)
    ]
    return view.fragment(
        "console/orders/dialogs/apply_payment.html", payment=payment, source=source, orders=orders
    )


@router.post("/payments/{payment_id:uuid}/apply")
async def apply(
    view: CurrentView, payment_id: PaymentId, form: Annotated[ApplyForm, Form()]
) -> Response:
    order = await view.services.order_queries.get(view.tenant_id, form.order)
    try:
        with (
            errors_on("amount", AmountTooLow, AmountTooHigh, BadApplication),
            errors_on("honour_voucher", VoucherRefused),
        ):
            await view.services.manual_payments.apply(
                view.tenant_id,
                payment_id,
                order.id,
                actor=view.caller.name,
                amount=parse_money("amount", form.amount, order.currency) if form.amount else None,
                honour_voucher=form.honour_voucher,
                expected_unapplied=form.unapplied,
            )
    except OutOfStock as error:
        message = _("This order expired and its items have sold out. Add stock, then try again.")
        raise FieldError("", message) from error
    return done(_("The money is used for order %(number)s.", number=order.number))
