"""A table read as it is, with its first row as the header."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import islice
from typing import BinaryIO

from commerce_agent.application.ports.imports.sheets import SheetRow, UnreadableFile
from commerce_agent.application.services.imports.report import Warnings
from commerce_agent.domain.services.imports.cells import Cell
from commerce_agent.infrastructure.imports.formats import read_tables


class PlainSheet:
    """A `Sheet` over the first visible table of a file, without column mapping or validation."""

    def __init__(self, file: BinaryIO) -> None:
        file.seek(0)
        tables = read_tables(file.read(), Warnings())
        self._records = next((list(each.records()) for each in tables if not each.hidden), [])
        self.columns = header(self._records[0].cells if self._records else ())
        self.rows_expected = len(self._records) - 1

    def rows(self) -> Iterator[SheetRow]:
        for record in islice(self._records, 1, None):
            if cells := named(self.columns, record.cells):
                yield SheetRow(record.number, cells)


def header(cells: Iterable[object]) -> tuple[str, ...]:
    """Normalise the header row. Raises `UnreadableFile` if it is empty."""
    names = tuple(" ".join(str(cell or "").lower().split()) for cell in cells)
    if not any(names):
        raise UnreadableFile("the first row names no columns")
    return names


def named(columns: Sequence[str], cells: Iterable[Cell | None]) -> Mapping[str, Cell]:
    """Map column names to non-empty cells. Of two columns with one name, the first wins."""
    found: dict[str, Cell] = {}
    for name, cell in zip(columns, cells, strict=False):
        if name and cell is not None and cell != "":
            found.setdefault(name, cell)
    return found
