"""The list of recorded sales on ``/console/proposals`` that one tap marks as handed over."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Annotated

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.queries.order_queries import OrderOverview
from commerce_agent.application.services.orders.hand_overs import HandOvers, HandOverService
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.infrastructure.persistence.orders.hand_overs import (
    MAX_LISTED,
    SqlHandOverQueries,
)
from commerce_agent.infrastructure.persistence.proposals.queries import (
    QuotedMessage,
    SqlProposalQueries,
)
from gateway.crm.dependencies import Service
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
    """Sales that the page showed unticked. An older page cannot close those."""


@dataclass(frozen=True, slots=True, kw_only=True)
class HandOverRow:
    sale: OrderOverview
    quote: QuotedMessage | None
    is_called_off: bool
    may_close: bool
    may_cancel: bool


async def load_hand_overs(
    view: View, queries: SqlHandOverQueries, proposals: SqlProposalQueries
) -> list[HandOverRow]:
    """Load the list, for a member who may hand over goods."""
    if not view.caller.may(Scope.ORDERS_FULFIL):
        return []

    sales = await queries.list(view.tenant_id)
    called_off = await queries.called_off(view.tenant_id, [sale.order.id for sale in sales])
    quoted_ids = {
        sale.order.id: sale.order.hand_over_message_id
        for sale in sales
        if sale.order.is_hand_over_proposed and sale.order.hand_over_message_id
    }
    messages = await proposals.messages(view.tenant_id, quoted_ids.values())
    quotes = {order_id: messages.get(message_id) for order_id, message_id in quoted_ids.items()}
    may_give_credit = view.caller.may(Scope.PAYMENTS_RECORD)
    return [
        HandOverRow(
            sale=sale,
            quote=quotes.get(sale.order.id),
            is_called_off=sale.order.id in called_off,
            may_close=may_give_credit or not sale.order.hand_over_gives_credit,
            may_cancel=view.caller.may(Scope.ORDERS_WRITE),
        )
        for sale in sales
    ]


@router.post("")
async def close_hand_overs(
    view: CurrentView,
    queries: Service[SqlHandOverQueries],
    hand_overs: Service[HandOverService],
    form: Annotated[HandOverForm, Form()],
) -> Response:
    shown = {*form.listed, *form.ticked, *form.ticked_again}
    sales = await queries.list(view.tenant_id, among=shown)
    called_off = await queries.called_off(view.tenant_id, shown)
    undecided = []
    to_close = []
    to_keep = []
    for order in (sale.order for sale in sales):
        is_ticked = order.id in form.ticked and not order.is_hand_over_declined
        if order.id in called_off and order.id not in form.ticked_again:
            undecided.append(order)  # the page is older than the chat's message
        elif is_ticked or order.id in form.ticked_again:
            to_close.append(order)
        elif order.id in form.listed and not order.is_hand_over_declined:
            to_keep.append(order)
    if any(order.hand_over_gives_credit for order in to_close):
        view.require(Scope.PAYMENTS_RECORD)

    await hand_overs.decline(view.tenant_id, [order.id for order in to_keep])
    result = await hand_overs.confirm(
        view.tenant_id, [order.id for order in to_close], actor=view.caller.name
    )
    return done(_summary(result, kept=len(to_keep), called_off=undecided))


def _summary(result: HandOvers, *, kept: int, called_off: Sequence[Order]) -> str:
    sentences = []
    if result.closed:
        sentences.append(_("Handed over: %(count)s.", count=len(result.closed)))
    if kept:
        sentences.append(_("Still with you: %(count)s.", count=kept))
    if result.counted:
        numbers = _numbers(result.counted)
        sentences.append(_("Your stock count already left out %(numbers)s.", numbers=numbers))
    if called_off:
        numbers = _numbers(called_off)
        sentences.append(
            _("Not changed: %(numbers)s. The chat has called it off.", numbers=numbers)
        )
    if result.refused:
        numbers = _numbers(result.refused)
        sentences.append(_("Not changed: %(numbers)s. Open it to see why.", numbers=numbers))
    return " ".join(sentences) or _("Nothing was changed.")


def _numbers(orders: Sequence[Order]) -> str:
    return ", ".join(order.number or "" for order in orders)
