"""Read CSV with any common separator. A quote that is never closed costs one row only."""

import csv
import io
import re
from collections.abc import Iterator, Sequence
from functools import partial
from itertools import islice
from typing import Final

from commerce_agent.application.services.imports.table import Record, Table
from shared.kernel.errors import Detail

FORMULA_SIGNS: Final = ("=", "+", "-", "@", "\t", "\r")
"""Text that starts with one of these would be run by the program that opens the file."""
_SEPARATORS: Final = ",;\t|"
_SAMPLE_ROWS: Final = 60
_MAX_FIELD_LENGTH: Final = 1 << 30
"""The module's default of 128 KB is less than descriptions with embedded images need."""
_OPEN_QUOTE: Final = Detail(
    'a quote (") opens in this row and is not closed: remove it or close it'
)


def read_csv(text: str) -> Table:
    """Parse CSV text into a table."""
    csv.field_size_limit(_MAX_FIELD_LENGTH)
    lines = io.StringIO(text, newline="").readlines()
    if text.startswith("```"):  # a table copied from a chat, with its code fence
        lines = ["\n" if line.startswith("```") else line for line in lines]
    # Excel shows no row for a line that only names the separator
    if lines and (declared := re.fullmatch(r'"?sep=([^"\r\n])"?[\r\n]*', lines[0], re.IGNORECASE)):
        separator = declared[1]
        lines = lines[1:]
    else:
        separator = max(_SEPARATORS, key=partial(_fit, lines))
    return Table(partial(_records, lines, separator), separator=separator, lines=lines)


def _fit(lines: Sequence[str], separator: str) -> tuple[float, int]:
    """Score a separator by the share of sampled rows that it splits, then by the cell count."""
    widths = [len(each.cells) for each in islice(_records(lines, separator), _SAMPLE_ROWS)]
    return sum(width > 1 for width in widths) / max(len(widths), 1), sum(widths)


def _records(lines: Sequence[str], separator: str) -> Iterator[Record]:
    position = number = 0
    while position < len(lines):
        reader = csv.reader(_from(lines, position), delimiter=separator, skipinitialspace=True)
        cells = next(reader)
        problem = ""
        span = lines[position : position + reader.line_num]
        if reader.line_num > 1 and _has_open_quote(span, separator, len(cells)):
            if record := _read_as_php(lines, position, span, separator):
                cells, span = record
            else:
                cells = span[0].split(separator)
                problem = _OPEN_QUOTE
                span = span[:1]
        position = position + len(span)
        number = number + 1
        values = [_plain(cell) for cell in cells]
        if any(values):
            yield Record(number, values, problem)


def _read_as_php(
    lines: Sequence[str], position: int, span: Sequence[str], separator: str
) -> tuple[list[str], Sequence[str]] | None:
    """Read a record again with its lines, if PHP has left a quote after a backslash undoubled."""
    if not any('\\"' in line for line in span):
        return None
    doubled = (line.replace('\\"', '\\""') for line in _from(lines, position))
    reader = csv.reader(doubled, delimiter=separator, skipinitialspace=True, strict=True)
    try:
        return next(reader), lines[position : position + reader.line_num]
    except csv.Error:
        return None


def _from(lines: Sequence[str], position: int) -> Iterator[str]:
    for index in range(position, len(lines)):
        yield lines[index]
    yield ""  # only a record with an open quote reads this far


def _has_open_quote(span: Sequence[str], separator: str, width: int) -> bool:
    """Distinguish a stray quote, which swallows the rows below, from a multi-line cell."""
    try:
        next(csv.reader(span, delimiter=separator, skipinitialspace=True, strict=True))
    except csv.Error:
        return True
    # a second stray quote closes the first: every line then still looks like a whole row
    rows = [line.split(separator) for line in span]
    return width > 2 and all(
        len(row) == width and any(re.fullmatch(r"\+?[\d.]+\s*", cell) for cell in row)
        for row in rows
    )


def _plain(cell: str) -> str | None:
    """Remove the apostrophe that keeps a text from being run as a formula."""
    text = cell.strip()
    return (text[1:] if text[:1] == "'" and text[1:2] in FORMULA_SIGNS else text) or None
