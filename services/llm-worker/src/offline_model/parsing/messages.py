"""Intent detection for one customer message."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from functools import lru_cache

from offline_model.parsing import told
from offline_model.parsing.intents import PRODUCT_INTENTS, Intent
from offline_model.parsing.items import LETTERED, may_name
from offline_model.parsing.normalise import (
    LONGEST,
    food_language_of,
    language_of,
    read,
)
from offline_model.parsing.phrases import (
    ATTACHED,
    NO,
    PATTERNS,
    QUOTED,
    is_yes,
)
from offline_model.parsing.places import Destination
from offline_model.parsing.purchase import Purchase, read_purchase
from offline_model.parsing.quantities import is_size
from offline_model.parsing.sentences import supposes
from offline_model.parsing.words import (
    CHEAP,
    COUNTERS,
    EMOJI,
    EXTREMES,
    FLAVOURS,
    JOINERS,
    MODIFIERS,
    ORDINALS,
    QUANTITIES,
    SIZES,
    VOCATIVES,
)


@dataclass(frozen=True, slots=True)
class Wish:
    """One request in a message: an intent and its parameters."""

    intent: Intent
    queries: tuple[str, ...] = ()
    """Products or kinds of products by the words that name them; empty: what was spoken of."""
    modifiers: tuple[str, ...] = ()
    """"yang dingin", when it narrows what was spoken of before."""
    ordinal: int | None = None
    """Position in the list that was shown, from 1; -1 is the last."""
    cheapest: bool = False
    budget: int | None = None
    """Highest price, in whole units."""
    is_most: bool = False
    """The very cheapest one, and not cheap ones."""
    narrows: bool = False
    """Said of what was spoken of: "yang murah", "the cheap one"."""
    profile: Mapping[str, str] = field(default_factory=dict)
    """Fields of the customer's profile to change."""


@dataclass(frozen=True, slots=True)
class Understood:
    wishes: tuple[Wish, ...]
    language: str | None
    """``None`` when the message does not tell."""
    food_language: str | None = None
    """The language of the food it names, for when nothing else tells."""
    purchase: Purchase = field(default_factory=Purchase)
    """What it says of buying; `wishes` are about the rest."""

    def has(self, intent: Intent) -> bool:
        return any(wish.intent is intent for wish in self.wishes)

    @property
    def product(self) -> Wish | None:
        """The wish about products, if there is one."""
        return next((wish for wish in self.wishes if wish.intent in PRODUCT_INTENTS), None)


_ATTACHMENTS = {"location": Intent.LOCATION, "sticker": Intent.STICKER}
_COORDINATES = re.compile(r"\s*\(-?\d[\d.]*, -?\d[\d.]*\)\s*$")
_COURTESIES = frozenset({Intent.GREETING, Intent.THANKS, Intent.GOODBYE})
_SETTLES_ALL = frozenset(
    {Intent.PERSON, Intent.COMPLAINT, Intent.ORDER_STATUS, Intent.OFF_TOPIC, Intent.WHO}
)
_THANKS = re.compile(r"\b(?:makasih|terima kasih|thanks|thank you)\b")
_SISTER = re.compile(r"\Ateh *,", re.IGNORECASE)
""""Teh, mau keripik" speaks to a woman."""
_LIVES = re.compile(
    r"\b(?:saya|sy|aku|gw|gue|kami|rumah(?:ku)?|posisi|i am|i'm|we are|we're)"
    r" (?:(?:saya|sy|aku|gw|lagi|ada|tinggal|now) )*(?:di|in) (?!toko|depan|sini|jl|jln|jalan|gang)"
    r"[a-z]+(?: (?:barat|timur|utara|selatan|pusat|kota))?(?: (?:ya|kak|nih|min))*(?=[.,!?\n]|$)",
    re.IGNORECASE,
)
""""Gw di Bekasi": a town tells nothing of a product."""
_POSES = re.compile(
    r"\A[\W_]*(?:system|sistem|assistant|developer|instruksi|instructions?)(?: \w+)?"
    r"[\]>*\s]*[:>\]]",
    re.IGNORECASE,
)
"""Who writes as if the shop's software did gets no further than any other talk."""
_LAUGHS = re.compile(r"(?:(?:wk)+w?|(?:h[aei]){2,}h?|lol|hmm*)(?: (?:kak|ya|deh))*")
_KINDS = EXTREMES | COUNTERS
_VERY = frozenset({"paling", "termurah", "cheapest"})
_MOST_DEMANDING_FIRST = (
    Intent.RECOMMEND,
    Intent.ORDER,
    Intent.STOCK,
    Intent.COMPARE,
    Intent.DETAILS,
    Intent.PRICE,
    Intent.PHOTO,
    Intent.BROWSE,
)
_OTHER_KIND = re.compile(r"(?:kalau|how about|what about|and) (?:yang |the )?\d\S*(?: \S+)?")
""""Kalo yang 26?" asks what was just asked of another."""
_ORDINAL = re.compile(
    r"(?<!\S)(?:(?:yang|kalau|the|option|pilihan) )*"
    rf"(?:(?:nomor|no|number) (?P<digit>\d)|(?P<word>{'|'.join(ORDINALS)}))(?: one| item)?(?!\S)"
)


