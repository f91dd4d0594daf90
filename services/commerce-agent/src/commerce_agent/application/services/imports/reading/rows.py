"""The rows that were read from a price list, by the model or line by line."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import asdict, dataclass, field, replace
from decimal import Decimal
from enum import StrEnum

from commerce_agent.application.ports.imports.sheets import SheetRow
from commerce_agent.application.services.imports.products import (
    AVAILABILITY,
    GENERATED_SKU,
    HEADING,
    NOTES,
)
from commerce_agent.domain.services.imports.cells import Cell, make_sku
from commerce_agent.domain.services.imports.names import Name
from commerce_agent.domain.services.imports.unit_cells import takes_fractions
from commerce_agent.domain.services.imports.updates import Answer
from commerce_agent.domain.services.text.money_format import in_major_units
from commerce_agent.domain.value_objects.catalogue.units import DEFAULT_STEPS, Unit
from shared.kernel.errors import NotFound
from shared.kernel.json_codec import encode_json
from shared.kernel.money import Money


class ListRowNotFound(NotFound):
    code = "list_row_not_found"
    message = "This row is no longer in the list."


@dataclass(frozen=True, slots=True)
class ListChoice:
    name: str
    surcharge: Money | None
    """``None`` if it failed the check. The choice is then left out."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ListGroup:
    """An option group that several rows may share."""

    name: str
    choices: tuple[ListChoice, ...]
    required: bool = False
    multiple: bool = False
    exactly: int | None = None

    @property
    def unpriced(self) -> list[str]:
        return [choice.name for choice in self.choices if choice.surcharge is None]


