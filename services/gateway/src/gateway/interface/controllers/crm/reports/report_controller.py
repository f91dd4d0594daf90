"""Routes for a shop's reports, as JSON or as a spreadsheet."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass, replace
from datetime import date
from typing import Annotated, Any, Final

from fastapi import Depends, Query, Request
from fastapi.responses import StreamingResponse
from pydantic import BaseModel, Field

from commerce_agent.application.ports.imports.sheets import SheetFormat
from commerce_agent.application.services.reports import (
    chat_rows,
    figures,
    follow_up_rows,
    product_rows,
    profit_rows,
    sales_rows,
)
from commerce_agent.application.services.reports.costs import CostsRow
from commerce_agent.application.services.reports.report_service import Reports, ReportService
from commerce_agent.domain.value_objects.reports.period import Interval
from gateway.crm.dependencies import CurrentCaller, PathTenant, get_container
from gateway.domain.entities.api_key import Scope
from gateway.domain.entities.audit_entry import ExportKind
from gateway.interface.http.api_route import tenant_router
from gateway.interface.http.audit_actor import audit_export
from gateway.interface.http.files import sheet_download, sheet_responses
from shared.kernel.ids import TenantId


class RankingResponse[Row](BaseModel):
    first: date = Field(serialization_alias="from")
    last: date = Field(serialization_alias="to")
    timezone: str
    is_complete: bool = Field(
        description="False while older data is still being counted, as after an upgrade or a change"
        " of time zone. A request waits up to 20 seconds for that."
    )
    data: list[Row]


class SeriesResponse[Row](RankingResponse[Row]):
    interval: Interval
    total: Row


router = tenant_router("/reports", tag="reports")


@dataclass(frozen=True, slots=True)
class ReportKind:
    read: Callable[[Reports], Awaitable[figures.Ranking[Any]]]
    row: type[Any]
    description: str
    is_series: bool = True
    scope: Scope = Scope.REPORTS_READ
    """Needed in addition to ``reports:read``."""


REPORTS: Final = {
    "sales": ReportKind(
        Reports.sales, sales_rows.SalesRow, "Get revenue, net of refunds, and orders over time."
    ),
    "charges": ReportKind(
        Reports.charges,
        sales_rows.ChargesRow,
        "Get the discounts, shipping, service charge and tax of paid orders over time.",
    ),
    "payment-methods": ReportKind(
        Reports.payment_methods,
        sales_rows.PaymentMethodRow,
        "List payment methods by paid orders.",
        is_series=False,
    ),
    "vouchers": ReportKind(
        Reports.vouchers, sales_rows.VoucherRow, "List vouchers by paid orders.", is_series=False
    ),
    "funnel": ReportKind(
        Reports.funnel,
        chat_rows.FunnelRow,
        "Get the funnel from chat to paid order.",
    ),
    "ai-share": ReportKind(
        Reports.ai_share, chat_rows.AiShareRow, "Get the share of chats that the AI solved alone."
    ),
    "response-times": ReportKind(
        Reports.response_times,
        chat_rows.ResponseTimeRow,
        "Get the time to a chat's first response.",
    ),
    "ai-cost": ReportKind(
        Reports.ai_cost,
        chat_rows.AiCostRow,
        "Get the cost of the shop's model calls, and per paid order.",
    ),
    "costs": ReportKind(
        Reports.costs,
        CostsRow,
        "Get free and charged messages, and what they and the AI cost in the shop's currency.",
    ),
    "follow-ups": ReportKind(
        Reports.follow_ups, follow_up_rows.RecoveryRow, "Get the revenue that follow-ups recovered."
    ),
    "ratings": ReportKind(Reports.ratings, follow_up_rows.RatingRow, "Get customers' ratings."),
    "top-products": ReportKind(
        Reports.top_products,
        product_rows.TopProductRow,
        "List products by units sold.",
        is_series=False,
    ),
    "top-axis-values": ReportKind(
        Reports.top_axis_values,
        product_rows.AxisValueRow,
        "List the values of each axis, such as size or colour, by units sold.",
        is_series=False,
    ),
    "returned-products": ReportKind(
        Reports.returned_products,
        product_rows.ReturnedProductRow,
        "List products by units returned.",
        is_series=False,
    ),
    "returned-variants": ReportKind(
        Reports.returned_variants,
        product_rows.ReturnedVariantRow,
        "List variants, such as sizes, by units returned for each reason.",
        is_series=False,
    ),
    "return-reasons": ReportKind(
        Reports.return_reasons,
        product_rows.ReturnReasonRow,
        "List the reasons for returns by units.",
        is_series=False,
    ),
    "gross-profit": ReportKind(
        Reports.gross_profit,
        profit_rows.GrossProfitRow,
        "Get the gross and net profit over time. Also needs the scope `products:write`.",
        scope=Scope.PRODUCTS_WRITE,
    ),
    "unpaid-sales": ReportKind(
        Reports.unpaid_sales,
        profit_rows.UnpaidSalesRow,
        "List the sales and the profit that wait for payment now, whatever the period."
        " Also needs the scope `products:write`.",
        is_series=False,
        scope=Scope.PRODUCTS_WRITE,
    ),
    "hand-overs": ReportKind(
        Reports.hand_overs,
        chat_rows.HandOverRow,
        "List the reasons for which the AI handed chats over to staff.",
        is_series=False,
    ),
    "lost-sales": ReportKind(
        Reports.lost_sales, chat_rows.LostSalesRow, "List why sales were lost.", is_series=False
    ),
    "missed-searches": ReportKind(
        Reports.missed_searches,
        chat_rows.MissedSearchRow,
        "List what the AI searched the catalogue for without a result.",
        is_series=False,
    ),
}
"""The reports by the name in their URL."""


async def download(
    service: ReportService, reports: Reports, name: str, form: SheetFormat
) -> StreamingResponse:
    """Return a report as a file."""
    kind = REPORTS[name]
    period = reports.period
    content = service.export((await kind.read(reports)).rows, kind.row, form)
    return sheet_download(content, f"{name}-{period.first}-{period.last}", form)


def _add_route(name: str, kind: ReportKind) -> None:
    schema: Any = SeriesResponse if kind.is_series else RankingResponse

    @router.get(
        f"/{name}",
        name=f"report_{name.replace('-', '_')}",
        description=kind.description,
        response_model=schema[kind.row],
        responses=sheet_responses("The report, or with `format` its rows as a file"),
    )
    async def get_report(
        request: Request,
        caller: CurrentCaller,
        tenant: Annotated[TenantId, Depends(PathTenant(Scope.REPORTS_READ))],
        first: Annotated[
            date | None,
            Query(alias="from", description="The first day; by default 29 days before `to`."),
        ] = None,
        last: Annotated[
            date | None,
            Query(alias="to", description="The last day; by default today in the shop's zone."),
        ] = None,
        interval: Annotated[Interval, Query(description="For reports over time.")] = Interval.DAY,
        limit: Annotated[int, Query(ge=1, le=200, description="For rankings.")] = 10,
        format: Annotated[SheetFormat | None, Query(description="Download the rows.")] = None,
        with_jobs: Annotated[
            bool, Query(description="For the AI's cost: include LLM jobs, as the console does.")
        ] = False,
    ) -> Any:
        caller.require(kind.scope)
        service = get_container(request).reports
        reports = await service.open(tenant, first, last, interval=interval, limit=limit)
        reports = replace(reports, with_jobs=with_jobs)
        if format is not None:
            await audit_export(request, caller, tenant, ExportKind.REPORT, name)
            return await download(service, reports, name, format)
        report = await kind.read(reports)
        return {
            "first": reports.period.first,
            "last": reports.period.last,
            "timezone": reports.shop.timezone,
            "is_complete": reports.is_complete,
            "interval": interval,
            "total": report.total if isinstance(report, figures.Series) else None,
            "data": report.rows,
        }


for _name, _kind in REPORTS.items():
    _add_route(_name, _kind)
