"""The bank page: whether recorded payments have arrived, the bank's lines, and both balances."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import partial
from typing import Annotated, Any, Final, Literal
from uuid import UUID

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.ports.cash_book import Balances
from commerce_agent.application.queries.bank_comparisons import BankComparison
from commerce_agent.application.queries.bank_line_queries import BankLineFilter, BankLineQueries
from commerce_agent.application.queries.page import MAX_PAGE_SIZE, Page
from commerce_agent.application.services.bank_lines.matching.comparisons import (
    BankComparisonService,
    find_offers,
)
from commerce_agent.application.services.bank_lines.matching.service import BankLineService
from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.domain.entities.money_account import AccountKind, MoneyAccount
from commerce_agent.domain.services.bank_lines.matching import RecordedEntry
from commerce_agent.domain.value_objects.bank_readings import (
    BadBankLine,
    BankReading,
    IncomingLine,
    LineSource,
)
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from commerce_agent.infrastructure.persistence.bank_lines.comparisons import (
    SqlBankComparisonQueries,
)
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, done, errors_on
from gateway.interface.console.pricing.fields import parse_positive
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.clock import utc_now

router = console_router("/console/payments/bank", Scope.BANK_READ)

_PAGE_SIZE: Final = 20


class TransferForm(FormModel):
    account: MoneyAccountId
    amount: str = Field(max_length=limits.AMOUNT)
    day: date
    text: str = Field(default="", max_length=limits.PAYMENT_NOTE)


@router.get("")
async def bank_page(
    view: CurrentView,
    account: MoneyAccountId | None = None,
    line: UUID | None = None,
    show: Literal["unexplained", "missing", "private", "all"] = "unexplained",
    cursor: str | None = None,
) -> Response:
    """Show one account; by default the one with the latest line. ``line`` shows only that line."""
    queries = view.services.bank_comparison_queries
    service = view.services.bank_lines
    lines = view.services.bank_line_queries
    if view.region is None:
        # A line may be the money of a sale whose chat is still unread.
        await view.helpdesk.readings.read_when_quiet(view.tenant_id, drafts_reply=False)
    tenant_id = view.tenant_id
    banks = [
        each
        for each in await view.services.money_accounts.in_use(tenant_id)
        if each.kind is AccountKind.BANK
    ]
    named = await service.get(tenant_id, line) if line else None
    if named is not None:
        account = MoneyAccountId(named.account_id)
    elif account is None and banks:
        account = await _latest_account(view, lines, banks)
    if account is None:
        return await view.page("console/money/bank/page.html", comparison=None)

    compared = await queries.compare(tenant_id, account)
    [comparison] = compared.accounts
    returned = await view.services.private_lines.returned(tenant_id, account)
    values: dict[str, Any]
    if show == "missing":
        entries = await queries.missing_entries(tenant_id, account, limit=_PAGE_SIZE, cursor=cursor)
        values = {"entries": entries}
    elif named is not None:
        values = await _describe(
            view, Page((named,)), service, view.services.bank_comparisons, compared.balances
        )
    else:
        which = _filter_of(show, comparison)
        page = await lines.list(tenant_id, which, limit=_PAGE_SIZE, cursor=cursor)
        if show == "unexplained" and cursor is None:
            page = replace(page, data=(*returned, *page.data))
        values = await _describe(
            view, page, service, view.services.bank_comparisons, compared.balances
        )
    any_line = await lines.list(tenant_id, BankLineFilter(account_id=account), limit=1)
    return await view.page(
        "console/money/bank/page.html",
        banks=banks,
        comparison=comparison,
        has_lines=bool(any_line.data),
        is_one_line=named is not None,
        show=show,
        url_with=partial(view.url_with, account=account, line=None),
        returned_ids={each.id for each in returned},
        open_count=comparison.open_lines.count + comparison.later_lines.count + len(returned),
        **await _arrivals(view, queries, lines, comparison, compared.balances),
        **values,
    )


@router.post("/accounts/{account_id:uuid}/opening-balance")
async def take_opening_balance(view: CurrentView, account_id: MoneyAccountId) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    await view.services.bank_comparisons.take_opening_balance(view.tenant_id, account_id)
    return done(_("The opening balance is taken from the bank."))


@router.get("/transfers/new")
async def new_transfer_dialog(view: CurrentView, account: MoneyAccountId) -> Response:
    return view.fragment("console/money/bank/new_transfer.html", account_id=account)


@router.post("/transfers")
async def enter_transfer(view: CurrentView, form: Annotated[TransferForm, Form()]) -> Response:
    """Store a transfer whose order is not known. The bank's own line will take its place."""
    view.require(Scope.PAYMENTS_RECORD)
    amount = parse_positive("amount", form.amount, view.shop.currency)
    if form.day > utc_now().astimezone(view.zone).date():
        raise FieldError("day", _("Choose today or an earlier day."))
    with errors_on("day", BadBankLine):
        line = IncomingLine(amount=Decimal(amount), text=form.text, day=form.day)
        reading = BankReading(source=LineSource.MANUAL, account_id=form.account, lines=[line])
        result = await view.services.bank_lines.add(view.tenant_id, reading)
    if result.known:
        return done(_("The bank has already reported this transfer. Nothing was added."))
    if result.lines[0].is_explained:
        return done(_("The transfer is entered, and it is already in the books."))
    return done(_("The transfer is entered."))


