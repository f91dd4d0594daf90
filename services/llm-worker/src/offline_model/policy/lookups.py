"""Selection of the look-up tools to call before replying."""

import re
from collections.abc import Collection, Iterator
from dataclasses import replace

from offline_model.dialogue import Dialogue, Result
from offline_model.parsing.intents import Intent
from offline_model.parsing.items import Item, only_kinds
from offline_model.parsing.messages import Wish
from offline_model.parsing.normalise import read
from offline_model.policy.kinds import kinds_of
from offline_model.policy.names import is_called
from offline_model.policy.products import Product, products_of
from offline_model.policy.shelf import (
    Chosen,
    WhichVariant,
    covers,
    find,
    says_name,
)
from offline_model.policy.tools import Call
from offline_model.policy.topic import joined

SEARCH, DETAILS, STOCK = "search_products", "get_product_details", "check_stock"
PICTURE = "send_product_image"
STATUS = "get_order_status"
PROFILE, CHANGE_PROFILE, HAND_OVER = (
    "get_customer_profile",
    "update_customer_profile",
    "hand_over_to_human",
)
_MOST_QUERIES = 3
_OF_ONE = frozenset(
    {
        *(Intent.PRICE, Intent.STOCK, Intent.DETAILS),
        *(Intent.COMPARE, Intent.PHOTO, Intent.ORDER),
    }
)
_FEW_WORDS = 2


def missing_lookups(dialogue: Dialogue, taken: Collection[int]) -> list[Call]:
    """What has to be looked up for the customer's questions. ``taken`` are messages that are
    answered elsewhere.

    A call that was made in this turn is never made again, so this comes to an end.
    """
    calls: list[Call] = []
    for call in _wanted(dialogue, taken):
        if call not in calls and dialogue.result(call.name, call.args) is None:
            calls.append(call)
    return calls


def wants_person(dialogue: Dialogue) -> str | None:
    """Why a person should take over: ``request`` or ``complaint``; ``None``: no need."""
    for understood, text in zip(dialogue.heard, dialogue.texts, strict=True):
        if understood.has(Intent.COMPLAINT):
            return "complaint"
        if understood.has(Intent.PERSON):
            return "request"
        gives_in = read(text).text.startswith("ya sudah")  # "oh well" wants nobody
        if understood.has(Intent.YES) and dialogue.offered_person and not gives_in:
            return "request"
    return None


def resolve(dialogue: Dialogue, wish: Wish, position: int) -> tuple[str, ...]:
    """The queries of a wish of message ``position``, with what was spoken of before filled in."""
    if wish.ordinal is not None and not wish.queries:  # else it is "lip tint no 2"
        name = nth(dialogue, wish.ordinal)
        return (name,) if name else ()
    said = said_in(dialogue, position)
    if not wish.modifiers and (name := _listed(dialogue, said)):
        return (name,)
    if wish.queries:
        topic = topic_of(dialogue, wish, position)
        is_kind = len(wish.queries) == 1 and _is_kind_of(dialogue, topic, said)
        return (topic,) if is_kind else wish.queries[:_MOST_QUERIES]
    if not wish.modifiers and _starts_anew(wish):
        return ()
    if not wish.modifiers and _is_name(dialogue, said):
        return (said.query,)
    topic = topic_of(dialogue, wish, position)
    if wish.modifiers:
        return (" ".join((topic, *wish.modifiers)).strip(),)
    return (topic,) if topic else ()


def said_in(dialogue: Dialogue, position: int) -> Item:
    """Everything that a message names, as one thing."""
    said = Item()
    for item in dialogue.heard[position].purchase.spoken:
        said = joined(said, item)
    return said


def _is_name(dialogue: Dialogue, said: Item) -> bool:
    """Whether words that mostly count things are what one is called here: "embernya berapa?"."""
    found = products_of(search_result(dialogue, said.query)) if said.words else []
    return any(says_name(each, replace(said, sizes=())) for each in found)


