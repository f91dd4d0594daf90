"""Selection of the tool calls needed to answer the customer's questions."""

import re
from collections.abc import Collection, Iterator
from dataclasses import replace

from offline_model.dialogue import Dialogue, Result
from offline_model.parsing.intents import Intent
from offline_model.parsing.items import Item, is_variant_word, variant_part
from offline_model.parsing.messages import Request
from offline_model.parsing.normalise import read
from offline_model.policy.matching import Match, VariantChoice, find, names_product
from offline_model.policy.naming import Product, is_cut, matches_name, name_of, products_of
from offline_model.policy.tools import Call
from offline_model.policy.topic import current_topic, joined
from offline_model.policy.variants import find_variants

SEARCH = "search_products"
DETAILS = "get_product_details"
NOTIFY = "notify_when_back"
IMAGE = "send_product_image"
STATUS = "get_order_status"
KNOWLEDGE = "search_knowledge"
PROFILE = "get_customer_profile"
CHANGE_PROFILE = "update_customer_profile"
HAND_OVER = "hand_over_to_human"
_UNITS = frozenset({"ember", "galon", "gelas", "piring", "mangkuk", "kotak", "botol", "toples"})
_MAX_QUERIES = 3
_SINGLE_PRODUCT_INTENTS = frozenset(
    {*(Intent.PRICE, Intent.STOCK, Intent.DETAILS), *(Intent.COMPARE, Intent.PHOTO, Intent.ORDER)}
)
_MAX_VARIANT_WORDS = 2
_SAFETY = re.compile(r"\b(?:alergi|allergic|allergy|intoleran|hamil|pregnan|diabet)", re.IGNORECASE)
"""A health question. Rules cannot tell whether a text answers it."""
_REASONS = {
    "complaint": ("Pelanggan menyampaikan keluhan", "The customer complains"),
    "request": ("Pelanggan minta staf", "The customer asks for staff"),
    "safety": ("Pertanyaan soal alergi atau kesehatan", "A question about allergies or health"),
    "unknown": ("Asisten tidak memahami pelanggan", "The assistant does not understand"),
}


def missing_lookups(dialogue: Dialogue, taken: Collection[int]) -> list[Call]:
    """Return the calls still needed for questions, skipping the message positions in ``taken``.

    A call is never repeated within a turn, so the loop terminates.
    """
    calls: list[Call] = []
    for call in _needed_calls(dialogue, taken):
        if call not in calls and dialogue.result(call.name, call.args) is None:
            calls.append(call)
    return calls


def wants_person(dialogue: Dialogue) -> str | None:
    """Return the reason for a hand-over, a key of `_REASONS`, or ``None``."""
    if any(each.details.get("reason") == "still_unclear" for each in dialogue.results):
        return "unknown"
    for parsed, text in zip(dialogue.incoming, dialogue.texts, strict=True):
        if parsed.has(Intent.COMPLAINT):
            return "complaint"
        if parsed.has(Intent.PERSON):
            return "request"
        if _SAFETY.search(text) and not parsed.purchase.changes:
            return "safety"
        is_resigned = read(text).text.startswith("ya sudah")  # "oh well" does not accept the offer
        if parsed.has(Intent.YES) and dialogue.offered_person and not is_resigned:
            return "request"
    return None


def resolve(dialogue: Dialogue, request: Request, position: int) -> tuple[str, ...]:
    """Return a request's search queries, resolving references to earlier messages."""
    if request.ordinal is not None and not request.queries:  # else it is "lip tint no 2"
        name = nth(dialogue, request.ordinal)
        return (name,) if name else ()
    mentioned = mentioned_item(dialogue, position)
    if len(dialogue.listed) > 1 and (name := listed_name(dialogue, mentioned)):
        return (name,)
    topic = topic_of(dialogue, position)
    if request.queries:
        is_kind = len(request.queries) == 1 and _is_kind_of(dialogue, topic, mentioned)
        return (topic,) if is_kind else request.queries[:_MAX_QUERIES]
    if _is_about_catalogue(request):
        return ()
    if mentioned.words and _UNITS.issuperset(mentioned.words):
        return (mentioned.query,)  # "embernya berapa?"
    return (topic,) if topic else ()


