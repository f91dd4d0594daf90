"""Field names of an import, with their aliases."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any, Self, TypeAlias

from commerce_agent.application.ports.imports.sheets import SheetRow
from commerce_agent.application.services.imports.fields import cell_text
from commerce_agent.application.services.imports.header import MissingColumn
from commerce_agent.application.services.imports.layouts import Layout, split_aliases
from commerce_agent.application.services.imports.report import RowError
from commerce_agent.application.services.imports.rows import MissingCell
from commerce_agent.domain.services.imports.cells import Cell
from shared.kernel.errors import DomainError

__all__ = ["Columns", "MissingCell", "MissingColumn", "Readers", "cell_text"]

Readers: TypeAlias = Mapping[str, Callable[[Cell], Any]]
"""A cell parser for each field."""


class Columns:
    """Field names with their header aliases, such as ``Columns(sku=("kode",), …)``."""

    def __init__(self, **others: Sequence[str]) -> None:
        self.names = tuple(others)
        self._field_by_alias = {name: name for name in others} | {
            word: name for name, words in others.items() for word in words
        }

    @classmethod
    def of(cls, layout: Layout, *names: str) -> Self:
        """Select these fields, with the aliases that the layout gives them."""
        return cls(**{name: split_aliases(layout.aliases[name]) for name in names})

    def read(self, row: SheetRow, readers: Readers) -> dict[str, Any] | list[RowError]:
        """Parse a row into values by field name, or return all of its errors."""
        values: dict[str, Any] = {}
        errors = list(row.faults)
        for word, cell in row.cells.items():
            name = self._field_by_alias.get(word)
            if name is None or name in values:
                continue
            try:
                values[name] = readers[name](cell)
            except DomainError as error:
                errors.append(RowError.of(row.number, error, word))
        return errors or values
