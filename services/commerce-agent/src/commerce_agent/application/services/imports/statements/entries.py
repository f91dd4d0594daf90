"""Sort the rows of a statement into its entries and the rows around them."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import time
from typing import Final

from commerce_agent.application.services.imports.columns import Column, choose_columns
from commerce_agent.application.services.imports.header import Header
from commerce_agent.application.services.imports.options import ParseRequest
from commerce_agent.application.services.imports.report import Warnings
from commerce_agent.application.services.imports.statements.amounts import (
    has_sign,
    is_amount,
    is_negative,
)
from commerce_agent.application.services.imports.statements.dates import (
    WrittenDate,
    is_pending,
    read_date,
    read_time,
    read_time_column,
)
from commerce_agent.application.services.imports.statements.directions import (
    Directions,
    count_words,
    may_name_spending,
)
from commerce_agent.application.services.imports.statements.labels import (
    Label,
    Stated,
    find_stated,
    label_of,
)
from commerce_agent.application.services.imports.table import MAX_COLUMNS, Record, Table
from commerce_agent.domain.services.imports.cells import Cell

AMOUNT_FIELDS: Final = ("amount", "money_in", "money_out")
_TOTAL: Final = re.compile(r"(?:grand )?(?:total|jumlah)(?: mutasi| transaksi)? ?:?", re.IGNORECASE)
_UNSPLIT: Final = re.compile(r"(?=.*\d[-/]\d)(?:[^,;\t|]*[,;\t|]){4}")
"""A whole row in one cell, because it has another separator than the rest of the file."""
_TOTALS: Final = {"money_in": Label.TOTAL_IN, "money_out": Label.TOTAL_OUT}


@dataclass(slots=True)
class Entry:
    """The cells of one movement of money, which may take several rows."""

    row: int
    cells: dict[str, Cell]
    """The cells that are not empty, by field."""
    texts: list[str]
    written_date: WrittenDate | None
    time_of_day: time | None


@dataclass(frozen=True, slots=True)
class Contents:
    """A statement's content, independent of its file format."""

    entries: Sequence[Entry]
    stated: Sequence[Stated]
    has_directions: bool = False
    """A column says whether each amount came in or went out."""


class Entries:
    """A statement's table, read by the meaning of its columns."""

    def __init__(
        self, table: Table, header: Header, request: ParseRequest, warnings: Warnings
    ) -> None:
        currency = request.currency
        self._currency = currency
        self._directions = Directions(request.options.directions)
        records = list(table.records())
        columns = _with_one_text(header.columns)
        body = [
            _realigned(record, columns, currency)
            for record in records
            if record.number > header.last_row
        ]
        self.filled = {
            index
            for record in body
            for index, cell in enumerate(record.cells[:MAX_COLUMNS])
            if cell is not None
        }
        """The indexes of the columns that have content."""
        chosen = choose_columns(columns, self.filled, warnings)
        chosen.sort(key=lambda column: column.index)
        self.columns = _with_direction(chosen, body, currency, self._directions)
        self.fields = {column.field for column in self.columns}
        self.entries: list[Entry] = []
        self.stated = list(find_stated(each for each in records if each.number < header.row))
        self._read(body)
        rows = {entry.row for entry in self.entries}
        self._movements = [record for record in body if record.number in rows]

    def unknown_directions(self, column: Column) -> list[str]:
        """List the column's words that the caller must explain if it gives the directions."""
        return self._directions.unknown_words(
            _cell(record, column)
            for record, entry in zip(self._movements, self.entries, strict=True)
            if not is_negative(entry.cells.get("amount"), self._currency)
        )

    def type_cells(self) -> Iterator[Cell | None]:
        """Yield the cells whose words may give a direction."""
        columns = [column for column in self.columns if column.field in ("", "direction")]
        return (_cell(record, column) for column in columns for record in self._movements)

    def find_spending_column(self) -> Column | None:
        """Find an unread column that seems to name spending beside an amount without a sign."""
        amount = next((column for column in self.columns if column.field == "amount"), None)
        if amount is None or "direction" in self.fields:
            return None
        for column in self.columns:
            if not column.field and self.unknown_directions(column):
                cells = _beside_unsigned(column, amount, self._movements, self._currency)
                unknown = (cell for cell in cells if not self._directions.read(cell))
                if any(may_name_spending(cell, column.title) for cell in unknown):
                    return column
        return None

    def find_type_column(self) -> Column | None:
        """Find the unread column that most likely gives the directions in words of its own.

        Such a column has a word in most lines. Of several, one with a known mark is preferred, then
        one whose words differ, and then the leftmost.
        """
        likelihoods = {}
        for column in self.columns:
            cells = [_cell(record, column) for record in self._movements]
            words = 0 if column.field else count_words(cells)
            if words and self.unknown_directions(column):
                has_mark = any(map(self._directions.read, cells))
                likelihoods[column] = (has_mark, words > 1, -column.index)
        return max(likelihoods, key=likelihoods.__getitem__, default=None)

    def _read(self, body: Sequence[Record]) -> None:
        others: list[Record] = []
        last_row = None
        """The last row of the latest entry."""
        for record in body:
            entry = self._entry(record)
            follows_entry = last_row == record.number - 1
            if self._is_movement(entry, record, after=others[-1:]):
                self.entries.append(entry)
            elif follows_entry and self._continues(entry, record):
                _extend(self.entries[-1], entry)
            else:
                others.append(record)
                self.stated += _totals(entry, record)
                continue
            last_row = record.number
        self.stated += find_stated(others)

    def _entry(self, record: Record) -> Entry:
        cells = {}
        texts = []
        for column in self.columns:
            cell = _cell(record, column)
            if cell is None or not column.field or (cell == "-" and column.field != "direction"):
                continue
            if column.field == "text":
                texts.append(str(cell))
            else:
                cells[column.field] = cell
        written = read_date(cells.get("date"))
        beside_date = written.time_of_day if written else None
        time_of_day = read_time_column(cells.get("time")) or beside_date
        return Entry(record.number, cells, texts, written, time_of_day)

    def _is_movement(self, entry: Entry, record: Record, *, after: Sequence[Record]) -> bool:
        """Check whether a row is meant as an entry. One that lacks a cell is refused later."""
        figures = [entry.cells[field] for field in AMOUNT_FIELDS if field in entry.cells]
        if entry.written_date or is_pending(entry.cells.get("date")):
            has_amount = any(re.search("[1-9]", str(cell)) for cell in figures)
            return has_amount or (bool(entry.texts or figures) and not _has_label(record))
        if _has_label(record) or _is_total(record) or read_time(entry.cells.get("date")):
            return False
        if _UNSPLIT.match(str(record.cells[0])[:500]):
            return True
        is_below_labels = any(each.row == record.number for each in find_stated([*after, record]))
        return not is_below_labels and any(is_amount(cell, self._currency) for cell in figures)

    def _continues(self, entry: Entry, record: Record) -> bool:
        """Check for an entry's further row, which has its time or more of its text."""
        if read_time(entry.cells.get("date")):
            return True
        is_only_text = bool(entry.texts) and not entry.cells
        return is_only_text and not _has_label(record)


