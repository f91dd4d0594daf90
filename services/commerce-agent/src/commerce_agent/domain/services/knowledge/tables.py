"""Tables as text: a line for each row, the header first, and a blank line before and after.

A title goes above the table, and a header of several rows becomes one::

    Price list                          Price list
    Cake   Price   Price        ->      Cake | Price Small | Price Large
           Small   Large                Bolu | 45.000 | 80.000
    Bolu   45.000  80.000
"""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import Final, TypeAlias

Row: TypeAlias = Sequence[str]
"""A row's cells. A merged cell is repeated in every place that it covers."""
Grid: TypeAlias = list[list[str]]

SEPARATOR: Final = " | "
EMPTY_CELL: Final = "-"
_NUMBER: Final = r"(?:\d{1,3}(?:[.,]\d{3})+|\d{3,})(?:[.,]\d\d?)?|\d+[.,]\d\d"
_AMOUNT: Final = re.compile(
    rf"(?:rp\.?|idr|rm|[$€£])\s?\d[\d.,]*|(?<![\d.,])\d[\d.,]*\s?(?:k|rb|ribu|jt|juta)\b"
    rf"|(?<![\w.,-])(?:{_NUMBER})(?![.,]?\d| ?(?:g|gr|gram|ml|cm|mm|gb|pcs)\b)",
    re.IGNORECASE,
)
_WORD: Final = re.compile(r"[^\W\d]{2}")
_MAX_CELL_LENGTH: Final = 3000
_MAX_INNER_TABLE_LENGTH: Final = 400
_MAX_HEADER_ROWS: Final = 3
_TITLE_SEARCH_ROWS: Final = 6


def has_amount(*texts: str) -> bool:
    """Tell whether a text has a number that is written like a price: "25rb", not "250 g"."""
    return any(map(_AMOUNT.search, texts))


def has_digit(*texts: str) -> bool:
    return any(re.search(r"\d", text) for text in texts)


def is_amount(text: str) -> bool:
    """Tell whether a text is a price, with at most a unit: "Rp25.000/kg", not "Bolu 25.000"."""
    rest, amount_count = _AMOUNT.subn("", text)
    before_unit = rest.partition("/")[0]
    return amount_count > 0 and _WORD.search(before_unit) is None


def is_header(row: Row, below: Row) -> bool:
    """Tell whether a row names the columns of the prices or measures in the row below it.

    ["Cake", "Price"] does above ["Bolu", "45.000"]. One cell, such as a corner, may be empty.
    """
    is_wide = _filled(row) > 1 and _filled(row) >= _filled(below) - 1
    begins_amounts = has_amount(*below) and not has_amount(*row)
    begins_numbers = has_digit(*below) and not has_digit(*row)
    return is_wide and (begins_amounts or begins_numbers)


def _filled(row: Row) -> int:
    return sum(map(bool, row))


def cell_text(text: str) -> str:
    """Put the paragraphs of a cell, and a table inside it, on one line."""
    lines = (line.strip().removeprefix("# ") for line in text.splitlines() if line.strip())
    ended = (f"{line.replace(SEPARATOR, ', ')};" if SEPARATOR in line else line for line in lines)
    return " ".join(ended).removesuffix(";")


def is_layout_table(rows: Sequence[Row], cells: Sequence[str]) -> bool:
    """Tell whether a table arranges the parts of a page. ``cells`` have their line breaks."""
    is_one_column = all(len(row) < 2 for row in rows)
    is_one_row_of_paragraphs = len(rows) < 2 and any("\n" in cell.strip() for cell in cells)
    has_long_cell = any(
        len(cell) > (_MAX_INNER_TABLE_LENGTH if SEPARATOR in cell else _MAX_CELL_LENGTH)
        for cell in cells
    )
    return is_one_column or is_one_row_of_paragraphs or has_long_cell


def table_text(rows: Sequence[Row]) -> str:
    """Write a grid as text. It may have titles, and several tables below each other."""
    width = max(map(len, rows), default=0)
    grid = [_clean_row(row, width) for row in rows]
    return "".join(f"\n\n{_write_table(table)}\n\n" for table in _split_tables(grid))


