"""Results of the shipping tools. Each has a block, so that no model has to word a fee."""

from dataclasses import replace
from datetime import datetime
from typing import Any, Final

import orjson

from commerce_agent.application.agent_tools.context import (
    AgentContext,
    ToolOutcome,
    as_result,
    error_result,
)
from commerce_agent.application.agent_tools.order_facts import order_fact
from commerce_agent.application.agent_tools.order_results import BASKET_BLOCK
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.customer_texts import delivery as texts
from commerce_agent.domain.services.customer_texts.orders import basket_text
from commerce_agent.domain.services.shipping.couriers import Tracking
from commerce_agent.domain.services.shipping.offer import ShippingOffer
from commerce_agent.domain.services.shipping.routes import OutsideDeliveryArea, PlaceUnclear
from commerce_agent.domain.services.shipping.schedule import TimeNotAvailable
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.block import Block
from commerce_agent.domain.value_objects.facts import AmountFact, AmountRole, TurnFacts
from shared.kernel.errors import DomainError

SHIPPING_BLOCK: Final = "shipping"
_MAX_NAMED_PLACES: Final = 8
_ADVICE: Final = {
    "service_unclear": "The block asks which courier. Pass their answer to quote_total as courier.",
    "place_unclear": "The block asks where it is. Call again with their answer added.",
    "time_not_available": "The block asks for another time. Pass it to quote_total as time.",
    "time_unclear": "The block asks for an exact time. Pass it to quote_total as time.",
    "outside_delivery_area": "The block says that the shop does not deliver there.",
}
_STAFF_ASKED: Final = "The block says that staff were asked for the fee. Name no fee yourself."


def estimate(context: AgentContext, offer: ShippingOffer) -> ToolOutcome:
    """Build the result of rates that were asked for before the checkout."""
    text = texts.offer_text(offer, context.language, asks=False)
    block = Block(name=SHIPPING_BLOCK, text=text)
    data = {"rates": _rates(context, offer), "block": block.mark}
    return ToolOutcome(result=as_result(data), blocks=(block,), known=_fees(offer))


def service_question(
    context: AgentContext, error: DomainError, order: Order, offer: ShippingOffer
) -> ToolOutcome:
    text = texts.offer_text(offer, context.language, asks=True)
    outcome = _refusal(context, error.code, text, order, rates=_rates(context, offer))
    withdrawn = Block(name=SHIPPING_BLOCK, text="")  # an estimate made earlier in this turn
    return replace(outcome, blocks=(*outcome.blocks, withdrawn), known=outcome.known | _fees(offer))


def problem(context: AgentContext, error: DomainError, order: Order | None) -> ToolOutcome:
    """Build the result that asks for a clearer place or another time, or declines an address."""
    language = context.language
    if isinstance(error, PlaceUnclear):
        text = texts.place_question(error.data["choices"], language, is_estimate=order is None)
    elif isinstance(error, TimeNotAvailable):
        earliest = datetime.fromisoformat(error.data["earliest"])
        text = texts.time_question(error.data["reason"], earliest, language)
    elif isinstance(error, OutsideDeliveryArea):
        served = context.delivery.served_places
        named = served if len(served) <= _MAX_NAMED_PLACES else ()
        text = texts.outside_text(named, language, has_pick_up=context.shipping.pick_up)
    else:
        return ToolOutcome(result=error_result(error.code, error.message))
    return _refusal(context, error.code, text, order)


def time_unclear(context: AgentContext, order: Order) -> ToolOutcome:
    text = texts.time_question("time_unclear", None, context.language)
    return _refusal(context, "time_unclear", text, order)


def staff_asked(context: AgentContext, error: DomainError, order: Order | None) -> ToolOutcome:
    text = texts.staff_asked_text(context.language)
    return _refusal(context, error.code, text, order, advice=_STAFF_ASKED)


def tracked(context: AgentContext, lookup: ToolOutcome, tracking: Tracking | None) -> ToolOutcome:
    """Add the courier's report to an order's result and block; ``None`` if there is none now."""
    first, *others = lookup.blocks
    report = texts.tracking_text(tracking, context.language, context.timezone)
    block = replace(first, text=f"{first.text}\n\n{report}", is_owed=True)
    parcel = {"parcel": tracking.status.value if tracking else "cannot be tracked now"}
    return replace(
        lookup, result=as_result(orjson.loads(lookup.result) | parcel), blocks=(block, *others)
    )


def _refusal(
    context: AgentContext,
    code: str,
    text: str,
    order: Order | None,
    *,
    advice: str = "",
    **data: Any,
) -> ToolOutcome:
    """At the checkout the text follows the basket, so that a later recap replaces both."""
    block = Block(name=SHIPPING_BLOCK, text=text)
    if order is not None:
        block = Block(name=BASKET_BLOCK, text=f"{basket_text(order, context.language)}\n\n{text}")
    return ToolOutcome(
        result=error_result(code, advice or _ADVICE[code], block=block.mark, **data),
        blocks=(block,),
        known=TurnFacts(orders=(order_fact(order),) if order else ()),
    )


def _rates(context: AgentContext, offer: ShippingOffer) -> list[dict[str, str]]:
    return [
        {
            "name": each.name,
            "fee": format_money(offer.fee(each), context.language),
        }
        for each in offer.rates
    ]


def _fees(offer: ShippingOffer) -> TurnFacts:
    fees = (AmountFact(AmountRole.SHIPPING, offer.fee(each).amount) for each in offer.rates)
    return TurnFacts(amounts=tuple(fees))
