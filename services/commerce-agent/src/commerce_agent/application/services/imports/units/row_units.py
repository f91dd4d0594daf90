"""Read the unit of a catalogue's row, and split a row that has a price for each of several."""

import re
from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal

from commerce_agent.application.services.imports.layouts import UNIT_PRICE
from commerce_agent.application.services.imports.report import Warnings
from commerce_agent.application.services.imports.rows import Row, Rows
from commerce_agent.application.services.imports.suggestions.titles import split_price_title
from commerce_agent.domain.services.imports.cells import Cell, read_text
from commerce_agent.domain.services.imports.unit_cells import names_other_size, takes_fractions
from commerce_agent.domain.value_objects.catalogue.units import parse_quantity
from shared.kernel import limits


class RowUnits:
    """Reads the cells of units and packs."""

    def __init__(self, rows: Rows, warnings: Warnings) -> None:
        self._warnings = warnings
        self._has_unit_prices = UNIT_PRICE in rows.fields
        prices = [column for column in rows.columns if column.field in ("price", UNIT_PRICE)]
        self._names_variants = len(prices) > 1

    def split(self, row: Row) -> Iterator[tuple[Row, str]]:
        """Yield a row for each price, with the unit if that names its variant."""
        prices = row.cells.get("price", [])
        if not self._has_unit_prices or not prices:
            yield row, ""
            return

        for column, cell in prices:
            part = replace(row, cells=row.cells | {"price": [(column, cell)]}, faults=[])
            if column.field != UNIT_PRICE:
                yield part, ""
                continue

            unit = split_price_title(column.title)[1]
            part.cells["unit"] = [(column, unit)]
            is_only_unit = len(prices) == 1 and "unit" not in row.cells
            if not is_only_unit and row.word("unit") != unit.lower():
                self._drop_figures(part)
            yield part, unit if self._names_variants else ""

    def offer(self, row: Row) -> Cell | None:
        """Return the price with its units, by which a repeated row is told from another."""
        if not self._has_unit_prices and "unit" not in row.cells:
            return row.cell("price")
        prices = [f"{column.index}={cell}" for column, cell in row.cells.get("price", ())]
        return " ".join((*prices, row.word("unit")))

    def read(self, row: Row, name: str) -> dict[str, Cell | None]:
        """Read the unit of the variant with this full name, and the count of a pack."""
        return {"unit": self._unit(row, name), "pack_count": row.read("pack_count", _pack_count)}

    def _unit(self, row: Row, name: str) -> str:
        if "step" in row.cells or "unit" not in row.cells:
            return row.line("unit")

        unit = _unit_name(row)
        is_beside_price = row.cells["unit"][0][0].field != "unit"
        is_name = any(map(str.isalpha, unit)) and len(unit) <= limits.UNIT_NAME
        if is_name and (is_beside_price or not names_other_size(name, unit)):
            return unit

        detail = "a unit was not imported: it is no short word, or the name gives another size"
        self._warnings.add("unit_not_imported", detail, row.number)
        return ""

    def _drop_figures(self, row: Row) -> None:
        """Drop the figures that may be those of another unit. None in stock holds for all."""
        is_sold_out = not re.match(r"[0.,]*[1-9]", row.word("on_hand"))
        names = {"cost", "sale_price", "weight_grams"} | (set() if is_sold_out else {"on_hand"})
        for name in names & row.cells.keys():
            del row.cells[name]
            detail = "a stock, cost, sale price or weight was not imported: its unit is unclear"
            self._warnings.add("figure_without_unit", detail, row.number)


def may_have_fractions(row: Row) -> bool:
    """Check whether the row's variant may be sold in parts of its unit."""
    if "step" in row.cells:
        return row.word("step") != "1"
    return "unit" in row.cells and takes_fractions(_unit_name(row))


def _unit_name(row: Row) -> str:
    """Read "kg" from ``/kg``, ``per kg``, ``1 kg`` or ``kg.``."""
    text = " ".join(str(row.cell("unit")).split()).removesuffix(".")
    return re.sub(r"(?i)^(?:/|per |1) ?(?=[a-z])", "", text)


def _pack_count(cell: Cell) -> Decimal:
    """Read a count. An export writes 1.125 with decimals, but never 1.000, which is refused."""
    text = read_text(cell)
    return parse_quantity(text if text.endswith("0") else text.replace(".", ","))
