"""The orders to make or send, their items by day, the pick list, and the steps for several."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from typing import Annotated, Final

from fastapi import Form, Query, Response
from pydantic import Field

from commerce_agent.application.queries.order_queries import OrderFilter, OrderTab
from commerce_agent.application.queries.packing_queries import (
    PackingGroup,
)
from commerce_agent.application.services.shipments.packing import StepOutcome
from commerce_agent.domain.entities.shipment import Shipment
from commerce_agent.domain.services.orders.due_date import needs_label
from commerce_agent.domain.services.shipments.packing import (
    is_packable,
    is_to_make,
    packing_blocker,
    packing_days,
    pick_list,
)
from commerce_agent.domain.value_objects.ids import OrderId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done
from gateway.interface.console.routing import console_router
from gateway.interface.console.shipments.tabs import count_packing_tabs, packing_tabs
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _
from shared.kernel.clock import utc_now

router = console_router("/console/packing", Scope.ORDERS_READ)

_PAGE_SIZE: Final = 100
"""The ids of a full page fit into an address of 8 KB, which is the limit of many proxies."""


class SelectionForm(FormModel):
    """Always ids: "all that are ready" could include an order that arrived after the packing."""

    order_ids: list[OrderId] = Field(min_length=1)


@router.get("")
async def packing_page(
    view: CurrentView,
    group: PackingGroup = PackingGroup.READY,
    due: date | None = None,
    cursor: str | None = None,
) -> Response:
    tabs = packing_tabs(view.shop)
    group = group if group in tabs else PackingGroup.READY
    which = replace(tabs[group], due_day=due)
    orders = await view.services.packing_queries.list(
        view.tenant_id, which, limit=_PAGE_SIZE, cursor=cursor
    )
    shipments = await latest_shipments(view, [each.order.id for each in orders.data])
    parcel_ids = {
        each.order.id
        for each in orders.data
        if needs_label(each.order, view.shop.serves_at_once) or each.order.id in shipments
    }
    listed = OrderFilter(include_tests=False, include_opening_balances=False)
    return await view.page(
        "console/shipments/packing.html",
        group=group,
        due=due,
        orders=orders,
        account=(await view.services.shipping.settings.get(view.tenant_id)).account,
        counts=await view.services.order_overviews.count_tabs(
            view.tenant_id, listed, OrderTab.UNPAID
        ),
        to_pack=await count_packing_tabs(view.services.packing_queries, view.shop),
        shipments=shipments,
        parcel_ids=parcel_ids,
        blocker_of=packing_blocker,
        is_packable=is_packable,
        uses_preparing=await view.services.order_overviews.uses_preparing(view.tenant_id),
    )


@router.get("/items")
async def items_page(view: CurrentView, due: date | None = None) -> Response:
    in_shop = await view.services.packing.in_shop(view.tenant_id, due)
    orders = [each.order for each in in_shop.data]
    recorded = [order.id for order in orders if order.awaits_delivery]
    called_off = await view.services.undelivered_queries.called_off(view.tenant_id, recorded)
    return await view.page(
        "console/shipments/packing_items.html",
        due=due,
        days=packing_days(orders, now=utc_now(), zone=view.zone, only=due, called_off=called_off),
        rows={each.order.id: each for each in in_shop.data},
        is_partial=in_shop.next_cursor is not None,
        unrecorded=await view.helpdesk.proposal_queries.count_unrecorded(view.tenant_id),
        blocker_of=packing_blocker,
    )


@router.get("/pick-list")
async def pick_list_page(
    view: CurrentView,
    order_ids: Annotated[list[OrderId] | None, Query()] = None,
    group: PackingGroup = PackingGroup.READY,
) -> Response:
    chosen = await view.services.packing.select(view.tenant_id, order_ids)
    rows = [each for each in chosen if is_to_make(each.order)]
    picks = pick_list(each.order for each in rows)
    return view.fragment(
        "console/shipments/pick_list.html",
        rows=rows,
        left_out=[each.order for each in chosen if not is_to_make(each.order)],
        picks=picks,
        group=group,
        blocker_of=packing_blocker,
    )


@router.post("/prepare")
async def prepare(view: CurrentView, form: Annotated[SelectionForm, Form()]) -> Response:
    view.require(Scope.ORDERS_FULFIL)
    outcomes = await view.services.packing.prepare(view.tenant_id, form.order_ids)
    return report(view, outcomes, _("Being prepared: %(count)s.", count=len(outcomes)))


@router.post("/ship")
async def ship(view: CurrentView, form: Annotated[SelectionForm, Form()]) -> Response:
    view.require(Scope.ORDERS_FULFIL)
    outcomes = await view.services.packing.ship(view.tenant_id, form.order_ids)
    return report(
        view, outcomes, _("Shipped or ready for pick-up: %(count)s.", count=len(outcomes))
    )


def report(view: View, outcomes: Sequence[StepOutcome], success: str) -> Response:
    """Confirm a step, or name in a dialog each order that did not take it."""
    failed = [each for each in outcomes if each.error]
    if not failed:
        return done(success)
    response = view.fragment("console/shipments/refused.html", refused=failed, count=len(outcomes))
    response.headers["x-done"] = ""  # the other orders have changed
    return response


async def latest_shipments(view: View, order_ids: Sequence[OrderId]) -> dict[OrderId, Shipment]:
    async with view.services.unit_of_work(view.tenant_id) as uow:
        return await uow.shipments.latest_of(order_ids)
