"""Parsers for spreadsheet cells, in the formats that people, Excel and web shops produce."""

import hashlib
import json
import re
import unicodedata
from decimal import Context, Decimal
from html.parser import HTMLParser
from typing import Any, Final, TypeAlias

from commerce_agent.domain.entities.catalogue.variant import MAX_WEIGHT_GRAMS
from commerce_agent.domain.value_objects.tenants.locale import minor_digits
from shared.kernel import limits
from shared.kernel.errors import Detail, Invalid
from shared.kernel.money import Money

Cell: TypeAlias = str | Decimal | bool
"""A cell's text or typed workbook value. Empty cells have no representation."""


class BadCell(Invalid):
    code = "bad_cell"
    message = "This cell cannot be read."


_NUMBER: Final = {
    ".": re.compile(r"(?:[1-9]\d{0,2}([,' ])\d{3}(?:\1\d{3})*|\d+)(?:\.\d+)?"),
    ",": re.compile(r"(?:[1-9]\d{0,2}([.' ])\d{3}(?:\1\d{3})*|\d+)(?:,\d+)?"),
}
"""Number patterns by decimal separator."""
_SCALES: Final = {"k": 1000, "rb": 1000, "ribu": 1000, "jt": 10**6, "juta": 10**6}
SCALE_PATTERN: Final = "|".join(_SCALES)
_SCALED: Final = re.compile(rf"(.*\d) ?({SCALE_PATTERN})", re.IGNORECASE)
_PIECE: Final = r"(?:pcs?|pieces?|units?|buah|bh|biji|porsi|botol|bungkus|pasang|lembar|ea)\.?$"
_PIECES: Final = re.compile(rf"(?<=\d) ?{_PIECE}", re.IGNORECASE)
_PER_PIECE: Final = re.compile(rf" ?(?:/|per) ?{_PIECE}", re.IGNORECASE)
_CURRENCY_SIGNS: Final = {
    "IDR": r"rp\.?|rupiah",
    "USD": r"us\$|\$",
    "SGD": r"s\$|\$",
    "AUD": r"a\$|\$",
    "MYR": "rm",
    "EUR": "€",
    "GBP": "£",
    "PHP": "₱",
    "THB": "฿",
    "INR": "₹",
    "JPY": "¥",
}
_MAX_NUMBER_LENGTH: Final = 60
EXCEL_PRECISION: Final = Context(prec=15)
"""Excel shows 15 digits; what lies beyond is floating-point noise, as in 16500.000000000004."""
_SHORTENED: Final = re.compile(r"\d([.,]\d+)?E\+\d+", re.IGNORECASE)
"""Scientific notation, to which Excel truncates long numbers that should have been text."""
_ERRORS: Final = frozenset(
    {"#N/A", "#REF!", "#VALUE!", "#DIV/0!", "#NAME?", "#NULL!", "#NUM!", "#SPILL!", "#CALC!"}
)
"""Excel's formula error values."""
_CODE: Final = re.compile(r"(?=.*\d)(?=.{4,64}$)(?:[A-Za-z0-9][\w./-]*|[A-Z0-9]+ [A-Z0-9./-]+)")
"""Matches "40530KV900", "90304-438-000" and "BK 014", but not "iPhone 13"."""
_NO_CODE: Final = re.compile(
    r"(?i)^(?:19|20)\d\d[/-]\d\d?[/-]\d|^\d\d?[/.-](?:\w{1,3}[/.-]\d{2,4}|20\d\d)$|^\d+\.\d+$"
    r"|^[\d.]{1,4} ?[a-z]+$|^[\d.]+ ?x ?\d|\.[a-z]{3,4}$"
)
"""Matches "2027-01-04", "4-Jan-27", "12/2027", "1.25", "250ml", "10x20" and "a1.jpg"."""
SOLD_OUT: Final = frozenset(
    {"habis", "stok habis", "kosong", "sold out", "out of stock", "out_of_stock"}
)
_YES: Final = frozenset({"yes", "y", "true", "1", "on", "active", "ya", "aktif", "benar"})
_NO: Final = frozenset({"no", "n", "false", "0", "off", "inactive", "tidak", "nonaktif", "salah"})


