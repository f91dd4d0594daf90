"""The rows that a model has read from a price list, and their table for the import pipeline."""

import csv
import io
from dataclasses import dataclass, field, replace
from decimal import Decimal
from enum import StrEnum
from typing import Final

import orjson

from commerce_agent.application.services.imports.units.steps import usual_steps
from commerce_agent.domain.services.imports.unit_cells import names_other_size, takes_fractions
from commerce_agent.domain.services.text.money_format import in_major_units
from commerce_agent.domain.value_objects.catalogue.units import Unit
from shared.kernel.errors import NotFound
from shared.kernel.money import Money

FIRST_ROW: Final = 2
"""The number that an import report gives to the row below the header."""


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
    groups: tuple[int, ...] = ()
    """Positions in `ReadList.groups`."""
    picture: int | None = field(default=None, compare=False)
    source: str = field(default="", compare=False)
    """The lines of the text that it was read from."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ReadList:
    """The rows and option groups of a price list, as read and as edited."""

    rows: dict[int, ListRow] = field(default_factory=dict)
    """By an id that stays when other rows are removed."""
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

    def with_new_row(self, row: ListRow) -> "ReadList":
        return replace(self, rows=self.rows | {self.next_id: row}, next_id=self.next_id + 1)

    def with_changed_row(self, row_id: int, changed: ListRow) -> "ReadList":
        """Replace a row. A changed category, description or options apply to its whole product."""
        old = self.row(row_id)
        of_product = {
            name: getattr(changed, name)
            for name in ("category", "description", "groups")
            if getattr(changed, name) != getattr(old, name)
        }

        rows = {
            key: replace(row, **of_product) if row.name == changed.name else row
            for key, row in self.rows.items()
        }
        rows[row_id] = replace(changed, picture=old.picture, source=old.source)
        return replace(self, rows=rows)

    def of_picture(self, picture: int | None) -> dict[int, ListRow]:
        """Return the rows of a picture or, for ``None``, those of the text."""
        return {key: row for key, row in self.rows.items() if row.picture == picture}

    def without_row(self, row_id: int) -> "ReadList":
        return replace(self, rows={key: row for key, row in self.rows.items() if key != row_id})

    def with_group(self, position: int, group: ListGroup) -> "ReadList":
        return replace(self, groups=(*self.groups[:position], group, *self.groups[position + 1 :]))

    def uses_group(self, position: int) -> bool:
        return any(position in row.groups for row in self.rows.values())

    @property
    def unpriced(self) -> int:
        return sum(row.price is None for row in self.rows.values())

    @property
    def numbers(self) -> dict[int, int]:
        """Each priced row's number in `as_csv`, by its id."""
        priced = (row_id for row_id, row in self.rows.items() if row.price is not None)
        return {row_id: number for number, row_id in enumerate(priced, FIRST_ROW)}

    def as_csv(self) -> bytes:
        """Write the priced rows under the import's own headers, with decimal points."""
        rows = [self._cells(row, row.price) for row in self.rows.values() if row.price is not None]
        filled = (column for row in rows for column, cell in row.items() if cell)
        # beside a column of steps, even an empty one, the pipeline trusts the column of units
        columns = list(dict.fromkeys(("name", "price", "step", *filled)))

        output = io.StringIO()
        output.write("sep=,\n")
        writer = csv.DictWriter(output, columns, extrasaction="ignore")
        writer.writeheader()
        writer.writerows(rows)
        return output.getvalue().encode()

    def _cells(self, row: ListRow, price: Money) -> dict[str, str]:
        groups = (_group_json(self.groups[position]) for position in row.groups)
        options = [group for group in groups if group["choices"]]
        return {
            "name": row.name,
            "variant": row.variant,
            "category": row.category,
            "description": row.description,
            "price": str(in_major_units(price)),
            "unit": row.unit,
            "step": _step(row, price) if row.unit else "",
            "on_hand": "" if row.stock is None else f"{row.stock:f}",
            "options": orjson.dumps(options, default=float).decode() if options else "",
        }


class Stage(StrEnum):
    """The worker's next step."""

    PDF = "pdf"
    COLUMNS = "columns"
    ROWS = "rows"
    FINISHED = "finished"


@dataclass(frozen=True, slots=True, kw_only=True)
class Reading:
    """The worker's progress with an upload, from which it resumes, and the result."""

    stage: Stage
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
        return self.stage in (Stage.COLUMNS, Stage.ROWS) and (not self.pictures or self.lines > 0)


def _step(row: ListRow, price: Money) -> str:
    """Leave the step empty where the import chooses one, so that a known variant keeps its own."""
    if not row.is_weighed:
        return "1"
    if takes_fractions(row.unit) and not names_other_size(f"{row.name} {row.variant}", row.unit):
        return ""
    return str(Unit(row.unit, usual_steps(price)).step)


def _group_json(group: ListGroup) -> dict[str, object]:
    choices = [
        {"name": choice.name, "surcharge": in_major_units(choice.surcharge)}
        for choice in group.choices
        if choice.surcharge is not None
    ]
    return {
        "name": group.name,
        "required": group.required,
        "multiple": group.multiple,
        "exactly": group.exactly,
        "choices": choices,
    }
