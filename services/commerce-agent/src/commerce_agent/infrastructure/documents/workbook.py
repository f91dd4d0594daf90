"""Reads the visible cells of an .xlsx workbook.

The catalogue import's guards come first. The cells are read with openpyxl, because the import's
reader does not tell what is hidden or struck out.
"""

import io
import re
from typing import Any
from zipfile import ZipFile

from openpyxl import load_workbook
from openpyxl.cell.rich_text import CellRichText

from commerce_agent.application.ports.imports.sheets import UnreadableFile
from commerce_agent.domain.entities.knowledge import ReadWarning
from commerce_agent.domain.services.knowledge.tables import table_text
from commerce_agent.domain.value_objects.knowledge import ReadFailure, UnreadableDocument
from commerce_agent.infrastructure.documents.cell_formats import format_cell
from commerce_agent.infrastructure.documents.links import with_address
from commerce_agent.infrastructure.imports.xlsx_archive import check_limits, read_cell_details


def read_workbook(content: bytes, warnings: set[ReadWarning], *, locale: str) -> str:
    """Read each visible sheet under its name. Raises `UnreadableDocument`."""
    archive = ZipFile(io.BytesIO(content))
    try:
        check_limits(archive)
    except UnreadableFile as error:
        raise UnreadableDocument(ReadFailure.TOO_COMPLEX) from error
    if any(name.startswith("xl/drawings/drawing") for name in archive.namelist()):
        warnings.add(ReadWarning.PICTURES)
    book = load_workbook(io.BytesIO(content), data_only=True, rich_text=True, keep_links=False)
    sheets = []
    for sheet in book.worksheets:
        if sheet.sheet_state != "visible":
            warnings.add(ReadWarning.HIDDEN_CELLS)
            continue
        if read_cell_details(archive, sheet.title).failed_formulas:
            warnings.add(ReadWarning.FAILED_FORMULAS)
        rules = (rule for each in sheet.conditional_formatting for rule in each.rules)
        if any(rule.dxf and rule.dxf.font and rule.dxf.font.strike for rule in rules):
            warnings.add(ReadWarning.UNCLEAR_LAYOUT)
        if table := table_text(_rows(sheet, warnings, locale)).strip():
            header, footer = (_margin(each) for each in (sheet.oddHeader, sheet.oddFooter))
            sheets.append(f"# {sheet.title}\n{header}\n\n{table}\n\n{footer}")
    return "\n\n".join(sheets)


def _margin(margin: Any) -> str:
    texts = (each.text or "" for each in (margin.left, margin.center, margin.right))
    return " ".join(text for text in texts if not re.search(r"&[A-Z\[]", text))  # a page number


def _rows(sheet: Any, warnings: set[ReadWarning], locale: str) -> list[list[str]]:
    cells = sheet._cells  # iter_rows would create every empty cell up to the last formatted one
    texts = {at: text for at, cell in cells.items() if (text := _text(cell, warnings, locale))}
    rows, columns = ({at[axis] for at in texts} for axis in (0, 1))
    filled_rows = {row for (row, _), cell in cells.items() if cell.value is not None}
    for merged in sheet.merged_cells.ranges:
        if value := texts.get((merged.min_row, merged.min_col)):
            texts.update(dict.fromkeys(merged.cells, value))
    hidden_rows = {row for row, each in sheet.row_dimensions.items() if each.hidden or each.ht == 0}
    hidden_columns = {
        column
        for each in sheet.column_dimensions.values()
        if each.hidden or each.width == 0
        for column in range(each.min, each.max + 1)
    }
    if rows & hidden_rows or columns & hidden_columns:
        warnings.add(ReadWarning.HIDDEN_CELLS)
    gaps = {row + 1 for row in rows} - filled_rows  # an empty row may end a table
    shown_columns = sorted(columns - hidden_columns)
    return [
        [texts.get((row, column), "") for column in shown_columns]
        for row in sorted((rows | gaps) - hidden_rows)
    ]


def _text(cell: Any, warnings: set[ReadWarning], locale: str) -> str:
    if cell.value is None or cell.data_type == "e":
        return ""
    text = ""
    for run in cell.value if isinstance(cell.value, CellRichText) else [cell.value]:
        if getattr(run, "font", cell.font).strike:
            warnings.add(ReadWarning.STRUCK_TEXT)
            text += " "
        else:
            text += format_cell(getattr(run, "text", run), cell.number_format, locale)
    text = text.strip()
    return with_address(text, cell.hyperlink.target or "") if text and cell.hyperlink else text
