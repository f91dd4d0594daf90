"""Read a price list that is plain text: lines that end in a price, below headings."""

import re
import unicodedata
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import cache
from itertools import zip_longest
from typing import Final

from commerce_agent.domain.services.imports.cells import (
    SCALE_PATTERN,
    BadCell,
    Cell,
    currency_pattern,
    is_piece,
    read_number,
)
from commerce_agent.domain.services.imports.unit_cells import is_measure
from commerce_agent.domain.value_objects.tenants.locale import minor_digits
from shared.kernel import limits

_MAX_LINE_LENGTH: Final = 300
_MAX_HEADING_WORDS: Final = 5
_MAX_AMOUNT: Final = 10**9
"""A larger number is a barcode, an account or a time."""
_SMALLEST_COIN: Final = 50
"""In a currency without decimals, nearly all prices are multiples of this."""
_MARKS: Final = "->•·»→⇒⟶⟹\u2013\u2014"
"""Dashes, dots and arrows, which start a line or lead to its price."""
_BULLET: Final = re.compile(rf"^(?:[{_MARKS}+]+|\* |\(?\d{{1,3}}[.)](?!\d))\s*")
_HEADING: Final = re.compile(r"[*_=\[-].*[*_=\]-]|#.*|.*:")
_EDGES: Final = " .,:;=@|#([" + _MARKS
_WITH_COUNT: Final = re.compile(r"(.+?) ?\(\d+ ([^()]+)\)")
_STRUCK_OUT: Final = re.compile(r"~[^~\s][^~]*~")
_PHONE_END: Final = re.compile(r"(?:\+\d|\b0\d)[\d .()-]{8,}$|\d{3,}[ -]\d{3,}[ -]\d{3,}$")
_RANGE_START: Final = re.compile(r"\b(\d+)(?:[.,]\d+)?( ?)(?:[-/~\u2013]|s/?d) ?$")


@dataclass(frozen=True, slots=True)
class PriceLine:
    """A line that is no heading."""

    number: int
    text: str
    name: str = ""
    price: str = ""
    """As written. Empty if the line could not be read."""
    unit: str = ""
    category: str = ""


def read_price_lines(text: str, currency: str) -> list[PriceLine]:
    """Read each line that has a letter or digit. One with several prices is left unread."""
    lines = [
        _read_line(number, line.strip(), currency)
        for number, line in enumerate(text.splitlines(), start=1)
        if any(map(str.isalnum, line))
    ]
    numbers = {line.number for line in lines}
    lines = _without_summary(lines)

    result = []
    category = ""
    for line, below in zip_longest(lines, lines[1:]):
        starts_block = line.number - 1 not in numbers
        if below and _is_heading(line, below, currency, starts_block=starts_block):
            category = _title(line)
        else:
            result.append(replace(line, category=category))
    return result


def find_amount(cell: Cell, currency: str) -> Decimal | None:
    """Read a number that could be money, unlike a code with a leading zero or many digits."""
    try:
        amount = read_number(cell, currency, "")
    except BadCell:
        return None
    return None if amount >= _MAX_AMOUNT or re.match(r"'?0\d", str(cell)) else amount


def looks_like_money(cell: Cell, currency: str) -> bool:
    """Check for an amount with a currency, a scale or cents, or one that coins can pay."""
    amount = find_amount(cell, currency)
    if not amount:
        return False
    if re.search(r"[^\d.,' ]", str(cell)):
        return True
    if minor_digits(currency):
        return re.search(r"[.,]\d\d$", str(cell)) is not None
    return amount >= 10 * _SMALLEST_COIN and not amount % _SMALLEST_COIN


@cache
def _price_pattern(currency: str) -> str:
    sign = currency_pattern(currency)
    return (
        rf"(?:(?<![a-z])(?:{sign}) ?|(?<!\w)(?<!\d[.,:]))\d+(?:[.,]\d+)*"
        rf"(?: ?(?:{SCALE_PATTERN}|{sign}))?(?![.,]?\w)"
    )


def _read_line(number: int, text: str, currency: str) -> PriceLine:
    unread = PriceLine(number, text)
    if len(text) > _MAX_LINE_LENGTH:
        return unread

    plain = _BULLET.sub("", _plain(text))
    ending = r"(?:[.,]?-+)?(?: ?(?:/|per\b) ?((?:\d[\d.,/]* ?)?[a-z]{1,20}))?[ .,;!|)\]]*$"
    match = re.search(f"({_price_pattern(currency)}){ending}", plain, re.IGNORECASE)
    if match is None or _PHONE_END.search(plain):
        return unread

    before = plain[: match.start()]
    price, unit = match.groups("")
    name = before.rstrip(_EDGES).lstrip("| ")
    is_clear = _is_only_price(price, before, currency) and not _has_price(unit, currency)
    if not is_clear or not any(map(str.isalpha, name)):
        return unread

    unit = re.sub(r"^1 ?(?=[A-Za-z])", "", unit)
    if unit[:1].isdigit():  # "/250 gr" is the size of one piece
        return PriceLine(number, text, f"{name} {unit}", price)
    return PriceLine(number, text, name, price, unit)


