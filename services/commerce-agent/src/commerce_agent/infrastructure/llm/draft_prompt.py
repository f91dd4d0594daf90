"""The checking model's prompt about a draft: short instructions and all of the agent's facts."""

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from typing import Any, Final
from zoneinfo import ZoneInfo

from langchain_core.messages import BaseMessage, HumanMessage, SystemMessage

from commerce_agent.application.agent_tools.context import as_result
from commerce_agent.application.ports.turns.shop_agent import JournalStep, ToolResultStep, Turn
from commerce_agent.application.ports.turns.tool_names import HAND_OVER
from commerce_agent.application.services.turns.journal_view import (
    exchanges,
    pointed_at,
    tool_result_steps,
)
from commerce_agent.domain.value_objects.custom_tool import PREFIX
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.replies import STAFF_NOTIFIED, ProductFact, TurnFacts
from commerce_agent.infrastructure.llm.prompts import limits
from commerce_agent.infrastructure.llm.small_catalogue import product_lines
from commerce_agent.infrastructure.llm.tools.custom_tools import custom_results
from llm_worker.domain.services.doubts import Doubt, check_prompt

_MAX_CUSTOMER_MESSAGES: Final = 3
_MAX_MESSAGE_LENGTH: Final = 4000
_NOT_FACTS: Final = frozenset({"block", "asks", "passage", "image"})
"""The fields that only steer the agent. Passages are taken from `TurnFacts`."""
_MAX_DESCRIPTION_LENGTH: Final = 1000
_MAX_DESCRIPTIONS_LENGTH: Final = 10_000
_HAND_OVER_RULE: Final = (
    "Staff take over after this draft, and nothing else tells the customer. If the draft does not"
    " say that a person will answer, quote its last sentence as unsupported."
)
_ADVICE_RULE: Final = (
    "Accept common trade advice (which kind, how much is needed) that is worded as a suggestion or"
    " estimate, unless the facts contradict it or it is about health or whether something is safe."
)
_NO_ADVICE_RULE: Final = (
    "Also list trade advice (which kind, how much is needed) that no fact gives."
)
_STATES: Final = {
    OrderStatus.DRAFT: "basket, not ordered yet",
    OrderStatus.CONFIRMED: "placed, not paid in full",
}


def check_messages(
    draft: str,
    facts: TurnFacts,
    lookups: Sequence[str] = (),
    *,
    more: Mapping[str, Any] | None = None,
    doubts: Sequence[Doubt] = (),
) -> list[BaseMessage]:
    """Build the checking model's input, from stable to changing.

    ``lookups`` are the results of custom tools, and ``more`` holds further facts by name.
    """
    customer = [text[:_MAX_MESSAGE_LENGTH] for text in facts.customer[-_MAX_CUSTOMER_MESSAGES:]]
    cards: dict[str, dict[str, Any]] = {"products": {}, "orders": {}}
    results = _without_cards(facts.read_results(), cards)
    known = {
        "shop": list(dict.fromkeys(filter(None, facts.shop))),
        "knowledge": list(dict.fromkeys(facts.knowledge)),
        "products": _products(facts.products, cards["products"]),
        "orders": {
            key: cards["orders"].get(key, {}) | {"status": _STATES.get(each.status, each.status)}
            for each in facts.orders
            if each.lines or each.number
            for key in [each.number or "basket"]
        },
        "lookups": [*_distinct(results), *lookups],
        "sent_earlier": facts.blocks[::-1],
        **(more or {}),
    }
    present = {name: value for name, value in known.items() if value}
    instructions, data = check_prompt(draft, present, customer, doubts)
    return [SystemMessage(instructions), HumanMessage(as_result(data))]


