"""Supported languages and currencies."""

from enum import StrEnum
from functools import lru_cache

from babel.numbers import is_currency

from shared.kernel.errors import Detail, Invalid


class UnknownLanguage(Invalid):
    code = "unknown_language"
    message = "Unsupported language. Use id or en."


class Language(StrEnum):
    INDONESIAN = "id"
    ENGLISH = "en"

    @classmethod
    def of(cls, text: str) -> Language:
        """Parse ``id`` or ``en``, ignoring case. Raises `UnknownLanguage`."""
        try:
            return cls(text.strip().lower())
        except ValueError as error:
            raise UnknownLanguage from error


class UnknownCurrency(Invalid):
    code = "unknown_currency"
    message = "Unknown currency. Use an ISO 4217 code such as IDR."


_CURRENCIES_BY_DIGITS = {
    0: """
        ADP AFN ALL BIF BYR CLP DJF ESP GNF IDR IQD IRR ISK ITL JPY KMF KPW KRW LAK LBP LUF MGA MGF
        MMK MRO PYG RSD RWF SLL SOS STD SYP TMM TRL UGX UYI VND VUV XAF XOF XPF YER ZMK ZWD
    """,
    3: "BHD JOD KWD LYD OMR TND",
    4: "CLF UYW",
}
"""The currencies without two decimals. Never change one: stored amounts have this scale.

Babel's figures change between its releases. ISO 4217 gives the rupiah two decimals, but payment
providers use whole rupiah.
"""
_DIGITS = {
    code: digits for digits, codes in _CURRENCIES_BY_DIGITS.items() for code in codes.split()
}


@lru_cache(maxsize=256)
def currency(code: str) -> str:
    """Validate and upper-case a currency code such as ``IDR``. Raises `UnknownCurrency`."""
    if len(code) != 3 or not code.isascii() or not is_currency(code.upper()):
        raise UnknownCurrency(
            Detail("%(code)s is not an ISO 4217 currency code", code=repr(code[:10]))
        )
    return code.upper()


def minor_digits(code: str) -> int:
    """Return the currency's number of decimal places."""
    return _DIGITS.get(code, 2)
