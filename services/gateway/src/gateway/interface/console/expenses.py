"""Entering and reversing an expense, from the cash book."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date, datetime
from typing import Annotated, Literal
from uuid import UUID

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.services.expenses import ExpenseService
from commerce_agent.application.services.money_accounts.service import MoneyAccountService
from commerce_agent.application.services.reports.figures import Amount
from commerce_agent.domain.entities.activity.accounts import ExpenseRecorded
from commerce_agent.domain.entities.expense import BadExpense, ExpenseCategory
from commerce_agent.domain.entities.proposals.proposal import PossibleDuplicate
from commerce_agent.domain.value_objects.delivery import END_OF_DAY
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from commerce_agent.domain.value_objects.payments import ManualMethod
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.console.activity.routes import undo_entry
from gateway.interface.console.forms import FieldError, done, parse_money
from gateway.interface.console.orders.recording import DatedForm
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.controllers.crm.reports.expense_controller import (
    categories_for,
    get_reversible,
    require_may_spend,
)
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.clock import utc_now

router = console_router("/console/expenses")


class ExpenseForm(DatedForm):
    amount: str = Field(max_length=limits.AMOUNT)
    category: ExpenseCategory | Literal["top_up"]
    """A top-up at the courier service is a move, because its parcels are the expenses."""
    method: ManualMethod = ManualMethod.CASH
    paid_from: str = Field(default="", max_length=limits.PAID_INTO)
    money_account_id: MoneyAccountId | None = None
    note: str = Field(default="", max_length=limits.PAYMENT_NOTE)
    order: str = Field(default="", max_length=limits.NAME)
    supplier: str = Field(default="", max_length=limits.NAME)
    """Set if it is not paid yet."""
    due: date | None = None
    is_distinct: bool = False


@contextmanager
def expense_errors() -> Iterator[None]:
    """Show a `BadExpense` beside its field."""
    try:
        yield
    except BadExpense as error:
        field = str(error.data["field"]).removesuffix("_id")
        raise FieldError(field, error_message(error)) from error


@router.get("/new")
async def new_expense_dialog(view: CurrentView) -> Response:
    view.caller.require_may_collect(Right.TAKE_CASH)
    return view.fragment(
        "console/payments/new_expense.html",
        currency=view.shop.currency,
        categories=categories_for(view.caller),
        is_cash_only=not view.caller.may(Scope.PAYMENTS_RECORD),
        accounts=await view.services.money_accounts.in_use(view.tenant_id),
    )


@router.post("")
async def record_expense(view: CurrentView, form: Annotated[ExpenseForm, Form()]) -> Response:
    if not isinstance(form.category, ExpenseCategory):
        return await _record_top_up(view, form, view.services.money_accounts)
    require_may_spend(view.caller, form.category, form.method, form.money_account_id)
    if form.supplier.strip() or form.due:
        return await _record_unpaid(view, form, form.category, view.services.expenses)
    order_id = None
    if form.order:
        if not (
            found := await view.services.packing_queries.find_by_numbers(
                view.tenant_id, [form.order.upper()], []
            )
        ):
            raise FieldError("order", _("No order has this number."))
        order_id = found[0][0]
    with expense_errors():
        await view.services.expenses.record(
            view.tenant_id,
            parse_money("amount", form.amount, view.shop.currency),
            category=form.category,
            method=form.method,
            actor=view.caller.name,
            paid_from=None if form.method is ManualMethod.CASH else form.paid_from,
            note=form.note,
            order_id=order_id,
            money_account_id=form.money_account_id,
            paid_at=form.moment(view, unless=utc_now()),
            is_postage=True,  # the form's choice says so
        )
    return done(_("The expense is recorded."))


async def _record_top_up(view: View, form: ExpenseForm, accounts: MoneyAccountService) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    prepaid = next(
        (each for each in await accounts.in_use(view.tenant_id) if each.is_prepaid), None
    )
    if prepaid is None or form.supplier.strip() or form.due or form.order:
        raise FieldError("category", _("A top-up is paid at once, and belongs to no order."))
    if form.money_account_id is None:
        raise FieldError("money_account_id", _("Choose how you paid."))
    await accounts.move(
        view.tenant_id,
        form.money_account_id,
        prepaid.id,
        parse_money("amount", form.amount, view.shop.currency),
        actor=view.caller.name,
        paid_at=form.moment(view, unless=utc_now()),
        note=form.note,
    )
    return done(_("The move is recorded."))


async def _record_unpaid(
    view: View, form: ExpenseForm, category: ExpenseCategory, expenses: ExpenseService
) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    if not form.supplier.strip():
        raise FieldError("supplier", _("Enter whom you owe it."))
    if form.order:
        raise FieldError("order", _("Only a paid expense can belong to an order."))
    try:
        with expense_errors():
            await expenses.owe(
                view.tenant_id,
                parse_money("amount", form.amount, view.shop.currency),
                supplier=form.supplier,
                category=category,
                note=form.note,
                bought_at=form.moment(view, unless=utc_now()),
                due_at=datetime.combine(form.due, END_OF_DAY, view.zone) if form.due else None,
                is_distinct=form.is_distinct,
            )
    except PossibleDuplicate as similar:
        return view.fragment(
            "console/payments/similar_debt.html",
            supplier=similar.data["supplier"],
            entered=form.model_dump(mode="json", exclude_defaults=True),
        )
    return done(_("Your debt is recorded."))


@router.get("/{expense_id:uuid}")
async def expense_dialog(view: CurrentView, expense_id: UUID) -> Response:
    expense = await get_reversible(view.caller, view.services.expenses, view.tenant_id, expense_id)
    amount = Amount(expense.amount, expense.currency)
    return view.fragment("console/payments/expense.html", expense=expense, amount=amount)


@router.post("/{expense_id:uuid}/undo")
async def undo_expense(view: CurrentView, expense_id: UUID) -> Response:
    expense = await get_reversible(view.caller, view.services.expenses, view.tenant_id, expense_id)
    return await undo_entry(view, view.services.undo, ExpenseRecorded.of(expense))
