"""The header of a PDF's table, which tells a row's figures from the numbers in its text."""

import re
from dataclasses import dataclass
from math import inf
from typing import Final

from commerce_agent.application.services.imports.statements.amounts import read_direction
from commerce_agent.application.services.imports.statements.pdf.rows import (
    PrintedFigure,
    Row,
    Word,
    mark_before,
    trailing_figures,
)

_DATE: Final = re.compile(r"(?:\S+ ){0,2}(?:tanggal|tgl|date|waktu)\b", re.IGNORECASE)
_AMOUNT: Final = re.compile(r"(?:mutasi|nominal|jumlah|amount)\b", re.IGNORECASE)
_BALANCE: Final = re.compile(r"(?:saldo|balance)\b", re.IGNORECASE)
_OUT: Final = re.compile(
    r"(?:deb[ie]t|keluar|pengeluaran|out|outgoing|withdrawal)s?\b", re.IGNORECASE
)
_IN: Final = re.compile(r"(?:[ck]redit|masuk|pemasukan|in|incoming|deposit)s?\b", re.IGNORECASE)
_OVERHANG: Final = 20
"""The points by which a short figure may end before its column's title begins."""


@dataclass(frozen=True, slots=True)
class Money:
    """The figures of one movement."""

    amount: PrintedFigure
    balance: PrintedFigure | None
    column_sign: int | None
    """The sign that the table's columns suggest."""
    left: float
    """The position at which the row's text ends."""


@dataclass(frozen=True, slots=True)
class Columns:
    """The columns that a header names. The defaults stand for a table without one."""

    money_left: float | None = None
    """The start of the figures, if the titles stand above their columns."""
    sides: tuple[tuple[Word, int], ...] = ()
    """The titles for money out and in, from left to right, with their signs."""
    has_balance: bool = True
    money_right: float = inf
    """The start of a text column that follows the figures."""

    @property
    def is_aligned(self) -> bool:
        return self.money_left is not None

    def is_after_money(self, word: Word) -> bool:
        return word.right > self.money_right

    def read_money(self, row: Row) -> Money | None:
        """Read a row's amount and balance. ``None`` if it has no figures."""
        figures = self._figures(row)
        if not figures:
            return None
        balance = figures.pop() if self.has_balance and len(figures) > 1 else None
        is_pair = len(figures) > 1 and any(figure.is_zero for figure in figures[-2:])
        cells = figures[-2:] if is_pair else figures[-1:]
        amount = cells[0] if cells[-1].is_zero else cells[-1]

        if not (self.sides or amount.sign) and (mark := mark_before(amount, row)):
            return Money(amount, balance, read_direction(mark.text), mark.left)
        sign = None
        if self.sides and is_pair:
            _, sign = self.sides[cells.index(amount)]
        elif self.sides and self.is_aligned:
            _, sign = min(self.sides, key=lambda side: _distance(side[0], amount.words[-1]))
        return Money(amount, balance, sign, cells[0].words[0].left)

    def _figures(self, row: Row) -> list[PrintedFigure]:
        # beside columns for out and in, a dash on its own is the empty one
        max_gap = 0 if self.sides and not self.is_aligned else row.height
        words = [word for word in row.words if not self.is_after_money(word)]
        figures = trailing_figures(words, max_gap=max_gap)
        if self.money_left is not None:
            if len(figures) == 1 and figures[0].is_bare and not row.is_apart(words[-1]):
                return []  # such as a page's number
            return [figure for figure in figures if figure.words[-1].right > self.money_left]

        has_decimals = bool(figures and re.search(r"[.,]\d\d$", figures[-1].number))
        for index, figure in reversed(list(enumerate(figures))):
            may_be_money = len(figure.number) <= 3 and len(figures) > 1 and not has_decimals
            if figure.is_bare and not (may_be_money or figure.is_zero):
                return figures[index + 1 :]
        return figures


def read_header(row: Row) -> Columns | None:
    """Read a row of titles. ``None`` if the row is something else."""
    if not _DATE.match(row.text) or re.search(r"[\d:]", row.text):
        return None
    amount = _title(row, _AMOUNT)
    balance = _title(row, _BALANCE)
    money_out = _title(row, _OUT)
    money_in = _title(row, _IN)
    sides = [(money_out, -1), (money_in, 1)] if money_out and money_in else []
    sides.sort(key=lambda side: side[0].left)
    first = sides[0][0] if sides else amount
    is_aligned = sum(map(row.is_apart, row.words[1:])) > 1
    if first is None or not (is_aligned or balance or sides):
        return None
    if not is_aligned:
        return Columns(None, tuple(sides), bool(balance))
    last = max(title.left for title in (amount, balance, money_out, money_in) if title)
    following = (word.left for word in row.words if word.left > last and row.is_apart(word))
    money_right = next(following, inf) if balance else inf
    return Columns(first.left - _OVERHANG, tuple(sides), bool(balance), money_right)


def _title(row: Row, pattern: re.Pattern[str]) -> Word | None:
    return next((word for word in reversed(row.words) if pattern.match(word.text)), None)


def _distance(title: Word, word: Word) -> float:
    return abs(title.left + title.right - word.left - word.right)
