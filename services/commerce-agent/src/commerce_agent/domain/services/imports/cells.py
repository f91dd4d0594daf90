"""Parsers for spreadsheet cells, in the formats that people and Excel produce."""

import re
import unicodedata
from decimal import Context, Decimal
from typing import Final, TypeAlias

from commerce_agent.domain.value_objects.currency import minor_digits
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
_SCALED: Final = re.compile(rf"(.*\d) ?({'|'.join(_SCALES)})", re.IGNORECASE)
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


def read_money(cell: Cell, currency: str, decimal_sign: str = "") -> Money:
    """Read an amount such as ``Rp 50.000``, ``50,000``, ``1.234,50``, ``50000.0`` or ``15rb``.

    Without a ``decimal_sign``, one separator before three digits groups thousands.

    Raises:
        BadCell: it is not an amount, is in another currency, or has too many decimals.
    """
    amount = _number(cell, currency, decimal_sign).scaleb(minor_digits(currency))
    if amount != amount.to_integral_value():
        raise BadCell(
            Detail(
                "%(text)s has a fraction that %(currency)s does not have",
                text=repr(read_text(cell)[:40]),
                currency=currency,
            )
        )
    return Money(int(amount), currency)


def read_count(cell: Cell, decimal_sign: str = "") -> int:
    """Read a whole number such as ``12``, ``12.0`` or ``1.000``. Raises `BadCell`."""
    number = _number(cell, "", decimal_sign)
    if number != number.to_integral_value():
        raise BadCell(Detail("%(text)s is not a whole number", text=repr(read_text(cell)[:40])))
    return int(number)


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
    names = f"{_CURRENCY_SIGNS.get(currency, currency)}|{currency}"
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


def _number(cell: Cell, currency: str, decimal_sign: str) -> Decimal:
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
        raise BadCell(
            Detail(
                "%(text)s is not a number%(advice)s",
                text=repr(text[:40]),
                advice=_advice(bare, currency),
            )
        )
    if decimal_sign and decimal_sign not in values:
        name = "point" if decimal_sign == "." else "comma"
        raise BadCell(
            Detail("%(text)s is not written with a decimal %(name)s", text=repr(text), name=name)
        )
    low, high = min(values.values()), max(values.values())
    if not scaled:
        return EXCEL_PRECISION.plus(values.get(decimal_sign, high))
    scale = _SCALES[scaled[2].lower()]
    if low != high and scale == 1000 and not decimal_sign:
        raise BadCell(
            Detail(
                "%(text)s can mean %(low)s or %(high)s: write it out",
                text=repr(text),
                low=f"{low * scale:.0f}",
                high=f"{high * scale:.0f}",
            )
        )
    return values.get(decimal_sign, low) * scale


def _advice(bare: str, currency: str) -> str:
    if _SHORTENED.fullmatch(bare):
        return ": Excel has shortened it, and digits may be lost"
    if currency and re.search(r"[$€£¥₱฿₹]|\b(?:[A-Z]{3}\b|RM|Rp)", bare) and re.search(r"\d", bare):
        return f" in the shop's currency, {currency}"
    return ""
