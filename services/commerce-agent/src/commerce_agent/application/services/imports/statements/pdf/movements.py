"""Group the rows of a PDF into movements of money. One may take several rows, or two pages."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import groupby, pairwise, takewhile
from typing import Final

from commerce_agent.application.services.imports.statements.dates import read_date
from commerce_agent.application.services.imports.statements.entries import Entry
from commerce_agent.application.services.imports.statements.pdf.columns import (
    Columns,
    Money,
    read_header,
)
from commerce_agent.application.services.imports.statements.pdf.rows import (
    Row,
    Word,
    split_date,
    split_time,
    text_of,
)
from commerce_agent.application.services.imports.statements.pdf.summary import BALANCE_LABEL

_TOTAL: Final = re.compile(r"(?:sub ?|grand )?(?:total|jumlah|mutasi)\b", re.IGNORECASE)
_DATE_INDENT: Final = 15
"""The points by which the dates of one column may differ in their start."""
_MAX_SPACING: Final = 2.2
"""The distance between two rows of one text, in heights of a row."""


@dataclass(slots=True)
class Movement:
    """The rows of one movement."""

    date: Word
    money: Money
    money_row: Row
    columns: Columns
    rows: list[Row]

    def to_entry(self) -> Entry:
        written = read_date(self.date.text)
        entry = Entry(self.money_row.number, {"date": self.date.text}, [], written, None)
        entry.cells["amount"] = self.money.amount.cell
        if self.money.balance:
            entry.cells["balance"] = self.money.balance.cell
        for row in self.rows:
            words = self._own_words(row)
            if words and not entry.time_of_day and self._may_be_time(words, row):
                entry.time_of_day, words = split_time(words)
            entry.texts.append(text_of(words))
        return entry

    def _may_be_time(self, words: Sequence[Word], row: Row) -> bool:
        """The bank's time is in the date's cell or in its own. A payer can write one too."""
        _, rest = split_time(words)
        has_own_cell = bool(rest) and row.is_apart(rest[0])
        return has_own_cell or words[0].left < self.date.right + row.height

    def _own_words(self, row: Row) -> Sequence[Word]:
        """Leave out a row's number, date and figures."""
        date, words = split_date(row.words)
        if date != self.date:
            is_numbered = row.words[0].text.isdecimal() and row.words[0].right < self.date.left
            words = row.words[1:] if is_numbered else row.words
        return [word for word in words if row is not self.money_row or self._is_text(word)]

    def _is_text(self, word: Word) -> bool:
        return word.left < self.money.left or self.columns.is_after_money(word)

    def may_hold(self, row: Row) -> bool:
        """Check whether a row can be more of this movement's text, or its time."""
        if not self.columns.is_aligned:
            return not (read_header(row) or BALANCE_LABEL.search(row.text))
        is_in_text = _is_beside(self.date, row) and self._is_text(row.words[0])
        return is_in_text and not self.columns.read_money(row)


def find_movements(rows: Sequence[Row]) -> list[Movement]:
    """Find the movements in the order of printing."""
    table = list(_table_rows(rows))
    # a text can begin with a date too, but further to the right
    found = list(_dated_figures(table, date_limit=float("inf")))
    starts = [each.date.left for each in found if not each.money.amount.is_bare]
    date_limit = min(starts, default=float("inf")) + _DATE_INDENT
    movements = list(_dated_figures(table, date_limit=date_limit))
    _add_texts(movements, rows)
    return movements


def _table_rows(rows: Sequence[Row]) -> Iterator[tuple[Row, Columns]]:
    """Yield the rows below each page's header. A page without one continues the last table."""
    columns = None if any(map(read_header, rows)) else Columns()
    for _, grouped in groupby(rows, key=lambda row: row.page):
        page = list(grouped)
        start = next((index for index, row in enumerate(page) if read_header(row)), 0)
        for row in page[start:]:
            header = read_header(row)
            if header and (header.is_aligned or not columns or not columns.is_aligned):
                columns = header
            elif columns:
                yield row, columns


