"""The grid of cells that every file format is read into."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from typing import Final

from commerce_agent.domain.services.imports.cells import Cell

MAX_COLUMNS: Final = 1000
MAX_CELL_LENGTH: Final = 32_767
"""Excel's own limit, in characters."""
ENCODING_GUESSED: Final = "encoding_guessed"
PLAIN_TEXT: Final = "text"
"""The layout of a table that was made from lines that end in a price."""


class FailedFormula(str):
    """A workbook cell whose formula has no value: its error, or empty if it never ran."""

    __slots__ = ()


class DateText(str):
    """A workbook's date or time, in ISO format."""

    __slots__ = ()


@dataclass(frozen=True, slots=True)
class Record:
    """A row with at least one cell that is not empty."""

    number: int
    """The row number as in spreadsheet programs, starting at 1."""
    cells: Sequence[Cell | None]
    problem: str = ""
    """The reader's error, if it could not split the row into cells."""


@dataclass(frozen=True, slots=True)
class Table:
    """A text file, or one sheet of a workbook."""

    records: Callable[[], Iterator[Record]]
    """Starts at the top on each call. Raises `UnreadableFile`."""
    name: str | None = None
    hidden: bool = False
    separator: str = ""
    """The separator of a CSV file."""
    marks_errors: bool = False
    """Failed formulas arrive as `FailedFormula`, so a text such as ``#N/A`` is only text."""
    layout: str = ""
    """The name to report for a format that has its own reader."""
    lines: Sequence[str] = ()
    """The lines of a text file, which may turn out to be no table."""
