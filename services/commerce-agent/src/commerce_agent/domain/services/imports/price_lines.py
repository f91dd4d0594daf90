"""Read a price list that is plain text: lines that end in a price, below headings."""

import re
import unicodedata
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import cache
from itertools import zip_longest
from typing import Final

from commerce_agent.domain.services.imports.cells import (
    SCALE_PATTERN,
    SOLD_OUT,
    BadCell,
    Cell,
    currency_pattern,
    is_piece,
    looks_like_code,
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
_BULLET_SIGNS: Final = frozenset("*=<")
_SIGN_NAME: Final = re.compile(r"\b(?:MARK|SIGN|ENTRY|CIRCLE|SQUARED?|X|ARROW|FACE|HOURGLASS)\b")
_REFUSAL_NAME: Final = re.compile(r"CROSS MARK|NO ENTRY|(?:BALLOT|MULTIPLICATION) X")
_MANY_KINDS: Final = 6
_HEADING: Final = re.compile(r"[*_=\[-].*[*_=\]-]|#.*|.*:")
_EDGES: Final = " .,:;=@|#([" + _MARKS
_WITH_COUNT: Final = re.compile(r"(.+?) ?\(\d+ ([^()]+)\)")
_STRUCK_OUT: Final = re.compile(r"~[^~\s][^~]*~")
_PHONE_END: Final = re.compile(r"(?:\+\d|\b0\d)[\d .()-]{8,}$|\d{3,}[ -]\d{3,}[ -]\d{3,}$")
_RANGE_START: Final = re.compile(r"\b(\d+)(?:[.,]\d+)?( ?)(?:[-/~\u2013]|s/?d) ?$")
_UNIT: Final = r"(?:[.,]?-+)?(?: ?(?:/|per\b) ?((?:\d[\d.,/]* ?)?[a-z]{1,20}))?"
_RANGE_SIGN: Final = r" ?(?:[-/~\u2013\u2014]|s/?d|sampai|atau|to|or) ?"
_IN_BRACKETS: Final = re.compile(r" ?[(\[]([^\d()\[\]]+)[)\]]")
_SOLD_OUT_WORD: Final = re.compile(rf"\b(?:{'|'.join(sorted(SOLD_OUT))})\b", re.IGNORECASE)
_BETWEEN_NAMES: Final = re.compile(r"[:;&]|,(?!\d)| dan | and ", re.IGNORECASE)
_UP_TO_BARE_PRICE: Final = re.compile(
    r"(?i).*(?:[^\W\d]|[)*])[\s:=@.-]+[1-9]\d{0,2}(?:[.,]\d\d?)?"
    rf"(?=\s*(?:/ ?(?:1|\d\d+)? ?[a-z]|per\b|\(|\W*$|{_SOLD_OUT_WORD.pattern}))"
)
"""Matches "tomat 17,5" in "tomat 17,5/kg", but nothing in "Beras 5 kg" or "Senin 4 Januari"."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposedRow:
    """An unchecked row of a price list, from the model or from `read_price_lines`."""

    name: str
    price: str = ""
    """As the list writes it. Empty if the line could not be read."""
    line: int = 0
    price_line: int = 0
    """0 if the price stands in ``line``."""
    text: str = ""
    variant: str = ""
    category: str = ""
    description: str = ""
    unit: str = ""
    weighed: bool = False
    stock: str = ""
    sold_out: bool = False
    notes: tuple[str, ...] = ()
    """The marks and remarks that the reader cannot explain."""
    options: tuple[str, ...] = ()
    """Ids of groups."""


def read_price_lines(text: str, currency: str) -> list[ProposedRow]:
    """Read each line that has a letter or digit. Marks, brackets and later words are its notes.

    A line with several amounts is left unread, unless only the last and largest has a currency.
    """
    lines = [
        _read_line(number, line.strip(), currency)
        for number, line in enumerate(text.splitlines(), start=1)
        if any(map(str.isalnum, line))
    ]
    if currency == "IDR":
        lines = _with_bare_prices(lines)
    numbers = {line.line for line in lines}
    lines = _without_summary(lines)

    result = []
    category = ""
    for line, below in zip_longest(lines, lines[1:]):
        starts_block = line.line - 1 not in numbers
        names_goods = says_sold_out(line.text) and re.search(r"[:,] *\w", line.text)
        if below and not names_goods and _is_heading(line, below, currency, starts_block):
            category = _title(line)
        else:
            notes = (*line.notes, *_symbols(line.text))
            result.append(replace(line, category=category, notes=notes))
    return result


def read_around_price(line: str, currency: str) -> ProposedRow | None:
    """Read the name, unit and notes of a line whose price is unclear, as in "Bayam 4-5rb/ikat".

    The first figure that may be a price ends the name. Returns ``None`` if there is none.
    """
    price = _price_pattern(currency)
    figures = re.finditer(rf"({price}(?:{_RANGE_SIGN}{price})*){_UNIT}", line, re.IGNORECASE)
    for match in () if _PHONE_END.search(line) else figures:
        figure, unit = match.groups("")
        name = line[: match.start()].rstrip(_EDGES + "~")
        after = line[match.end() :].strip(_EDGES + "!)]")
        ends_line = not after and (unit or re.fullmatch(rf"[1-9]\d*{_RANGE_SIGN}\d+", figure))
        next_word = re.sub(r"[^a-z].*", "", after.lower())  # "1500 ml" is a size
        is_price = ends_line or _has_price(f"{figure} {next_word}", currency)
        if is_price and any(map(str.isalpha, name)):
            notes = tuple(filter(None, (_note_in(name), after)))
            name, unit = _with_unit(name, unit)
            return ProposedRow(name=name, unit=unit, notes=notes)
    return None


def without_notes(name: str) -> str:
    """Return "Gulai" for "Gulai (besok)" or "Gulai HABIS"."""
    return _SOLD_OUT_WORD.sub("", _IN_BRACKETS.sub("", name)).strip(_EDGES) or name


def split_names(line: str) -> list[str]:
    """Return "salak Kosong" and "nanas Kosong" for "Kosong: salak, nanas"."""
    word = "".join(_SOLD_OUT_WORD.findall(line)[:1])
    parts = (part.strip(_EDGES) for part in _BETWEEN_NAMES.split(line))
    names = (part for part in parts if part and part.casefold() not in SOLD_OUT)
    return [name if says_sold_out(name) else f"{name} {word}".strip() for name in names] or [line]


def marks_in(name: str) -> list[str]:
    """List the emoji and the "sold out" in a table's name. Its brackets are usually sizes."""
    return [_note_in(name), *_symbols(name)] if says_sold_out(name) else _symbols(name)


def without_marks(name: str) -> str:
    return re.sub(r"[(\[] *[)\]]", "", _SOLD_OUT_WORD.sub("", _plain(name))).strip(_EDGES) or name


def find_decoration(notes_by_line: Sequence[Sequence[str]]) -> set[str]:
    """Return the notes of a list's priced lines that mark nothing.

    These are what every line has, a bullet that most have, and pictures or a column of many
    kinds, such as brands: marks are few. Crosses on every line may list what is sold out.
    """
    counts = Counter(note for notes in notes_by_line for note in set(notes))
    lines = len(notes_by_line)
    usual = {
        note
        for note, count in counts.items()
        if not any(_REFUSAL_NAME.search(unicodedata.name(sign, "")) for sign in note)
        if count > 1 and (count == lines or (note in _BULLET_SIGNS and count > lines / 2))
    }
    pictures = [next(filter(_is_image, notes), "") for notes in notes_by_line]
    kinds = set(pictures) - {""}
    is_varied = len(kinds) >= max(2, min(_MANY_KINDS, 0.7 * lines))
    remarks = [note for note in counts if "\t" in note]
    columns = Counter(note.partition("\t")[0] for note in remarks)
    data = {note for note in remarks if columns[note.partition("\t")[0]] >= _MANY_KINDS}
    data |= {note for note in remarks if re.search(r"\t[\d :/.-]+$", note)}
    return usual | data | (kinds if is_varied else set())


def _is_image(note: str) -> bool:
    """Check for an emoji of a thing. Unicode's name tells a cross or a circle from one."""
    return _symbols(note) == [note] and not _SIGN_NAME.search(unicodedata.name(note, ""))


def says_sold_out(text: str) -> bool:
    return _SOLD_OUT_WORD.search(text) is not None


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


def _read_line(number: int, text: str, currency: str) -> ProposedRow:
    if len(text) > _MAX_LINE_LENGTH:
        return _unread(number, text)

    plain = _BULLET.sub("", _plain(text))
    priced = f"({_price_pattern(currency)}){_UNIT}"
    matches = [re.search(rf"{priced}[ .,;!|)\]]*$", plain, re.IGNORECASE)]
    matches += re.finditer(priced, plain, re.IGNORECASE)

    sign = re.compile(rf"(?i)(?<![a-z])(?:{currency_pattern(currency)})(?![a-z])")
    has_one_sign = len(sign.findall(plain)) == 1
    for match in () if _PHONE_END.search(plain) else filter(None, matches):
        before = plain[: match.start()]
        after = plain[match.end() :].strip(_EDGES + "!)]")
        price, unit = match.groups("")
        name = before.rstrip(_EDGES).lstrip("| ")
        start = _without_count(before) if price[0].isalpha() else before
        amounts = _prices_in(start, currency)
        # a smaller amount with the currency may be a fee: "Bolu 35rb ongkir Rp5.000"
        is_largest = (find_amount(price, currency) or 0) > max(amounts, default=0)
        is_clear = not amounts or (has_one_sign and sign.search(price) and is_largest)
        is_named = any(map(str.isalpha, name)) or looks_like_code(name)
        has_later_amount = _has_price(f"{unit} {after}", currency) or re.match(r"\W*\d", after)
        if has_later_amount or not (
            is_clear and is_named and _is_whole_price(price, start, currency)
        ):
            continue

        signs = _stray_signs(text)
        name = name.lstrip("".join(signs) + " ")
        notes = tuple(filter(None, (_note_in(name), after, *signs)))
        name, unit = _with_unit(name, unit)
        return ProposedRow(line=number, text=text, name=name, price=price, unit=unit, notes=notes)
    return _unread(number, text)


def _with_unit(name: str, unit: str) -> tuple[str, str]:
    """Return a line's name and unit. A size, as in "/250 gr", is part of the name."""
    unit = re.sub(r"^1 ?(?=[A-Za-z])", "", unit)
    return (f"{name} {unit}", "") if unit[:1].isdigit() else (name, unit)


def _with_bare_prices(lines: list[ProposedRow]) -> list[ProposedRow]:
    """Read "bayam 5" as a name and a price, if most of a rupiah list is written so."""
    bare = {}
    for line in lines:
        start = _UP_TO_BARE_PRICE.match(line.text[:_MAX_LINE_LENGTH])
        if start and not line.price and not _HEADING.fullmatch(line.text):
            scaled = f"{start[0]}rb{line.text[start.end() :]}"
            read = _read_line(line.line, scaled, "IDR")
            if read.price:
                bare[line] = replace(read, text=line.text, price=read.price.removesuffix("rb"))
    is_usual = len(bare) > sum(bool(line.price) for line in lines)
    return [bare.get(line, line) for line in lines] if is_usual else lines


def _unread(number: int, text: str) -> ProposedRow:
    plain = _plain(text[:_MAX_LINE_LENGTH].replace("~", " "))
    return ProposedRow(line=number, text=text, name=_BULLET.sub("", plain))


def _note_in(name: str) -> str:
    """Find a remark in a name. "Roti kosong" may be a dish, so all of that name is the note."""
    if brackets := _IN_BRACKETS.search(name):
        return brackets[1].strip()
    return name if says_sold_out(name) else ""


def _stray_signs(text: str) -> list[str]:
    """List the signs at a line's ends that are no bullet, emphasis or punctuation."""
    line = _BULLET.sub("", text)
    first = [sign for sign in line[:1] if unicodedata.category(sign) == "Sm" and sign not in "|~"]
    unpaired = ["*"] * (line.count("*") % 2)
    return [*first, *unpaired, *re.findall(r"\([-?!]+\)$", line)]


def _symbols(text: str) -> list[str]:
    """List a text's emoji and similar signs, apart from the plain shapes that are bullets."""
    signs = dict.fromkeys(unicodedata.normalize("NFKC", text[:_MAX_LINE_LENGTH]))
    symbols = (sign for sign in signs if unicodedata.category(sign) == "So" and sign not in "©®°")
    return [sign for sign in symbols if not "■" <= sign <= "◿"]


def _without_count(text: str) -> str:
    """Beside "Rp", a first number without it is a count: "1000 Diamond"."""
    return re.sub(r"^\d+ (?=[A-Za-z])", "", text)


def _is_whole_price(price: str, before: str, currency: str) -> bool:
    """Check that a number is a price, and not the end of a range or a sum."""
    is_grouped = re.fullmatch(r"[1-9]\d{0,2}(?:[.,]\d{3}){1,2}", price)
    if not (is_grouped or looks_like_money(price, currency)):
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
    return bool(_prices_in(text, currency))


def _prices_in(text: str, currency: str) -> list[Decimal]:
    """List the prices in a text. The numbers of "600" and "1500 ml" are sizes."""
    pattern = (
        rf"(?!\d{{1,3}}(?: ?$| [^rkj])|\d+ (?:m[lg]?|gr?|gram|cc)\b){_price_pattern(currency)}"
    )
    found = re.findall(pattern, text, re.IGNORECASE)
    prices = (price for price in found if looks_like_money(price, currency))
    return list(filter(None, (find_amount(price, currency) for price in prices)))


def _without_summary(lines: list[ProposedRow]) -> list[ProposedRow]:
    """Leave a section unread if several lines count other ones, as "Pasta (3 items) 45K" does."""
    sections: list[list[ProposedRow]] = []
    for line in lines:
        if not sections or (not line.price and _HEADING.fullmatch(line.text)):
            sections.append([])
        sections[-1].append(line)
    titles = {_title(section[0]).casefold() for section in sections}

    result: list[ProposedRow] = []
    for section in sections:
        is_summary = len(set(map(_counted_name, section)) & titles) > 1
        result += [_unread(line.line, line.text) for line in section] if is_summary else section
    return result


def _counted_name(line: ProposedRow) -> str | None:
    """Return "pasta" for "Pasta (3 items)". A size, as in "Dimsum (4 pcs)", is no such count."""
    match = _WITH_COUNT.fullmatch(line.name.casefold()) if line.price else None
    return match[1] if match and not is_piece(match[2]) and not is_measure(match[2]) else None


def _title(line: ProposedRow) -> str:
    return _plain(line.text[:_MAX_LINE_LENGTH]).strip(_EDGES + "]")


def _is_heading(line: ProposedRow, below: ProposedRow, currency: str, starts_block: bool) -> bool:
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

    stands_out = plain.isupper() and not (below.price and below.name.isupper())
    is_short = len(plain.split()) <= _MAX_HEADING_WORDS
    return is_short and (starts_block or stands_out)


def _plain(text: str) -> str:
    """Drop a chat's emphasis, struck-out words and emoji."""
    text = re.sub("\\d\ufe0f?\u20e3|[*_`\ufe0f]", " ", _STRUCK_OUT.sub(" ", text))
    text = unicodedata.normalize("NFKC", re.sub("(?=[¼-¾])", " ", text)).replace("\u2044", "/")
    kept = (sign for sign in text if unicodedata.category(sign) not in ("So", "Sk", "Cf"))
    return " ".join("".join(kept).split())
