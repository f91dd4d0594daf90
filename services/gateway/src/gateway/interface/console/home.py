"""The home page: what needs a person now, and today's figures."""

from dataclasses import dataclass
from typing import Any, Final

from fastapi import Response

from commerce_agent.application.queries.conversation_queries import MAX_COUNT
from commerce_agent.application.queries.packing_queries import PackingGroup
from commerce_agent.domain.value_objects.order_status import OrderStatus
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.console.orders.pages import returns_waiting
from gateway.interface.console.routing import console_router
from gateway.interface.console.shop_status import is_disconnected
from gateway.interface.console.view import CurrentView, View
from shared.kernel.clock import utc_now

router = console_router("/console/home", Scope.TENANT_READ)

_REFRESH_SECONDS: Final = 0.2
"""The page does not wait for a backlog of report totals."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Attention:
    """Counts of what waits for the member. The page shows up to `MAX_COUNT`."""

    numbers_down: int
    model_failures: int
    chats: int
    to_prepare: int
    to_ship: int
    payments: int
    tickets: int
    proofs: int
    cash_orders: int
    overdue: int = 0
    to_pack: int = 0
    returns: int = 0


@router.get("")
async def home_page(view: CurrentView) -> Response:
    def shows(region: str, scope: Scope) -> bool:
        return view.region in (None, region) and view.caller.may(scope)

    values: dict[str, Any] = dict.fromkeys(("attention", "today", "setup"))
    if shows("attention", Scope.CONVERSATIONS_READ):
        values["attention"] = await _attention(view)
    if shows("today", Scope.REPORTS_READ):
        values["today"] = await _today(view)
    if shows("setup", Scope.TENANT_WRITE) and not view.is_demo:
        values["setup"] = await view.setup.queries.progress(view.tenant_id)
    return await view.page("console/home.html", max_count=MAX_COUNT, **values)


async def _attention(view: View) -> Attention:
    tenant = view.tenant_id
    channels = await view.channel_queries.list(tenant)
    orders = await view.order_overviews.count(tenant, (OrderStatus.PAID, OrderStatus.PROCESSING))
    payments = await view.order_overviews.unsettled_payments(tenant, limit=MAX_COUNT)
    unpaid = await view.payment_checks.counts(tenant)
    return Attention(
        numbers_down=sum(map(is_disconnected, channels.data)),
        model_failures=await view.inbox_queries.model_failures(tenant),
        chats=await view.inbox_queries.needs_person(tenant),
        to_prepare=orders[OrderStatus.PAID] + unpaid.listed_as(OrderStatus.PAID),
        to_ship=orders[OrderStatus.PROCESSING] + unpaid.listed_as(OrderStatus.PROCESSING),
        to_pack=(await view.packing_queries.count(tenant))[PackingGroup.READY],
        proofs=unpaid.to_check if view.caller.may_collect(Right.CHECK_PROOFS) else 0,
        cash_orders=sum(unpaid.cash.values()),
        payments=len(payments.data) if view.caller.has_right(Right.REFUND) else 0,
        overdue=(await view.receivables.list(tenant, overdue_only=True, limit=1)).count,
        returns=await returns_waiting(view),
        tickets=await view.ticket_queries.unsolved(tenant),
    )


async def _today(view: View) -> dict[str, Any]:
    today = utc_now().astimezone(view.zone).date()
    reports = await view.reports.open(
        view.tenant_id, today, today, limit=5, refresh_seconds=_REFRESH_SECONDS
    )
    return {
        "is_complete": reports.is_complete,
        "sales": (await reports.sales()).total,
        "yesterday": (await reports.previous.sales()).total,
        "chats": (await reports.ai_share()).total,
        "products": (await reports.top_products()).rows,
    }
