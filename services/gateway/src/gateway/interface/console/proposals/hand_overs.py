"""The list of recorded sales on ``/console/proposals`` that one tap marks as handed over."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Annotated

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.queries.order_queries import OrderOverview
from commerce_agent.application.services.orders.hand_overs import HandOvers
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.infrastructure.persistence.orders.hand_overs import MAX_LISTED
from commerce_agent.infrastructure.persistence.proposals.queries import QuotedMessage
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _

router = console_router("/console/proposals/hand-overs", Scope.ORDERS_FULFIL)

_Ids = Annotated[list[OrderId], Field(max_length=MAX_LISTED)]


class HandOverForm(FormModel):
    listed: _Ids = []
    """The sales that the page had ticked."""
    ticked: _Ids = []
    """Those of them that are still ticked."""
    ticked_again: _Ids = []
    """Sales that were unticked on an earlier visit. An older page cannot close those."""


@dataclass(frozen=True, slots=True, kw_only=True)
class HandOverRow:
    sale: OrderOverview
    quote: QuotedMessage | None
    may_close: bool


async def load_hand_overs(view: View) -> list[HandOverRow]:
    """Load the list, for a member who may hand over goods."""
    if not view.caller.may(Scope.ORDERS_FULFIL):
        return []

    sales = await view.hand_over_queries.list(view.tenant_id)
    quoted_ids = {
        sale.order.id: sale.order.hand_over_message_id
        for sale in sales
        if sale.order.is_hand_over_proposed and sale.order.hand_over_message_id
    }
    messages = await view.proposal_queries.messages(view.tenant_id, quoted_ids.values())
    quotes = {order_id: messages.get(message_id) for order_id, message_id in quoted_ids.items()}
    may_give_credit = view.caller.may(Scope.PAYMENTS_RECORD)
    return [
        HandOverRow(
            sale=sale,
            quote=quotes.get(sale.order.id),
            may_close=may_give_credit or not sale.order.hand_over_gives_credit,
        )
        for sale in sales
    ]


@router.post("")
async def close_hand_overs(view: CurrentView, form: Annotated[HandOverForm, Form()]) -> Response:
    shown = {*form.listed, *form.ticked, *form.ticked_again}
    sales = await view.hand_over_queries.list(view.tenant_id, among=shown)
    to_close = []
    to_keep = []
    for order in (sale.order for sale in sales):
        is_ticked = order.id in form.ticked and not order.is_hand_over_declined
        if is_ticked or order.id in form.ticked_again:
            to_close.append(order)
        elif order.id in form.listed and not order.is_hand_over_declined:
            to_keep.append(order)
    if any(order.hand_over_gives_credit for order in to_close):
        view.require(Scope.PAYMENTS_RECORD)

    await view.hand_overs.decline(view.tenant_id, [order.id for order in to_keep])
    result = await view.hand_overs.confirm(
        view.tenant_id, [order.id for order in to_close], actor=view.caller.name
    )
    return done(_summary(result, kept=len(to_keep)))


def _summary(result: HandOvers, *, kept: int) -> str:
    sentences = []
    if result.closed:
        sentences.append(_("Handed over: %(count)s.", count=len(result.closed)))
    if kept:
        sentences.append(_("Still with you: %(count)s.", count=kept))
    if result.counted:
        numbers = _numbers(result.counted)
        sentences.append(_("Your stock count already left out %(numbers)s.", numbers=numbers))
    if result.refused:
        numbers = _numbers(result.refused)
        sentences.append(_("Not changed: %(numbers)s. Open it to see why.", numbers=numbers))
    return " ".join(sentences) or _("Nothing was changed.")


def _numbers(orders: Sequence[Order]) -> str:
    return ", ".join(order.number or "" for order in orders)
