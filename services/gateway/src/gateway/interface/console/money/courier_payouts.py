"""Recording, listing and reversing couriers' payouts."""

import re
from collections.abc import Awaitable, Callable
from dataclasses import replace
from functools import partial
from typing import Annotated, Final
from uuid import UUID

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.services.courier_payouts import NewPayout
from commerce_agent.application.services.money_accounts.service import MoneyAccountService
from commerce_agent.domain.entities.activity.accounts import PayoutRecorded
from commerce_agent.domain.entities.money_account import MoneyAccount, MoneyAccountNotFound
from commerce_agent.domain.entities.payments.courier_payout import (
    BadPayout,
    CourierPayout,
    CourierPayoutNotFound,
    FeeUnclear,
    PayoutTooHigh,
    PayoutTooLow,
)
from commerce_agent.domain.services.payments.courier_payouts import is_likely_fee
from commerce_agent.domain.value_objects.ids import CourierPayoutId, MoneyAccountId, PaymentId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.activity.routes import undo_entry
from gateway.interface.console.forms import (
    FieldError,
    FormModel,
    Question,
    done,
    errors_on,
    parse_money,
)
from gateway.interface.console.orders.payout_dialog import PayoutDialog
from gateway.interface.console.orders.recording import DatedForm
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.formatting.values import money
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.clock import utc_now
from shared.kernel.money import Money

router = console_router("/console/courier-payouts", Scope.PAYMENTS_RECORD)

Recorder = Callable[[NewPayout], Awaitable[CourierPayout]]

_PAGE_SIZE: Final = 25


class PayoutForm(DatedForm):
    amount: str = Field(max_length=limits.AMOUNT)
    fee: str = Field(default="", max_length=limits.AMOUNT)
    fee_includes_shipping: bool | None = None
    courier_account_id: MoneyAccountId | None = None
    account_id: MoneyAccountId | None = None
    order: list[str] = Field(default=[], max_length=limits.PAYOUT_PARCELS)
    parcels: str = Field(default="", max_length=limits.TRACKING_LIST)
    note: str = Field(default="", max_length=limits.PAYMENT_NOTE)
    line: UUID | None = None
    """The bank line to book, whose amount, account and date then count."""
    agreed: str = Field(default="", max_length=limits.PARAGRAPH)
    """The `Question` that the member has said yes to."""

    @property
    def named(self) -> list[str]:
        """The ticked parcels, and the pasted numbers without the couriers' names beside them."""
        return [*self.order, *re.findall(r"[^\s,;|]*[0-9][^\s,;|]*", self.parcels)]


class PayoutDaysForm(FormModel):
    days: int = Field(ge=1, le=limits.PAYOUT_DAYS)


@router.get("")
async def payouts_page(view: CurrentView, cursor: str | None = None) -> Response:
    return await view.page(
        "console/money/payouts.html",
        payouts=await view.services.courier_payout_queries.list(
            view.tenant_id, limit=_PAGE_SIZE, cursor=cursor
        ),
        accounts=await _by_id(view, view.services.money_accounts),
    )


@router.get("/new")
async def new_payout_dialog(dialog: PayoutDialog) -> Response:
    return await dialog.render()


@router.post("")
async def record_payout(view: CurrentView, form: Annotated[PayoutForm, Form()]) -> Response:
    record: Recorder = partial(
        view.services.courier_payouts.record, view.tenant_id, actor=view.caller.name
    )
    if form.line is not None:
        view.require(Scope.BANK_READ)
        record = partial(
            view.services.bank_line_bookings.book_payout,
            view.tenant_id,
            form.line,
            actor=view.caller.name,
        )

    new = _read_payout(view, form)
    try:
        payout = await _record(record, new)
    except PayoutTooLow as error:
        fee = _agreed_fee(form, new, error)
        payout = await _record(record, replace(new, fee=fee))

    message = _("The payout is recorded. Parcels paid: %(count)s.", count=len(payout.parcels))
    if payout.left_over.amount:
        left = _("%(amount)s counts towards the next payout.", amount=money(payout.left_over))
        message = f"{message} {left}"
    return done(message)


