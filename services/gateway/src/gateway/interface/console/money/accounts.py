"""The dialogs of the payments page's tab "Accounts"."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date
from typing import Annotated
from uuid import UUID

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.services.reports.figures import Amount
from commerce_agent.domain.entities.activity.accounts import EntryStep
from commerce_agent.domain.entities.money_account import (
    AccountKind,
    BadAccountEntry,
    BadMoneyAccount,
    MoneyAccountExists,
)
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from commerce_agent.domain.value_objects.text import BadText
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.activity.routes import undo_entry
from gateway.interface.console.forms import FieldError, FormModel, done, errors_on, parse_money
from gateway.interface.console.orders.recording import DatedForm
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.clock import utc_now
from shared.kernel.money import Money

router = console_router("/console/money-accounts", Scope.BANK_READ)


class BankForm(FormModel):
    bank: str = Field(max_length=limits.BANK_NAME)
    number: str = Field(max_length=limits.BANK_NUMBER)


class AccountForm(FormModel):
    bank: str | None = Field(default=None, max_length=limits.BANK_NAME)
    is_hidden: bool = False


class OpeningForm(FormModel):
    amount: str = Field(max_length=limits.AMOUNT)
    day: date | None = None


class IncomeForm(DatedForm):
    account_id: MoneyAccountId
    amount: str = Field(max_length=limits.AMOUNT)
    note: str = Field(default="", max_length=limits.PAYMENT_NOTE)


class MoveForm(DatedForm):
    from_account_id: MoneyAccountId
    to_account_id: MoneyAccountId
    amount: str = Field(max_length=limits.AMOUNT)
    fee: str = Field(default="", max_length=limits.AMOUNT)
    note: str = Field(default="", max_length=limits.PAYMENT_NOTE)


@router.get("/new")
async def new_bank_dialog(view: CurrentView) -> Response:
    return view.fragment("console/money/new_bank_account.html")


@router.post("")
async def add_bank_account(view: CurrentView, form: Annotated[BankForm, Form()]) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    with _errors_on_their_fields(), errors_on("number", MoneyAccountExists):
        await view.services.money_accounts.add_bank(
            view.tenant_id, bank=form.bank, number=form.number
        )
    return done(_("The account is added."))


@router.get("/moves/new")
async def new_move_dialog(view: CurrentView) -> Response:
    shown = (await view.services.money_accounts.balances(view.tenant_id)).shown
    own = [held.account for held in shown if held.account.kind is not AccountKind.COURIER]
    return view.fragment("console/money/new_move.html", accounts=own)


@router.post("/moves")
async def record_move(view: CurrentView, form: Annotated[MoveForm, Form()]) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    with _errors_on_their_fields():
        await view.services.money_accounts.move(
            view.tenant_id,
            form.from_account_id,
            form.to_account_id,
            parse_money("amount", form.amount, view.shop.currency),
            actor=view.caller.name,
            fee=parse_money("fee", form.fee or "0", view.shop.currency).amount,
            paid_at=form.moment(view, unless=utc_now()),
            note=form.note,
        )
    return done(_("The move is recorded."))


@router.get("/income/new")
async def new_income_dialog(view: CurrentView) -> Response:
    in_use = await view.services.money_accounts.in_use(view.tenant_id)
    return view.fragment("console/money/new_income.html", accounts=in_use)


@router.post("/income")
async def record_income(view: CurrentView, form: Annotated[IncomeForm, Form()]) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    with _errors_on_their_fields():
        await view.services.money_accounts.record_income(
            view.tenant_id,
            form.account_id,
            parse_money("amount", form.amount, view.shop.currency),
            actor=view.caller.name,
            paid_at=form.moment(view, unless=utc_now()),
            note=form.note,
        )
    return done(_("The income is recorded."))


@router.get("/entries/{source_id:uuid}")
async def entry_dialog(view: CurrentView, source_id: UUID) -> Response:
    entry = await view.services.money_accounts.first_entry(view.tenant_id, source_id)
    amount = Amount(abs(entry.amount), entry.currency)
    return view.fragment("console/money/account_entry.html", entry=entry, amount=amount)


@router.post("/entries/{source_id:uuid}/undo")
async def undo_move_or_income(view: CurrentView, source_id: UUID) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    entry = await view.services.money_accounts.first_entry(view.tenant_id, source_id)
    return await undo_entry(view, view.services.undo, EntryStep.of(entry))


@router.get("/{account_id:uuid}")
async def account_dialog(view: CurrentView, account_id: MoneyAccountId) -> Response:
    held = (await view.services.money_accounts.balances(view.tenant_id)).of(account_id)
    return view.fragment(
        "console/money/account.html",
        account=held.account,
        balance=held.balance,
        opening=Amount(held.account.opening_balance, held.balance.currency),
        can_rename=held.account.can_be_renamed(
            await view.services.payment_settings.get(view.tenant_id)
        ),
    )


@router.post("/{account_id:uuid}")
async def change_account(
    view: CurrentView, account_id: MoneyAccountId, form: Annotated[AccountForm, Form()]
) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    with _errors_on_their_fields():
        await view.services.money_accounts.change(
            view.tenant_id, account_id, bank=form.bank, is_hidden=form.is_hidden
        )
    return done(_("The account is saved."))


@router.post("/{account_id:uuid}/opening-balance")
async def set_opening_balance(
    view: CurrentView, account_id: MoneyAccountId, form: Annotated[OpeningForm, Form()]
) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    amount = _parse_balance(form.amount, view.shop.currency)
    with _errors_on_their_fields():
        await view.services.money_accounts.set_opening_balance(
            view.tenant_id, account_id, amount, day=form.day
        )
    return done(_("The balance is set."))


def _parse_balance(text: str, currency: str) -> Money:
    """Read an amount that is negative for an overdrawn account. Raises `FieldError`."""
    unsigned = text.lstrip("-\N{MINUS SIGN}")
    money = parse_money("amount", unsigned, currency)
    return money if unsigned == text else Money(-money.amount, currency)


@contextmanager
def _errors_on_their_fields() -> Iterator[None]:
    try:
        yield
    except (BadAccountEntry, BadMoneyAccount, BadText) as error:
        raise FieldError(str(error.data["field"]), error_message(error)) from error