def _listed(dialogue: Dialogue, said: Item) -> str | None:
    """The one of several products in the last list that these words fit: "yang 1000 berapa"."""
    fitting = [name for name in dialogue.listed if is_called(name, said)]
    is_said = bool(said.words or said.sizes)
    return fitting[0] if is_said and len(fitting) == 1 < len(dialogue.listed) else None


def _is_kind_of(dialogue: Dialogue, topic: str, said: Item) -> bool:
    """Whether "putih M" asks about the shirts that were spoken of, as their name is not said."""
    product = the_one(search_result(dialogue, topic), topic) if topic else None
    if product is None or not kinds_of(product, said):
        return False
    found = products_of(search_result(dialogue, said.query))
    return not any(says_name(each, said) for each in found)


def _starts_anew(wish: Wish) -> bool:
    """ "menu" and "anything under 20k" ask about the whole shop, whatever was spoken of."""
    if wish.intent in (Intent.BROWSE, Intent.RECOMMEND):
        return True
    return (wish.cheapest or wish.budget is not None) and not wish.narrows


def needs_topic(wish: Wish) -> bool:
    """Whether the wish speaks of "it" without a word that says of what."""
    asks_about_one = wish.intent in _OF_ONE
    return asks_about_one and not (wish.queries or wish.modifiers or wish.cheapest or wish.budget)


def search_result(dialogue: Dialogue, query: str) -> Result | None:
    return dialogue.result(SEARCH, {"query": query})


def best_found(dialogue: Dialogue, wish: Wish, query: str) -> tuple[str, Result | None]:
    """What a query found, and under which words. "Any cold ones?" after croissants means drinks:
    when what was spoken of has none, the narrowing word alone is what was asked for."""
    result = search_result(dialogue, query)
    if wish.modifiers and result is not None and result.is_near:
        alone = " ".join(wish.modifiers)
        other = search_result(dialogue, alone)
        if other is not None and products_of(other) and not other.is_near:
            return alone, other
    return query, result


def the_one(result: Result | None, query: str) -> Product | None:
    """The product that ``query`` names; ``None`` when it names a kind, or several fit."""
    products = products_of(result)
    wanted = frozenset(read(query).words)
    if not wanted:
        return None
    exact = [each for each in products if frozenset(read(_name(each)).words) == wanted]
    if exact:
        return exact[0]
    if result is None or result.is_near:
        return None  # only the nearest, not what was asked for
    if len(products) == 1:
        return products[0]
    covering = [each for each in products if wanted <= frozenset(read(_name(each)).words)]
    return covering[0] if len(covering) == 1 and len(wanted) > 1 else None


def the_nearest(result: Result | None, said: Item, query: str) -> Product | None:
    """The one product that everything a message names fits best: "sneakers hitam 42"."""
    if result is None or not said.words:
        return None
    if result.is_near:  # whom it is for tells here: "food for an adult dog"
        said = replace(said, words=tuple(dict.fromkeys((*said.words, *query.lower().split()))))
    meant = find(said, result)
    if not isinstance(meant, Chosen | WhichVariant):
        return None
    tells = only_kinds(said)  # "kaos putih L" is no "kaos kaki"
    is_one = result.is_near or (tells != Item() and bool(kinds_of(meant.product, tells)))
    return meant.product if is_one else None


def _name(product: Product) -> str:
    return str(product.get("name", ""))


def _wanted(dialogue: Dialogue, taken: Collection[int]) -> Iterator[Call]:
    for position, understood in enumerate(dialogue.heard):
        for wish in understood.wishes:
            if wish.intent is Intent.PROFILE_CHANGE:
                yield Call(CHANGE_PROFILE, dict(wish.profile))
            elif wish.intent is Intent.PROFILE_QUESTION:
                yield Call(PROFILE, {})
            elif understood.product is wish and position not in taken:
                yield from _lookups(dialogue, wish, position)


