"""The route for a period's financial summary."""

from datetime import date
from typing import Annotated

from fastapi import Depends, Query

from commerce_agent.application.services.reports.financial_summary import FinancialSummaryService
from commerce_agent.application.services.reports.report_service import ReportService
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.financial_summary import FinancialSummaryResponse
from shared.kernel.ids import TenantId

router = tenant_router("/reports", tag="reports")


@router.get("/summary")
async def report_summary(
    caller: CurrentCaller,
    tenant: Annotated[TenantId, Depends(PathTenant(Scope.REPORTS_READ))],
    service: Service[ReportService],
    summaries: Service[FinancialSummaryService],
    first: Annotated[
        date | None,
        Query(alias="from", description="The first day; by default 29 days before `to`."),
    ] = None,
    last: Annotated[
        date | None,
        Query(alias="to", description="The last day; by default today in the shop's zone."),
    ] = None,
) -> FinancialSummaryResponse:
    """Get a period's sales, money, debts and balances, each on the day on which it happened.

    Unlike in the other reports, a late entry or an undo changes an earlier period.
    """
    reports = await service.open(tenant, first, last)
    summary = await summaries.read(reports, with_costs=caller.may(Scope.PRODUCTS_WRITE))
    return FinancialSummaryResponse.of(summary, is_complete=reports.is_complete)
