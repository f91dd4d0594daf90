"""Finds the reading order, headings and tables of printed pages from where their text stands."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import groupby, pairwise
from statistics import median
from typing import Final, NamedTuple, TypeAlias

from commerce_agent.domain.entities.knowledge import ReadWarning
from commerce_agent.domain.services.knowledge.tables import (
    has_amount,
    has_digit,
    is_amount,
    is_header,
    table_text,
)

_Grid: TypeAlias = list[list[str]]

_HEADING_SIZE: Final = 1.2
"""Relative to the usual size of the document's text."""
_MARGIN_LINES: Final = 3


class Segment(NamedTuple):
    """Words that stand together on a line."""

    x0: float
    x1: float
    text: str

    def overlaps(self, other: Segment) -> bool:
        return self.x0 < other.x1 and other.x0 < self.x1


@dataclass(frozen=True, slots=True)
class Line:
    """A line of text, or a whole ruled table."""

    y: float
    size: float
    segments: list[Segment]
    rows: _Grid = field(default_factory=list)

    @property
    def cells(self) -> list[str]:
        return [each.text for each in self.segments]

    @property
    def text(self) -> str:
        return " ".join(self.cells)


def text_of_pages(pages: list[list[Line]], warnings: set[ReadWarning]) -> str:
    """Write pages as text. A table that goes on from the page before keeps its header."""
    usual_size = median([line.size for page in pages for line in page if line.size] or [0])
    pages, margins = _without_margins(pages)

    writer = _Writer(margins, usual_size, warnings)
    for page in pages:
        writer.add_page(page)
    return writer.text()


class _Writer:
    """Collects the lines and tables of one page after another."""

    def __init__(self, margins: list[str], usual_size: float, warnings: set[ReadWarning]) -> None:
        self._usual_size = usual_size
        self._warnings = warnings
        self._parts: list[str | _Grid] = [*margins, ""]
        self._table: _Grid = []
        """The last table, while only a few notes and page breaks have followed it."""
        self._columns: list[Segment] = []

    def text(self) -> str:
        texts = (part if isinstance(part, str) else table_text(part) for part in self._parts)
        return "\n".join(texts)

    def add_page(self, page: list[Line]) -> None:
        is_at_top = True
        for block in _blocks(_in_reading_order(page), self._usual_size):
            may_continue = is_at_top and bool(self._table)
            is_aligned = may_continue and _fits(block, self._columns)
            if _is_table(block, is_aligned=is_aligned):
                self._add_table(block, may_continue=may_continue, is_aligned=is_aligned)
                is_at_top = False
            else:
                self._add_line(block[0])

        if self._parts[-1] is not self._table:
            self._parts.append("")

    def _add_line(self, line: Line) -> None:
        is_heading = line.size > _HEADING_SIZE * self._usual_size and not is_amount(line.text)
        self._parts.append(f"# {line.text}" if is_heading else line.text)

        is_near_table = any(part is self._table for part in self._parts[-2 * _MARGIN_LINES :])
        if is_heading or not is_near_table:
            self._table = []

    def _add_table(self, block: list[Line], *, may_continue: bool, is_aligned: bool) -> None:
        if not is_aligned:
            self._columns = _columns(block)
        ruled_rows = block[0].rows
        rows = ruled_rows or _rows(block, self._columns, self._warnings)

        if may_continue and _lacks_header(rows, self._table):
            has_same_width = len(rows[0]) == len(self._table[0])
            if has_same_width and (is_aligned or ruled_rows):
                self._table.extend(rows)
                return
            self._warnings.add(ReadWarning.UNCLEAR_LAYOUT)

        self._table = rows
        self._parts.append(rows)


def _is_table(block: list[Line], *, is_aligned: bool) -> bool:
    """Tell a table from a line of text. One row counts if it is aligned with the table before."""
    first = block[0]
    if first.rows or len(block) > 1:
        return True
    return is_aligned and len(first.segments) > 1


def _lacks_header(rows: _Grid, previous: _Grid) -> bool:
    return has_amount(*rows[0]) or not any(has_amount(*row) for row in previous)


def _without_margins(pages: list[list[Line]]) -> tuple[list[list[Line]], list[str]]:
    """Take out the lines that most pages repeat at their top or bottom, and return them once."""

    def key(line: Line, number: int) -> tuple[int, str]:
        page_number = "" if any(map(is_amount, line.cells)) else rf"\b{number}\b"
        return round(line.y), re.sub(page_number, "", line.text, count=1)

    counts = Counter(key(line, n) for n, page in enumerate(pages, 1) for line in page)
    margins: dict[tuple[int, str], str] = {}
    kept = [list(page) for page in pages]
    for number, lines in enumerate(kept, 1):
        for end in (0, -1) * _MARGIN_LINES:
            if len(lines) < 2 or lines[end].rows or (end == 0 and _starts_with_table(lines)):
                continue
            if counts[name := key(lines[end], number)] > max(1, len(pages) / 2):
                margins.setdefault(name, lines.pop(end).text)
    return kept, [text for (_, rest), text in margins.items() if rest]