def read_text(cell: Cell) -> str:
    """Read a cell as text; a number loses the ``.0`` that spreadsheets add.

    Raises:
        BadCell: its formula has failed.
    """
    if isinstance(cell, Decimal):
        return f"{cell.normalize():f}"
    text = str(cell).strip()
    if text in _ERRORS:
        raise BadCell(Detail("the formula in this cell returns %(text)s", text=text))
    return text


def read_code(cell: Cell) -> str:
    """Read a SKU or phone number, in which every digit matters.

    Raises:
        BadCell: Excel converted it to scientific notation and lost digits.
    """
    text = read_text(cell)
    if _SHORTENED.fullmatch(text):
        raise BadCell(
            Detail("Excel has shortened this to %(text)s: format the column as text", text=text)
        )
    return text


def read_long_code(cell: Cell) -> str:
    """Read a code that may have leading zeros or more than 15 digits. Raises `BadCell`."""
    if isinstance(cell, Decimal) and cell >= 10**15:
        raise BadCell("Excel keeps only 15 digits of a number: format the column as text")
    # '0123 and ="0123" are how exports keep Excel from dropping zeros
    return re.sub(r"^'|^=\"(.*)\"$", r"\1", read_code(cell))


def read_money(
    cell: Cell, currency: str, decimal_sign: str = "", *, rounded: bool = False
) -> Money:
    """Read an amount such as ``Rp 50.000``, ``50,000``, ``1.234,50``, ``50000.0`` or ``15rb``.

    Without a ``decimal_sign``, one separator before three digits groups thousands.

    Raises:
        BadCell: it is not an amount, is in another currency, or has too many decimals
            and may not be ``rounded``.
    """
    amount = read_number(cell, currency, decimal_sign).scaleb(minor_digits(currency))
    if amount != amount.to_integral_value() and not rounded:
        detail = Detail(
            "%(text)s has a fraction that %(currency)s does not have",
            text=repr(read_text(cell)[:40]),
            currency=currency,
        )
        raise BadCell(detail)
    return Money(round(amount), currency)


def read_count(cell: Cell, decimal_sign: str = "") -> int:
    """Read a whole number such as ``12``, ``12.0`` or ``1.000``. Raises `BadCell`."""
    number = read_number(cell, "", decimal_sign)
    if number != number.to_integral_value():
        raise BadCell(Detail("%(text)s is not a whole number", text=repr(read_text(cell)[:40])))
    return int(number)


def read_quantity(cell: Cell) -> Decimal:
    """Read a quantity that the pipeline has written, which may have a fraction."""
    return read_number(cell, "", ".")


def read_keyword(cell: Cell) -> str:
    """Read a cell as normalized text for comparison with keywords."""
    return unicodedata.normalize("NFKC", read_text(cell)).lower().removesuffix(".")


def read_boolean(cell: Cell) -> bool:
    """Read a boolean cell, or yes or no in Indonesian or English. Raises `BadCell`."""
    if isinstance(cell, bool):
        return cell
    word = read_keyword(cell)
    if word not in _YES | _NO:
        raise BadCell(Detail("%(text)s is neither yes nor no", text=repr(word[:40])))
    return word in _YES


def read_json_object(cell: Cell) -> dict[str, Any] | None:
    """Read a JSON object; ``None`` if the cell holds anything else."""
    try:
        parsed = json.loads(read_text(cell))
    except ValueError, RecursionError:
        return None
    return parsed if isinstance(parsed, dict) else None


def currency_pattern(currency: str) -> str:
    """Return a regular expression for a currency's signs and code."""
    return f"{_CURRENCY_SIGNS.get(currency, currency)}|{currency}"