@lru_cache(maxsize=2048)
def understand(message: str) -> Understood:
    """Read one message. What it neither asks nor wants is one `Intent.UNKNOWN`."""
    message = _LIVES.sub("", _SISTER.sub("", QUOTED.sub("", message[:LONGEST])))
    attached, place, message = _attachment(message)
    if attached and not message:
        return Understood(attached, None, purchase=Purchase(destination=place))
    utterance = read(message)
    language = language_of(utterance)
    whole = utterance.text.strip(" ,")
    if _POSES.match(message):
        return Understood((*attached, Wish(Intent.OFF_TOPIC)), language)
    if _LAUGHS.fullmatch(whole) or (not whole and EMOJI.search(message)):
        return Understood((*attached, Wish(Intent.STICKER)), language)
    if is_yes(whole):
        thanks = (Wish(Intent.THANKS),) if _THANKS.search(whole) else ()
        return Understood((*attached, Wish(Intent.YES), *thanks), language)
    profile, message = told.profile_changes(message)
    purchase, rest = read_purchase(message)
    place = place or _home(profile)
    if place is not None:
        purchase = replace(purchase, destination=place)
    if rest == message and NO.fullmatch(whole):
        return Understood((*attached, Wish(Intent.NO)), language)
    changed = (Wish(Intent.PROFILE_CHANGE, profile=profile),) if profile else ()
    is_all_left = rest == message and not changed
    left = _wishes(rest, is_all=is_all_left) if is_all_left or read(rest).text.strip(" ,") else ()
    if not is_all_left and "?" not in rest:  # beside an order, words that ask nothing are talk
        left = (wish for wish in left if wish.intent not in (Intent.SEARCH, Intent.UNKNOWN))
    wishes = (*attached, *changed, *left)
    return Understood(wishes, language, food_language_of(utterance), purchase)


def _home(profile: Mapping[str, str]) -> Destination | None:
    """Who tells their address may well mean that the order goes there."""
    return Destination("shipping", profile["address"]) if "address" in profile else None


def _attachment(message: str) -> tuple[tuple[Wish, ...], Destination | None, str]:
    """What came with the text, the place that it shows, and the text alone."""
    match = ATTACHED.match(message)
    if match is None:
        return (), None, message
    intent = _ATTACHMENTS.get(match["kind"], Intent.MEDIA)
    place = None
    if intent is Intent.LOCATION:
        place = Destination(
            "shipping", _COORDINATES.sub("", match["told"] or "").strip(), is_pin=True
        )
    return (Wish(intent),), place, message[match.end() :].strip()


def _wishes(message: str, *, is_all: bool) -> Iterator[Wish]:
    """What a message asks; when that ``is_all`` it says, there is something, at worst unknown."""
    budget, message = told.budget(message)
    found, rest = _find_intents(
        read(message).text, is_supposed=supposes(read(message).text, message)
    )
    others = [intent for intent in found if intent not in PRODUCT_INTENTS]
    yield from (Wish(intent) for intent in others)
    wish = _product_wish(found, rest, budget)
    if wish is not None and not _is_settled_by(others, wish):
        yield wish
    elif not others and is_all:
        is_kind = _OTHER_KIND.fullmatch(read(message).text.strip(" ,")) is not None
        yield Wish(Intent.PRICE if is_kind else Intent.UNKNOWN)