def _extend(entry: Entry, further: Entry) -> None:
    entry.time_of_day = read_time(further.cells.get("date")) or entry.time_of_day
    # a cell that is merged over both rows arrives in each
    entry.texts += [text for text in further.texts if text not in entry.texts]


def _has_label(record: Record) -> bool:
    return any(map(label_of, record.cells))


def _is_total(record: Record) -> bool:
    first = next(cell for cell in record.cells if cell is not None)
    return _TOTAL.fullmatch(str(first)) is not None


def _totals(entry: Entry, record: Record) -> list[Stated]:
    """Read the figures that stand in the table's own columns, in a row of totals."""
    if not _is_total(record):
        return []
    return [
        Stated(label, record.number, entry.cells[field])
        for field, label in _TOTALS.items()
        if field in entry.cells
    ]


def _cell(record: Record, column: Column) -> Cell | None:
    return record.cells[column.index] if column.index < len(record.cells) else None


def _with_one_text(columns: Sequence[Column]) -> list[Column]:
    """Keep the best column of text, and others of its name: Mandiri has "Description" twice."""
    texts = [column for column in columns if column.field == "text"]
    best = min(texts, key=lambda column: column.rank)
    others = [column for column in texts if column.rank != best.rank]
    reason = f"{best.name!r} is read as text"
    return [replace(c, field="", reason=reason) if c in others else c for c in columns]


def _realigned(record: Record, columns: Sequence[Column], currency: str) -> Record:
    """Join a text that its unquoted commas have split.

    The payer writes that text, so the figures are counted from the right.
    """
    text = max(column.index for column in columns if column.field == "text")
    last_named = max(column.index for column in columns if column.title)
    last_filled = max(index for index, cell in enumerate(record.cells) if cell is not None)
    excess = last_filled - last_named
    if excess <= 0:
        return record
    ends_in_figure = is_amount(record.cells[last_filled], currency)
    if is_amount(record.cells[last_named], currency) and not ends_in_figure:
        return record  # somebody has added a note beside the table
    end = text + excess + 1
    joined = ", ".join(str(cell) for cell in record.cells[text:end] if cell is not None)
    return replace(record, cells=[*record.cells[:text], joined or None, *record.cells[end:]])


def _with_direction(
    columns: list[Column], body: Sequence[Record], currency: str, directions: Directions
) -> list[Column]:
    """Find the column of CR and DB by its content: BCA gives it no name, and others any name."""
    fields = {column.field for column in columns}
    if "direction" in fields or "amount" not in fields:
        return columns
    amount = next(column for column in columns if column.field == "amount")
    rows = [record for record in body if re.search(r"\d", str(_cell(record, amount)))]
    marks = Counter(
        column.index
        for column in columns
        for record in rows
        if not column.field and _cell(record, column) != "-"
        if directions.read(_cell(record, column))
    )
    for index, count in marks.most_common(1):
        cells = _beside_unsigned(columns[index], amount, rows, currency)
        # without that column, the spending that it names would be read as income
        names_spending = any(directions.read(cell) == -1 for cell in cells if cell != "-")
        if 2 * count >= len(rows) or not columns[index].title or names_spending:
            columns[index] = replace(columns[index], field="direction")
    return columns


def _beside_unsigned(
    column: Column, amount: Column, rows: Sequence[Record], currency: str
) -> list[Cell | None]:
    """List a column's cells beside the amounts that have no sign.

    A reversal is left out: it has the word and the digits of a negative amount.
    """

    def word_and_digits(record: Record) -> tuple[Cell | None, str]:
        return _cell(record, column), re.sub(r"\D", "", str(_cell(record, amount)))

    spent = {word_and_digits(row) for row in rows if is_negative(_cell(row, amount), currency)}
    return [
        _cell(record, column)
        for record in rows
        if not has_sign(_cell(record, amount), currency) and word_and_digits(record) not in spent
    ]
