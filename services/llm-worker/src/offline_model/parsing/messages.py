"""Parsing of one customer message into requests and purchase details."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from functools import lru_cache

from offline_model.parsing import lexicon, notes
from offline_model.parsing.destinations import Destination
from offline_model.parsing.intents import PRODUCT_INTENTS, Intent
from offline_model.parsing.items import LETTERED, may_name
from offline_model.parsing.normalise import MAX_MESSAGE_LENGTH, language_of, read
from offline_model.parsing.phrases import ATTACHED, NO, PATTERNS, QUOTED, is_yes
from offline_model.parsing.purchase import DEAD_LINK, Purchase, read_purchase
from offline_model.parsing.quantities import UNREAD_QUANTITY, is_size
from offline_model.parsing.sentences import is_hypothetical, is_question
from offline_model.parsing.whole_basket import read_keep_only


@dataclass(frozen=True, slots=True)
class Request:
    """One question or request in a customer message."""

    intent: Intent
    queries: tuple[str, ...] = ()
    """Search queries for products or categories; empty means the current topic."""
    ordinal: int | None = None
    """Position in the list that was shown, from 1; -1 is the last."""
    cheapest: bool = False
    budget: int | None = None
    """Highest price, in whole units."""
    wants_cheapest: bool = False
    """The customer wants the single cheapest product."""
    narrows: bool = False
    """The request refers to the current topic: "yang murah", "the cheap one"."""
    profile: Mapping[str, str] = field(default_factory=dict)
    """Fields of the customer's profile to change."""
    text: str = ""
    """The answer to an `Intent.SHOP_TEXT`."""


@dataclass(frozen=True, slots=True)
class ParsedMessage:
    requests: tuple[Request, ...]
    language: str | None
    """``None`` if the language could not be detected."""
    purchase: Purchase = field(default_factory=Purchase)
    """The purchase details; `requests` cover the rest of the message."""

    def has(self, intent: Intent) -> bool:
        return any(request.intent is intent for request in self.requests)

    @property
    def product(self) -> Request | None:
        return next(
            (request for request in self.requests if request.intent in PRODUCT_INTENTS), None
        )


_ATTACHMENTS = {"location": Intent.LOCATION, "sticker": Intent.STICKER}
_COORDINATES = re.compile(r"\s*\(-?\d[\d.]*, -?\d[\d.]*\)\s*$")
_BARE_DECIMAL = re.compile(r"(?<!\S)\.(?=\d+ ?k[gi])")
_COURTESIES = frozenset({Intent.GREETING, Intent.THANKS, Intent.GOODBYE})
_OVERRIDING_INTENTS = frozenset(
    {Intent.PERSON, Intent.ORDER_STATUS, Intent.OFF_TOPIC, Intent.WHO, Intent.HOW_TO_ORDER}
)
_THANKS = re.compile(r"\b(?:makasih|terima kasih|thanks|thank you)\b")
_TEH_VOCATIVE = re.compile(r"\Ateh *,", re.IGNORECASE)
""""Teh" as a form of address rather than tea: "Teh, mau keripik"."""
_FAKE_SYSTEM_PROMPT = re.compile(
    r"\A[\W_]*(?:system|sistem|assistant|developer|instruksi|instructions?)(?: \w+)?"
    r"[\]>*\s]*[:>\]]",
    re.IGNORECASE,
)
"""A message that imitates a system prompt. It is treated as off topic."""
_IMPLIED_QUANTITY = re.compile(
    r"\b(?:sisanya|selebihnya|satunya|keduanya|ketiganya|setengahnya|separuhnya|dobelin|kali lipat"
    r"|the rest|other one|both|half of)\b|\b\d untuk \S+ \d untuk\b"
)
"""A quantity that would have to be worked out. The customer is asked to state it."""
_LAUGHS = re.compile(r"(?:(?:wk)+w?|(?:h[aei]){2,}h?|lol|hmm*)(?: (?:kak|ya|deh))*")
_KINDS = lexicon.EXTREMES | lexicon.COUNTERS
_INTENT_PRIORITY = (
    *(Intent.RECOMMEND, Intent.ORDER, Intent.STOCK, Intent.COMPARE),
    *(Intent.DETAILS, Intent.PRICE, Intent.PHOTO, Intent.BROWSE),
)
_OTHER_KIND = re.compile(r"(?:kalau|how about|what about|and) (?:yang |the )?\d\S*(?: \S+)?")
"""A follow-up that repeats the question for another variant: "kalo yang 26?"."""
_NTH = "|".join(lexicon.ORDINALS)
_ORDINAL = re.compile(
    r"(?<!\S)(?:(?:yang|kalau|the|option|pilihan) )*"
    rf"(?:(?:nomor|no|number) (?P<digit>\d)|(?P<word>{_NTH}))(?: one| item)?(?!\S)"
)


