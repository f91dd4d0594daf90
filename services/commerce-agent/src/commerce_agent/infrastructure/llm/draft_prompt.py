"""The checking model's prompt about a draft: short instructions and the facts that bear on it."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from typing import Any, Final
from zoneinfo import ZoneInfo

from langchain_core.messages import BaseMessage, HumanMessage, SystemMessage

from commerce_agent.application.agent_tools.context import ToolOutcome, as_result
from commerce_agent.application.agent_tools.products.variants import Interest
from commerce_agent.application.ports.turns.shop_agent import JournalStep, ToolResultStep, Turn
from commerce_agent.application.services.turns.journal_view import pointed_at, tool_result_steps
from commerce_agent.domain.services.reply_check.vocabulary import is_filler
from commerce_agent.domain.value_objects.custom_tool import PREFIX
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.replies import STAFF_NOTIFIED, ProductFact, TurnFacts
from commerce_agent.infrastructure.llm.prompts import limits
from commerce_agent.infrastructure.llm.tools.custom_tools import custom_results
from llm_worker.domain.services.doubts import Doubt, check_prompt

_MAX_CUSTOMER_MESSAGES: Final = 3
_UNNAMED_PRODUCTS: Final = 3
_EARLIER_PASSAGES: Final = 3
_EARLIER_BLOCKS: Final = 1
_NOT_FACTS: Final = frozenset({"codes", "block", "more", "asks", "passage"})
"""The fields that only steer the agent. Passages are chosen from `TurnFacts.knowledge`."""
_MAX_TEXT_LENGTH: Final = 1000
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
    customer = [text[:_MAX_TEXT_LENGTH] for text in facts.customer[-_MAX_CUSTOMER_MESSAGES:]]
    topics = [" ".join((draft, *customer[-1:])), *reversed(facts.customer)]
    cards: dict[str, dict[str, Any]] = {"products": {}, "orders": {}}
    results = _without_cards(facts.read_results(), cards)
    about = {each.name: each.description[:_MAX_TEXT_LENGTH] for each in facts.products}
    named = _named(list(about), topics)
    for name in named:  # a result may have only the start of a description, or no card at all
        bare = {"variants": [_variant(each) for each in facts.products if each.name == name]}
        cards["products"].setdefault(name, bare)["description"] = about[name]
    known = {
        "shop": list(dict.fromkeys(filter(None, facts.shop))),
        "knowledge": list(dict.fromkeys(facts.knowledge)),
        "products": {name: cards["products"][name] for name in named},
        "other_products": [name for name in about if name not in named],
        "orders": {
            key: cards["orders"].get(key, {}) | {"status": _STATES.get(each.status, each.status)}
            for each in facts.orders
            if each.lines or each.number
            for key in [each.number or "basket"]
        },
        "lookups": [*_distinct(results), *lookups],
        **(more or {}),
    }
    said, given = Interest.of(draft, as_result(known)).texts
    missing = frozenset(word for word in said - given if not is_filler(word))
    known["sent_earlier"] = _best(facts.blocks, Interest([missing]), _EARLIER_BLOCKS)
    present = {name: value for name, value in known.items() if value}
    instructions, data = check_prompt(draft, present, customer, doubts)
    return [SystemMessage(instructions), HumanMessage(as_result(data))]


def turn_messages(
    turn: Turn,
    draft: str,
    facts: TurnFacts,
    shown: ToolOutcome,
    steps: Sequence[JournalStep],
    sent: Sequence[str],
    doubts: Sequence[Doubt] = (),
) -> list[BaseMessage]:
    """Build the input for a draft. ``shown`` is the overview, ``sent`` the draft's blocks."""
    results = (e for e in tool_result_steps(steps) if not e.request.name.startswith(PREFIX))
    notes = ["staff are told of this chat"] if STAFF_NOTIFIED in facts.values else []
    more = {
        "in_customers_pictures": [each.name for each in pointed_at(steps, turn.history)],
        "now": f"{turn.now.astimezone(ZoneInfo(turn.shop.timezone)):%a %Y-%m-%d %H:%M %Z}",
        "done": [*map(_call, results), *notes] or "nothing",
        "sent_with_draft": sent,
    }
    interest = Interest.of(" ".join((draft, *facts.customer[-1:])))
    related = _best(shown.known.knowledge, interest, _EARLIER_PASSAGES)
    new = (text for each in tool_result_steps(steps) for text in each.known.knowledge)
    # the owner may have put a fact, such as a gift, in the persona
    texts = (turn.shop.persona, *facts.shop, *limits(turn.shop))
    facts = replace(facts, shop=texts, knowledge=(*related, *new))
    return check_messages(draft, facts, custom_results(steps), more=more, doubts=doubts)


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
        cards["products"].setdefault(rest.pop("name"), {}).update(rest)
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
    values = asdict(fact)
    del values["name"], values["description"]
    return {name: value for name, value in values.items() if value or name == "stock"}


def _call(done: ToolResultStep) -> str:
    args = {name: value for name, value in done.request.args.items() if name != "reply"}
    outcome = "failed" if done.error else done.outcome
    # double quotes would be escaped in the prompt, at a token each
    return f"{done.action} {as_result(args)[:300]}: {outcome}".replace('"', "'")


def _best(texts: Sequence[str], interest: Interest, limit: int) -> list[str]:
    match = interest.in_name
    return sorted((each for each in texts if any(match(each))), key=match, reverse=True)[:limit]


def _named(names: Sequence[str], texts: Sequence[str]) -> Sequence[str]:
    """Return the products of the first text that names any, or else the latest ones."""
    own = dict(zip(names, Interest.of(*names).texts, strict=True))
    for words in Interest.of(*texts).texts:
        if hits := {name: each & words for name, each in own.items() if each & words}:
            # "Gamis Aluna" is not about every other gamis
            partial = {name for name in hits if any(hits[name] < each for each in hits.values())}
            return [name for name in hits if hits[name] == own[name] or name not in partial]
    return names[-_UNNAMED_PRODUCTS:]
