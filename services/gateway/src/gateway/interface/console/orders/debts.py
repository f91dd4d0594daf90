"""A customer's debts: opening balances, and a payment for the oldest first."""

from datetime import date, datetime
from typing import Annotated

from fastapi import Form
from pydantic import Field
from starlette.responses import Response

from commerce_agent.application.services.orders.deposits import BadDueDate
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.application.services.payments.payment_service import NothingToPay
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import OrderNotFound
from commerce_agent.domain.entities.orders.opening_balance import BadOpeningBalance
from commerce_agent.domain.entities.orders.settlement import REST_TERM
from commerce_agent.domain.services.payments.debts import outstanding_of
from commerce_agent.domain.services.payments.held_money import left_after_held
from commerce_agent.domain.value_objects.deposits import DUE_TIME
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from commerce_agent.domain.value_objects.orders.sale_kind import SaleKind
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.console.forms import FieldError, FormModel, done, errors_on, parse_money
from gateway.interface.console.orders.pages import receipts_of
from gateway.interface.console.orders.recording import RecordForm, account_names, record_receipt
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from shared.kernel.money import Money

router = console_router("/console", Scope.ORDERS_READ)


class OpeningBalanceForm(FormModel):
    order_id: OrderId
    """Chosen when the form is drawn, so that a double tap adds one debt."""
    amount: str = Field(max_length=limits.AMOUNT)
    due_at: date
    note: str = Field(default="", max_length=limits.ORDER_NOTE)


class CorrectionForm(FormModel):
    amount: str = Field(max_length=limits.AMOUNT)
    version: int


class DebtPaymentForm(RecordForm):
    owed: int
    """The sum of the debts that the form showed."""


@router.get("/customers/{customer_id:uuid}/opening-balance")
async def opening_balance_dialog(view: CurrentView, customer_id: CustomerId) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    await view.services.customer_queries.get(view.tenant_id, customer_id)
    term = (await view.services.deposits.settings(view.tenant_id)).term or REST_TERM
    return view.fragment(
        "console/customers/opening_balance.html", order_id=new_id(), due_at=utc_now() + term
    )


@router.post("/customers/{customer_id:uuid}/opening-balance")
async def add_opening_balance(
    view: CurrentView, customer_id: CustomerId, form: Annotated[OpeningBalanceForm, Form()]
) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    with errors_on("amount", BadOpeningBalance), errors_on("due_at", BadDueDate):
        await view.services.opening_balances.add(
            view.tenant_id,
            customer_id,
            parse_money("amount", form.amount, view.shop.currency),
            actor=view.caller.name,
            note=form.note,
            due_at=datetime.combine(form.due_at, DUE_TIME, view.zone),
            order_id=form.order_id,
        )
    return done(_("The old debt is saved."))


@router.get("/orders/{order_id:uuid}/opening-balance")
async def correction_dialog(view: CurrentView, order_id: OrderId) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    order = await view.services.order_queries.get(view.tenant_id, order_id)
    if order.kind is not SaleKind.OPENING_BALANCE:
        raise OrderNotFound
    return view.fragment("console/customers/correct_opening_balance.html", order=order)


@router.post("/orders/{order_id:uuid}/opening-balance")
async def correct_opening_balance(
    view: CurrentView, order_id: OrderId, form: Annotated[CorrectionForm, Form()]
) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    amount = parse_money("amount", form.amount, view.shop.currency)
    with errors_on("amount", BadOpeningBalance):
        await view.services.opening_balances.correct(
            view.tenant_id, order_id, amount, actor=view.caller.name, expected_version=form.version
        )
    return done(_("The old debt is saved.") if amount.amount else _("The old debt is cancelled."))


@router.get("/customers/{customer_id:uuid}/record-payment")
async def payment_dialog(view: CurrentView, customer_id: CustomerId) -> Response:
    _require_may_collect(view)
    customer = await view.services.customer_queries.get(view.tenant_id, customer_id)
    owed, held = await _after_held(
        view.services.manual_payments,
        await view.services.debts.of_customer(view.tenant_id, customer_id),
    )
    return view.fragment(
        "console/customers/record_payment.html",
        customer=customer,
        debts=owed,
        owed=outstanding_of(owed),
        held=held,
        receipts=len(await receipts_of(view, owed[0].id)),
        accounts=await account_names(view),
    )


@router.post("/customers/{customer_id:uuid}/record-payment")
async def record_payment(
    view: CurrentView, customer_id: CustomerId, form: Annotated[DebtPaymentForm, Form()]
) -> Response:
    _require_may_collect(view)
    orders = await view.services.debts.of_customer(view.tenant_id, customer_id)
    owed, _held = await _after_held(view.services.manual_payments, orders)
    if outstanding_of(owed).amount != form.owed:
        raise FieldError("", _("What this customer owes has changed. Close this and look again."))
    return await record_receipt(view, form, orders, pays_in_turn=True)


async def _after_held(
    payments: ManualPaymentService, debts: list[Order]
) -> tuple[list[Order], Money]:
    """Return the debts that the held money leaves, and what it covers. Raises `NothingToPay`."""
    covered = (await payments.held_for(debts)).covered
    left = left_after_held(debts, covered)
    if not left:
        raise NothingToPay("This customer has no debt to pay.")
    return left, Money(sum(covered.values()), left[0].currency)


def _require_may_collect(view: View) -> None:
    view.caller.require_right(Right.MANAGE_ORDERS)
    view.caller.require_may_collect(Right.TAKE_CASH)
