"""The customer, their orders, the shop's offers and earlier lookups, as the model sees them."""

from collections.abc import Sequence
from typing import Any, Final
from zoneinfo import ZoneInfo

from commerce_agent.application.agent_tools import order_results
from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome, as_result
from commerce_agent.application.agent_tools.vouchers import public_vouchers
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.services.text.untrusted import neutralize
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.replies import TurnFacts

_MAX_NAME_LENGTH: Final = 40
_MAX_LOOKUPS_LENGTH: Final = 2000
_MAX_ITEMS: Final = 3
_MAX_NOTE_LENGTH: Final = 200


def describe_background(
    context: AgentContext, orders: Sequence[Order], basket: Order | None
) -> ToolOutcome:
    """Describe the turn's `Background`. All of it is also a fact for the reply check."""
    background = context.background
    name = " ".join(neutralize(background.customer_name).split())[:_MAX_NAME_LENGTH]
    vouchers, known = public_vouchers(context, basket)
    # the customer chose the name, so it supports no more than their messages do
    known |= TurnFacts(
        customer=(name,) if name else (), orders=tuple(map(order_results.order_fact, orders))
    )
    lookups, room = [], _MAX_LOOKUPS_LENGTH
    for each in background.lookups:
        known |= each.known
        if each.shown and (length := len(as_result(each.shown))) <= room:
            lookups.append(each.shown)
            room -= length
    data = {
        "customer_name": name,
        "their_orders": [_order(context, each) for each in orders],
        "categories": background.categories,
        "vouchers": vouchers,
        "looked_up_earlier": lookups,
    }
    given = {key: value for key, value in data.items() if value}
    return ToolOutcome(
        result=as_result(given) if given else "", known=known, handles=context.handles.take_new()
    )


def _order(context: AgentContext, order: Order) -> dict[str, Any]:
    context.handles.show_order(order.id, str(order.number))
    items = [f"{line.quantity} x {line.name}" for line in order.lines[:_MAX_ITEMS]]
    data: dict[str, Any] = {
        "number": order.number,
        "status": order_results.order_fact(order).status.value,
        "items": [*items, "…"] if len(order.lines) > _MAX_ITEMS else items,
        "total": format_money(order.total, context.language),
    }
    if order.status is OrderStatus.CONFIRMED:
        data["unpaid"] = format_money(order.outstanding, context.language)
        if order.expires_at is not None:
            deadline = order.expires_at.astimezone(ZoneInfo(context.timezone))
            data["held_until"] = f"{deadline:%Y-%m-%d %H:%M}"
        if order.due_now != order.outstanding:
            data["due_now"] = format_money(order.due_now, context.language)
    more = {
        "fulfilment": order.unpaid_progress,
        "proof": order.proof_at and "waiting for staff",
        "tracking": order.tracking,
        "note": order.note[:_MAX_NOTE_LENGTH],
    }
    return data | {key: value for key, value in more.items() if value}
