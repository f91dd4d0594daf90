"""The data rows below a header, with their cells by field."""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Final

from commerce_agent.application.ports.imports.sheets import SheetRow
from commerce_agent.application.services.imports.columns import Column, choose_columns, is_header_of
from commerce_agent.application.services.imports.header import Header
from commerce_agent.application.services.imports.layouts import OTHER_PRICE, UNIT_PRICE
from commerce_agent.application.services.imports.report import RowError, Warnings
from commerce_agent.application.services.imports.table import (
    MAX_COLUMNS,
    PLAIN_TEXT,
    FailedFormula,
    Record,
    Table,
)
from commerce_agent.domain.services.imports.cells import BadCell, Cell, read_text
from commerce_agent.domain.services.imports.unit_cells import split_unit
from commerce_agent.domain.value_objects.text import tidy_line
from shared.kernel import limits
from shared.kernel.errors import Detail, DomainError, Invalid

_MAX_HINT_ROWS: Final = 6
_HINT: Final = re.compile(
    r"\W*(?:wajib|opsional|required|optional|mandatory|hanya|harus|angka|nominal|numeri[ck]"
    r"|numbers?|integer|tulis\w*|masukkan|(?:di)?isi\w*|mohon|enter|contoh|example"
    r"|boleh|jangan)\b",
    re.IGNORECASE,
)
"""Matches the start of a template's instruction for a column of numbers."""
_DASHES: Final = frozenset({"-", "--", "\u2013", "\u2014"})
"""Tills and people write these for an empty cell."""
_ZERO: Final = re.compile(r"(?:Rp\.? ?)?0+(?:[.,]0*)?")
_TOTAL: Final = re.compile(
    r"(?:(?:grand|sub) ?)?(?:total|jumlah)"
    r"(?: (?:total|harga|stok|stock|nilai|barang|produk|items?|semua|keseluruhan))? ?:?",
    re.IGNORECASE,
)
_SPLIT_NUMBER: Final = re.compile(r"\D*\d{1,3},(\d{3})(?:\.\d+)?")
_KEYS: Final = ("sku", "name", "handle", "phone", "first_name")


class MalformedRow(Invalid):
    code = "malformed_row"
    message = "This row is malformed. Check its quotes and separators."


class UnreadLine(Invalid):
    code = "unread_line"
    message = "This line is not a name followed by one price."


class RowWaits(Invalid):
    code = "row_waits"
    message = "This row waits for your answer."


class MissingCell(Invalid):
    code = "missing_cell"
    message = "A required cell in this row is empty."


@dataclass(slots=True)
class Row:
    """One data row. Reading an invalid cell records an error and returns ``None``."""

    number: int
    cells: dict[str, list[tuple[Column, Cell]]]
    """The cells that are not empty, by field, the best column first."""
    marks_errors: bool
    faults: list[RowError] = field(default_factory=list)
    all_cells: Sequence[Cell | None] = ()
    """By column index, with those that are not read."""

    def unread_cell(self, column: Column) -> Cell | None:
        cell = self.all_cells[column.index] if column.index < len(self.all_cells) else None
        return None if cell in _DASHES else cell

    def has_dash(self, column: Column) -> bool:
        return column.index < len(self.all_cells) and self.all_cells[column.index] in _DASHES

    def cell(self, name: str) -> Cell | None:
        return self.cells[name][0][1] if name in self.cells else None

    def word(self, name: str) -> str:
        """Return the cell in lower case, for comparing with keywords."""
        return str(self.cell(name) or "").lower() if self.cell(name) != 0 else "0"

    def read[T](self, name: str, reader: Callable[[Cell], T]) -> T | None:
        if name not in self.cells:
            return None
        column, cell = self.cells[name][0]
        try:
            if isinstance(cell, FailedFormula):
                if cell:
                    raise BadCell(Detail("the formula in this cell says %(text)s", text=cell))
                raise BadCell("the formula in this cell has no result: open and save the workbook")
            return reader(cell)
        except DomainError as error:
            self.fail(error, column)
            return None

    def text(self, name: str) -> str:
        """Return the cell as text, with its line breaks."""
        return self.read(name, self._text) or ""

    def line(self, name: str) -> str:
        """Return the cell as one line of text."""
        return tidy_line(self.text(name), max_length=limits.RAW_TEXT) if name in self.cells else ""

    def each(self, name: str) -> Iterator[tuple[Column, Row]]:
        """Split a field of several columns into rows of one cell, in the file's order."""
        for pair in sorted(self.cells.get(name, ()), key=lambda pair: pair[0].index):
            yield pair[0], Row(self.number, {name: [pair]}, self.marks_errors, self.faults)

    def fail(self, error: DomainError, column: Column | None = None) -> None:
        self.faults.append(RowError.of(self.number, error, column.name.lower() if column else ""))

    def result(self, values: dict[str, Cell | None]) -> SheetRow:
        """Return the row under the export's column names."""
        cells = {k: v for k, v in values.items() if v is not None and v != ""}
        if self.faults:
            names = {name: str(cell)[: limits.NAME] for name, cell in cells.items()}
            return SheetRow(self.number, {}, self.faults, names=names)
        return SheetRow(self.number, cells)

    def _text(self, cell: Cell) -> str:
        return str(cell) if isinstance(cell, str) and self.marks_errors else read_text(cell)


