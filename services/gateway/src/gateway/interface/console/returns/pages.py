"""The list of returns, and a return's page."""

from contextlib import suppress
from typing import Final, Literal

from fastapi import Response

from commerce_agent.domain.entities.order_return import IllegalReturnTransition, ReturnStatus
from commerce_agent.domain.services.orders.return_progress import return_progress
from commerce_agent.domain.value_objects.ids import MessageId, ReturnId
from commerce_agent.infrastructure.persistence.work.kinds.orders import RETURNS
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.orders.pages import without_hidden_chat
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.controllers.crm.return_controller import photo_file

router = console_router("/console/returns", Scope.ORDERS_READ)

_PAGE_SIZE: Final = 25
_TABS: Final = {
    "waiting": [each for each in ReturnStatus if each.waits_for_staff],
    "expected": [ReturnStatus.APPROVED],
    "ended": [each for each in ReturnStatus if not each.is_open],
}


@router.get("")
async def return_list(
    view: CurrentView,
    tab: Literal["waiting", "expected", "ended"] = "waiting",
    cursor: str | None = None,
) -> Response:
    counts = await view.services.return_queries.counts(view.tenant_id)
    page = await view.services.return_queries.list(
        view.tenant_id, statuses=_TABS[tab], limit=_PAGE_SIZE, cursor=cursor
    )
    return await view.page(
        "console/returns/list.html",
        tab=tab,
        waiting=(await view.helpdesk.open_work.count(view.tenant_id, RETURNS))[RETURNS],
        expected=counts[ReturnStatus.APPROVED],
        returns=page,
    )


@router.get("/{return_id:uuid}")
async def return_page(view: CurrentView, return_id: ReturnId) -> Response:
    returns = view.services.returns
    tenant = view.tenant_id
    found = await view.services.return_queries.get(tenant, return_id)
    original = await view.services.order_overviews.get(tenant, found.order_id)
    replacement = found.replacement_id
    payout = 0
    charge = 0
    if found.status is ReturnStatus.RECEIVED:
        with suppress(IllegalReturnTransition):  # it has just ended, which refreshes the page
            payout = sum(each.amount for each in await returns.refund_shares(tenant, return_id))
        charge = await returns.closing_charge(tenant, return_id)
    return await view.page(
        "console/returns/return.html",
        order_return=found,
        overview=await without_hidden_chat(view, original),
        replacement=replacement and await view.services.order_queries.get(tenant, replacement),
        amounts=await returns.quote(tenant, return_id),
        photos=await view.services.return_queries.photo_paths(
            tenant, return_id, view.caller.viewer
        ),
        policy=await returns.policy(tenant),
        progress=return_progress(found, original.order, view.caller.order_rights, payout),
        payout=payout,
        charge=charge,
    )


@router.get("/{return_id:uuid}/photos/{photo_id:uuid}")
async def photo(view: CurrentView, return_id: ReturnId, photo_id: MessageId) -> Response:
    return await photo_file(view.request, view.caller, view.tenant_id, return_id, photo_id)
