"""The list of recorded sales on ``/console/proposals`` that one tap marks as delivered."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Annotated

from pydantic import Field

from commerce_agent.application.queries.order_queries import OrderOverview
from commerce_agent.application.services.orders.delivery_confirmations import (
    ConfirmedDeliveries,
    DeliveryConfirmations,
)
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.infrastructure.persistence.orders.undelivered import (
    MAX_LISTED,
    SqlUndeliveredQueries,
)
from commerce_agent.infrastructure.persistence.proposals.queries import (
    QuotedMessage,
    SqlProposalQueries,
)
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel
from gateway.interface.console.view import View
from gateway.interface.i18n.translations import _
from shared.kernel.audit_actor import as_part_of_batch

SaleIds = Annotated[list[OrderId], Field(max_length=MAX_LISTED)]


class UndeliveredForm(FormModel):
    listed: SaleIds = []
    """The sales that the page had ticked."""
    ticked: SaleIds = []
    """Those of them that are still ticked."""
    ticked_again: SaleIds = []
    """Sales that the page showed unticked. An older page cannot close those."""


@dataclass(frozen=True, slots=True, kw_only=True)
class UndeliveredRow:
    sale: OrderOverview
    quote: QuotedMessage | None
    is_called_off: bool
    may_close: bool
    may_cancel: bool


@dataclass(frozen=True, slots=True)
class Ticks:
    """What a member has said about the listed sales."""

    to_close: list[Order] = field(default_factory=list)
    to_keep: list[Order] = field(default_factory=list)
    called_off: list[Order] = field(default_factory=list)
    """Those that stay undecided, because the chat has called them off since."""


async def load_undelivered(
    view: View, queries: SqlUndeliveredQueries, proposals: SqlProposalQueries
) -> list[UndeliveredRow]:
    """Load the list, for a member who may deliver goods."""
    if not view.caller.may(Scope.ORDERS_FULFIL):
        return []

    sales = await queries.list(view.tenant_id)
    called_off = await queries.called_off(view.tenant_id, [sale.order.id for sale in sales])
    quoted_ids = {
        sale.order.id: sale.order.hand_over_message_id
        for sale in sales
        if sale.order.is_delivery_proposed and sale.order.hand_over_message_id
    }
    messages = await proposals.messages(view.tenant_id, quoted_ids.values())
    quotes = {order_id: messages.get(message_id) for order_id, message_id in quoted_ids.items()}
    may_give_credit = view.caller.may(Scope.PAYMENTS_RECORD)
    return [
        UndeliveredRow(
            sale=sale,
            quote=quotes.get(sale.order.id),
            is_called_off=sale.order.id in called_off,
            may_close=may_give_credit or not sale.order.delivery_gives_credit,
            may_cancel=view.caller.may(Scope.ORDERS_WRITE),
        )
        for sale in sales
    ]


def may_deliver_unpaid(view: View) -> bool:
    return view.caller.may(Scope.ORDERS_FULFIL) and view.caller.may(Scope.PAYMENTS_RECORD)


async def read_ticks(view: View, queries: SqlUndeliveredQueries, form: UndeliveredForm) -> Ticks:
    """Compare the form with the list as it is now. Raises `ScopeMissing`."""
    ticks = Ticks()
    shown = {*form.listed, *form.ticked, *form.ticked_again}
    if not shown:
        return ticks
    view.require(Scope.ORDERS_FULFIL)
    sales = await queries.list(view.tenant_id, among=shown)
    called_off = await queries.called_off(view.tenant_id, shown)
    for order in (sale.order for sale in sales):
        is_ticked = order.id in form.ticked and not order.is_delivery_declined
        if order.id in called_off and order.id not in form.ticked_again:
            ticks.called_off.append(order)  # the page is older than the chat's message
        elif is_ticked or order.id in form.ticked_again:
            ticks.to_close.append(order)
        elif order.id in form.listed and not order.is_delivery_declined:
            ticks.to_keep.append(order)
    if any(order.delivery_gives_credit for order in ticks.to_close):
        view.require(Scope.PAYMENTS_RECORD)
    return ticks


async def confirm_deliveries(
    view: View, delivery_confirmations: DeliveryConfirmations, ticks: Ticks
) -> list[str]:
    """Decide each sale as a part of the request's batch, and return what staff are told."""
    for order in ticks.to_keep:
        with as_part_of_batch():
            await delivery_confirmations.decline(view.tenant_id, [order.id])
    results = []
    for order in ticks.to_close:
        with as_part_of_batch():
            results.append(
                await delivery_confirmations.confirm(
                    view.tenant_id, [order.id], actor=view.caller.name
                )
            )
    total = ConfirmedDeliveries(
        closed=[order for result in results for order in result.closed],
        counted=[order for result in results for order in result.counted],
        refused=[order for result in results for order in result.refused],
    )
    return _summary(total, kept=len(ticks.to_keep), called_off=ticks.called_off)


def _summary(result: ConfirmedDeliveries, *, kept: int, called_off: Sequence[Order]) -> list[str]:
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
    return sentences


def _numbers(orders: Sequence[Order]) -> str:
    return ", ".join(order.number or "" for order in orders)
