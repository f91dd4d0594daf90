"""The import report: row errors, warnings, and the parts of the file that were not read."""

from collections import defaultdict
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any, Final

from shared.kernel.errors import Detail, DomainError

MAX_WARNING_ROWS: Final = 20
ROWS_PER_SHEET: Final = 10_000_000
"""If several sheets are read, the row numbers of each start this much higher than the last's."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RowError:
    """The reason for which a row was rejected."""

    row: int
    column: str
    """Empty if the error concerns the whole row."""
    code: str
    detail: str
    message_id: str = field(default="", compare=False)
    values: dict[str, Any] = field(default_factory=dict, compare=False)
    """With ``message_id``, the parts of the error's `Detail`."""

    @classmethod
    def of(cls, row: int, error: DomainError, column: str = "") -> RowError:
        named = column or str(error.data.get("field", ""))
        return cls(row=row, column=named, code=error.code, **Detail.of(error.detail).parts())


@dataclass(frozen=True, slots=True, kw_only=True)
class FileWarning:
    """A warning about something that did not reject a row."""

    code: str
    detail: str
    rows: list[int]
    """The first rows it applies to; empty if it is about the whole file."""
    count: int
    """The number of rows it applies to."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RepairOffer(FileWarning):
    """The rows that have one cause of faults. ``code`` is a `Repair`."""

    accepted: bool
    column: str
    """The column that would name variants; empty for the other repairs."""
    before: str
    after: str
    """With ``before``, the first row as an example. Empty if the repair rewrites no cell."""

    def as_warning(self) -> FileWarning:
        return FileWarning(code=self.code, detail=self.detail, rows=self.rows, count=self.count)


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportQuestion:
    """A question about a file, which a program answers as ``KEY=ANSWER``."""

    key: str
    detail: str
    """The question as a sentence."""
    choices: tuple[str, ...]
    """Empty if the answer is a price."""
    answer: str
    text: str = ""
    """The note, or the name on the list."""
    twin: str = ""
    rows: list[int] = field(default_factory=list)
    waits: bool = False
    """It is open, and something in its rows is not imported until it is answered."""


@dataclass(frozen=True, slots=True)
class ColumnRead:
    """A column of the file and the field it was read as."""

    column: str
    field: str


class NotReadCause(StrEnum):
    """The reasons for not reading a column that a rule depends on. The report shows the value."""

    UNKNOWN_HEADER = "no field has this name"
    NO_HEADER = "it has no header"
    IGNORED = "ignored as requested"
    EMPTY = "it is empty"


@dataclass(frozen=True, slots=True)
class NotRead:
    """A column or sheet that was not read."""

    name: str
    reason: str


@dataclass(slots=True, kw_only=True)
class FileReport:
    """A report on how a file was parsed."""

    expected: int = 0
    """The number of data rows in the file."""
    layout: str = "generic"
    sheet: str | None = None
    sheets_read: list[str] = field(default_factory=list)
    """Empty unless there are several. ``sheet`` is the first."""
    header_row: int = 1
    columns_read: list[ColumnRead] = field(default_factory=list)
    columns_not_read: list[NotRead] = field(default_factory=list)
    sheets_not_read: list[NotRead] = field(default_factory=list)
    warnings: list[FileWarning] = field(default_factory=list)
    repairs: list[RepairOffer] = field(default_factory=list)
    first_cells: dict[str, list[str]] = field(default_factory=dict)
    """By column, the cells of the first rows as the file has them."""
    details: dict[str, str] = field(default_factory=dict)
    """What the file says of itself outside its rows, such as a statement's account."""
    suggestions: list[ColumnRead] = field(default_factory=list)
    """The columns that were chosen by their cells, because their headers are unknown."""


class Warnings:
    """Collects warnings, so that one that applies to many rows is reported once."""

    def __init__(self) -> None:
        self._rows: defaultdict[tuple[str, str], set[int]] = defaultdict(set)

    def add(self, code: str, detail: str, *rows: int) -> None:
        self._rows[code, detail].update(rows)

    def summary(self) -> list[FileWarning]:
        return [
            FileWarning(
                code=code, detail=detail, rows=sorted(rows)[:MAX_WARNING_ROWS], count=len(rows)
            )
            for (code, detail), rows in self._rows.items()
        ]