def _lookups(dialogue: Dialogue, wish: Wish, position: int) -> Iterator[Call]:
    said = said_in(dialogue, position)
    if said.words and not (wish.queries or wish.modifiers or wish.ordinal):
        yield Call(SEARCH, {"query": said.query})
    queries = resolve(dialogue, wish, position)
    if not queries:
        if wish.ordinal is None:
            yield Call(SEARCH, {"query": ""})
        return
    topic = topic_of(dialogue, wish, position) if wish.queries else ""
    if topic and len(said.words) <= _FEW_WORDS:
        yield Call(SEARCH, {"query": topic})  # they may only tell which kind of it
    for query in queries:
        yield Call(SEARCH, {"query": query})
        result = search_result(dialogue, query)
        if result is None or result.failed:
            continue
        products = products_of(result)
        if not products:
            yield from _second_tries(dialogue, wish, position, result)
        elif wish.modifiers and result.is_near:
            yield Call(SEARCH, {"query": " ".join(wish.modifiers)})
        elif one := the_one(result, query) or the_nearest(
            result, said_in(dialogue, position), query
        ):
            yield from _questions_about(one, wish)


def _second_tries(dialogue: Dialogue, wish: Wish, position: int, empty: Result) -> Iterator[Call]:
    """Nothing was found: look at the kind without its narrowing, then at what there is at all,
    unless the tool has named the categories by itself."""
    topic = topic_of(dialogue, wish, position) if wish.modifiers else ""
    if topic:
        yield Call(SEARCH, {"query": topic})
        wider = search_result(dialogue, topic)
        if wider is None or products_of(wider):
            return
    if wish.intent is Intent.RECOMMEND or not empty.data.get("categories"):
        yield Call(SEARCH, {"query": ""})


def _questions_about(product: Product, wish: Wish) -> Iterator[Call]:
    code = product.get("code")
    if not isinstance(code, str):
        return
    if wish.intent in (Intent.STOCK, Intent.ORDER):
        yield Call(STOCK, {"product": code})
    elif wish.intent is Intent.PHOTO:
        yield Call(PICTURE, {"product": code})
    elif wish.intent in (Intent.DETAILS, Intent.COMPARE) or wish.ordinal is not None:
        yield Call(DETAILS, {"product": code})


def topic_of(dialogue: Dialogue, wish: Wish | None, position: int) -> str:
    """What was spoken of before message ``position``, as a query; empty when nothing was."""
    narrows = wish is not None and bool(wish.modifiers)
    last = dialogue.past[-1] if dialogue.past else None
    if last is not None and last.names and not narrows:
        said = [item for heard in last.heard for item in heard.purchase.spoken if item.words]
        if len(last.names) == 1 or any(covers({"name": last.names[0]}, item) for item in said):
            return last.names[0]
    before = (*dialogue.earlier, *dialogue.heard[:position])
    for understood in reversed(before):
        bought = [change.item for change in understood.purchase.changes if change.item.words]
        if bought:
            return bought[-1].query
        product = understood.product
        if product is None:
            continue
        if product.ordinal is not None:
            name = nth(dialogue, product.ordinal)
            if name:
                return name
        if product.queries:
            return product.queries[-1]
    only = the_only(search_result(dialogue, ""))
    return "" if only is None else _name(only)


def the_only(everything: Result | None) -> Product | None:
    """What a shop that sells a single thing sells: there "is it still there?" can mean it alone."""
    products = products_of(everything)
    return products[0] if len(products) == 1 else None


def nth(dialogue: Dialogue, ordinal: int) -> str | None:
    """The product of that number in the newest list that is long enough."""
    for names in dialogue.numbered:
        if ordinal == -1:
            return names[-1]
        if ordinal <= len(names):
            return names[ordinal - 1]
    return None


def hand_over(dialogue: Dialogue, reason: str) -> Call:
    said = " / ".join((*dialogue.earlier_texts[-2:], *dialogue.texts))
    said = re.sub(r"\s+", " ", said).strip()[-300:]
    if dialogue.language == "id":
        why = "Pelanggan menyampaikan keluhan" if reason == "complaint" else "Pelanggan minta staf"
    else:
        why = "The customer complains" if reason == "complaint" else "The customer asks for staff"
    return Call(HAND_OVER, {"reason": why, "summary": f"{why}: {said}"})
