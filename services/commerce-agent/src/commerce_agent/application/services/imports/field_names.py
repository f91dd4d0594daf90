"""The columns of a list, by all the names that people give them."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, Self, TypeAlias

from commerce_agent.application.ports.sheets import SheetRow
from commerce_agent.application.services.imports.header import MissingColumn
from commerce_agent.application.services.imports.layouts import Layout, split_aliases
from commerce_agent.application.services.imports.report import RowError
from commerce_agent.application.services.imports.rows import MissingCell
from commerce_agent.domain.services.imports.cells import Cell, read_text
from shared.kernel.errors import DomainError

__all__ = ["Columns", "MissingCell", "MissingColumn", "Readers", "cell_text"]

Readers: TypeAlias = Mapping[str, Callable[[Cell], Any]]
"""What turns a column's cells into values."""


def cell_text(cell: Cell) -> str:
    """The pipeline has refused failed formulas; a text such as "#N/A" that is left is meant."""
    return cell if isinstance(cell, str) else read_text(cell)


class Columns:
    """``Columns(sku=("kode",), …)``: a column's own name and what else it may be called."""

    def __init__(self, **others: Sequence[str]) -> None:
        self.names = tuple(others)
        self._meant = {name: name for name in others} | {
            word: name for name, words in others.items() for word in words
        }

    @classmethod
    def of(cls, layout: Layout, *names: str) -> Self:
        """These fields, with the aliases that the layout gives them."""
        return cls(**{name: split_aliases(layout.aliases[name]) for name in names})

    def require(self, found: Iterable[str], *needed: str) -> None:
        """Raises `MissingColumn` for the first that nothing in the header means."""
        meant = {self._meant.get(word) for word in found}
        for name in needed:
            if name not in meant:
                raise MissingColumn(f"the first row names no column {name!r}", column=name)

    def read(self, row: SheetRow, readers: Readers) -> dict[str, Any] | list[RowError]:
        """What the row says, by the columns' own names; or everything in it that is wrong."""
        said: dict[str, Any] = {}
        faults = list(row.faults)
        for word, cell in row.cells.items():
            name = self._meant.get(word)
            if name is None or name in said:
                continue
            try:
                said[name] = readers[name](cell)
            except DomainError as error:
                faults.append(RowError.of(row.number, error, word))
        return faults or said
