"""The cash book and the balances, which are tabs of the payments page, and the downloads."""

from dataclasses import replace
from datetime import date, timedelta
from typing import Final
from uuid import UUID

from fastapi import Response

from commerce_agent.application.ports.cash_book import NO_ACCOUNT, CashBookFilter, CashEntryKind
from commerce_agent.application.ports.imports.sheets import SheetFormat
from commerce_agent.application.services.reports.cash_book import CashBook, CashTotal, CashTotals
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from commerce_agent.domain.value_objects.reports.period import MAX_DAYS, BadPeriod, Period
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.console.downloads import TranslatedFiles
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.controllers.crm.reports.cash_book_controller import (
    download_booked_orders,
    download_cash_book,
    kinds_for,
    sees_own_entries_only,
    visible_to,
)
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from shared.kernel.clock import utc_now

router = console_router("/console/payments/cash-book")

_PAGE_SIZE: Final = 25
_FILTERS: Final = ("method", "money_account", "member")


async def cash_book_values(view: View, cursor: str | None) -> dict[str, object]:
    """Return what the tab shows. It has no book for a member who may not see one."""
    is_own = sees_own_entries_only(view.caller)
    if not (is_own or view.caller.may(Scope.REPORTS_READ)):
        return {"book": None}
    today = _today(view)
    problem = ""
    try:
        book = await _open(view, *_days(view))
    except BadPeriod as error:
        problem = error_message(error)
        book = await _open(view, today, today)
    yesterday = today - timedelta(days=1)
    kinds = kinds_for(view.caller)
    unfiltered = replace(book, which=visible_to(view.caller, CashBookFilter(kinds=kinds)))
    is_filtered = book.which != unfiltered.which
    totals = await book.totals()
    everything = await unfiltered.totals() if is_filtered else totals
    return {
        "book": book,
        "is_filtered": is_filtered,
        "choices": {name: _choices(view, everything, name) for name in _FILTERS},
        "kinds": [kind for kind in CashEntryKind if kind in kinds],
        "problem": problem,
        "is_own": is_own,
        "may_export": view.caller.has_right(Right.EXPORT),
        "may_spend": view.caller.may_collect(Right.TAKE_CASH),
        "totals": totals,
        "entries": await book.entries(limit=_PAGE_SIZE, cursor=cursor),
        "presets": [
            (_("Today"), Period(today, today)),
            (_("Yesterday"), Period(yesterday, yesterday)),
            (_("7 days"), Period(today - timedelta(days=6), today)),
            (_("This month"), Period(today.replace(day=1), today)),
        ],
    }


async def account_values(view: View) -> dict[str, object]:
    """Return what the tab "Accounts" shows. Raises `ScopeMissing`."""
    view.require(Scope.BANK_READ)
    return {
        "balances": await view.services.money_accounts.balances(view.tenant_id),
        "no_account": NO_ACCOUNT,
        "earliest_day": _today(view) - timedelta(days=MAX_DAYS - 1),
    }


@router.get("")
async def export_cash_book(view: CurrentView, format: SheetFormat = SheetFormat.CSV) -> Response:
    book = await _for_download(view)
    return await download_cash_book(view.request, view.caller, book, format)


@router.get("/orders")
async def export_booked_orders(
    view: CurrentView, format: SheetFormat = SheetFormat.CSV
) -> Response:
    book = await _for_download(view)
    return await download_booked_orders(view.request, view.caller, book, format)


async def _for_download(view: View) -> CashBook:
    book = await _open(view, *_days(view))
    return replace(book, files=TranslatedFiles())


def _choices(view: View, totals: CashTotals, name: str) -> dict[str, str]:
    """Map a filter's values to their names: the chosen one, and those that occur in the period."""
    chosen = view.request.query_params.get(name, "")
    found = {_value_of(row, name): row.key for row in getattr(totals, f"by_{name}")}
    unused = {chosen: _("No entries in this period") if _as_id(chosen) else chosen}
    return {value: key for value, key in (unused | found).items() if value}


def _value_of(row: CashTotal, name: str) -> str:
    if name == "money_account":
        return str(row.money_account_id or NO_ACCOUNT)
    return str(row.member_id or row.key)


def _as_id(text: str | None) -> UUID | None:
    try:
        return UUID(text or "")
    except ValueError:
        return None


def _today(view: View) -> date:
    return utc_now().astimezone(view.zone).date()


def _days(view: View) -> list[date]:
    """Read the first and the last day from the address; each is today by default."""
    texts = [view.request.query_params.get(name) for name in ("from", "to")]
    try:
        return [date.fromisoformat(text) if text else _today(view) for text in texts]
    except ValueError as error:
        raise BadPeriod from error


async def _open(view: View, first: date, last: date) -> CashBook:
    query = view.request.query_params
    texts = {name: text.replace("\0", "") or None for name, text in query.items()}
    visible = kinds_for(view.caller)
    member_id = _as_id(texts.get("member"))
    account_id = _as_id(texts.get("money_account"))
    which = CashBookFilter(
        kinds=frozenset(kind for kind in visible if kind == texts.get("kind")) or visible,
        method=texts.get("method"),
        account=texts.get("account"),
        member=None if member_id else texts.get("member"),
        member_id=member_id,
        money_account_id=MoneyAccountId(account_id) if account_id else None,
    )
    return await view.services.cash_book.open(
        view.tenant_id, first, last, visible_to(view.caller, which)
    )
