"""Decides from a file's first preview what the model is asked, and applies its columns."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

from commerce_agent.application.ports.imports.import_store import ImportRun
from commerce_agent.application.services.imports.columns import match_columns
from commerce_agent.application.services.imports.header import MissingColumn
from commerce_agent.application.services.imports.layouts import PRODUCTS, UNIT_PRICE
from commerce_agent.application.services.imports.options import IGNORE, ParseRequest
from commerce_agent.application.services.imports.reading.rows import ListStage
from commerce_agent.application.services.imports.table import PLAIN_TEXT

_FIELDS: Final = ("sku", "name", "category", "description", "price", "cost", "on_hand", "unit")
"""The fields that the model may propose for one column each."""


@dataclass(frozen=True, slots=True)
class FoundColumns:
    """The columns that a preview found, by header."""

    cells: Mapping[str, list[str]]
    known: Mapping[str, str]
    """The fields of the headers that the import knows."""

    @classmethod
    def of(cls, run: ImportRun) -> FoundColumns:
        if run.failure or run.report is None:
            cells = run.failure.data.get("first_cells", {}) if run.failure else {}
            columns = match_columns(list(cells), PRODUCTS, ParseRequest(run.kind, run.options))
            return cls(cells, {column.title: column.field for column in columns if column.field})

        report = run.report
        known = (read for read in report.columns_read if read not in report.suggestions)
        return cls(report.first_cells, {read.column: read.field for read in known})

    @property
    def has_unknown(self) -> bool:
        return any(any(cells) for header, cells in self.cells.items() if header not in self.known)

    def mapping(self, proposed: Mapping[str, str]) -> dict[str, str]:
        """Keep the proposals that name an unknown header and a field that is still free."""
        free = set(_FIELDS) - set(self.known.values())
        repeatable = {"variant", IGNORE, UNIT_PRICE} if "price" in free else {"variant", IGNORE}
        mapping = {}
        for header, field in proposed.items():
            if field in free | repeatable and header in self.cells and header not in self.known:
                mapping[header] = field
                free.discard(field)
        return mapping


def stage_after_preview(run: ImportRun) -> ListStage | None:
    """Return what a model can add to the first preview of a file; ``None`` if nothing."""
    if run.failure and run.failure.code != MissingColumn.code:
        return None

    layout = run.report.layout if run.report and not run.failure else PRODUCTS.name
    columns = FoundColumns.of(run)
    if layout == PLAIN_TEXT or (run.failure and len(columns.cells) < 2):
        return ListStage.ROWS
    return (
        ListStage.COLUMNS
        if layout == PRODUCTS.name and (run.failure or columns.has_unknown)
        else None
    )
