"""What staff do with a line of the bank page."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Annotated, Any, Final
from uuid import UUID

from fastapi import Depends, Form, Query, Response
from pydantic import Field

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.queries.order_queries import OrderFilter
from commerce_agent.application.services.bank_lines.matching.service import BankLineService
from commerce_agent.domain.entities.activity.bank import LineExplained
from commerce_agent.domain.entities.bank_line import BadLink, BankLine, LineOrigin
from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.entities.money_account import AccountKind
from commerce_agent.domain.entities.payments.courier_payout import FeeUnclear
from commerce_agent.domain.entities.voucher import VoucherRefused
from commerce_agent.domain.services.bank_lines.actions import is_guess
from commerce_agent.domain.services.bank_lines.candidates import Candidate
from commerce_agent.domain.services.bank_lines.moves import qris_fee
from commerce_agent.domain.services.payments.debts import by_age
from commerce_agent.domain.value_objects.ids import MoneyAccountId, OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payments import ManualMethod
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.activity.routes import undo_entry
from gateway.interface.console.forms import (
    FieldError,
    FormModel,
    Search,
    done,
    errors_on,
    parse_money,
)
from gateway.interface.console.orders.recording import (
    Answers,
    RecordForm,
    first_question,
    record_receipt,
    ticked_orders,
)
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.formatting.values import money_input
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.money import Money

router = console_router("/console/payments/bank/lines/{line_id:uuid}", Scope.BANK_READ)

_MAX_CHOICES: Final = 15
_LIKELY_SOURCES: Final = {
    LineOrigin.QRIS: AccountKind.QRIS,
    LineOrigin.PAYOUT: AccountKind.PROVIDER,
    LineOrigin.OWN_TRANSFER: AccountKind.BANK,
    None: AccountKind.CASH,
}


async def _get_line(view: CurrentView, line_id: UUID) -> BankLine:
    view.require(Scope.PAYMENTS_RECORD)
    return await view.services.bank_lines.get(view.tenant_id, line_id)


Line = Annotated[BankLine, Depends(_get_line)]
"""The line of the address, for a member who may change the books."""


class OrdersForm(Answers):
    order: list[OrderId] = Field(default=[], max_length=limits.PAID_ORDERS)
    in_turn: bool = False
    """The line is an instalment, so what it does not reach stays due without a question."""


class PayoutFeeForm(FormModel):
    fee_includes_shipping: bool | None = None


class NoteForm(FormModel):
    note: str = Field(default="", max_length=limits.PAYMENT_NOTE)


class LineExpenseForm(NoteForm):
    category: ExpenseCategory


class LineMoveForm(FormModel):
    account: MoneyAccountId
    fee: str = Field(default="", max_length=limits.AMOUNT)


class LinkForm(FormModel):
    entry: list[UUID] = Field(default=[], max_length=limits.PAID_ORDERS)


@router.get("/candidates")
async def candidates_dialog(view: CurrentView, line: Line) -> Response:
    line.require_unexplained()
    balances = await view.services.money_accounts.balances(view.tenant_id)
    moves = await view.services.bank_comparisons.suggest_moves(view.tenant_id, [line], balances)
    candidates = await _candidates(view.services.bank_lines, line)
    return view.fragment(
        "console/money/bank/candidates.html",
        line=line,
        candidates=candidates,
        is_guess=bool(candidates) and is_guess(line, candidates[0]),
        move=moves[line.id],
    )


@router.post("/accept")
async def accept_candidate(
    view: CurrentView,
    line: Line,
    candidate: Annotated[list[UUID], Query(max_length=limits.PAID_ORDERS)],
    if_certain: bool = False,
) -> Response:
    """An expired order whose stock or voucher is gone leads to the form that asks what to do."""
    try:
        explained = await view.services.bank_lines.accept(
            view.tenant_id, line.id, candidate, actor=view.caller.name, if_certain=if_certain
        )
    except OutOfStock, VoucherRefused:
        return await orders_dialog(view, line, [*map(OrderId, candidate)])

    if any(link.is_booked for link in explained.links):
        return done(_("The payment is recorded."))
    if any(link.corrected_from for link in explained.links):
        return done(_("The payment now has the bank's amount."))
    return done(_("The line is linked."))


@router.post("/payout-fee")
async def add_payout_fee(
    view: CurrentView,
    line: Line,
    form: Annotated[PayoutFeeForm, Form()],
    candidate: Annotated[list[UUID], Query(max_length=limits.PAID_ORDERS)],
) -> Response:
    try:
        await view.services.bank_line_bookings.add_payout_fee(
            view.tenant_id,
            line.id,
            candidate,
            fee_includes_shipping=form.fee_includes_shipping,
            actor=view.caller.name,
        )
    except FeeUnclear:
        return view.fragment("console/money/bank/payout_fee.html", line=line, ids=candidate)
    return done(_("The payment now has the bank's amount."))


@router.get("/orders")
async def orders_dialog(
    view: CurrentView,
    line: Line,
    order: Annotated[list[OrderId], Query(max_length=limits.PAID_ORDERS)] = [],  # noqa: B006
    search: Search | None = None,
    in_turn: bool = False,
) -> Response:
    """Offer the ticked orders, then those that a search finds or else the likely and unpaid ones.

    A search also finds paid and ended orders, whose customers may have paid twice or too late.
    """
    candidates = [] if search else await _candidates(view.services.bank_lines, line)
    first = [*order, *(each.id for candidate in candidates for each in candidate.orders)]
    rows = await view.services.order_overviews.get_many(view.tenant_id, first)
    which = OrderFilter(search=search or "", include_tests=False)
    if not search:
        which = replace(which, statuses=[OrderStatus.CONFIRMED])
    found = await view.services.order_overviews.list(view.tenant_id, which, limit=_MAX_CHOICES)

    offered = {key: rows[key] for key in first if key in rows}
    offered |= {row.order.id: row for row in found.data if row.order.number}
    ticked = by_age(rows[key].order for key in set(order) if key in rows)
    question = None
    if line.is_credit and search is None:
        question = await first_question(view, _receipt_of(line), ticked, pays_in_turn=in_turn)
    template = "orders.html" if search is None else "_order_choices.html"
    return view.fragment(
        f"console/money/bank/{template}",
        line=line,
        rows=offered.values(),
        ticked=order,
        question=question,
        in_turn=in_turn,
        recorded=[each for each in candidates if each.entries],
    )


@router.post("/orders")
async def pay_orders(
    view: CurrentView, line: Line, form: Annotated[OrdersForm, Form()]
) -> Response:
    """Record the line as any transfer is, with the same questions if it does not fit."""
    line.require_unexplained()
    orders = await ticked_orders(view, view.services.order_overviews, form.order)

    async def record(
        claims: Mapping[OrderId, Money | None], *, method: ManualMethod, amount: Money, **more: Any
    ) -> None:
        await view.services.bank_lines.pay_orders(view.tenant_id, line.id, claims, **more)

    receipt = _receipt_of(line, **form.model_dump(exclude={"order", "in_turn"}))
    return await record_receipt(view, receipt, orders, record=record, pays_in_turn=form.in_turn)


def _receipt_of(line: BankLine, **answers: Any) -> RecordForm:
    amount = money_input(line.money)
    return RecordForm(method=ManualMethod.BANK_TRANSFER, amount=amount, line=line.id, **answers)


@router.get("/expense")
async def expense_dialog(view: CurrentView, line: Line) -> Response:
    return view.fragment(
        "console/money/bank/expense.html",
        prepaid=[
            each
            for each in await view.services.money_accounts.in_use(view.tenant_id)
            if each.is_prepaid
        ],
        line=line,
        categories=ExpenseCategory,
        supplier_debts=await view.services.supplier_debts.owed(view.tenant_id),
    )


@router.post("/suppliers/{supplier_id:uuid}")
async def pay_supplier(view: CurrentView, line: Line, supplier_id: UUID) -> Response:
    await view.services.bank_line_bookings.pay_supplier(
        view.tenant_id, line.id, supplier_id, actor=view.caller.name
    )
    return done(_("The payment is recorded."))


@router.post("/expense")
async def book_expense(
    view: CurrentView, line: Line, form: Annotated[LineExpenseForm, Form()]
) -> Response:
    await view.services.bank_line_bookings.book_expense(
        view.tenant_id, line.id, form.category, note=form.note, actor=view.caller.name
    )
    return done(_("The expense is recorded."))


@router.get("/income")
async def income_dialog(view: CurrentView, line: Line) -> Response:
    return view.fragment("console/money/bank/income.html", line=line)


@router.post("/income")
async def book_income(view: CurrentView, line: Line, form: Annotated[NoteForm, Form()]) -> Response:
    await view.services.bank_line_bookings.book_income(
        view.tenant_id, line.id, note=form.note, actor=view.caller.name
    )
    return done(_("The income is recorded."))


@router.get("/move")
async def move_dialog(view: CurrentView, line: Line) -> Response:
    others = [
        held.account
        for held in (await view.services.money_accounts.balances(view.tenant_id)).accounts
        if held.is_shown or held.account.kind is AccountKind.QRIS
        if held.account.id != line.account_id and held.account.kind is not AccountKind.COURIER
    ]
    return view.fragment(
        "console/money/bank/move.html",
        line=line,
        accounts=others,
        likely_kind=_LIKELY_SOURCES[line.origin],
        fee=qris_fee(line),
    )


@router.post("/move")
async def book_move(
    view: CurrentView, line: Line, form: Annotated[LineMoveForm, Form()]
) -> Response:
    fee = parse_money("fee", form.fee or "0", line.currency)
    await view.services.bank_line_bookings.book_move(
        view.tenant_id, line.id, form.account, fee=fee.amount, actor=view.caller.name
    )
    return done(_("The move is recorded."))


@router.get("/link")
async def link_dialog(view: CurrentView, line: Line) -> Response:
    entries = await view.services.bank_comparison_queries.entries_near(line, limit=2 * _MAX_CHOICES)
    recorded = [each for each in await _candidates(view.services.bank_lines, line) if each.entries]
    return view.fragment(
        "console/money/bank/link.html", line=line, entries=entries, recorded=recorded
    )


@router.post("/link")
async def link_entries(
    view: CurrentView, line: Line, form: Annotated[LinkForm, Form()]
) -> Response:
    if not form.entry:
        raise FieldError("entry", _("Choose one."))
    with errors_on("entry", BadLink):
        await view.services.bank_lines.link(
            view.tenant_id, line.id, form.entry, actor=view.caller.name, accept_near=True
        )
    return done(_("The line is linked."))


@router.post("/undo")
async def undo_line(view: CurrentView, line: Line) -> Response:
    return await undo_entry(view, view.services.undo, LineExplained.of(line))


@router.post("/dismiss")
async def dismiss_line(view: CurrentView, line: Line) -> Response:
    await view.services.bank_lines.dismiss(view.tenant_id, line.id)
    return done(_("It stays here as money without an order."))


@router.post("/remove")
async def remove_line(view: CurrentView, line: Line) -> Response:
    await view.services.bank_line_bookings.remove(view.tenant_id, line.id)
    page = f"/console/payments/bank?account={line.account_id}"
    return done(_("The transfer is removed."), go_to=page)


async def _candidates(lines: BankLineService, line: BankLine) -> list[Candidate]:
    found = await lines.candidates(line.tenant_id, [line])
    return found[line.id]
