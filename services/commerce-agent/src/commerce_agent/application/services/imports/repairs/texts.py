"""Read a catalogue's SKUs and texts, with the repairs that concern one cell."""

from dataclasses import dataclass

from commerce_agent.application.services.imports.options import Repair
from commerce_agent.application.services.imports.repairs.consent import Repairs
from commerce_agent.application.services.imports.rows import Row
from commerce_agent.application.services.imports.table import DateText
from commerce_agent.domain.services.imports.cells import BadCell, Cell, make_sku, read_long_code
from commerce_agent.domain.value_objects.text import BadText, paragraph, tidy_line
from shared.kernel import limits
from shared.kernel.errors import Detail


@dataclass(frozen=True, slots=True)
class TextRepairs:
    """Each method leaves a bad cell as it is unless the caller has accepted its repair."""

    repairs: Repairs

    def code(self, row: Row, field: str, name: str) -> str:
        """Read a SKU. A damaged one counts as empty, so that one is made from ``name``."""
        known_faults = len(row.faults)
        code = row.read(field, _sku)
        is_damaged = len(row.faults) > known_faults
        if is_damaged and name and self.may_make_code(row, row.cell(field), name):
            row.faults.pop()
        return code or ""

    def may_make_code(self, row: Row, cell: Cell | None, name: str) -> bool:
        return self.repairs.ask(Repair.MISSING_CODE, row.number, cell or name, make_sku(name))

    def fit(self, row: Row, text: str, max_length: int) -> str:
        if len(text) > max_length and self.repairs.ask(Repair.LONG_TEXT, row.number, text):
            return shortened(text, max_length)
        return text

    def description(self, row: Row, text: str) -> str:
        try:
            paragraph(text, field="description")
        except BadText:
            if self.repairs.ask(Repair.LONG_TEXT, row.number, tidy_line(text)):
                return shortened(tidy_lines(text), limits.PARAGRAPH)
        return text


def shortened(text: str, max_length: int) -> str:
    return text if len(text) <= max_length else text[: max_length - 1] + "…"


def tidy_lines(text: str) -> str:
    return "\n".join(tidy_line(line, max_length=len(text)) for line in text.splitlines())


def reject_date(cell: Cell) -> None:
    """Raise `BadCell` for a code or a variant that Excel has turned into a date."""
    if isinstance(cell, DateText):
        detail = Detail(
            "Excel has turned this into the date %(cell)s: format the column as text", cell=cell
        )
        raise BadCell(detail)


def _sku(cell: Cell) -> str:
    reject_date(cell)
    return read_long_code(cell)