def _is_only_price(price: str, before: str, currency: str) -> bool:
    """Check that a line's last number is a whole price, and not the end of a range or a sum."""
    if price[0].isalpha():  # beside "Rp", a first number without it is a count: "1000 Diamond"
        before = re.sub(r"^\d+ (?=[A-Za-z])", "", before)
    is_grouped = re.fullmatch(r"[1-9]\d{0,2}(?:[.,]\d{3}){1,2}", price)
    if not (is_grouped or looks_like_money(price, currency)) or _has_price(before, currency):
        return False
    if re.search(r"[+$€£¥] ?$", before):
        return False
    if re.search(r"\d $", before) and re.fullmatch(r"\d{3}", price):
        return False

    start = _RANGE_START.search(before)
    if start is None:
        return True
    leading = int(re.findall(r"\d+", price)[0])
    return bool(start[2]) and not leading / 2 <= int(start[1]) < leading


def _has_price(text: str, currency: str) -> bool:
    """Check for a price in a text. The numbers of "600" and "1500 ml" are sizes."""
    pattern = (
        rf"(?!\d{{1,3}}(?: ?$| [^rkj])|\d+ (?:m[lg]?|gr?|gram|cc)\b){_price_pattern(currency)}"
    )
    found = re.findall(pattern, text, re.IGNORECASE)
    return any(looks_like_money(price, currency) for price in found)


def _without_summary(lines: list[PriceLine]) -> list[PriceLine]:
    """Leave a section unread if several lines count other ones, as "Pasta (3 items) 45K" does."""
    sections: list[list[PriceLine]] = []
    for line in lines:
        if not sections or (not line.price and _HEADING.fullmatch(line.text)):
            sections.append([])
        sections[-1].append(line)
    titles = {_title(section[0]).casefold() for section in sections}

    result: list[PriceLine] = []
    for section in sections:
        is_summary = len(set(map(_counted_name, section)) & titles) > 1
        result += [PriceLine(line.number, line.text) for line in section] if is_summary else section
    return result


def _counted_name(line: PriceLine) -> str | None:
    """Return "pasta" for "Pasta (3 items)". A size, as in "Dimsum (4 pcs)", is no such count."""
    match = _WITH_COUNT.fullmatch(line.name.casefold())
    return match[1] if match and not is_piece(match[2]) and not is_measure(match[2]) else None


def _title(line: PriceLine) -> str:
    return _plain(line.text[:_MAX_LINE_LENGTH]).strip(_EDGES + "]")


def _is_heading(line: PriceLine, below: PriceLine, currency: str, *, starts_block: bool) -> bool:
    """Check for a short line without a price that is set apart from the list below it."""
    plain = _plain(line.text[:_MAX_LINE_LENGTH])
    if line.price or len(plain) > limits.CATEGORY or _has_price(plain, currency):
        return False

    is_above_bullet = bool(_BULLET.match(below.text))
    is_above_price = below.price or _has_price(_plain(below.text[:_MAX_LINE_LENGTH]), currency)
    if not is_above_price and not is_above_bullet:
        return False
    if _HEADING.fullmatch(line.text):
        return True
    if not below.price and not is_above_bullet and not plain.isupper():
        return False  # it may be a dish above the prices of its sizes
    if _BULLET.match(line.text) or any(map(str.isdigit, plain)):
        return False

    stands_out = plain.isupper() and not below.name.isupper()
    is_short = len(plain.split()) <= _MAX_HEADING_WORDS
    return is_short and (starts_block or stands_out)


def _plain(text: str) -> str:
    """Drop a chat's emphasis, struck-out words and emoji."""
    text = re.sub("\\d\ufe0f?\u20e3|[*_`\ufe0f]", " ", _STRUCK_OUT.sub(" ", text))
    text = unicodedata.normalize("NFKC", re.sub("(?=[¼-¾])", " ", text)).replace("\u2044", "/")
    kept = (sign for sign in text if unicodedata.category(sign) not in ("So", "Sk", "Cf"))
    return " ".join("".join(kept).split())