class Rows:
    """The rows of a table, without hints, totals and repeated headers. Can be iterated again."""

    def __init__(self, table: Table, header: Header, warnings: Warnings) -> None:
        self._table = table
        self._header = header
        self._warnings = warnings
        self.layout = header.layout
        self.filled: set[int] = set()
        """The indexes of the columns that have content."""
        self.with_y: set[int] = set()
        """The indexes of the columns that have a "Y", beside which "T" means "tidak"."""
        self.labels: dict[str, str] = {}
        """By field, a template's second header with brackets, such as "Parcel Weight(g)"."""
        only_zeros = {column.index for column in header.columns if column.field == "price"}
        for record in self._records():
            for index, cell in enumerate(record.cells[:MAX_COLUMNS]):
                if cell is None or cell in _DASHES:
                    continue
                self.filled.add(index)
                if cell in ("Y", "y"):
                    self.with_y.add(index)
                if index in only_zeros and re.search("[1-9]", str(cell)):
                    only_zeros.remove(index)
        self.columns = choose_columns(header.columns, self.filled - only_zeros, warnings)
        self._read = [column for column in self.columns if column.field]
        self.fields = {column.field for column in self._read}
        self._has_detected_price = not any(c.field == "price" and c.is_mapped for c in self._read)
        self._read_width = max(column.index for column in self._read) + 1
        self._named_width = max(column.index for column in header.columns if column.title) + 1

    def has_content(self, name: str) -> bool:
        return any(column.field == name and column.index in self.filled for column in self._read)

    def __iter__(self) -> Iterator[Row]:
        above_data = True
        for position, record in enumerate(self._records()):
            row = self._row(record)
            above_data = above_data and position < _MAX_HINT_ROWS and self._is_hint(record, row)
            skipped = "hints below the header" if above_data else self._skip_reason(record, row)
            for name in row.cells if above_data else ():
                if str(row.cell(name)).endswith(")"):
                    self.labels.setdefault(name, str(row.cell(name)))
            if skipped:
                self._warnings.add("rows_skipped", f"not imported: {skipped}", record.number)
                continue
            if problem := record.problem or self._misalignment(record, row):
                row.cells = {k: v for k, v in row.cells.items() if k in _KEYS}
                error = UnreadLine if self._table.layout == PLAIN_TEXT else MalformedRow
                row.fail(error(problem))
            elif self._table.separator and len(record.cells) < self._read_width:
                detail = "the row has fewer cells than the header: check that none is left out"
                self._warnings.add("short_row", detail, row.number)
            yield row

    def _records(self) -> Iterator[Record]:
        return (each for each in self._table.records() if each.number > self._header.last_row)

    def _row(self, record: Record) -> Row:
        row = Row(record.number, {}, self._table.marks_errors, all_cells=record.cells)
        for column in self._read:
            if (
                column.index < len(record.cells)
                and (cell := record.cells[column.index]) is not None
                and cell not in _DASHES
            ):
                row.cells.setdefault(column.field, []).append((column, cell))
        used = [each for each in row.cells.get(OTHER_PRICE, ()) if not _is_zero(each[1])]
        if used and _is_zero(row.cell("price")) and self._has_detected_price:
            row.cells["price"] = used[:1]
            detail = f"the price is empty or 0, so {used[0][0].name!r} was read"
            self._warnings.add("other_price_read", detail, row.number)
        _split_price(row)
        if UNIT_PRICE in row.cells:
            prices = [*row.cells.get("price", ())[:1], *row.cells.pop(UNIT_PRICE)]
            row.cells["price"] = [pair for pair in prices if _has_amount(pair[1])] or prices[:1]
        return row

    def _is_hint(self, record: Record, row: Row) -> bool:
        """Detect a template's hint row below the header: units, "Wajib", or a sentence."""
        if record.problem:
            return False
        if self.layout.example and re.search(self.layout.example, row.word("category")):
            return True
        if self.layout.numeric_handles and self.fields & {"handle", "price"}:
            return not is_number(row.cell("handle")) and not is_number(row.cell("price"))

        numbers = [row.word(name) for name in ("price", "on_hand", "phone") if name in row.cells]
        if not numbers or any(map(_may_be_data, numbers)):
            return False

        has_instruction = any(map(_HINT.match, numbers))
        has_key = any(name in row.cells for name in _KEYS[:3])
        are_sentences = len(numbers) > 1 and all(len(text.split()) > 2 for text in numbers)
        return has_instruction or not has_key or are_sentences or self._is_second_header(row)

    def _is_second_header(self, row: Row) -> bool:
        """Check whether several cells name their own column."""
        cells = [candidates[0] for candidates in row.cells.values()]
        return sum(is_header_of(str(cell), column, self.layout) for column, cell in cells) > 1

    def _skip_reason(self, record: Record, row: Row) -> str:
        cells = [each[0] for each in row.cells.values()]
        is_repeated = bool(cells) and all(cell == column.title for column, cell in cells)
        if is_repeated and record.number != self._header.row:
            return "the header is repeated"
        texts = (cell for cell in record.cells if cell is not None and not is_number(cell))
        first = next(texts, None)
        is_keyed = row.cell("sku") not in (None, first) or "phone" in row.cells
        if _TOTAL.fullmatch(str(first)) and next(texts, None) is None and not is_keyed:
            return "a row of totals"
        return ""

    def _misalignment(self, record: Record, row: Row) -> str:
        """Detect a separator inside an unquoted value, which shifts all later cells."""
        separator = self._table.separator
        width = len(self._header.columns)
        if not separator:
            return ""
        advice = Detail("put quotes around values that contain %(mark)s", mark=repr(separator))
        if _has_content(record.cells[width:]):
            return Detail(
                "the row has %(cells)s cells but the header has %(width)s: %(advice)s",
                cells=len(record.cells),
                width=width,
                advice=advice,
            )
        if separator == "," and "price" in row.cells:
            index = row.cells["price"][0][0].index
            if index + 1 == len(record.cells):
                return ""  # a quoted "12,000" in the last cell
            joined = ",".join(str(cell) for cell in record.cells[index : index + 2])
            is_long = len(record.cells) > width or _has_content(record.cells[self._named_width :])
            if (match := _SPLIT_NUMBER.fullmatch(joined)) and (is_long or match[1][0] == "0"):
                return Detail(
                    "the price %(price)s is split over two cells: %(advice)s",
                    price=joined,
                    advice=advice,
                )
        return ""


def _split_price(row: Row) -> None:
    """Read a cell such as ``35rb/loyang`` as a price and a unit."""
    if "price" not in row.cells:
        return
    price, unit = split_unit(str(row.cell("price")))
    if unit and _has_amount(price):
        column = row.cells["price"][0][0]
        row.cells["price"] = [(column, price)]
        row.cells["unit"] = [(column, unit)]


def _has_amount(cell: Cell) -> bool:
    """Check for a digit other than 0, or for a failed formula, which must be reported."""
    return isinstance(cell, FailedFormula) or re.search(r"[^\D0]|^#", str(cell)) is not None


def _may_be_data(text: str) -> bool:
    """Check for a short text with a digit that does not start like an instruction."""
    return not _HINT.match(text) and len(text) < 30 and any(map(str.isdigit, text))


def _has_content(cells: Sequence[Cell | None]) -> bool:
    return any(cell is not None for cell in cells)


def _is_zero(cell: Cell | None) -> bool:
    return cell is None or _ZERO.fullmatch(str(cell)) is not None


def is_number(cell: Cell | None) -> bool:
    return re.fullmatch(r"(?:Rp\.? ?)?-?\d[\d., ]*", str(cell)) is not None
