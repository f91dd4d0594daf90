"""The signed amounts of a statement: ``112,037.00 CR``, ``-2.500,00``, ``(2500)`` or ``.00``."""

import re
import unicodedata
from collections.abc import Iterable
from decimal import Decimal
from typing import Final

from commerce_agent.domain.services.imports.cells import (
    BadCell,
    Cell,
    bare_number,
    possible_values,
)
from commerce_agent.domain.services.imports.number_format import NumberColumn, NumberFormat
from commerce_agent.domain.value_objects.tenants.locale import minor_digits
from shared.kernel.errors import Detail

_SIGNS: Final = {
    **dict.fromkeys(("cr", "c", "k", "kr", "credit", "kredit", "masuk", "in", "+"), 1),
    **dict.fromkeys(("db", "d", "dr", "debit", "debet", "keluar", "out", "-"), -1),
    **dict.fromkeys(("pemasukan", "penerimaan", "income", "incoming", "inflow"), 1),
    **dict.fromkeys(("pengeluaran", "expense", "outgoing", "outflow"), -1),
}
_NOUN: Final = re.compile(r"\b(?:uang|dana|kas|saldo|mutasi|transaksi|transfer|money|cash)\b")
_MARKED: Final = re.compile(r"(.*?) ?(cr|db|dr|(?<=[\d ])[ckd]|(?<=\d)-)\.?", re.IGNORECASE)
_SCIENTIFIC: Final = re.compile(r"\d[.,](\d+)E\+(\d\d?)", re.IGNORECASE)
_MAX_AMOUNT: Final = 10**13
_FLOAT_NOISE: Final = Decimal("0.0001")


def read_direction(cell: Cell | None) -> int | None:
    """Read a mark such as ``CR`` or ``Uang Keluar`` as 1 or -1. ``None`` if the cell is none."""
    text = unicodedata.normalize("NFKC", str(cell)).lower().replace("_", " ")
    return _SIGNS.get(_NOUN.sub("", text).strip().removesuffix("."))


def is_negative(cell: Cell | None, currency: str) -> bool:
    return cell is not None and _split(cell, currency)[0] < 0


def is_marked(cell: Cell | None, currency: str) -> bool:
    """Check for an amount that names its direction, as ``+2.500`` and ``2,500.00 CR`` do."""
    text = bare_number(str(cell), currency)
    return text.startswith("+") or _MARKED.fullmatch(text) is not None


def has_sign(cell: Cell | None, currency: str) -> bool:
    return is_negative(cell, currency) or is_marked(cell, currency)


def is_amount(cell: Cell | None, currency: str) -> bool:
    return cell is not None and bool(possible_values(_split(cell, currency)[1]))


class AmountReader:
    """Reads all the amounts of one file in the same number format."""

    def __init__(
        self, cells: Iterable[Cell], currency: str, number_format: NumberFormat | None
    ) -> None:
        self._currency = currency
        self._chosen_sign = number_format.sign if number_format else ""
        # the rupiah has no minor unit in this platform, but banks count sen
        self._smallest = Decimal(1).scaleb(-max(minor_digits(currency), 2))
        self._evidence = NumberColumn(currency)
        for cell in cells:
            if isinstance(cell, str):
                self._evidence.observe(_split(cell, currency)[1])

    def read(self, cell: Cell) -> Decimal:
        """Read an amount with its sign. Raises `BadCell`."""
        value = cell if isinstance(cell, Decimal) else self._read_text(cell)
        if value is not None and abs(value) < _MAX_AMOUNT:
            amount = value.quantize(self._smallest)
            if abs(amount - value) < _FLOAT_NOISE:
                return amount
        raise BadCell(Detail("%(text)s is not an amount", text=repr(str(cell)[:40])))

    def _read_text(self, cell: Cell) -> Decimal | None:
        sign, number = _split(cell, self._currency)
        values = possible_values(number)
        decimal_sign = self._chosen_sign or self._evidence.decimal_sign(number)
        value = values.get(decimal_sign) if decimal_sign else max(values.values(), default=None)
        return None if value is None else sign * value


def _split(cell: Cell, currency: str) -> tuple[int, str]:
    """Separate an amount's sign from its digits and separators."""
    text = bare_number(str(cell), currency)
    sign = 1
    if marked := _MARKED.fullmatch(text):
        text = marked[1]
        sign = _SIGNS[marked[2].lower()]
    if text.startswith("-") or (text.startswith("(") and text.endswith(")")):
        sign = -1
    number = bare_number(text.strip("+-() "), currency)
    # 2.82045E+06 has lost a digit, and stays unreadable
    if (short := _SCIENTIFIC.fullmatch(number)) and len(short[1]) >= int(short[2]):
        return sign, f"{Decimal(number.replace(',', '.')):.2f}"
    return sign, f"0{number}" if number.startswith((".", ",")) else number
