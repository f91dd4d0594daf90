"""Reply guardrail: check that a draft states only values that code supplied."""

import re
import unicodedata
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from functools import lru_cache

from commerce_agent.domain.services.guardrails.amounts import AmountMatch, find_amounts
from commerce_agent.domain.services.guardrails.claims import find_claim_phrases
from commerce_agent.domain.services.guardrails.links import (
    ContactKind,
    ContactMatch,
    find_addresses,
    find_long_numbers,
    normalize_address,
    normalize_number,
)
from commerce_agent.domain.services.guardrails.visible_text import read_lookalikes, visible_text
from commerce_agent.domain.services.text.number_words import NumberMatch, find_numbers
from commerce_agent.domain.services.text.whatsapp_markup import to_whatsapp
from commerce_agent.domain.value_objects.facts import Fact, FactKind

_STRIP_MARKUP = str.maketrans("", "", "*_~`\\")
_MASK = "■"
_TIME = r"(?:[01]?\d|2[0-4])[.:][0-5]\d"
_DATES = re.compile(
    r"(?<!\d)(?:\d{1,2}[-/.]\d{1,2}[-/.](?:19|20)?\d\d|(?:19|20)\d\d-\d{1,2}-\d{1,2}"
    r"|(?:19|20)\d\d ?[-/] ?(?:19|20)\d\d"
    rf"|{_TIME}(?: ?(?:-|sampai|s/d|to) ?{_TIME})?)(?!\d)(?![.,]\d)"
)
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


@dataclass(frozen=True, slots=True)
class Problem:
    """A claim without a supporting fact."""

    kind: FactKind
    text: str

    def __str__(self) -> str:
        return f"{self.kind}: {self.text}"


def check_draft(draft: str, facts: Collection[Fact], *, currency: str = "IDR") -> list[Problem]:
    """Return the unsupported claims of a Markdown draft; empty if it may be sent.

    The check reads the text as the customer will see it. It covers amounts in any format, links
    even if obfuscated, and all numbers of eight or more digits. Quantities, times, dates, years and
    sizes are exempt. A problem's text is a normalized excerpt of the draft.
    """
    if (length := _length(draft)) > MAX_DRAFT_LENGTH:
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
    shown = visible_text(text)
    addresses = list(find_addresses(shown))
    for contact in addresses:
        yield _claim(FactKind.URL, contact.value, shown[contact.start : contact.end])
    words = read_lookalikes(_mask(shown, addresses)).translate(_STRIP_MARKUP)
    yield from _phrase_claims(words)
    orders = list(_codes(words))
    yield from orders
    words = _CODE.sub(_masked, _ORDER.sub(_masked, words))
    yield from _numbers(words, currency)


def _length(draft: str) -> int:
    """Return the length after NFKC, in which one ligature expands to up to 18 letters."""
    return max(len(draft), len(unicodedata.normalize("NFKC", draft[:MAX_DRAFT_LENGTH])))


def _is_number(claim: Claim) -> bool:
    return FactKind.NUMBER in claim.kinds


def _without_names(text: str, names: Iterable[str]) -> str:
    for name in sorted(names, key=len, reverse=True):
        text = re.sub(rf"(?<!\w){re.escape(name)}(?!\w)", _MASK, text, flags=re.IGNORECASE)
    return text


def _numbers(words: str, currency: str) -> Iterator[Claim]:
    numbers = list(find_numbers(words))
    amounts = list(find_amounts(words, currency, numbers=numbers))
    definite = [amount for amount in amounts if not amount.is_bare]
    other_numbers = [
        each for each in numbers if not any(_overlap(each, amount) for amount in definite)
    ]
    rest = _DATES.sub(_masked, _mask(words, definite))
    long_numbers = [*find_long_numbers(rest), *_spoken_digits(other_numbers)]
    for contact in long_numbers:
        kind = FactKind.PHONE if contact.kind is ContactKind.PHONE else FactKind.ACCOUNT
        text = words[contact.start : contact.end]
        yield _claim(kind, contact.value, text, FactKind.PHONE, FactKind.ACCOUNT)
    for amount in amounts:
        if not (amount.is_bare and any(_overlap(amount, contact) for contact in long_numbers)):
            also = (FactKind.NUMBER,) if amount.is_bare else ()
            yield _claim(FactKind.AMOUNT, amount.value, words[amount.start : amount.end], *also)
    yield from _stock(words, other_numbers)


def _spoken_digits(numbers: Iterable[NumberMatch]) -> Iterator[ContactMatch]:
    """Find phone numbers spelled digit by digit, such as "nol delapan satu dua …"."""
    for number in numbers:
        if len(number.digits) >= 6:
            yield ContactMatch(
                ContactKind.PHONE, number.start, number.end, normalize_number(number.digits)
            )


def _codes(text: str) -> Iterator[Claim]:
    for match in _ORDER.finditer(text):
        value = (match[match.lastindex or 0]).lower()
        yield _claim(FactKind.ORDER_NUMBER, value, match[0].strip())
    for match in _CODE.finditer(_ORDER.sub(_masked, text)):
        yield _claim(FactKind.PRODUCT_CODE, match[0].lower(), match[0])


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


def _overlap(one: NumberMatch | AmountMatch, other: AmountMatch | ContactMatch) -> bool:
    return one.start < other.end and other.start < one.end


def _mask(text: str, spans: Iterable[AmountMatch | ContactMatch]) -> str:
    """Mask spans with text of the same length, so that offsets stay valid."""
    characters = list(text)
    for span in spans:
        characters[span.start : span.end] = _MASK * (span.end - span.start)
    return "".join(characters)


def _masked(match: re.Match[str]) -> str:
    return _MASK * len(match[0])
