"""The home page: what needs a person now, what customers owe, and today's figures."""

from datetime import datetime, time, timedelta
from typing import Any, Final

from fastapi import Response

from commerce_agent.application.queries.activity_queries import ActivityFilter
from commerce_agent.application.queries.conversation_queries import MAX_COUNT
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.orders.pages import owed_in_total
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.quiet_chats import offers_forgetting
from gateway.interface.console.shop_status import work_of
from gateway.interface.console.view import CurrentView, View
from shared.health.checks import is_disconnected, is_linked
from shared.kernel.clock import utc_now

router = console_router("/console/home", Scope.TENANT_READ)

_REFRESH_SECONDS: Final = 0.2
"""The page does not wait for a backlog of report totals."""


@router.get("")
async def home_page(view: CurrentView) -> Response:
    def shows(region: str, scope: Scope) -> bool:
        return view.region in (None, region) and view.caller.may(scope)

    values: dict[str, Any] = dict.fromkeys(("attention", "owed", "today", "setup"))
    if shows("attention", Scope.TENANT_READ):
        values["attention"] = await _attention(view)
    if shows("owed", Scope.ORDERS_READ):
        values["owed"] = await owed_in_total(view)
    if shows("today", Scope.REPORTS_READ):
        values["today"] = await _today(view)
        if view.region:
            values["hidden"] = await view.hidden()
    if shows("setup", Scope.TENANT_WRITE) and not view.is_demo:
        values["setup"] = await view.services.setup.queries.progress(view.tenant_id)
    return await view.page("console/home.html", max_count=MAX_COUNT, **values)


async def _attention(view: View) -> dict[str, Any]:
    """Load the open work that the member may do, and what else needs them."""
    channels = await view.services.channel_queries.list(view.tenant_id)
    changeable = channels.data if view.caller.may(Scope.CHANNELS_WRITE) else ()
    numbers = [each for each in changeable if each.active and is_linked(each)]
    behind = [each for each in channels.data if each.heard_until and not is_disconnected(each)]
    reads_chats = view.caller.may(Scope.CONVERSATIONS_READ)
    may_erase = view.caller.may(Scope.TENANT_WRITE) and any(each.phone for each in changeable)
    return {
        "work": await view.helpdesk.open_work.list(view.tenant_id, *work_of(view.caller)),
        "numbers_down": sum(map(is_disconnected, channels.data)) if reads_chats else 0,
        "numbers_behind": len(behind) if reads_chats else 0,
        "awaiting_private": [each for each in numbers if each.awaits_private_contacts],
        "without_mode": [
            each for each in numbers if not (each.ai_mode or each.mode_offer_dismissed)
        ],
        "own_chats": await view.services.channel_queries.own_chats(view.tenant_id)
        if may_erase
        else (),
        "without_auto_replies": [each for each in channels.data if each.awaits_auto_replies],
        "offers_forgetting": await offers_forgetting(view, [each.ai_mode for each in changeable]),
        "recovery_key": await view.services.recovery_key.is_open(view.session.session),
    }


async def _today(view: View) -> dict[str, Any]:
    today = utc_now().astimezone(view.zone).date()
    reports = await view.services.reports.open(
        view.tenant_id, today, today, limit=5, refresh_seconds=_REFRESH_SECONDS
    )
    yesterday = datetime.combine(today - timedelta(days=1), time.min, view.zone)
    wanted = ActivityFilter(since=yesterday, only_undos=True)
    undos = await view.services.activity_queries.list(view.tenant_id, view.caller.undoer, wanted)
    return {
        "undos_by_others": sum(row.tap.actor_id != view.caller.key_id for row in undos.data),
        "is_complete": reports.is_complete,
        "sales": (await reports.sales()).total,
        "yesterday": (await reports.previous.sales()).total,
        "chats": (await reports.ai_share()).total,
        # returns and voided payments can leave a product below zero for the day
        "products": [row for row in (await reports.top_products()).rows if row.units > 0],
    }