@dataclass(frozen=True, slots=True, kw_only=True)
class ListRow:
    """A variant. Two rows are equal if they would import the same, wherever they were read."""

    name: str
    price: Money | None
    """``None`` if it is missing or failed the check. The row is then left out."""
    variant: str = ""
    category: str = ""
    description: str = ""
    unit: str = ""
    is_weighed: bool = False
    stock: Decimal | None = None
    is_sold_out: bool = False
    notes: tuple[str, ...] = ()
    is_described: bool = False
    """The owner has edited its category or description, which then replace a known product's."""
    groups: tuple[int, ...] = ()
    """Positions in `ReadList.groups`."""
    picture: int | None = field(default=None, compare=False)
    source: str = field(default="", compare=False)
    """The lines of the text that it was read from."""
    line: int = field(default=0, compare=False)
    heading: str = ""
    bare_price: str = ""
    """The price as written, if the owner has yet to agree that it is in thousands."""
    written: Name | None = None
    """The name in its line, if the model has left out a part of it."""
    is_skipped: bool = False
    """The model gave no row for its line."""
    has_unclear_price: bool = False
    """It has no ``price``, although its line has a number that may be one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ReadList:
    """The rows and option groups of a price list, as read and as edited."""

    rows: dict[int, ListRow] = field(default_factory=dict)
    """By an id that stays when other rows are removed. A report gives it as the row number."""
    groups: tuple[ListGroup, ...] = ()
    next_id: int = 1

    def row(self, row_id: int) -> ListRow:
        if row_id not in self.rows:
            raise ListRowNotFound
        return self.rows[row_id]

    def group(self, position: int) -> ListGroup:
        if not 0 <= position < len(self.groups):
            raise ListRowNotFound
        return self.groups[position]

    def with_new_row(self, row: ListRow) -> ReadList:
        return replace(self, rows=self.rows | {self.next_id: row}, next_id=self.next_id + 1)

    def with_changed_row(self, row_id: int, changed: ListRow) -> ReadList:
        """Replace a row. A changed category, description or options apply to its whole product."""
        old = self.row(row_id)
        of_product = {
            name: getattr(changed, name)
            for name in ("category", "description", "groups")
            if getattr(changed, name) != getattr(old, name)
        }
        if old.is_described or of_product.keys() - {"groups"}:
            of_product["is_described"] = True

        rows = {
            key: replace(row, **of_product) if row.name == changed.name else row
            for key, row in self.rows.items()
        }
        keeps_notes = (changed.name, changed.is_sold_out) == (old.name, old.is_sold_out)
        if keeps_notes:
            changed = replace(changed, notes=old.notes, heading=old.heading)
        rows[row_id] = replace(changed, picture=old.picture, source=old.source, **of_product)
        return replace(self, rows=rows)

    def of_picture(self, picture: int | None) -> dict[int, ListRow]:
        """Return the rows of a picture or, for ``None``, those of the text."""
        return {key: row for key, row in self.rows.items() if row.picture == picture}

    def without_row(self, row_id: int) -> ReadList:
        return replace(self, rows={key: row for key, row in self.rows.items() if key != row_id})

    def with_group(self, position: int, group: ListGroup) -> ReadList:
        return replace(self, groups=(*self.groups[:position], group, *self.groups[position + 1 :]))

    def uses_group(self, position: int) -> bool:
        return any(position in row.groups for row in self.rows.values())

    def sheet_rows(self) -> Iterator[SheetRow]:
        """Give the rows the form of the pipeline's. Different units of one name are variants."""
        offers = {(row.name, row.variant, row.unit) for row in self.rows.values()}
        units = Counter((name, variant) for name, variant, _ in offers)
        for row_id, row in self.rows.items():
            unit = row.unit if units[row.name, row.variant] > 1 else ""
            cells = self._cells(replace(row, variant=" / ".join(filter(None, (row.variant, unit)))))
            yield SheetRow(row_id, {name: cell for name, cell in cells.items() if cell != ""})

    def _cells(self, row: ListRow) -> dict[str, Cell]:
        groups = (_group_json(self.groups[position]) for position in row.groups)
        options = [group for group in groups if group["choices"]]
        # the import chooses the step of a kilo or metre
        fraction = "" if takes_fractions(row.unit) else str(Unit(row.unit, DEFAULT_STEPS).step)
        step = fraction if row.is_weighed else "1"
        return {
            "sku": make_sku(row.name, row.variant),
            GENERATED_SKU: True,
            "name": row.name,
            "variant": row.variant,
            "category": row.category,
            "description": row.description,
            "price": "" if row.price is None else Decimal(in_major_units(row.price)),
            "unit": row.unit,
            "step": step if row.unit else "",
            "on_hand": "" if row.stock is None else row.stock,
            "options": encode_json(options).decode() if options else "",
            AVAILABILITY: Answer.SOLD_OUT if row.is_sold_out else "",
            NOTES: "\n".join(row.notes),
            HEADING: row.heading,
        }


class ListStage(StrEnum):
    """The worker's next step."""

    PDF = "pdf"
    COLUMNS = "columns"
    ROWS = "rows"
    FINISHED = "finished"


@dataclass(frozen=True, slots=True, kw_only=True)
class ListProgress:
    """The worker's progress with an upload, from which it resumes, and the result."""

    stage: ListStage
    pictures: int = 0
    pictures_read: int = 0
    pages_skipped: int = 0
    """Pages of a PDF that are pictures and were not read."""
    lines: int = 0
    lines_read: int = 0
    found: ReadList | None = None
    """``None`` if the import pipeline reads the file itself."""
    used_amounts: frozenset[tuple[int, Decimal]] = frozenset()
    """The line and the number of each price that passed the check."""
    unused_lines: tuple[str, ...] = ()
    """The lines with a price that no row or option has."""
    is_in_thousands: bool = False
    proposed_columns: dict[str, str] = field(default_factory=dict)

    @property
    def can_skip_model(self) -> bool:
        """True if the upload has cells or text that the pipeline can read by itself."""
        return self.stage in (ListStage.COLUMNS, ListStage.ROWS) and (
            not self.pictures or self.lines > 0
        )


def _group_json(group: ListGroup) -> dict[str, object]:
    choices = [
        {"name": choice.name, "surcharge": in_major_units(choice.surcharge)}
        for choice in group.choices
        if choice.surcharge is not None
    ]
    return asdict(group) | {"choices": choices}