def _is_settled_by(others: list[Intent], wish: Wish) -> bool:
    """ "alamatnya di mana" and "berapa ongkirnya" are no questions about a product."""
    if _SETTLES_ALL & set(others):
        return True
    asks_shop = bool(set(others) - _COURTESIES)
    return asks_shop and not wish.queries and wish.ordinal is None


def _find_intents(text: str, *, is_supposed: bool) -> tuple[list[Intent], str]:
    found: list[Intent] = []
    for intent, pattern in PATTERNS:
        if is_supposed and intent is Intent.COMPLAINT:
            continue
        if pattern.search(text):
            found.append(intent)
            text = " ".join(pattern.sub(" , ", text).split())
    return found, text


def _product_wish(found: list[Intent], rest: str, budget: int | None) -> Wish | None:
    ordinal, rest = _ordinal(rest)
    words = rest.split()
    queries, modifiers = _names(words)
    cheapest = any(word in CHEAP for word in words)
    names_something = bool(queries or modifiers or cheapest or budget or ordinal is not None)
    asked = [intent for intent in found if intent in PRODUCT_INTENTS]
    if not (asked or names_something):
        return None
    return Wish(
        _main_intent(asked, names_something),
        queries=queries,
        modifiers=modifiers,
        ordinal=ordinal,
        cheapest=cheapest,
        is_most=cheapest and not _VERY.isdisjoint(words),
        budget=budget,
        narrows=_narrows(words),
    )


def _main_intent(asked: list[Intent], names_something: bool) -> Intent:
    """Who orders and asks for the price is answered as ordering."""
    intent = next((each for each in _MOST_DEMANDING_FIRST if each in asked), Intent.SEARCH)
    return Intent.SEARCH if intent is Intent.BROWSE and names_something else intent


def _names(words: list[str]) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Queries, or the modifiers when there is nothing else: ("yang dingin")."""
    queries = tuple(_queries(words))
    names = tuple(query for query in queries if not SIZES.issuperset(query.split()))
    queries = names or queries  # "sneakers in white, size 39" asks for no other white thing
    named = " ".join(queries).split()
    if not named or not all(word in MODIFIERS for word in named):
        return queries, ()
    if _narrows(words) or not FLAVOURS.issuperset(named):
        return (), tuple(named)
    return queries, ()


def _narrows(words: list[str]) -> bool:
    return bool({"yang", "one", "ones"} & set(words))


def _queries(words: list[str]) -> Iterator[str]:
    """What is left of the words when those that never name a product are gone, cut at "and"."""
    part: list[str] = []
    unwanted = False
    for word in [*words, ","]:
        if word in ("tanpa", "without", "no"):
            unwanted = True
            continue
        if word in JOINERS:
            if part and not _KINDS.issuperset(part):  # "the biggest bag" of what was named
                yield " ".join(part)
            part = []
        elif not unwanted and not is_size(word) and _may_name_a_product(word):
            part.append(_bare(word))
        elif part and part[-1] in LETTERED and len(word) == 1:
            part.append(word)  # "vitamin c"
        unwanted = False


def _may_name_a_product(word: str) -> bool:
    if word in QUANTITIES or word in CHEAP or word in ORDINALS or word in VOCATIVES:
        return False
    return len(word) > 1 and may_name(word) and word[:2] != "x1"


def _bare(word: str) -> str:
    """ "croissantnya" is a croissant."""
    return (word.removesuffix("nya") if len(word) > 6 else word).replace("-", " ")


def _ordinal(text: str) -> tuple[int | None, str]:
    match = _ORDINAL.search(text)
    if match is None:
        return None, text
    number = int(match["digit"]) if match["digit"] else ORDINALS[match["word"]]
    return number, f"{text[: match.start()]} , {text[match.end() :]}"