def mentioned_item(dialogue: Dialogue, position: int) -> Item:
    """Merge all items mentioned in a message into one."""
    mentioned = Item()
    for item in dialogue.incoming[position].purchase.mentions:
        mentioned = joined(mentioned, item)
    return mentioned


def listed_name(dialogue: Dialogue, item: Item) -> str | None:
    """Return the only product in the last list that the item names: "yang almond"."""
    fitting = [name for name in dialogue.listed if matches_name(name, item)]
    is_name = item.sizes or not all(map(is_variant_word, item.words))
    return fitting[0] if is_name and len(fitting) == 1 else None


def _is_kind_of(dialogue: Dialogue, topic: str, mentioned: Item) -> bool:
    """Check whether the item names a variant of the topic ("putih M") and no other product."""
    product = single_match(search_result(dialogue, topic), topic) if topic else None
    if product is None or not find_variants(detailed(dialogue, product), mentioned):
        return False
    found = products_of(search_result(dialogue, mentioned.query))
    return not any(names_product(each, mentioned) for each in found)


def detailed(dialogue: Dialogue, product: Product) -> Product:
    """Return the product with all its variants and its full description, if they were read."""
    result = dialogue.result(DETAILS, {"product": product.get("code")})
    return result.data.get("product", product) if result else product


def _is_about_catalogue(request: Request) -> bool:
    """Check whether a request is about the whole catalogue: "menu", "anything under 20k"."""
    if request.intent in (Intent.BROWSE, Intent.RECOMMEND):
        return True
    return is_by_price(request) and not request.narrows


def needs_topic(request: Request) -> bool:
    """Check whether a request is about one product but does not name it."""
    asks_about_one = request.intent in _SINGLE_PRODUCT_INTENTS
    return asks_about_one and not (request.queries or request.cheapest or request.budget)


def search_result(dialogue: Dialogue, query: str) -> Result | None:
    return dialogue.result(SEARCH, {"query": query})


def sorted_query(dialogue: Dialogue, request: Request, query: str) -> str:
    """Return the query, made to sort by price if price matters and its result was cut short."""
    result = search_result(dialogue, query)
    is_partial = result is not None and result.data.get("total", 0) > len(products_of(result))
    return f"{query} termurah".strip() if is_partial and is_by_price(request) else query


def is_by_price(request: Request) -> bool:
    return request.cheapest or request.budget is not None


def single_match(result: Result | None, query: str) -> Product | None:
    """Return the product that ``query`` names; ``None`` if there is no unique match."""
    products = products_of(result)
    wanted = frozenset(read(query).words)
    if not wanted:
        return None
    exact = [each for each in products if frozenset(read(name_of(each)).words) == wanted]
    if exact:
        return exact[0]
    if result is None or result.is_near:
        return None  # approximate matches only
    if len(products) == 1:
        return products[0]
    covering = [each for each in products if wanted <= frozenset(read(name_of(each)).words)]
    return covering[0] if len(covering) == 1 and len(wanted) > 1 else None


def best_match(result: Result | None, item: Item, query: str) -> Product | None:
    """Return the product that best matches the whole item: "sneakers hitam 42"."""
    if result is None or not item.words:
        return None
    if result.is_near:  # the purpose helps here: "food for an adult dog"
        item = replace(item, words=tuple(dict.fromkeys((*item.words, *query.lower().split()))))
    resolved = find(item, result)
    if not isinstance(resolved, Match | VariantChoice):
        return None
    variant_words = variant_part(item)  # "kaos putih L" must not match "kaos kaki"
    is_one = result.is_near or (
        variant_words != Item() and bool(find_variants(resolved.product, variant_words))
    )
    return resolved.product if is_one else None