def bare_number(text: str, currency: str = "") -> str:
    """Strip the currency and the dash of ``Rp 50.000,-`` or, without a currency, a unit."""
    if text.isdecimal() and len(text) <= _MAX_NUMBER_LENGTH:
        return text
    plain = unicodedata.normalize("NFKC", text[:_MAX_NUMBER_LENGTH]).replace("\u2212", "-")
    plain = " ".join("".join(c for c in plain if unicodedata.category(c) != "Cf").split())
    plain = plain.removeprefix("'")
    if not currency:
        return _PIECES.sub("", plain)
    plain = _PER_PIECE.sub("", plain)
    names = currency_pattern(currency)
    inner = re.fullmatch(rf"(?:{names})? ?(.*?) ?(?:[.,]-+)? ?(?:{names})?", plain, re.IGNORECASE)
    return inner[1] if inner else plain


def possible_values(number: str) -> dict[str, Decimal]:
    """Return a number's values by decimal separator: ``1.500`` has two, ``1.5`` has one."""
    if number.isdecimal():
        return dict.fromkeys(_NUMBER, Decimal(number))
    return {
        sign: Decimal(re.sub(rf"[^\d{sign}]", "", number).replace(",", "."))
        for sign, pattern in _NUMBER.items()
        if pattern.fullmatch(number)
    }


def read_number(cell: Cell, currency: str, decimal_sign: str) -> Decimal:
    """Read an amount in major units or, without a currency, a quantity. Raises `BadCell`."""
    if isinstance(cell, Decimal):
        if cell < 0:
            raise BadCell("it must not be negative")
        return cell
    text = read_text(cell)
    bare = bare_number(text, currency)
    if bare.startswith("-") and possible_values(bare[1:].strip()):
        raise BadCell("it must not be negative")
    scaled = _SCALED.fullmatch(bare) if currency else None
    values = possible_values(scaled[1] if scaled else bare)
    if not values or len(text) > _MAX_NUMBER_LENGTH:
        detail = Detail(
            "%(text)s is not a number%(advice)s",
            text=repr(text[:40]),
            advice=_advice(bare, currency),
        )
        raise BadCell(detail)
    if decimal_sign and decimal_sign not in values:
        name = "point" if decimal_sign == "." else "comma"
        raise BadCell(
            Detail("%(text)s is not written with a decimal %(name)s", text=repr(text), name=name)
        )
    low = min(values.values())
    high = max(values.values())
    if not scaled:
        return EXCEL_PRECISION.plus(values.get(decimal_sign, high))
    scale = _SCALES[scaled[2].lower()]
    if low != high and scale == 1000 and not decimal_sign:
        detail = Detail(
            "%(text)s can mean %(low)s or %(high)s: write it out",
            text=repr(text),
            low=f"{low * scale:.0f}",
            high=f"{high * scale:.0f}",
        )
        raise BadCell(detail)
    return values.get(decimal_sign, low) * scale


def _advice(bare: str, currency: str) -> str:
    if _SHORTENED.fullmatch(bare):
        return ": Excel has shortened it, and digits may be lost"
    if currency and re.search(r"[$€£¥₱฿₹]|\b(?:[A-Z]{3}\b|RM|Rp)", bare) and re.search(r"\d", bare):
        return f" in the shop's currency, {currency}"
    return ""


_BLOCKS: Final = re.compile(r"p|div|br|hr|h[1-6]|ul|ol|li|tr|table|blockquote|section")
_INVISIBLE: Final = frozenset({"script", "style", "head", "template"})
_TAG: Final = re.compile(r"</?[a-zA-Z][^<>]*>")
_LESS_THAN: Final = re.compile(r'<(?![/!?]?[a-zA-Z](?:="[^">]*"|[^<>=]+|=){0,100}+>|!--)')
"""A sign that opens no tag, as in "S<M<L". The parser would drop the text after it."""


def html_to_text(html: str) -> str:
    """Drop the markup, keeping one line for each paragraph and list item."""
    parser = _TextParser()
    # Word pastes marked sections such as <![endif]>
    html = _LESS_THAN.sub("&lt;", html.replace("<![", "<!"))
    # line breaks are only white space in HTML, but many descriptions are plain text already
    parser.feed(" ".join(html.split()) if _TAG.search(html) else html.replace("<", "&lt;"))
    parser.close()
    lines = (" ".join(line.split()) for line in "".join(parser.parts).splitlines())
    return "\n".join(line for line in lines if line not in ("", "-"))


