"""A printed row of a PDF: its words, the date at its start and the figures at its end."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import time
from typing import Final

from commerce_agent.application.services.imports.statements.amounts import read_direction
from commerce_agent.application.services.imports.statements.dates import (
    is_pending,
    read_date,
    read_time,
)

FORMATTED: Final = r"[1-9]\d{0,2}(?:[.,]\d{3})+(?:[.,]\d\d)?|\d*[.,]\d\d"
"""A number with thousands or decimals, which a reference or a branch's code does not have."""
CURRENCY: Final = r"Rp\.?|IDR|RM|[A-Z]{0,2}[$€£₱]"
_MARK: Final = r"(?i:cr|db|dr|kr|debit|debet|kredit|credit)\.?|[CKD]"
_FIGURE: Final = re.compile(
    rf"(?P<before>[-+(])? ?(?:{CURRENCY})? ?(?P<inside>[-+])?(?P<number>{FORMATTED}|0|[1-9]\d*)"
    rf"(?:,-|\))?(?P<after>-| ?(?:{_MARK}))?"
)
_MAX_FIGURE_WORDS: Final = 4
_MAX_DATE_WORDS: Final = 4


@dataclass(frozen=True, slots=True)
class Word:
    """A word, and its edges in points from the left of the page."""

    text: str
    left: float
    right: float


@dataclass(frozen=True, slots=True, kw_only=True)
class Row:
    """The words at one height of a page, from left to right."""

    number: int
    """Counts through all pages, from 1."""
    page: int
    top: float
    height: float
    words: Sequence[Word]

    @property
    def text(self) -> str:
        return text_of(self.words)

    def is_apart(self, word: Word) -> bool:
        """Check whether a word begins a cell: more than a space lies before it."""
        index = self.words.index(word)
        return index == 0 or word.left - self.words[index - 1].right > self.height


@dataclass(frozen=True, slots=True)
class PrintedFigure:
    """An amount or a balance."""

    number: str
    sign: int | None
    """``None`` unless a plus, a minus or a mark such as ``DB`` is printed with it."""
    words: Sequence[Word]

    @property
    def is_zero(self) -> bool:
        return not self.number.strip("0.,")

    @property
    def is_bare(self) -> bool:
        """Whether it is only digits, and so may be part of a text."""
        return text_of(self.words).isdecimal()

    @property
    def cell(self) -> str:
        return f"-{self.number}" if self.sign == -1 else self.number


def text_of(words: Sequence[Word]) -> str:
    return " ".join(word.text for word in words)


def split_date(words: Sequence[Word]) -> tuple[Word | None, Sequence[Word]]:
    """Take a date from the start of a row, where it may follow the row's number."""
    starts = (0, 1) if words and re.fullmatch(r"\d{1,5}\.?", words[0].text) else (0,)
    for start in starts:
        for end in range(min(start + _MAX_DATE_WORDS, len(words)), start, -1):
            if _is_date(words[start:end]):
                text = text_of(words[start:end]).rstrip(",")
                return Word(text, words[start].left, words[end - 1].right), words[end:]
    return None, words


def _is_date(words: Sequence[Word]) -> bool:
    text = text_of(words).rstrip(",")
    if re.fullmatch(r"\d+(?:\.\d+)?", text):  # only a workbook counts days
        return False
    written = read_date(text)
    if written is None:
        return is_pending(text)
    # in "25 OCT 69 1.000.127", the words after the month are neither a year nor a time
    last = words[-1]
    if len(words) > 1 and re.fullmatch(r"\d\d", last.text):
        return last.text.startswith("2") and last.left - words[-2].right < last.right - last.left
    return not re.search(r"(?<![a-zA-Z],) \d\d?[:.]\d\d", text)


def split_time(words: Sequence[Word]) -> tuple[time | None, Sequence[Word]]:
    """Take a time, with its zone, from the start of some words."""
    for end in (2, 1):
        if time_of_day := read_time(text_of(words[:end])):
            return time_of_day, words[end:]
    return None, words


def trailing_figures(words: Sequence[Word], *, max_gap: float) -> list[PrintedFigure]:
    """Read the figures at the end of a row. A dash further than ``max_gap`` from one is a zero."""
    figures: list[PrintedFigure] = []
    while words and (figure := _last_figure(words, max_gap)):
        figures.insert(0, figure)
        words = words[: -len(figure.words)]
    return figures


def mark_before(figure: PrintedFigure, row: Row) -> Word | None:
    """Find a ``Cr.`` or ``Db.`` that has a column of its own, between the text and the amount."""
    before = row.words[: row.words.index(figure.words[0])]
    if not before or not re.fullmatch(_MARK, before[-1].text):
        return None
    return before[-1] if row.is_apart(before[-1]) or before[-1].text.endswith(".") else None


def _last_figure(words: Sequence[Word], max_gap: float) -> PrintedFigure | None:
    if words[-1].text == "-":
        return PrintedFigure("0", None, words[-1:])
    for count in range(min(_MAX_FIGURE_WORDS, len(words)), 0, -1):
        part = words[-count:]
        match = _FIGURE.fullmatch(text_of(part))
        if match is None or (part[0].text == "-" and part[1].left - part[0].right > max_gap):
            continue
        mark = match["before"] or match["inside"] or match["after"] or ""
        return PrintedFigure(match["number"], read_direction(mark.strip().replace("(", "-")), part)
    return None