def _needed_calls(dialogue: Dialogue, taken: Collection[int]) -> Iterator[Call]:
    for position, parsed in enumerate(dialogue.incoming):
        for request in parsed.requests:
            if request.intent is Intent.PROFILE_CHANGE:
                yield Call(CHANGE_PROFILE, dict(request.profile))
            elif request.intent is Intent.PROFILE_QUESTION:
                yield Call(PROFILE, {})
            elif parsed.product is request and position not in taken:
                yield from _lookups(dialogue, request, position)


def _lookups(dialogue: Dialogue, request: Request, position: int) -> Iterator[Call]:
    mentioned = mentioned_item(dialogue, position)
    queries = resolve(dialogue, request, position)
    if not queries:
        if request.ordinal is None:
            yield Call(SEARCH, {"query": sorted_query(dialogue, request, "")})
        return
    topic = topic_of(dialogue, position) if request.queries else ""
    if topic and len(mentioned.words) <= _MAX_VARIANT_WORDS:
        yield Call(SEARCH, {"query": topic})  # the words may name a variant of the topic
        if (one := single_match(search_result(dialogue, topic), topic)) and is_cut(one):
            yield Call(DETAILS, {"product": one["code"]})
    for query in queries:
        yield Call(SEARCH, {"query": sorted_query(dialogue, request, query)})
        result = search_result(dialogue, query)
        if result is None or result.failed:
            continue
        if not products_of(result):
            if request.intent is Intent.RECOMMEND or not result.data.get("categories"):
                yield Call(SEARCH, {"query": ""})
        elif one := single_match(result, query) or best_match(
            result, mentioned_item(dialogue, position), query
        ):
            yield from _questions_about(one, request)


def _questions_about(product: Product, request: Request) -> Iterator[Call]:
    code = product.get("code")
    if not isinstance(code, str):
        return
    is_photo = request.intent is Intent.PHOTO
    if is_photo:
        yield Call(IMAGE, {"product": code})
    needs_details = request.intent in (Intent.STOCK, Intent.ORDER, Intent.DETAILS, Intent.COMPARE)
    if needs_details or is_cut(product) or (request.ordinal is not None and not is_photo):
        yield Call(DETAILS, {"product": code})


def topic_of(dialogue: Dialogue, position: int) -> str:
    """Return the topic before message ``position`` as a query; empty if there is none."""
    topic = None if position else current_topic(dialogue)
    if topic is not None and dialogue.past[-1].names:
        return topic.name
    for parsed in reversed((*dialogue.earlier, *dialogue.incoming[:position])):
        bought = [change.item.query for change in parsed.purchase.changes if change.item.words]
        if queries := bought or (parsed.product.queries if parsed.product else ()):
            return queries[-1]
    only = only_product_in(search_result(dialogue, ""))
    return "" if only is None else name_of(only)


def only_product_in(everything: Result | None) -> Product | None:
    """Return the product of a single-product shop, where "it" is never ambiguous."""
    products = products_of(everything)
    return products[0] if len(products) == 1 else None


def nth(dialogue: Dialogue, ordinal: int) -> str | None:
    """Return the product at this position in the newest list that is long enough."""
    for names in dialogue.numbered:
        if ordinal == -1:
            return names[-1]
        if ordinal <= len(names):
            return names[ordinal - 1]
    return None


def hand_over(dialogue: Dialogue, reason: str) -> Call:
    excerpt = " / ".join((*dialogue.earlier_texts[-2:], *dialogue.texts))
    excerpt = re.sub(r"\s+", " ", excerpt).strip()[-300:]
    reason_text = _REASONS[reason][dialogue.language != "id"]
    return Call(HAND_OVER, {"reason": reason_text, "summary": f"{reason_text}: {excerpt}"})
