"""Ports for reading and writing spreadsheets."""

from collections.abc import AsyncIterator, Callable, Iterator, Mapping, Sequence
from contextlib import AbstractAsyncContextManager
from dataclasses import dataclass, field
from decimal import Decimal
from enum import StrEnum
from typing import Any, BinaryIO, Final, Protocol, TypeAlias

from commerce_agent.application.services.imports.options import ParseRequest
from commerce_agent.application.services.imports.report import FileReport, RowError
from commerce_agent.domain.services.imports.cells import Cell
from shared.kernel.errors import DomainError, Invalid

Value: TypeAlias = str | int | Decimal | bool | None
"""The value of an exported cell. Text stays text, even if it looks like a formula."""
RowBatches: TypeAlias = AsyncIterator[Sequence[Sequence[Value]]]
"""Rows to export, in batches."""


class UnreadableFile(Invalid):
    code = "unreadable_file"
    message = "This is not a CSV file, a workbook (.xlsx, .xls, .ods) or a vCard file."


@dataclass(frozen=True, slots=True)
class SheetRow:
    """A non-empty row."""

    number: int
    """The row number as in spreadsheet programs: the header is row 1."""
    cells: Mapping[str, Cell]
    """The cells by lower-case column name. Empty cells are omitted."""
    faults: Sequence[RowError] = ()
    """The errors that the import pipeline found in the row."""
    part: int = 0
    """Counts the rows that were made from one row of the file, which has a price for each unit."""
    names: Mapping[str, Cell] = field(default_factory=dict)
    """For a row with faults, which has no cells: those that may say which product it means."""

    @property
    def key(self) -> int:
        """Identifies the row in its file. It is the row number, except in later parts."""
        return self.number + (self.part << 32)

    def read(self, readers: Mapping[str, Callable[[Cell], Any]]) -> dict[str, Any] | list[RowError]:
        """Parse the cells that have a reader, or return all of the row's errors."""
        values: dict[str, Any] = {}
        errors = list(self.faults)
        for name in filter(readers.__contains__, self.cells):
            try:
                values[name] = readers[name](self.cells[name])
            except DomainError as error:
                errors.append(RowError.of(self.number, error, name))
        return errors or values


class Sheet(Protocol):
    """The first table of a file. Its rows are streamed and can be read more than once."""

    columns: tuple[str, ...]
    """The column names, in lower case."""
    rows_expected: int
    """The approximate number of rows, for progress reports."""

    def rows(self) -> Iterator[SheetRow]:
        """Iterate over the rows. Raises `UnreadableFile` if the file is truncated."""
        ...


class ParsedSheet(Sheet, Protocol):
    """The result of the import pipeline: validated rows under the export's column names."""

    report: FileReport


class SheetFormat(StrEnum):
    """The file format of an export."""

    CSV = "csv"
    XLSX = "xlsx"

    @property
    def media_type(self) -> str:
        return _MEDIA_TYPES[self]


_MEDIA_TYPES: Final = {
    SheetFormat.CSV: "text/csv; charset=utf-8",
    SheetFormat.XLSX: "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
}


class SheetFiles(Protocol):
    """Reads and writes spreadsheets. The format is detected from the content, not the name."""

    def parse(
        self, file: BinaryIO, request: ParseRequest
    ) -> AbstractAsyncContextManager[ParsedSheet]:
        """Run the import pipeline on an untrusted file, without blocking the event loop.

        Raises:
            UnreadableFile: it is in no supported format, damaged, or beyond a limit.
            MissingColumn: it has no header with the required columns.
            BadImportOption: an option names a column, field or sheet that does not exist.
        """
        ...

    def text_of(self, content: bytes, encoding: str | None = None) -> str | None:
        """Decode a text file. Returns ``None`` for a workbook."""
        ...

    def write(
        self, form: SheetFormat, columns: Sequence[str], pages: RowBatches
    ) -> AsyncIterator[bytes]:
        """Stream a file in chunks while its rows are read. No cell is executable as a formula."""
        ...
