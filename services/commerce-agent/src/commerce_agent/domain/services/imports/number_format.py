"""Infer the decimal sign of a column, which decides whether ``24.000`` is 24 or 24000."""

import re
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Final

from commerce_agent.domain.services.imports.cells import BadCell, Cell, bare_number, possible_values
from commerce_agent.domain.value_objects.tenants.locale import minor_digits
from shared.kernel.errors import Detail

MIN_RUPIAH_PRICE: Final = 100
"""The smallest coin in use. A lower price has probably lost its thousands."""
_OTHER: Final = {".": ",", ",": "."}
_AMBIGUOUS: Final = re.compile(r"[1-9]\d{0,2}([.,])\d{3}")


class NumberFormat(StrEnum):
    """How a file writes numbers: `decimal_point` is 1,234.50 and `decimal_comma` is 1.234,50."""

    DECIMAL_POINT = "decimal_point"
    DECIMAL_COMMA = "decimal_comma"

    @property
    def sign(self) -> str:
        return "." if self is NumberFormat.DECIMAL_POINT else ","


class AmbiguousNumber(BadCell):
    """The column does not show whether this separator groups thousands or starts decimals."""

    code = "ambiguous_number"
    message = "The column does not show whether this separator groups thousands or starts decimals."


@dataclass(slots=True)
class NumberColumn:
    """Evidence about one column's format: prices in ``currency`` or, without one, quantities.

    Pass every cell to `observe` first, then ask `decimal_sign` for each.
    """

    currency: str = ""
    _decimal: set[str] = field(default_factory=set)
    """Signs seen as the decimal sign, as in ``12.50``."""
    _three_decimals: set[str] = field(default_factory=set)
    """Signs seen before exactly three decimals, as in ``0.000`` and ``1500.000``."""
    _grouping: set[str] = field(default_factory=set)
    """Signs seen between thousands, as in ``1.250.000``."""
    _undecided: set[str] = field(default_factory=set)
    """Signs seen in values that have two readings."""
    _small_integers: int = 0
    """Values from 1 to 999 without decimals. Some tills write a plain 0 among ``24.000``."""
    _has_ungrouped: bool = False
    """A value of 1000 or more has no separator."""
    _round_thousands: int = 0
    """Values such as ``24.000``, which three decimals of a whole quantity look like."""

    def observe(self, cell: Cell) -> None:
        """Record what this cell shows about the format."""
        if not isinstance(cell, str):
            self._small_integers += 1
            return
        number = bare_number(cell, self.currency).removeprefix("-")
        values = possible_values(number)
        if match := _AMBIGUOUS.fullmatch(number):
            sign = match[1]
            self._round_thousands += number.endswith("000")
            too_cheap = self.currency == "IDR" and values[sign] < MIN_RUPIAH_PRICE
            (self._grouping if too_cheap else self._undecided).add(sign)
        elif len(values) == 1:
            (sign,) = values
            if sign in number:
                self._decimal.add(sign)
            if number[-4:-3] == sign:
                self._three_decimals.add(sign)
            if _OTHER[sign] in number:
                self._grouping.add(_OTHER[sign])
        elif number.isdecimal():
            self._small_integers += 0 < int(number) < 1000
            self._has_ungrouped |= int(number) >= 1000

    @property
    def usual_sign(self) -> str:
        """The decimal sign that the column as a whole implies; empty if it implies none or both."""
        signs = self._decimal | {_OTHER[sign] for sign in self._grouping}
        signs |= {self._infer(sign, "") for sign in self._undecided}
        return signs.pop() if len(signs) == 1 else ""

    def decimal_sign(self, cell: Cell, *, hint: str = "") -> str:
        """The decimal sign to read ``cell`` with; empty if the cell has only one reading.

        ``hint`` is the decimal sign of the rest of the file, for a column without evidence.

        Raises:
            AmbiguousNumber: the cell has two readings and the column supports neither or both.
        """
        number = bare_number(cell, self.currency) if isinstance(cell, str) else ""
        match = _AMBIGUOUS.fullmatch(number)
        if match is None:
            return ""
        if sign := self._infer(match[1], hint):
            return sign
        low, high = sorted(possible_values(number).values())
        detail = Detail(
            "%(cell)s can mean %(low)s or %(high)s: write it without separators, or set the"
            " number format to decimal_point or decimal_comma",
            cell=repr(cell),
            low=f"{low.normalize():f}",
            high=high,
        )
        raise AmbiguousNumber(detail)

    def _infer(self, sign: str, hint: str) -> str:
        """The decimal sign of values such as ``24.000``, whose only separator is ``sign``."""
        other = _OTHER[sign]
        if sign in self._three_decimals:
            return "" if sign in self._grouping else sign
        if self.currency and not minor_digits(self.currency):
            return other
        groups = sign in self._grouping or other in self._decimal
        separates = sign in self._decimal or other in self._grouping
        if groups != separates and (groups or self.currency):
            return other if groups else sign
        if separates:
            return ""
        if self.currency:
            # 1,250 dollars are thousands and 1.250 dinars have three decimals; the rest is open
            return "." if (sign == ",") == (minor_digits(self.currency) < 3) else hint
        # A program that writes three decimals writes them in every cell, unless a few were edited.
        is_typed = self._small_integers >= max(self._round_thousands, 1) and not self._has_ungrouped
        if is_typed:
            return "" if hint == sign else other
        return hint