class _TextParser(HTMLParser):
    def __init__(self) -> None:
        super().__init__()
        self.parts: list[str] = []
        self._hidden = False

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self._hidden |= tag in _INVISIBLE
        if tag in ("td", "th"):
            self.parts.append(" ")
        elif _BLOCKS.fullmatch(tag):
            self.parts.append("\n- " if tag == "li" else "\n")

    def handle_endtag(self, tag: str) -> None:
        self._hidden &= tag not in _INVISIBLE
        if _BLOCKS.fullmatch(tag):
            self.parts.append("\n")

    def handle_data(self, data: str) -> None:
        if not self._hidden:
            self.parts.append(data)


_HASH_LENGTH: Final = 6
_SPACING: Final = re.compile(r"(?:\s+/\s+|[\s-])+")


def looks_like_code(text: str) -> bool:
    """Check for one word with a digit, or "BK 014", that is no date, size, amount or file."""
    return _CODE.fullmatch(text) is not None and not _NO_CODE.search(text)


def make_sku(product: str, variant: str = "") -> str:
    """Derive a stable SKU from names: ``ES-TEH``, or ``ES-TEH.JUMBO`` with a variant.

    Case and spacing do not matter. If anything else is lost, a hash keeps different names apart.
    """
    parts = [
        _SPACING.sub("-", unicodedata.normalize("NFKD", name).upper()).strip("-")
        for name in (product, variant)
        if name
    ]
    plain = [
        re.sub(r"[^A-Z0-9]+", "-", part.encode("ascii", "ignore").decode()).strip("-")
        for part in parts
    ]
    sku = ".".join(filter(None, plain))
    if plain == parts and all(plain) and len(sku) <= limits.SKU:
        return sku
    digest = hashlib.sha256("\n".join(parts).encode()).hexdigest()[:_HASH_LENGTH].upper()
    return f"{sku[: limits.SKU - _HASH_LENGTH - 1]}-{digest}".lstrip("-")


_GRAMS_PER_UNIT: Final = {
    **dict.fromkeys(("g", "gr", "gram", "grams"), Decimal(1)),
    **dict.fromkeys(("kg", "kilo", "kilogram"), Decimal(1000)),
    **dict.fromkeys(("lb", "lbs"), Decimal("453.592")),
    "oz": Decimal("28.3495"),
}
_WEIGHT: Final = re.compile(r"([\d.,' ]{0,19}\d) ?([a-z]*)")


def is_piece(word: str) -> bool:
    """Check for a word such as "pcs", which a count may end in."""
    return re.fullmatch(_PIECE, word, re.IGNORECASE) is not None


def grams_in(unit: str) -> Decimal | None:
    """Return the grams in a unit; ``None`` if it is no unit of weight."""
    return _GRAMS_PER_UNIT.get(unit.lower())


def read_grams(cell: Cell, header: str = "") -> int | None:
    """Read ``250``, ``250 g`` or ``1,5 kg`` as grams. ``None`` if it is no certain weight."""
    match = _WEIGHT.fullmatch(unicodedata.normalize("NFKC", str(cell)).strip().lower())
    values = possible_values(match[1]).values() if match else ()
    if match is None or not values:
        return None
    named = [each for each in re.findall("[a-z]+", header.lower()) if each in _GRAMS_PER_UNIT]
    unit = match[2] or (named[-1] if named else "")
    if unit and unit not in _GRAMS_PER_UNIT:
        return None
    scale = _GRAMS_PER_UNIT.get(unit, Decimal(1))
    value = max(values) if scale == 1 else min(values)  # 1.500 g, but 1.500 kg
    if not unit and value % 1:
        return None  # probably kilograms, but nothing says so
    grams = round(value * scale)
    return grams if grams <= MAX_WEIGHT_GRAMS else None
