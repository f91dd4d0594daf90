"""Lists that people keep in spreadsheets: rows come in, rows go out."""

from collections.abc import AsyncIterator, Iterator, Mapping, Sequence
from contextlib import AbstractAsyncContextManager
from dataclasses import dataclass
from decimal import Decimal
from enum import StrEnum
from typing import BinaryIO, Final, Protocol, TypeAlias

from commerce_agent.application.services.imports.options import ParseRequest
from commerce_agent.application.services.imports.report import FileReport, RowError
from commerce_agent.domain.services.imports.cells import Cell
from shared.kernel.errors import Invalid

Value: TypeAlias = str | int | Decimal | bool | None
"""What a written cell may hold. Text stays text, also where it looks like a formula."""
RowBatches: TypeAlias = AsyncIterator[Sequence[Sequence[Value]]]
"""Rows to be written, some at a time."""


class UnreadableFile(Invalid):
    """This is not a CSV file, a workbook (.xlsx, .xls, .ods) or a vCard file."""

    code = "unreadable_file"
    message = "This is not a CSV file, a workbook (.xlsx, .xls, .ods) or a vCard file."


@dataclass(frozen=True, slots=True)
class SheetRow:
    """A row with something in it."""

    number: int
    """As spreadsheet programs count: the header is row 1."""
    cells: Mapping[str, Cell]
    """By the words of the header, in lower case; empty cells are left out."""
    faults: Sequence[RowError] = ()
    """What the import pipeline found wrong with the row."""


class Sheet(Protocol):
    """The first table of a file. Its rows are read one after the other and may be read again."""

    columns: tuple[str, ...]
    """The words of the header, in lower case."""
    rows_expected: int
    """About how many there are; for showing progress."""

    def rows(self) -> Iterator[SheetRow]:
        """Raises `UnreadableFile` when the file breaks off."""
        ...


class ParsedSheet(Sheet, Protocol):
    """The result of the import pipeline: validated rows under the names of our own export."""

    report: FileReport


class SheetFormat(StrEnum):
    """What a list is written as."""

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
    """Opens lists by what their files are, not by what they are called, and writes them."""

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

    def open(self, file: BinaryIO) -> Sheet:
        """Read the first table of a trusted file as it is, in this process.

        Raises:
            UnreadableFile: it is no spreadsheet, or has no header.
        """
        ...

    def write(
        self, form: SheetFormat, columns: Sequence[str], pages: RowBatches
    ) -> AsyncIterator[bytes]:
        """The file in pieces, while its pages are read. Nothing in it can be run."""
        ...
