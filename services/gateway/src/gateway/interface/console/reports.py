"""The reports page, and the download of each report's numbers."""

from collections import Counter
from dataclasses import replace
from datetime import date, timedelta
from typing import Annotated, Any, Final

from fastapi import Query, Response

from commerce_agent.application.ports.imports.sheets import SheetFormat
from commerce_agent.application.services.reports.lost_sales import LostReason
from commerce_agent.application.services.reports.report_service import Reports
from commerce_agent.domain.value_objects.reports.period import BadPeriod, Interval, Period
from gateway.domain.entities.api_key import Scope
from gateway.domain.entities.audit_entry import ExportKind
from gateway.interface.console.downloads import TranslatedFiles
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.controllers.crm.reports.report_controller import REPORTS, download
from gateway.interface.http.audit_actor import audit_export
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import N_
from shared.kernel.errors import NotFound

router = console_router("/console/reports", Scope.REPORTS_READ)

FirstDay = Annotated[str, Query(alias="from")]
LastDay = Annotated[str, Query(alias="to")]

_PRESETS: Final = {
    1: N_("Today"),
    7: N_("7 days"),
    30: N_("30 days"),
    90: N_("90 days"),
    365: N_("1 year"),
}
_MAX_EXPORTED_ROWS: Final = 200
_REFRESH_SECONDS: Final = 5.0


@router.get("")
async def reports_page(view: CurrentView, first: FirstDay = "", last: LastDay = "") -> Response:
    problem = ""
    try:
        reports = await _open(view, first, last)
    except BadPeriod as error:
        problem, reports = error_message(error), await _open(view, "", "")
    reports = reports.by(_readable_interval(reports.period))
    values: dict[str, Any] = {
        name.replace("-", "_"): await kind.read(reports)
        for name, kind in REPORTS.items()
        if view.caller.may(kind.scope) and name != "ai-cost"  # "costs" includes it
    }
    lost, missed = values["lost_sales"].rows, values["missed_searches"].rows
    demand = Counter({(row.reason, item): n for row in lost for item, n in row.asked_for.items()})
    demand |= Counter({(LostReason.NOT_SOLD_HERE, row.query): row.searches for row in missed})
    return await view.page(
        "console/reports/page.html",
        reports=reports,
        problem=problem,
        unmet_demand=demand.most_common(),
        presets=[
            (label, Period(reports.today - timedelta(days=days - 1), reports.today))
            for days, label in _PRESETS.items()
        ],
        before=(await reports.previous.sales()).total,
        owed=await view.receivables.list(view.tenant_id, limit=1),
        month_costs=(await reports.this_month.costs()).total,
        **values,
    )


@router.get("/{name}.csv")
async def export_report(
    view: CurrentView, name: str, first: FirstDay = "", last: LastDay = ""
) -> Response:
    if name not in REPORTS:
        raise NotFound
    view.require(REPORTS[name].scope)
    reports = await _open(view, first, last, limit=_MAX_EXPORTED_ROWS)
    await audit_export(view.request, view.caller, view.tenant_id, ExportKind.REPORT, name)
    files = TranslatedFiles(name)
    return await download(replace(view.reports, files=files), reports, name, SheetFormat.CSV)


async def _open(view: View, first: str, last: str, limit: int = 10) -> Reports:
    try:
        days = [date.fromisoformat(text) if text else None for text in (first, last)]
    except ValueError as error:
        raise BadPeriod from error
    return await view.reports.open(
        view.tenant_id, *days, limit=limit, refresh_seconds=_REFRESH_SECONDS
    )


def _readable_interval(period: Period) -> Interval:
    """Choose an interval whose bars fit on a phone."""
    if period.days <= 62:
        return Interval.DAY
    return Interval.WEEK if period.days <= 200 else Interval.MONTH