def turn_messages(
    turn: Turn,
    draft: str,
    facts: TurnFacts,
    steps: Sequence[JournalStep],
    sent: Sequence[str],
    doubts: Sequence[Doubt] = (),
) -> list[BaseMessage]:
    """Build the input for a draft. ``sent`` are the draft's blocks."""
    results = (e for e in tool_result_steps(steps) if not e.request.name.startswith(PREFIX))
    notes = ["staff are told of this chat"] if STAFF_NOTIFIED in facts.values else []
    more = {
        "catalogue": product_lines(turn),
        "in_customers_pictures": [each.name for each in pointed_at(steps, turn.history)],
        "now": f"{turn.now.astimezone(ZoneInfo(turn.shop.timezone)):%a %Y-%m-%d %H:%M %Z}",
        "done": [*map(_call, results), *notes] or "nothing",
        "sent_with_draft": sent,
    }
    shop = turn.shop
    # the owner may have put a fact, such as a gift, in the persona
    texts = (shop.persona, *shop.links, *limits(shop), *facts.shop)
    facts = replace(facts, shop=texts)
    system, data = check_messages(draft, facts, custom_results(steps), more=more, doubts=doubts)
    rules = [system.text, _ADVICE_RULE if shop.gives_advice else _NO_ADVICE_RULE]
    if _is_handing_over(steps):
        rules.append(_HAND_OVER_RULE)
    return [SystemMessage("\n".join(rules)), data]


def _is_handing_over(steps: Sequence[JournalStep]) -> bool:
    pending = (request for exchange in exchanges(steps) for _, request in exchange.pending())
    return any(request.name == HAND_OVER for request in pending)


def _products(facts: Sequence[ProductFact], cards: Mapping[str, Any]) -> dict[str, Any]:
    """Return every card that the agent saw, and one for each product that it knows otherwise."""
    variants = defaultdict(list)
    for fact in facts:
        variants[fact.name].append(fact)

    products = dict(cards)
    for name, own in variants.items():
        card = products.get(name) or {"variants": [_variant(fact) for fact in own]}
        # the agent may have read more of a description in an earlier turn than its card has now
        length = min(_MAX_DESCRIPTION_LENGTH, _MAX_DESCRIPTIONS_LENGTH // len(variants))
        description = max(own[-1].description[:length], card.get("description", ""), key=len)
        products[name] = card | ({"description": description} if description else {})
    return products


def _without_cards(data: Any, cards: dict[str, dict[str, Any]]) -> Any:
    """Move each product and order of a result to ``cards``, so that a repeated one counts once."""
    if isinstance(data, list):
        return list(filter(None, (_without_cards(each, cards) for each in data)))
    if not isinstance(data, dict):
        return data
    skipped = _NOT_FACTS | {"code", "product"} if "name" in data else _NOT_FACTS
    parts = ((key, _without_cards(each, cards)) for key, each in data.items() if key not in skipped)
    rest = {key: each for key, each in parts if each not in (None, "", [], {})}
    if "variants" in data and "name" in rest:
        card = cards["products"].setdefault(rest.pop("name"), {})
        # each search shows other rows of a product with many variants
        rows = _distinct([*card.get("variants", ()), *rest.get("variants", ())])
        card.update(rest, variants=rows)
    elif "number" in rest and "status" in rest:
        cards["orders"].setdefault(rest.pop("number"), {}).update(rest)
    elif "lines" in data:
        cards["orders"]["basket"] = rest
    else:  # a variant or a line takes fewer tokens as text
        return re.sub('"name":|"price":|"', "", as_result(rest)[1:-1]) if "price" in rest else rest
    return None


def _distinct(results: Sequence[Any]) -> list[Any]:
    return list({as_result(each): each for each in results}.values())


def _variant(fact: ProductFact) -> dict[str, Any]:
    """Describe a variant that has no card, without what its product's entry says."""
    values = asdict(fact) | {"unit": fact.unit.name}
    del values["name"], values["description"]
    return {name: value for name, value in values.items() if value or name == "stock"}


def _call(done: ToolResultStep) -> str:
    args = {name: value for name, value in done.request.args.items() if name != "reply"}
    outcome = "failed" if done.error else done.outcome
    # double quotes would be escaped in the prompt, at a token each
    return f"{done.action} {as_result(args)[:300]}: {outcome}".replace('"', "'")