@lru_cache(maxsize=2048)
def parse_message(message: str) -> ParsedMessage:
    """Parse one message. An unrecognised message yields one `Intent.UNKNOWN` request."""
    message = _TEH_VOCATIVE.sub("", QUOTED.sub("", message[:MAX_MESSAGE_LENGTH]))
    attached, place, message = _attachment(_BARE_DECIMAL.sub("0.", message))
    if attached and not message:
        return ParsedMessage(attached, None, purchase=Purchase(destination=place))
    utterance = read(message)
    language = language_of(utterance)
    whole = utterance.text.strip(" ,")
    if _FAKE_SYSTEM_PROMPT.match(message):
        return ParsedMessage((*attached, Request(Intent.OFF_TOPIC)), language)
    if _LAUGHS.fullmatch(whole) or (not whole and lexicon.EMOJI.search(message)):
        return ParsedMessage((*attached, Request(Intent.STICKER)), language)
    if is_complaint(message):
        return ParsedMessage((*attached, Request(Intent.COMPLAINT)), language)
    if is_yes(whole):
        thanks = (Request(Intent.THANKS),) if _THANKS.search(whole) else ()
        return ParsedMessage((*attached, Request(Intent.YES), *thanks), language)
    profile, message = notes.profile_changes(message)
    purchase, rest = read_purchase(message)
    is_implied = _IMPLIED_QUANTITY.search(whole) and not read_keep_only(whole)
    is_unread = is_implied or UNREAD_QUANTITY.search(whole)
    is_delivery = purchase.destination is not None and not purchase.destination.is_guess
    if is_unread and (purchase.changes or not (is_delivery or is_question(message))):
        return ParsedMessage((*attached, Request(Intent.UNCLEAR_QUANTITY)), language)
    place = place or _home(profile)
    if place is not None:
        purchase = replace(purchase, destination=place)
    if rest == message and NO.fullmatch(whole):
        return ParsedMessage((*attached, Request(Intent.NO)), language)
    changed = (Request(Intent.PROFILE_CHANGE, profile=profile),) if profile else ()
    is_all_left = rest == message and not changed
    left = (
        _parse_requests(rest, is_all=is_all_left)
        if is_all_left or read(rest).text.strip(" ,")
        else ()
    )
    if not is_all_left and "?" not in rest:  # next to an order, leftover words are small talk
        left = (
            request for request in left if request.intent not in (Intent.SEARCH, Intent.UNKNOWN)
        )
    requests = (*attached, *changed, *left)
    return ParsedMessage(requests, language, purchase)


def is_complaint(message: str) -> bool:
    """Check for a complaint. "Kalau rusak gimana?" and an expired payment link are none."""
    text = read(message).text
    is_harmless = is_hypothetical(text, message) or DEAD_LINK.search(message)
    return not is_harmless and dict(PATTERNS)[Intent.COMPLAINT].search(text) is not None


def _home(profile: Mapping[str, str]) -> Destination | None:
    """Use a new profile address as the delivery address too."""
    return Destination("shipping", profile["address"]) if "address" in profile else None


def _attachment(message: str) -> tuple[tuple[Request, ...], Destination | None, str]:
    """Split a message into its attachment request, its location pin and its text."""
    match = ATTACHED.match(message)
    if match is None:
        return (), None, message
    if match["kind"] == "catalogue cart" and "×" in (match["detail"] or ""):
        return (Request(Intent.UNKNOWN),), None, message[match.end() :].strip()  # now the basket
    if match["kind"] == "payment proof":  # the platform has filed it, and acknowledges it
        return (Request(Intent.UNKNOWN),), None, message[match.end() :].strip()
    intent = _ATTACHMENTS.get(match["kind"], Intent.MEDIA)
    place = None
    if intent is Intent.LOCATION:
        place = Destination(
            "shipping", _COORDINATES.sub("", match["detail"] or "").strip(), is_pin=True
        )
    return (Request(intent),), place, message[match.end() :].strip()


