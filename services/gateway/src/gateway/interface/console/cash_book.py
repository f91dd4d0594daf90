"""The cash book, which is a tab of the payments page, and its download."""

from dataclasses import replace
from datetime import date, timedelta
from typing import Final
from uuid import UUID

from fastapi import Response

from commerce_agent.application.ports.cash_book import CashBookFilter, CashEntryKind
from commerce_agent.application.ports.imports.sheets import SheetFormat
from commerce_agent.application.services.reports.cash_book import CashBook, CashTotals
from commerce_agent.domain.value_objects.reports.period import BadPeriod, Period
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.console.downloads import TranslatedFiles
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.controllers.crm.reports.cash_book_controller import (
    download_booked_orders,
    download_cash_book,
    sees_own_entries_only,
    visible_to,
)
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from shared.kernel.clock import utc_now

router = console_router("/console/payments/cash-book")

_PAGE_SIZE: Final = 25
_FILTERS: Final = ("method", "account", "member")


async def cash_book_values(view: View, cursor: str | None) -> dict[str, object]:
    """Return what the tab shows. It has no book for a member who may not see one."""
    is_own = sees_own_entries_only(view.caller)
    if not (is_own or view.caller.may(Scope.REPORTS_READ)):
        return {"book": None}
    today, problem = _today(view), ""
    try:
        book = await _open(view, *_days(view))
    except BadPeriod as error:
        problem, book = error_message(error), await _open(view, today, today)
    yesterday = today - timedelta(days=1)
    unfiltered = replace(book, which=visible_to(view.caller, CashBookFilter()))
    is_filtered, totals = book.which != unfiltered.which, await book.totals()
    everything = await unfiltered.totals() if is_filtered else totals
    return {
        "book": book,
        "is_filtered": is_filtered,
        "choices": {name: _choices(view, everything, name) for name in _FILTERS},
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
    found = {str(row.member_id or row.key): row.key for row in getattr(totals, f"by_{name}")}
    unused = {chosen: _("No entries in this period") if _as_id(chosen) else chosen}
    return {value: key for value, key in (unused | found).items() if value}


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
    method, account, member = (query.get(name, "").replace("\0", "") or None for name in _FILTERS)
    kind = next((each for each in CashEntryKind if each == query.get("kind")), None)
    which = CashBookFilter(kind=kind, method=method, account=account, member_id=_as_id(member))
    which = which if which.member_id else replace(which, member=member)
    return await view.cash_book.open(view.tenant_id, first, last, visible_to(view.caller, which))
