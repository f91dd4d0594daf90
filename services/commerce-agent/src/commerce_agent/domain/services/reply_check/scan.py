"""Finds the values in a text: links, codes, long numbers, amounts and other numbers."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Protocol

from commerce_agent.domain.services.reply_check.amounts import AmountMatch, find_amounts, is_measure
from commerce_agent.domain.services.reply_check.links import (
    ContactKind,
    find_addresses,
    find_long_numbers,
    normalize_number,
)
from commerce_agent.domain.services.reply_check.visible_text import read_lookalikes, visible_text
from commerce_agent.domain.services.text.number_words import NumberMatch, find_numbers
from commerce_agent.domain.value_objects.replies import FactKind

_STRIP_MARKUP = str.maketrans("", "", "*_~`\\")
MASK = "■"
_TIME = r"(?:[01]?\d|2[0-4])[.:][0-5]\d"
_DATES = re.compile(
    r"(?<!\d)(?:\d{1,2}[-/.]\d{1,2}[-/.](?:19|20)?\d\d|(?:19|20)\d\d-\d{1,2}-\d{1,2}"
    r"|(?:19|20)\d\d ?[-/] ?(?:19|20)\d\d"
    rf"|{_TIME}(?: ?(?:-|sampai|s/d|to) ?{_TIME})?)(?!\d)(?![.,]\d)"
)
_SHORT_RANGE = re.compile(r"[1-9]\d?\.?\d00 ?- ?[1-9]\d?\.?\d00")
_ORDER = re.compile(
    r"(?<![\w-])[A-Za-z]{1,5}-\d{2,6}-\d{2,6}(?!\w)"
    r"|(?i:\b(?:order|pesanan|invoice|faktur|resi|tagihan|nota)\b[ \t]*"
    r"(?:no(?:mor|\.)?|number|id|#)[ \t.:#]*)([A-Za-z0-9][\w/-]{0,40}\d[\w/-]{0,40}|\d+)"
    r"|(?<![\w&])#[ \t]?([A-Za-z]{0,40}\d[\w-]{0,40})"
    r"|(?i:\b(?:nomor|no\.?|number)[ \t](?:order|pesanan|invoice|resi)\w*(?:[ \t]\w+){0,2}"
    r"[ \t:]{1,3})([A-Za-z0-9-]{0,40}\d[\w-]{0,40})"
    r"|(?i:\b(?:kode|code|voucher|kupon|coupon)\b[ \t:=]{1,3}"
    r"(?:(?:voucher|promo|diskon|kupon|code)[ \t:=]{1,3})?)([A-Z0-9]{4,40})\b"
    # "reply YES or KR47": only a recap may ask that
    r"|(?i:\b(?:balas|jawab|ketik|reply|answer|type)\b)(?:[ \t,]{1,3}\w+){0,4}[ \t]([A-Z]{2}\d\d)\b"
)
_CODE = re.compile(
    r"(?<![\w-])(?:p\d{1,3}[a-z]{0,2}|P\d{1,3}[a-z]?)(?![\w-])"
    r"|(?<![\w-])(?=[A-Z0-9-]{0,60}\d)[A-Z][A-Z0-9]{1,30}(?:-[A-Z0-9]{1,30})+(?![\w-])"
)


class Span(Protocol):
    """A part of a text. ``end`` is exclusive."""

    @property
    def start(self) -> int: ...

    @property
    def end(self) -> int: ...


@dataclass(frozen=True, slots=True)
class Value:
    """A link, a code or a long number, with its normalized ``value``."""

    kind: FactKind
    value: str
    text: str
    start: int = 0
    end: int = 0


@dataclass(frozen=True, slots=True)
class Scan:
    """The values of a text. Offsets refer to ``text``; links have none."""

    text: str
    """What a reader sees, without markup and with links masked."""
    links: list[Value]
    codes: list[Value]
    long_numbers: list[Value]
    amounts: list[AmountMatch]
    numbers: list[NumberMatch]
    """The numbers that are not certain to be amounts."""


def scan(text: str, currency: str) -> Scan:
    """Find the values of a text, however they are spelled or disguised."""
    shown = visible_text(text)
    addresses = list(find_addresses(shown))
    links = [Value(FactKind.URL, each.value, shown[each.start : each.end]) for each in addresses]
    words = read_lookalikes(mask(shown, addresses)).translate(_STRIP_MARKUP)
    codes = list(_codes(words))
    rest = mask(words, codes)
    numbers = list(find_numbers(rest))
    amounts = list(find_amounts(rest, currency, numbers=numbers))
    definite = [amount for amount in amounts if not amount.is_bare]
    rest = mask(rest, definite)
    numbers = [each for each in numbers if MASK not in rest[each.start : each.end]]
    long_numbers = list(_long_numbers(_DATES.sub(_masked, rest), numbers))
    amounts = [
        amount
        for amount in amounts
        if not (amount.is_bare and any(overlap(amount, each) for each in long_numbers))
    ]
    return Scan(words, links, codes, long_numbers, amounts, numbers)


def overlap(one: Span, other: Span) -> bool:
    return one.start < other.end and other.start < one.end


def mask(text: str, spans: Iterable[Span], sign: str = MASK) -> str:
    """Mask spans with text of the same length, so that offsets stay valid."""
    characters = list(text)
    for span in spans:
        characters[span.start : span.end] = sign * (span.end - span.start)
    return "".join(characters)


def _codes(text: str) -> Iterator[Value]:
    for match in _ORDER.finditer(text):
        value = (match[match.lastindex or 0]).lower()
        yield Value(FactKind.ORDER_NUMBER, value, match[0].strip(), *match.span())
    for match in _CODE.finditer(_ORDER.sub(_masked, text)):
        yield Value(FactKind.PRODUCT_CODE, match[0].lower(), match[0], *match.span())


def _long_numbers(text: str, numbers: Iterable[NumberMatch]) -> Iterator[Value]:
    for each in find_long_numbers(text):
        if _SHORT_RANGE.fullmatch(text, each.start, each.end) and is_measure(text, each.end):
            continue  # "tiap 2000-3000 km"
        kind = FactKind.PHONE if each.kind is ContactKind.PHONE else FactKind.ACCOUNT
        yield Value(kind, each.value, text[each.start : each.end], each.start, each.end)
    for number in numbers:
        if len(number.digits) >= 6:  # "nol delapan satu dua …"
            value = normalize_number(number.digits)
            spelled = text[number.start : number.end]
            yield Value(FactKind.PHONE, value, spelled, number.start, number.end)


def _masked(match: re.Match[str]) -> str:
    return MASK * len(match[0])
