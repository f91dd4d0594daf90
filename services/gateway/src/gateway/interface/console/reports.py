"""The two pages of reports, and the download of each report's numbers."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import replace
from datetime import date, timedelta
from typing import Annotated, Any, Final

from fastapi import Query, Response

from commerce_agent.application.ports.imports.sheets import SheetFormat
from commerce_agent.application.queries.conversation_queries import (
    ConversationFilter,
    ConversationRow,
)
from commerce_agent.application.queries.page import MAX_PAGE_SIZE
from commerce_agent.application.services.reports.chat_rows import LostSalesRow
from commerce_agent.application.services.reports.financial_summary import (
    FinancialSummary,
    FinancialSummaryService,
)
from commerce_agent.application.services.reports.lost_sales import LostReason
from commerce_agent.application.services.reports.report_service import Reports, ReportService
from commerce_agent.domain.value_objects.reports.period import BadPeriod, Interval, Period
from commerce_agent.infrastructure.persistence.conversations.queries import SqlConversationQueries
from gateway.domain.entities.api_key import Scope
from gateway.domain.entities.audit_entry import ExportKind
from gateway.interface.console.downloads import TranslatedFiles
from gateway.interface.console.routing import console_router
from gateway.interface.console.summary_sheet import sheet_of
from gateway.interface.console.view import CurrentView, View
from gateway.interface.controllers.crm.reports.report_controller import REPORTS, download
from gateway.interface.http.audit_actor import audit_export
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from shared.kernel.errors import NotFound
from shared.kernel.ids import ConversationId

router = console_router("/console/reports", Scope.REPORTS_READ)

FirstDay = Annotated[str, Query(alias="from")]
LastDay = Annotated[str, Query(alias="to")]

# The summary has the profit and the debts, and "costs" has the AI's cost.
_NOT_UNDER_MORE: Final = ("gross-profit", "unpaid-sales", "ai-cost")
_MAX_EXPORTED_ROWS: Final = 200
_REFRESH_SECONDS: Final = 5.0
_OFFERED_MONTHS: Final = 12


@router.get("")
async def reports_page(view: CurrentView, first: FirstDay = "", last: LastDay = "") -> Response:
    values = await _read(view, view.services.reports, first, last, ())
    summary = await _summary(view, view.services.financial_summaries, values["reports"])
    return await view.page(
        "console/reports/summary.html",
        sheet=summary and sheet_of(summary),
        without_cost=summary.costs.without_cost if summary and summary.costs else (),
        **values,
    )


async def _summary(
    view: View, summaries: FinancialSummaryService, reports: Reports
) -> FinancialSummary | None:
    """Return ``None`` if its figures are known to be wrong."""
    if not reports.is_complete:
        return None
    summary = await summaries.read(reports, with_costs=view.caller.may(Scope.PRODUCTS_WRITE))
    return summary if summary.adds_up else None


async def _chats_of(
    view: View, conversations: SqlConversationQueries, lost: Iterable[LostSalesRow]
) -> dict[ConversationId, ConversationRow]:
    """Return the chats of the listed lost sales that the member may see."""
    ids = tuple(sale.conversation_id for row in lost for sale in row.latest)
    if not ids:
        return {}
    which = ConversationFilter(ids=ids)
    chats = await conversations.list(view.tenant_id, which, limit=MAX_PAGE_SIZE)
    return {chat.id: chat for chat in chats.data}


@router.get("/more")
async def more_reports_page(
    view: CurrentView, first: FirstDay = "", last: LastDay = ""
) -> Response:
    values = await _read(view, view.services.reports, first, last, REPORTS.keys() - _NOT_UNDER_MORE)
    month_costs = (await values["reports"].this_month.costs()).total
    lost = values["lost_sales"].rows
    missed = values["missed_searches"].rows
    demand = Counter({(row.reason, item): n for row in lost for item, n in row.asked_for.items()})
    demand |= Counter({(LostReason.NOT_SOLD_HERE, row.query): row.searches for row in missed})
    return await view.page(
        "console/reports/page.html",
        month_costs=month_costs,
        unmet_demand=demand.most_common(),
        lost_chats=await _chats_of(view, view.helpdesk.conversation_queries, lost),
        **values,
    )


@router.get("/{name}.csv")
async def export_report(
    view: CurrentView, name: str, first: FirstDay = "", last: LastDay = ""
) -> Response:
    if name not in REPORTS:
        raise NotFound
    view.require(REPORTS[name].scope)
    reports = await _open(view, view.services.reports, first, last, limit=_MAX_EXPORTED_ROWS)
    await audit_export(view.request, view.caller, view.tenant_id, ExportKind.REPORT, name)
    files = TranslatedFiles(name)
    return await download(
        replace(view.services.reports, files=files), reports, name, SheetFormat.CSV
    )


async def _read(
    view: View, service: ReportService, first: str, last: str, names: Iterable[str]
) -> dict[str, Any]:
    """Return the named reports that the member may see, and the choice of periods."""
    problem = ""
    try:
        reports = await _open(view, service, first, last)
    except BadPeriod as error:
        problem = error_message(error)
        reports = await _open(view, service, "", "")
    reports = reports.by(_readable_interval(reports.period))
    choices = {
        "presets": _presets(reports.today),
        "months": _months_before(reports.today),
        "by_month": Interval.MONTH,
    }
    return {"reports": reports, "problem": problem, **choices} | {
        name.replace("-", "_"): await REPORTS[name].read(reports)
        for name in names
        if view.caller.may(REPORTS[name].scope)
    }


def _presets(today: date) -> list[tuple[str, Period]]:
    return [
        (_("This month"), Period(today.replace(day=1), today)),
        (_("Last month"), _months_before(today)[0]),
        (_("Today"), Period(today, today)),
        (_("7 days"), Period(today - timedelta(days=6), today)),
        (_("This year"), Period(today.replace(month=1, day=1), today)),
    ]


def _months_before(day: date) -> list[Period]:
    """List the latest months that have ended, the newest first."""
    months = []
    for _month in range(_OFFERED_MONTHS):
        day = day.replace(day=1) - timedelta(days=1)
        months.append(Period(day.replace(day=1), day))
    return months


async def _open(
    view: View, service: ReportService, first: str, last: str, limit: int = 10
) -> Reports:
    try:
        days = [date.fromisoformat(text) if text else None for text in (first, last)]
    except ValueError as error:
        raise BadPeriod from error
    if not any(days):
        days[0] = service.now().astimezone(view.zone).date().replace(day=1)
    return await service.open(view.tenant_id, *days, limit=limit, refresh_seconds=_REFRESH_SECONDS)


def _readable_interval(period: Period) -> Interval:
    """Choose an interval whose bars fit on a phone."""
    if period.days <= 62:
        return Interval.DAY
    return Interval.WEEK if period.days <= 200 else Interval.MONTH
