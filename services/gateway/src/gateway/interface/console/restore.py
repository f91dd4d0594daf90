"""``/console/restore``: the owner checks a restored shop, and ends the review."""

from typing import Final

from fastapi import Response

from commerce_agent.application.queries.order_queries import OrderFilter
from commerce_agent.domain.value_objects.order_status import OPEN_STATUSES
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import done
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _

router = console_router("/console/restore", Scope.TENANT_WRITE)

_PAGE_SIZE: Final = 25


@router.get("")
async def restore_page(view: CurrentView, cursor: str | None = None) -> Response:
    tenant = view.tenant_id
    restore = await view.services.restore_reviews.get(tenant)
    if not restore.is_open:
        return await view.page("console/restore/reviewed.html", restore=restore)

    earlier = OrderFilter(
        statuses=OPEN_STATUSES, placed_before=restore.restored_at, include_tests=False
    )
    orders = await view.services.order_overviews.list(
        tenant, earlier, limit=_PAGE_SIZE, cursor=cursor
    )
    keys = (
        await view.services.authentication.api_keys.list(tenant)
        if view.caller.may(Scope.ALL)
        else ()
    )
    return await view.page(
        "console/restore/page.html",
        restore=restore,
        orders=orders,
        facts=await view.services.order_overviews.facts(tenant, [row.order for row in orders.data]),
        chats=await view.services.restore_reviews.missed_chats(tenant),
        members=[member for member in await view.services.staff.list(tenant) if member.active],
        keys=[key for key in keys if key.active],
    )


@router.post("/end-review")
async def end_review(view: CurrentView) -> Response:
    view.require(Scope.ALL)
    await view.services.restore_reviews.end(view.tenant_id, actor=view.caller.name)
    return done(_("The review has ended."), go_to="/console/home")