def _starts_with_table(lines: list[Line]) -> bool:
    gaps = _gaps(lines[:3])
    return len(lines[0].segments) >= len(lines[1].segments) > 1 and gaps[0] < 1.5 * gaps[-1]


def _in_reading_order(lines: list[Line]) -> list[Line]:
    """Put columns of running text after each other."""
    starts = Counter(round(segment.x0) for line in lines for segment in line.segments)
    for x in sorted(x - 2 for x, count in starts.items() if count > 2):
        at = 0
        for is_open, group in groupby(lines, lambda line: _has_gap(line, x)):  # noqa: B023
            run = list(group)
            left = _side(run, -1e9, x)
            right = _side(run, x, 1e9)
            if is_open and _is_prose(left) and _is_prose(right) and not _are_rows(left, right):
                parts = (lines[:at], left, right, lines[at + len(run) :])
                return [line for part in parts for line in _in_reading_order(part)]
            at += len(run)
    return lines


def _has_gap(line: Line, x: float) -> bool:
    return not any(segment.x0 < x < segment.x1 for segment in line.segments)


def _side(lines: list[Line], x0: float, x1: float) -> list[Line]:
    cut = (
        Line(line.y, line.size, [each for each in line.segments if x0 <= each.x0 < x1], line.rows)
        for line in lines
    )
    return [line for line in cut if line.segments]


def _is_prose(lines: list[Line]) -> bool:
    """Tell sentences that run on from line to line from the cells of a table."""
    texts = [text for line in lines for text in line.cells]
    sentences = [text for text in texts if len(text.split()) > 2]
    if len(lines) < 2 or sum(map(is_amount, texts)) > len(lines) // 15:
        return False
    if all(len(text.split()) > 3 and text[-1] != "?" for text in texts[1:]) and len(lines) > 3:
        return True
    return (
        len(sentences) >= 0.6 * len(texts)
        and sum(text[0].islower() or text[-1] in ".?" for text in sentences) >= 0.4 * len(sentences)
        and any(text[0].islower() for text in sentences)
    )


def _are_rows(left: list[Line], right: list[Line]) -> bool:
    """Tell whether all paragraphs start side by side, as questions and their answers do."""
    starts = [
        {round(b.y) for a, b in pairwise(side) if b.y - a.y > 1.6 * b.size and a.size == b.size}
        for side in (left, right)
    ]
    has_wrapped_cells = len(starts[0]) < max(len(left), len(right)) - 2
    return len(starts[0]) > 1 and starts[0] == starts[1] and has_wrapped_cells


def _blocks(lines: list[Line], size: float) -> Iterator[list[Line]]:
    """Yield the lines of each table together, and every other line alone."""
    table: list[Line] = []
    pending: list[Line] = []
    """Lines with one piece, which belong to the table if more rows follow."""
    for line, below in pairwise([*lines, Line(0, 0, [])]):
        if len(line.segments) < 2:
            pending.append(line)
            continue
        if table and _ends_before(table, pending, line, below, size):
            yield from _closed(table, pending)
            table = []
        elif not table:
            yield from ([each] for each in pending)
        table = [*table, *pending, line] if table else [line]
        pending = []
    yield from _closed(table, pending)


def _ends_before(
    table: list[Line], between: list[Line], line: Line, below: Line, size: float
) -> bool:
    """Tell whether ``line`` starts a new table. ``between`` are the lines of one piece above it."""
    if any(other.rows for other in between):
        return True  # a ruled table is never part of another

    gaps = _gaps([table[-1], *between, line])
    usual_gap = median(_gaps(table[-9:]) or [2 * line.size])
    is_apart = bool(between) or gaps[0] > 1.5 * usual_gap
    has_numbers = any(has_digit(row.text) for row in table)

    if is_apart and is_header(line.cells, below.cells):
        if has_numbers:
            return True
        if len(table) == 1:
            is_wider = len(line.segments) > len(table[0].segments)
            return is_wider or max(gaps) > 1.5 * usual_gap

    numbers_end = has_numbers and not has_digit(line.text, below.text)
    if is_apart and numbers_end and max(gaps) > 2 * usual_gap:
        return True

    goes_up = min(gaps) < 0
    return goes_up or any(_separates(other, table, line, size) for other in between)


def _gaps(lines: list[Line]) -> list[float]:
    return [below.y - above.y for above, below in pairwise(lines)]


def _separates(between: Line, table: list[Line], line: Line, size: float) -> bool:
    """Tell whether a line of one piece is another table's heading, or text across the columns."""
    is_heading = between.size > _HEADING_SIZE * size
    if is_heading and not _fits([line], _columns(table)):
        return True

    is_long = len(between.text) > 60
    return is_long and sum(map(between.segments[0].overlaps, line.segments)) > 1


