"""The order list, its export, an order's page and its printouts."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, timedelta
from typing import Annotated, Final, Literal
from uuid import UUID

from fastapi import Depends, Query
from starlette.responses import Response

from commerce_agent.application.ports.imports.sheets import SheetFormat
from commerce_agent.application.queries.debts import DebtSums
from commerce_agent.application.queries.order_queries import (
    OrderFilter,
    OrderOverview,
    OrderTab,
)
from commerce_agent.application.queries.page import MAX_PAGE_SIZE
from commerce_agent.application.services.payments.corrections import can_correct, can_reverse
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.orders.corrections import is_correctable
from commerce_agent.domain.services.orders.progress import OrderFacts
from commerce_agent.domain.services.orders.tender import Tender
from commerce_agent.domain.services.payments.deposits import is_rest_overdue
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.tenants.role import Right
from gateway.domain.entities.api_key import Scope
from gateway.domain.entities.audit_entry import ExportKind
from gateway.interface.console.audit_log.changes import order_change_lines
from gateway.interface.console.downloads import TranslatedFiles
from gateway.interface.console.forms import Search
from gateway.interface.console.orders.actions import visible_chat
from gateway.interface.console.orders.corrections import products_of, requested_items
from gateway.interface.console.orders.photos import line_photos
from gateway.interface.console.orders.sale_fields import Tendered
from gateway.interface.console.routing import console_router
from gateway.interface.console.shipments.booking import booking_panel
from gateway.interface.console.shipments.tabs import count_packing_tabs
from gateway.interface.console.view import CurrentView, View
from gateway.interface.http.audit_actor import audit_export
from gateway.interface.http.files import sheet_download
from shared.kernel.clock import utc_now
from shared.kernel.money import Money

router = console_router("/console/orders", Scope.ORDERS_READ)

_PAGE_SIZE: Final = 25
_MAX_PAYMENTS: Final = 100
_UNPAID_TAB: Final = OrderFilter(
    statuses=[],
    tab=OrderTab.UNPAID,
    cash_in_statuses=True,
    include_tests=False,
    include_opening_balances=False,
)

Period = Literal["today", "yesterday", "week", "month", "custom"]


async def _order_filter(
    view: CurrentView,
    status: OrderStatus | None = None,
    customer: CustomerId | None = None,
    period: Period | None = None,
    first_day: Annotated[date | None, Query(alias="from")] = None,
    last_day: Annotated[date | None, Query(alias="to")] = None,
    due: date | None = None,
    search: Search = "",
    cash: bool = False,
    recorded_today: bool = False,
    tests: bool = False,
    tab: OrderTab | None = None,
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
        tab=None if status else tab,
        customer_id=customer,
        first_day=first_day,
        last_day=last_day,
        due_day=due,
        search=search,
        awaits_cash=cash,
        recorded_today=recorded_today,
        cash_in_statuses=True,
        include_tests=tests,
        only_tests=tests,
        include_opening_balances=bool(customer or search.strip()),
    ).with_tests_if_searching()


Filter = Annotated[OrderFilter, Depends(_order_filter)]


async def owed_in_total(view: View) -> DebtSums | None:
    """Return the sums of what customers owe, if the member may see them."""
    if not view.caller.has_right(Right.MANAGE_ORDERS):
        return None
    return await view.services.debt_queries.sums(view.tenant_id, net=True)


@router.get("")
async def order_list(view: CurrentView, which: Filter, cursor: str | None = None) -> Response:
    """List the orders. Without a further filter, the Unpaid tab shows the debts by customer."""
    overviews = view.services.order_overviews
    owed = await owed_in_total(view) if which.tab is OrderTab.UNPAID else None
    is_by_customer = owed is not None and which == _UNPAID_TAB
    debtors = None
    if is_by_customer and cursor is None:
        debtors = await view.services.debt_queries.list(view.tenant_id, net=True, limit=_PAGE_SIZE)
    listed = replace(which, include_debts=not is_by_customer)
    orders = await overviews.list(view.tenant_id, listed, limit=_PAGE_SIZE, cursor=cursor)
    return await view.page(
        "console/orders/list.html",
        which=which,
        owed=owed,
        debtors=debtors,
        is_rest_overdue=is_rest_overdue,
        orders=orders,
        photos=await line_photos(view, *(each.order for each in orders.data)),
        counts=await overviews.count_tabs(view.tenant_id, which, OrderTab.UNPAID),
        to_pack=await count_packing_tabs(view.services.packing_queries, view.shop),
        may_export=view.caller.has_right(Right.EXPORT),
    )


@router.get("/export")
async def export(
    view: CurrentView, which: Filter, format: SheetFormat = SheetFormat.CSV
) -> Response:
    view.caller.require_right(Right.EXPORT)
    await audit_export(view.request, view.caller, view.tenant_id, ExportKind.ORDERS)
    orders = replace(view.services.order_export, files=TranslatedFiles())
    content = orders.export_file(view.tenant_id, which, format)
    return sheet_download(content, f"orders-{utc_now().astimezone(view.zone):%Y-%m-%d}", format)


@router.get("/test")
async def latest_test_order(view: CurrentView) -> Response:
    """Lead to the latest test order, or to their empty list."""
    tests = OrderFilter(only_tests=True)
    found = (await view.services.order_overviews.list(view.tenant_id, tests, limit=1)).data
    suffix = f"/{found[0].order.id}?from=setup" if found else "?tests=true"
    return Response(status_code=303, headers={"location": f"/console/orders{suffix}"})


@router.get("/{order_id:uuid}")
async def order_page(view: CurrentView, order_id: OrderId) -> Response:
    overviews = view.services.order_overviews
    overview = await without_hidden_chat(view, await overviews.get(view.tenant_id, order_id))
    order = overview.order
    payments = await receipts_of(view, order_id)
    replacement = await overviews.find_replacement(order)
    is_payable = order.is_payable and replacement is None
    credit = await _unapplied_money(view, order) if is_payable else []
    linked = {key for each in (*payments, *credit) for key in (each.order_id, *each.applied)}
    timeline = await overviews.timeline(view.tenant_id, order_id)
    linked |= {OrderId(UUID(key)) for each in timeline if (key := each.body.get("applied_to"))}
    others = await overviews.get_many(view.tenant_id, list(linked - {order_id}))
    filters = OrderFilter(statuses=[OrderStatus.CONFIRMED], customer_id=order.customer_id)
    unpaid = (await overviews.list(view.tenant_id, filters, limit=2)).data if is_payable else ()
    returns = await view.services.return_queries.list(
        view.tenant_id, order_id=order_id, limit=MAX_PAGE_SIZE
    )
    own_returns = [e.order_return for e in returns.data if e.order_return.order_id == order_id]
    facts = OrderFacts(
        now=utc_now(),
        payments=payments,
        returns=own_returns,
        is_replaced=replacement is not None,
        uses_preparing=await overviews.uses_preparing(view.tenant_id),
    )
    return await view.page(
        "console/orders/detail.html",
        overview=overview,
        progress=view.progress(order, facts),
        payments=payments,
        credit=credit,
        photos=await line_photos(view, order),
        numbers={str(each.order.id): each.order.number for each in (overview, *others.values())},
        is_payable=is_payable,
        offers_link=await view.services.payments.offers_link(order),
        is_overdue=is_rest_overdue(order, view.shop.timezone, utc_now())
        and not overview.is_met_by_held,
        is_past_deadline=order.is_overdue(facts.now),
        has_other_unpaid=len(unpaid) > 1,
        is_correctable=is_correctable(order),
        requested_items=(requested := requested_items(order)),
        requested_products=await products_of(view, requested),
        replacement=replacement,
        timeline=timeline,
        is_counter_sale=any(event.body.get("at_counter") for event in timeline),
        order_change_lines=order_change_lines,
        may_refund=view.caller.has_right(Right.REFUND),
        can_correct=can_correct,
        can_reverse=can_reverse,
        **await booking_panel(view, order),
        returns=returns.data,
        proofs=await view.services.payment_checks.of_order(view.tenant_id, order_id),
        unmatched_proofs=await view.services.payment_checks.may_pay(order),
    )


@router.get("/{order_id:uuid}/receipt")
async def receipt(view: CurrentView, order_id: OrderId, tendered: Tendered = None) -> Response:
    overview = await view.services.order_overviews.get(view.tenant_id, order_id)
    payments = await receipts_of(view, order_id)
    tender = await tender_of(view, overview.order, tendered)
    return view.fragment(
        "console/orders/receipt.html", overview=overview, payments=payments, tender=tender
    )


@router.get("/{order_id:uuid}/packing-slip")
async def packing_slip(view: CurrentView, order_id: OrderId) -> Response:
    overview = await view.services.order_overviews.get(view.tenant_id, order_id)
    return view.fragment("console/orders/packing_slip.html", overview=overview)


async def receipts_of(view: View, order_id: OrderId) -> Sequence[Payment]:
    """Return an order's payments, newest first, with those of other orders that paid it."""
    payments = view.services.payment_queries
    return (await payments.list(view.tenant_id, order_id=order_id, limit=_MAX_PAYMENTS)).data


async def tender_of(view: View, sale: Order, tendered: int | None) -> Tender | None:
    """Set the cash given against the part of a sale that the customer's held money did not pay."""
    if tendered is None:
        return None
    earlier = (each for each in await receipts_of(view, sale.id) if each.order_id != sale.id)
    held = sum(payment.applied.get(sale.id, 0) for payment in earlier)
    return Tender.of(Money(sale.total.amount - held, sale.currency), tendered)


async def _unapplied_money(view: View, order: Order) -> list[Payment]:
    """Return the customer's payments whose money could pay this order."""
    if order.is_walk_in:  # the other sales are other people's
        return []
    found = await view.services.payment_queries.list(
        view.tenant_id, customer_id=order.customer_id, unapplied=True
    )
    return [
        each for each in found.data if each.is_production != order.is_test and not each.refund_due
    ]


async def without_hidden_chat(view: View, overview: OrderOverview) -> OrderOverview:
    """Leave out the customer's chat if the member may not open it."""
    return replace(overview, conversation_id=await visible_chat(view, overview.conversation_id))
