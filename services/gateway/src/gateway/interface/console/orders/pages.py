"""The order list, its export, an order's page and its printouts."""

from datetime import date, timedelta
from typing import Annotated, Final, Literal

from fastapi import Depends, Query
from starlette.responses import Response

from commerce_agent.application.ports.imports.sheets import SheetFormat
from commerce_agent.application.queries.order_queries import OrderFilter
from commerce_agent.application.services.payments.manual_payments import can_reverse
from commerce_agent.domain.services.order_changes import is_changeable
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.role import Right
from gateway.domain.entities.api_key import Scope
from gateway.domain.entities.audit_entry import ExportKind
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.http.audit_actor import audit_export
from gateway.interface.http.files import sheet_download
from shared.kernel.clock import utc_now

router = console_router("/console/orders", Scope.ORDERS_READ)

_PAGE_SIZE: Final = 25
_COUNTED: Final = (OrderStatus.CONFIRMED, OrderStatus.PAID, OrderStatus.PROCESSING)
"""The statuses in which an order waits for somebody."""

Period = Literal["today", "yesterday", "week", "month", "custom"]


async def _order_filter(
    view: CurrentView,
    status: OrderStatus | None = None,
    customer: CustomerId | None = None,
    period: Period | None = None,
    first_day: Annotated[date | None, Query(alias="from")] = None,
    last_day: Annotated[date | None, Query(alias="to")] = None,
    search: Annotated[str, Query(max_length=100)] = "",
    cash: bool = False,
) -> OrderFilter:
    today = utc_now().astimezone(view.zone).date()
    yesterday = today - timedelta(days=1)
    presets: dict[Period | None, tuple[date | None, date | None]] = {
        "today": (today, today),
        "yesterday": (yesterday, yesterday),
        "week": (today - timedelta(days=6), today),
        "month": (today.replace(day=1), today),
    }
    first_day, last_day = presets.get(period, (first_day, last_day))
    if first_day and last_day:  # while somebody is still choosing, the days may be in any order
        first_day, last_day = sorted((first_day, last_day))
    return OrderFilter(
        statuses=[status] if status else [],
        customer_id=customer,
        first_day=first_day,
        last_day=last_day,
        search=search,
        awaits_cash=cash,
        cash_in_statuses=True,
    )


Filter = Annotated[OrderFilter, Depends(_order_filter)]


@router.get("")
async def order_list(view: CurrentView, which: Filter, cursor: str | None = None) -> Response:
    overviews = view.container.order_overviews
    return await view.page(
        "console/orders/list.html",
        which=which,
        orders=await overviews.list(view.tenant_id, which, limit=_PAGE_SIZE, cursor=cursor),
        counts=await overviews.count(view.tenant_id, _COUNTED),
        unpaid=await view.container.payment_checks.counts(view.tenant_id),
        may_export=view.caller.has_right(Right.EXPORT),
    )


@router.get("/export")
async def export(
    view: CurrentView, which: Filter, format: SheetFormat = SheetFormat.CSV
) -> Response:
    view.caller.require_right(Right.EXPORT)
    await audit_export(view.request, view.caller, view.tenant_id, ExportKind.ORDERS)
    content = view.container.order_export.export_file(view.tenant_id, which, format)
    return sheet_download(content, f"orders-{utc_now().astimezone(view.zone):%Y-%m-%d}", format)


@router.get("/{order_id:uuid}")
async def order_page(view: CurrentView, order_id: OrderId) -> Response:
    overviews = view.container.order_overviews
    overview = await overviews.get(view.tenant_id, order_id)
    return await view.page(
        "console/orders/detail.html",
        overview=overview,
        is_changeable=is_changeable(overview.order),
        replacement=await overviews.find_replacement(overview.order),
        timeline=await overviews.timeline(view.tenant_id, order_id),
        may_refund=view.caller.has_right(Right.REFUND),
        can_reverse=can_reverse,
        proofs=await view.container.payment_checks.of_order(view.tenant_id, order_id),
    )


@router.get("/{order_id:uuid}/receipt")
async def receipt(view: CurrentView, order_id: OrderId) -> Response:
    overview = await view.container.order_overviews.get(view.tenant_id, order_id)
    return view.fragment("console/orders/receipt.html", overview=overview)


@router.get("/{order_id:uuid}/packing-slip")
async def packing_slip(view: CurrentView, order_id: OrderId) -> Response:
    overview = await view.container.order_overviews.get(view.tenant_id, order_id)
    return view.fragment("console/orders/packing_slip.html", overview=overview)
