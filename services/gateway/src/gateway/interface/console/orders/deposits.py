"""Orders that are not paid in full: asking for the rest, and collecting later."""

from datetime import date, datetime
from typing import Annotated

from fastapi import Form
from starlette.responses import Response

from commerce_agent.application.services.orders.deposits import BadDueDate
from commerce_agent.domain.entities.orders.settlement import REST_TERM
from commerce_agent.domain.value_objects.deposits import DUE_TIME
from commerce_agent.domain.value_objects.ids import OrderId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel.clock import utc_now

router = console_router("/console/orders/{order_id:uuid}", Scope.ORDERS_WRITE)


class CollectLaterForm(FormModel):
    due_at: date


@router.post("/request-rest")
async def request_rest(view: CurrentView, order_id: OrderId, with_link: bool = False) -> Response:
    await view.services.deposits.request_rest(
        view.tenant_id, order_id, actor=view.caller.name, with_link=with_link
    )
    return done(_("The customer is asked for the rest."))


@router.get("/collect-later")
async def collect_later_dialog(view: CurrentView, order_id: OrderId) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    order = await view.services.order_queries.get(view.tenant_id, order_id)
    now = utc_now()
    term = (await view.services.deposits.settings(view.tenant_id)).term or REST_TERM
    due_at = order.due_at if order.due_at and order.due_at > now else now + term
    return view.fragment("console/orders/dialogs/collect_later.html", order=order, due_at=due_at)


@router.post("/collect-later")
async def collect_later(
    view: CurrentView, order_id: OrderId, form: Annotated[CollectLaterForm, Form()]
) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    due_at = datetime.combine(form.due_at, DUE_TIME, view.zone)
    with errors_on("due_at", BadDueDate):
        await view.services.deposits.collect_later(
            view.tenant_id, order_id, actor=view.caller.name, due_at=due_at
        )
    return done(_("The customer can pay later."))
