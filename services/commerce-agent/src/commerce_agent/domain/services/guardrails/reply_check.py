"""Checks of single values, whatever they are said about: for names, notes and other free text.

Replies are checked by `fact_check`, which also knows what each value belongs to.
"""

import re
import unicodedata
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from enum import StrEnum
from functools import lru_cache

from commerce_agent.domain.services.guardrails.claims import find_claim_phrases
from commerce_agent.domain.services.guardrails.links import (
    normalize_address,
    normalize_number,
)
from commerce_agent.domain.services.guardrails.scan import MASK, scan
from commerce_agent.domain.services.guardrails.visible_text import visible_text
from commerce_agent.domain.services.text.number_words import NumberMatch
from commerce_agent.domain.services.text.whatsapp_markup import to_whatsapp
from commerce_agent.domain.value_objects.facts import Fact, FactKind

_STOCK_BEFORE = re.compile(
    r"\b(?:stok|stock|persediaan)(?:nya)?[ \t:]{1,2}(?:\w+[ \t]){0,3}\Z", re.IGNORECASE
)
_STOCK_AFTER = re.compile(
    r"[ \t](?:(?:pcs|buah|porsi|cup|pack|bungkus|botol|loyang|potong|units?|pieces?|items?|bags?"
    r"|more)[ \t])?(?:left|in stock|remaining|tersisa|yang tersisa|lagi tersisa)\b",
    re.IGNORECASE,
)
_DISCOUNT_WORD = re.compile(
    r"\b(?:diskon|discount|potongan|promo|cash ?back|voucher|off|hemat|sale)\w*", re.IGNORECASE
)
_PERCENT = re.compile(
    r"(?<![\d.,])(\d{1,6}(?:[.,]\d{1,4})?) ?(?:%|persen\b|percent\b)", re.IGNORECASE
)


MAX_DRAFT_LENGTH = 6000
"""In characters. A longer draft is not a usable chat reply."""


@dataclass(frozen=True, slots=True)
class Claim:
    """A statement that needs a supporting fact of one of the ``kinds``."""

    kinds: frozenset[FactKind]
    kind: FactKind
    value: str
    text: str


class Topic(StrEnum):
    """What a refused statement is about. It selects the answer that replaces the draft."""

    AMOUNT = "amount"
    STOCK = "stock"
    BASKET = "basket"
    ORDER = "order"
    OFFER = "offer"
    HAND_OVER = "hand_over"
    UNSOURCED = "unsourced"
    """A claim for which the checking model found no source."""
    OTHER = "other"


@dataclass(frozen=True, slots=True)
class Problem:
    """A claim without a supporting fact."""

    kind: FactKind
    text: str
    reason: str = ""
    """Why it is refused, and what is true instead. Written for the model."""
    topic: Topic = Topic.OTHER

    def __str__(self) -> str:
        return f'"{self.text}": {self.reason}' if self.reason else f"{self.kind}: {self.text}"


def check_draft(draft: str, facts: Collection[Fact], *, currency: str = "IDR") -> list[Problem]:
    """Return the unsupported claims of a Markdown draft; empty if it may be sent.

    The check reads the text as the customer will see it. It covers amounts in any format, links
    even if obfuscated, and all numbers of eight or more digits. Quantities, times, dates, years and
    sizes are exempt. A problem's text is a normalized excerpt of the draft.
    """
    if (length := draft_length(draft)) > MAX_DRAFT_LENGTH:
        return [Problem(FactKind.NUMBER, f"{length} characters are too many")]
    known = {(fact.kind, fact.value) for fact in facts}
    names = [fact.value for fact in facts if fact.kind is FactKind.NAME]
    problems: dict[Problem, None] = {}
    for claim in find_claims(_without_names(to_whatsapp(draft), names), currency=currency):
        if not any((kind, claim.value) in known for kind in claim.kinds):
            problems[Problem(claim.kind, claim.text)] = None
    return list(problems)


def fixed_facts(
    texts: Iterable[str], links: Iterable[str] = (), *, currency: str = "IDR"
) -> frozenset[Fact]:
    """Extract the facts that any reply may state from the shop's own texts and links."""
    found = {
        Fact(kind, claim.value)
        for text in texts
        for claim in find_claims(text, currency=currency)
        for kind in claim.kinds
    }
    return frozenset(found | {link_fact(link) for link in links})


@lru_cache(maxsize=8192)
def name_fact(name: str, *, currency: str = "IDR") -> Fact | None:
    """Return a fact that allows a product name resembling a claim ("Paket Hemat 2").

    Returns ``None`` if the name needs no fact, or if it contains an amount, a link or a long
    number: a catalogue entry must not be able to redirect customers.
    """
    claims = list(find_claims(name, currency=currency))
    kinds = {claim.kind for claim in claims if not _is_number(claim)}
    harmless = kinds <= {FactKind.PROMISE, FactKind.PRODUCT_CODE}
    return Fact(FactKind.NAME, name) if claims and harmless else None


def link_fact(link: str) -> Fact:
    return Fact(FactKind.URL, normalize_address(visible_text(link)))


def phone_fact(number: str) -> Fact:
    """Deprecated: the platform does not use it."""
    digits = "".join(character for character in number if character.isdigit())
    return Fact(FactKind.PHONE, normalize_number(digits))


def find_claims(text: str, *, currency: str = "IDR") -> Iterator[Claim]:
    """Find all claims in a text that need a supporting fact."""
    found = scan(text, currency)
    yield from (_claim(FactKind.URL, link.value, link.text) for link in found.links)
    yield from _phrase_claims(found.text)
    yield from (_claim(code.kind, code.value, code.text) for code in found.codes)
    for each in found.long_numbers:
        yield _claim(each.kind, each.value, each.text, FactKind.PHONE, FactKind.ACCOUNT)
    for amount in found.amounts:
        also = (FactKind.NUMBER,) if amount.is_bare else ()
        yield _claim(FactKind.AMOUNT, amount.value, found.text[amount.start : amount.end], *also)
    yield from _stock(found.text, found.numbers)


def draft_length(draft: str) -> int:
    """Return the length after NFKC, in which one ligature expands to up to 18 letters."""
    return max(len(draft), len(unicodedata.normalize("NFKC", draft[:MAX_DRAFT_LENGTH])))


def _is_number(claim: Claim) -> bool:
    return FactKind.NUMBER in claim.kinds


def _without_names(text: str, names: Iterable[str]) -> str:
    for name in sorted(names, key=len, reverse=True):
        text = re.sub(rf"(?<!\w){re.escape(name)}(?!\w)", MASK, text, flags=re.IGNORECASE)
    return text


def _stock(text: str, numbers: Iterable[NumberMatch]) -> Iterator[Claim]:
    for number in numbers:
        before = text[max(0, number.start - 40) : number.start]
        if _STOCK_BEFORE.search(before) or _STOCK_AFTER.match(text, number.end):
            yield _claim(FactKind.NUMBER, f"{number.value:f}", text[number.start : number.end])


def _phrase_claims(text: str) -> Iterator[Claim]:
    for phrase in find_claim_phrases(text):
        yield _claim(FactKind.PROMISE, phrase.promise, phrase.text)
    for match in _PERCENT.finditer(text):
        near = text[max(0, match.start() - 40) : match.end() + 25]
        if _DISCOUNT_WORD.search(near):
            value = f"{match[1].replace(',', '.')}%"
            yield _claim(FactKind.PROMISE, value, match[0])


def _claim(kind: FactKind, value: str, text: str, *also: FactKind) -> Claim:
    return Claim(frozenset({kind, *also}), kind, value, text.strip())