@router.get("/{payout_id:uuid}")
async def payout_dialog(view: CurrentView, payout_id: CourierPayoutId) -> Response:
    return await _details(
        view,
        await view.services.courier_payout_queries.get(view.tenant_id, payout_id),
        view.services.money_accounts,
    )


@router.get("/of-payment/{payment_id:uuid}")
async def payout_of_payment_dialog(view: CurrentView, payment_id: PaymentId) -> Response:
    found = await view.services.courier_payout_queries.list(
        view.tenant_id, payment_id=payment_id, limit=1
    )
    if not found.data:
        raise CourierPayoutNotFound
    return await _details(view, found.data[0], view.services.money_accounts)


@router.post("/{payout_id:uuid}/undo")
async def undo_payout(view: CurrentView, payout_id: CourierPayoutId) -> Response:
    payout = await view.services.courier_payout_queries.get(view.tenant_id, payout_id)
    return await undo_entry(view, view.services.undo, PayoutRecorded.of(payout))


@router.get("/couriers/{account_id:uuid}")
async def payout_days_dialog(view: CurrentView, account_id: MoneyAccountId) -> Response:
    couriers = await view.services.receivables.couriers(view.tenant_id)
    courier = next((each for each in couriers if each.account_id == account_id), None)
    if courier is None:
        raise MoneyAccountNotFound
    return view.fragment(
        "console/money/payout_days.html", courier=courier, max_days=limits.PAYOUT_DAYS
    )


@router.post("/couriers/{account_id:uuid}")
async def save_payout_days(
    view: CurrentView, account_id: MoneyAccountId, form: Annotated[PayoutDaysForm, Form()]
) -> Response:
    await view.services.courier_payouts.set_payout_days(view.tenant_id, account_id, form.days)
    return done(_("Saved."))


def _read_payout(view: View, form: PayoutForm) -> NewPayout:
    currency = view.shop.currency
    if form.parcels and len(form.named) == len(form.order):
        raise FieldError("parcels", _("Enter tracking numbers or order numbers."))
    if form.account_id is None and form.line is None:
        raise FieldError("account_id", _("Choose the account that the money came into."))
    return NewPayout(
        amount=parse_money("amount", form.amount, currency),
        fee=parse_money("fee", form.fee or "0", currency).amount,
        fee_includes_shipping=form.fee_includes_shipping,
        courier_id=form.courier_account_id,
        parcels=form.named,
        account_id=form.account_id,
        paid_at=form.moment(view, unless=utc_now()),
        note=form.note,
        allow_left_over=bool(form.fee),
    )


async def _record(record: Recorder, new: NewPayout) -> CourierPayout:
    try:
        with errors_on("amount", PayoutTooHigh), errors_on("fee_includes_shipping", FeeUnclear):
            return await record(new)
    except BadPayout as error:
        raise FieldError(str(error.data["field"]), error_message(error)) from error


def _agreed_fee(form: PayoutForm, new: NewPayout, error: PayoutTooLow) -> int:
    """Return the fee that explains a shortfall, once the member has said that it is one."""
    fee = new.fee + int(str(error.data["missing"]))
    kept = money(Money(fee, new.amount.currency))
    if count := error.data.get("parcels"):
        refusal = _("Enter what the courier kept, or 0 if the rest comes with a later payout.")
        question = _(
            "Did the courier keep %(fee)s? Parcels paid then: %(count)s. If not, cancel and enter"
            " what it kept, or 0.",
            fee=kept,
            count=count,
        )
    else:
        refusal = error_message(error)
        question = _(
            "Less has arrived than these parcels hold. Did the courier keep %(fee)s?", fee=kept
        )

    if not is_likely_fee(fee, new.amount.amount + fee):
        raise FieldError("fee", refusal)
    if form.agreed != question:
        raise Question(question)
    return fee


async def _details(view: View, payout: CourierPayout, accounts: MoneyAccountService) -> Response:
    by_id = await _by_id(view, accounts)
    return view.fragment("console/money/payout.html", payout=payout, accounts=by_id)


async def _by_id(view: View, accounts: MoneyAccountService) -> dict[MoneyAccountId, MoneyAccount]:
    return {account.id: account for account in await accounts.accounts(view.tenant_id)}