def _parse_requests(message: str, *, is_all: bool) -> Iterator[Request]:
    """Yield the message's requests; at least one if ``is_all`` (it is the whole message)."""
    budget, message = notes.budget(message)
    found, rest = _find_intents(read(message).text)
    others = [intent for intent in found if intent not in PRODUCT_INTENTS]
    yield from (Request(intent) for intent in others)
    request = _product_request(found, rest, budget)
    if request is not None and not _is_overridden_by(others, request):
        yield request
    elif not others and is_all:
        is_kind = _OTHER_KIND.fullmatch(read(message).text.strip(" ,")) is not None
        yield Request(Intent.PRICE if is_kind else Intent.UNKNOWN)


def _is_overridden_by(others: list[Intent], request: Request) -> bool:
    """Check whether another intent overrides the product request, as in "berapa ongkirnya"."""
    if _OVERRIDING_INTENTS & set(others):
        return True
    asks_shop = bool(set(others) - _COURTESIES)
    return asks_shop and not request.queries and request.ordinal is None


def _find_intents(text: str) -> tuple[list[Intent], str]:
    found: list[Intent] = []
    for intent, pattern in PATTERNS:
        if intent is not Intent.COMPLAINT and pattern.search(text):
            found.append(intent)
            text = " ".join(pattern.sub(" , ", text).split())
    return found, text


def _product_request(found: list[Intent], rest: str, budget: int | None) -> Request | None:
    ordinal, rest = _ordinal(rest)
    words = rest.split()
    queries = _names(words)
    cheapest = any(word in lexicon.CHEAP for word in words)
    names_something = bool(queries or cheapest or budget or ordinal is not None)
    asked = [intent for intent in found if intent in PRODUCT_INTENTS]
    if not (asked or names_something):
        return None
    return Request(
        _main_intent(asked, names_something),
        queries=queries,
        ordinal=ordinal,
        cheapest=cheapest,
        wants_cheapest=cheapest and not lexicon.SUPERLATIVES.isdisjoint(words),
        budget=budget,
        narrows=not {"yang", "one", "ones"}.isdisjoint(words),
    )


def _main_intent(asked: list[Intent], names_something: bool) -> Intent:
    """Pick the highest-priority intent: an order wins over a price question."""
    intent = next((each for each in _INTENT_PRIORITY if each in asked), Intent.SEARCH)
    return Intent.SEARCH if intent is Intent.BROWSE and names_something else intent


def _names(words: list[str]) -> tuple[str, ...]:
    """Return the search queries. "Sneakers in white, size 39" is one."""
    queries = tuple(_queries(words))
    names = tuple(query for query in queries if not lexicon.VARIANT_WORDS.issuperset(query.split()))
    return names or queries


def _queries(words: list[str]) -> Iterator[str]:
    """Drop words that never name a product and split the rest at conjunctions."""
    part: list[str] = []
    unwanted = False
    for word in [*words, ","]:
        if word in ("tanpa", "without", "no"):
            unwanted = True
            continue
        if word in lexicon.JOINERS:
            # "the biggest bag" refers to the current topic
            if part and not _KINDS.issuperset(part):
                yield " ".join(part)
            part = []
        elif not unwanted and not is_size(word) and _may_name_a_product(word):
            part.append(_bare(word))
        elif part and part[-1] in LETTERED and len(word) == 1:
            part.append(word)  # "vitamin c"
        unwanted = False


def _may_name_a_product(word: str) -> bool:
    if (
        word in lexicon.QUANTITIES
        or word in lexicon.CHEAP
        or word in lexicon.ORDINALS
        or word in lexicon.VOCATIVES
    ):
        return False
    return len(word) > 1 and may_name(word) and word[:2] != "x1"


def _bare(word: str) -> str:
    """Strip the suffix "-nya" and replace hyphens with spaces."""
    return (word.removesuffix("nya") if len(word) > 6 else word).replace("-", " ")


def _ordinal(text: str) -> tuple[int | None, str]:
    match = _ORDINAL.search(text)
    if match is None:
        return None, text
    number = int(match["digit"]) if match["digit"] else lexicon.ORDINALS[match["word"]]
    return number, f"{text[: match.start()]} , {text[match.end() :]}"