def _clean_row(row: Row, width: int) -> list[str]:
    cells = [" ".join(cell.replace("|", "/").split()) for cell in row]
    if width > 1 and cells == cells[:1] * width and not has_amount(*cells):
        del cells[1:]  # a title that is merged across the table
    return cells + [""] * (width - len(cells))


def _split_tables(grid: Grid) -> Iterator[Grid]:
    """Split a grid where a header follows numbers and an empty row or a title."""
    table: Grid = []
    gap: Grid = []
    has_numbers = False
    for row, below in zip(grid, [*grid[1:], []], strict=False):
        if _filled(row) < 2 and not has_amount(*row):
            gap.append(row)
            continue
        if gap and has_numbers and is_header(row, below):
            yield table
            table = []
        table += [*filter(any, gap), row]
        gap = []
        has_numbers = has_numbers or has_digit(*row)
    yield [*table, *filter(any, gap)]


def _write_table(rows: Grid) -> str:
    titles = []
    while rows and not _starts_with_column_groups(rows) and _starts_with_title(rows):
        distinct_cells = dict.fromkeys(filter(None, rows.pop(0)))
        titles.append(" ".join(distinct_cells))

    filled_columns = [column for column in zip(*rows, strict=True) if any(column)]
    rows = _with_one_header([list(row) for row in zip(*filled_columns, strict=True)])
    lines = (SEPARATOR.join(cell or EMPTY_CELL for cell in row) for row in rows)
    return "\n".join([*titles, *lines])


def _with_one_header(rows: Grid) -> Grid:
    """Join the header's rows, and drop the copies of them that a PDF has on every page."""
    header_rows = rows[:1]
    if _starts_with_column_groups(rows):
        groups = rows[0]
        for column in range(1, len(groups)):
            groups[column] = groups[column] or groups[column - 1]

    while len(rows) > 2 and len(header_rows) < _MAX_HEADER_ROWS and _continues_header(*rows[:3]):
        header_rows.append(rows[1])
        rows[:2] = [list(map(_join_headings, rows[0], rows[1], strict=True))]
    return [*rows[:1], *(row for row in rows[1:] if row not in header_rows)]


def _join_headings(upper: str, lower: str) -> str:
    return upper if upper.endswith(lower) else f"{upper} {lower}".strip()


def _starts_with_column_groups(rows: Grid) -> bool:
    """Tell whether the first row names groups of the header's columns, without merged cells.

    ["", "Hot", "", "Iced", ""] does above ["Drink", "S", "L", "S", "L"].
    """
    if len(rows) < 3:
        return False
    groups, header, first_values = rows[:3]
    if all(groups) or has_digit(*groups) or not all(header[1:]):
        return False
    is_spread = _filled(groups) > 1 and (any(groups[2:]) or not header[0])
    return is_spread and is_header(header, first_values)


def _starts_with_title(rows: Grid) -> bool:
    """Tell whether the first row stands above the header, as a name or a date does.

    ["Price list", ""] does, and so does ["Date", "1 May", "", ""] above a wider header.
    ["", "Price"] above ["Bolu", "45.000"] is a header with an empty corner.
    """
    first, *others = rows[:_TITLE_SEARCH_ROWS]
    if len(set(first) - {""}) == 1:
        is_above_pair = bool(others) and _filled(others[0]) == 2 and others[0][0] != ""
        return not (first[0] == "" and is_above_pair)

    is_dated_label = first[0] != "" and has_digit(*first)
    header_width = _filled(first) + 1 if is_dated_label else 2 * _filled(first)
    return any(
        _filled(row) >= header_width and row[0] and is_header(row, below)
        for row, below in pairwise(others)
    )


def _continues_header(header: Row, row: Row, below: Row) -> bool:
    """Tell whether a row is the header's second line, as ["", "Small", "Large"] is."""
    if has_amount(*header, *row):
        return False
    has_merged_cell = any(left and left == right for left, right in pairwise(header))
    if row[0] in ("", header[0]):
        return has_merged_cell or has_amount(*below)
    return has_merged_cell and all(row) and is_header(row, below)