def _dated_figures(
    table: Sequence[tuple[Row, Columns]], *, date_limit: float
) -> Iterator[Movement]:
    """Pair each row of figures with the date beside or above it."""
    date = None
    waiting: list[Row] = []
    for row, columns in table:
        own_date, rest = split_date(row.words)
        is_dated = own_date is not None and own_date.left < date_limit
        if is_dated:
            date = own_date
            waiting = []
        body = replace(row, words=rest) if is_dated else row
        money = columns.read_money(body)
        if date is None or _is_summary(body, money, is_dated=is_dated or bool(waiting)):
            waiting = []
            continue

        if is_dated or (waiting and waiting[-1].page == row.page):
            waiting.append(row)
        else:
            waiting = []
        if money is None:
            continue
        is_close = all(_are_close(above, below) for above, below in pairwise(waiting))
        if waiting and (is_dated or money.balance or (columns.is_aligned and is_close)):
            yield Movement(date, money, row, columns, waiting)
            waiting = []
        elif money.balance and columns.is_aligned and _continues_day(date, row):
            yield Movement(date, money, row, columns, [row])


def _is_summary(row: Row, money: Money | None, *, is_dated: bool) -> bool:
    if not is_dated:
        return bool(BALANCE_LABEL.search(row.text) or _TOTAL.match(row.text))
    if money is None or (money.balance and not money.amount.is_zero):
        return False
    _, words = split_time([word for word in row.words if word.left < money.left])
    return BALANCE_LABEL.fullmatch(text_of(words).strip(" :")) is not None


def _continues_day(date: Word, row: Row) -> bool:
    """Check for a movement in a table that prints each date once."""
    return _is_beside(date, row) and re.search(r"[^\W\d]{4}", row.text) is not None


def _is_beside(date: Word, row: Row) -> bool:
    """Check that a row has nothing but a time in the column of dates."""
    _, words = split_time(row.words)
    return not words or words[0].left > date.right


def _add_texts(movements: Sequence[Movement], rows: Sequence[Row]) -> None:
    """Share out the rows between the movements."""
    if not movements:
        return
    ends = [0, *(movement.money_row.number for movement in movements)]
    above = [_rows_above(each, rows, end) for each, end in zip(movements, ends, strict=False)]
    pages = [movement.money_row.page for movement in movements]
    # at the top of a later page, such rows may also be the rest of the previous movement
    if any(found and pages[index] == pages[max(index - 1, 0)] for index, found in enumerate(above)):
        for movement, found in zip(movements, above, strict=True):
            movement.rows[:0] = found

    for movement, following in pairwise(movements):
        start = following.rows[0]
        between = rows[movement.money_row.number : start.number - 1]
        _add_rows_below(movement, between)
        if start.page != movement.money_row.page:
            _add_rows_overleaf(movement, between)
    _add_rows_below(movements[-1], rows[ends[-1] :])


def _rows_above(movement: Movement, rows: Sequence[Row], previous_end: int) -> Sequence[Row]:
    """Find a text that is centred beside its date: it begins after the widest gap."""
    first = movement.rows[0].number - 1
    start = first
    widest = 0.0
    for index in range(first, max(previous_end - 1, 0), -1):
        upper = rows[index - 1]
        gap = abs(rows[index].top - upper.top)
        if gap > widest + 1:
            widest = gap
            start = index
        if not (_are_close(upper, rows[index]) and movement.may_hold(upper)):
            break
    return rows[start:first]


def _add_rows_below(movement: Movement, rows: Sequence[Row]) -> None:
    for row in rows:
        lefts = (word.left for own in movement.rows for word in own.words)
        is_flush = any(abs(left - row.words[0].left) < 1 for left in lefts)
        is_summary = BALANCE_LABEL.match(row.text) and not is_flush
        if is_summary or not (_are_close(movement.rows[-1], row) and movement.may_hold(row)):
            return
        movement.rows.append(row)


def _add_rows_overleaf(movement: Movement, between: Sequence[Row]) -> None:
    """Add the text between the next page's header and its first movement."""
    rest = list(takewhile(movement.may_hold, reversed(between)))
    if len(rest) < len(between) and read_header(between[-len(rest) - 1]):
        movement.rows += reversed(rest)


def _are_close(above: Row, below: Row) -> bool:
    return above.page == below.page and below.top - above.top <= _MAX_SPACING * above.height