def _closed(table: list[Line], following: list[Line]) -> Iterator[list[Line]]:
    """Yield a table with the short lines right below it, and then the other lines."""
    if len(table) > 1:
        columns = _columns(table)
        usual = max(_gaps(table[-4:]))
        while following and not following[0].rows and _fits(following[:1], columns):
            if not 0 < following[0].y - table[-1].y < 1.1 * usual:
                break
            table = [*table, following[0]]
            following = following[1:]
    yield from [table] if table else []
    yield from ([each] for each in following)


def _fits(lines: list[Line], columns: list[Segment]) -> bool:
    """Tell whether each piece stands in exactly one of the columns."""
    segments = (segment for line in lines for segment in line.segments)
    return all(sum(map(segment.overlaps, columns)) == 1 for segment in segments)


def _columns(lines: list[Line]) -> list[Segment]:
    """Find the columns, starting with the fullest rows."""
    columns: list[Segment] = []
    for line in sorted(lines, key=lambda each: -len(each.segments)):
        for segment in line.segments:
            touched = [each for each in columns if segment.overlaps(each)]
            if len(touched) < 2:  # else it is merged across columns
                columns = [each for each in columns if each not in touched]
                columns.append(_spanning([segment, *touched]))
    joined: list[Segment] = []
    for column in sorted(columns):
        first = _users(column, lines)[0]
        # a header at the left edge of its column, above numbers at the right edge
        if joined and _users(joined[-1], lines) == [0] and first and has_amount(lines[first].text):
            joined[-1] = _spanning([joined[-1], column])
        else:
            joined.append(column)
    return joined


def _spanning(segments: Sequence[Segment]) -> Segment:
    return Segment(min(each.x0 for each in segments), max(each.x1 for each in segments), "")


def _users(column: Segment, lines: list[Line]) -> list[int]:
    return [at for at, line in enumerate(lines) if any(map(column.overlaps, line.segments))]


def _rows(lines: list[Line], columns: list[Segment], warnings: set[ReadWarning]) -> _Grid:
    """Put each piece into its columns, and join the lines of a row whose cells wrap."""
    gaps = _gaps(lines)
    row_gap = sorted(gaps)[len(gaps) * 4 // 5] if gaps else 0
    gaps_around = pairwise([row_gap, *gaps, 1e9])

    rows: _Grid = []
    for line, (gap_above, gap_below) in zip(lines, gaps_around, strict=True):
        cells = _cells(line, columns, warnings, is_first=not rows)
        is_wrapped = _is_wrapped(line, gap_above, gap_below, row_gap)
        if is_wrapped and _may_join_last_row(cells, rows):
            pairs = zip(rows[-1], cells, strict=True)
            rows[-1] = [f"{above} {below}".strip() for above, below in pairs]
        else:
            rows.append(cells)

    if sum(map(_has_running_text, rows)) > 2:
        warnings.add(ReadWarning.UNCLEAR_LAYOUT)  # perhaps running text beside a table
    return rows


def _cells(
    line: Line, columns: list[Segment], warnings: set[ReadWarning], *, is_first: bool
) -> list[str]:
    """Put each piece of a line into the columns that it overlaps."""
    cells = [""] * len(columns)
    is_one_piece = len(line.segments) == 1
    for segment in line.segments:
        positions = [at for at, column in enumerate(columns) if segment.overlaps(column)]
        if len(positions) > 1 and not is_one_piece and has_amount(line.text):
            warnings.add(ReadWarning.UNCLEAR_LAYOUT)
        if is_one_piece and not is_first:
            positions = positions[:1]

        for position in positions:
            if is_amount(cells[position]) and is_amount(segment.text):
                warnings.add(ReadWarning.UNCLEAR_LAYOUT)
            cells[position] = f"{cells[position]} {segment.text}".strip()
    return cells


def _is_wrapped(line: Line, gap_above: float, gap_below: float, row_gap: float) -> bool:
    """Tell whether a line stands so close to the one above that it may continue its cells."""
    is_tight = gap_above < min(0.85 * row_gap, 1.5 * line.size)
    is_near = gap_above < min(1.5 * line.size, 1.1 * gap_below)
    runs_on = len(line.segments) == 1 and line.text[0].islower() and is_near
    return is_tight or runs_on


def _may_join_last_row(cells: list[str], rows: _Grid) -> bool:
    """Check that joining puts no amount into the header, and no two amounts into one cell."""
    if not rows or not cells:
        return False

    pairs = list(zip(rows[-1], cells, strict=True))
    has_text_above = all(above for above, below in pairs if below)
    is_below_header = len(rows) == 1 and has_amount(*cells) and has_text_above
    if is_below_header:
        return False
    return not any(has_amount(above) and has_amount(below) for above, below in pairs)


def _has_running_text(row: list[str]) -> bool:
    return any(cell[:1].islower() and cell.count(" ") > 3 for cell in row)