async def _latest_account(
    view: View, lines: BankLineQueries, banks: list[MoneyAccount]
) -> MoneyAccountId:
    latest = await lines.list(view.tenant_id, BankLineFilter(), limit=1)
    used = {line.account_id for line in latest.data}
    return next((bank.id for bank in banks if bank.id in used), banks[0].id)


async def _describe(
    view: View,
    page: Page[BankLine],
    service: BankLineService,
    comparisons: BankComparisonService,
    balances: Balances,
) -> dict[str, Any]:
    """Return what the lines of a page are, or may be."""
    explained = [line.id for line in page.data if line.is_explained]
    offers = await find_offers(service, comparisons, view.tenant_id, page.data, balances)
    return {
        "lines": page,
        "candidates": offers.candidates,
        "moves": offers.moves,
        "debts_paid_by": offers.debts_paid_by,
        "actions": {line.id: offers.first_action(line) for line in page.data},
        "paid_orders": await comparisons.queries.paid_orders(view.tenant_id, explained),
        "couriers_hold_money": offers.couriers_hold_money,
    }


def _filter_of(show: str, comparison: BankComparison) -> BankLineFilter:
    if show == "unexplained":
        return comparison.open_lines_filter
    is_private = True if show == "private" else None
    return BankLineFilter(account_id=comparison.account.id, is_private=is_private)


async def _arrivals(
    view: View,
    queries: SqlBankComparisonQueries,
    lines: BankLineQueries,
    comparison: BankComparison,
    balances: Balances,
) -> dict[str, Any]:
    """Return the transfers that the bank lacks, and the money that others have yet to pay out.

    A transfer only waits to be matched while an unexplained line has its amount. If equal
    transfers have too few lines, any of them may be the missing one, so all are listed.
    """
    unlinked: Sequence[RecordedEntry] = ()
    arrived = Counter[int]()
    if comparison.missing_receipts.count:
        unlinked = await queries.missing_receipts(
            view.tenant_id, comparison.account.id, limit=MAX_PAGE_SIZE
        )
        which = replace(comparison.open_lines_filter, is_credit=True)
        page = await lines.list(view.tenant_id, which, limit=MAX_PAGE_SIZE)
        arrived.update(line.whole_amount for line in page.data)
    recorded = Counter(entry.amount for entry in unlinked)
    lacking = recorded - arrived
    awaited = [
        held for held in balances.accounts if held.account.pays_out and held.balance.amount > 0
    ]
    return {
        "missing_receipts": [entry for entry in unlinked if entry.amount in lacking],
        "unmatched_count": (recorded & arrived).total(),
        "awaited_balances": awaited,
    }
