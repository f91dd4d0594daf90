"""The marks of typed and pasted text: tabs between cells, and tildes around struck-out words."""

import re
from typing import Final

from commerce_agent.domain.services.knowledge.tables import SEPARATOR, table_text

_STRUCK: Final = re.compile(
    r"(?<!~)~~(?=[^\s~])(?:[^~\n]|\n(?!\n))+(?<=\S)~~(?!~)"  # Markdown
    r"|(?<![\w~/])~(?=[^\s~])[^~\n|]+(?<=[^\s(/-])~(?![\w~])"  # WhatsApp
    r"|<(s|del|strike)>[^<]*</\1>"
    r"|(?:[^|\t\n]?[\u0335\u0336])+"  # a combining stroke after each character
)
_CELL_WITH_BREAKS: Final = re.compile(
    r'(?<![^\t\n])"((?:[^"\t\n]|"")*\n(?:[^"\t]|"")*)"(?![^\t\n])'
)
_TABBED_LINES: Final = re.compile(
    r"^[^\t\n]*\t.*(?:\n+(?:[^\t\n#?|]{1,60}\n+)?[^\t\n]*\t.*)+", re.MULTILINE
)
_MAX_CELLS: Final = 300_000
_INDENT: Final = re.compile(r"\s*(?:(?:[^\w\s]|\w{1,2}[.)])\t)?")
"""Word copies the bullet or number of a list with a tab after it."""


def without_struck_text(text: str) -> str:
    """Remove what is struck out. The cells of a table keep their places."""
    valid, count = _STRUCK.subn(lambda match: re.sub(r"[^|\t\n]+", " ", match[0]), text)
    return re.sub(" {2,}", " ", valid) if count else text


def spaced_superscript(text: str) -> str:
    """Keep a superscript apart from the number before it, unless it is a price's thousands."""
    return f"^{text}" if re.match(r"\d\d?\b", text) else text


def with_tables(text: str) -> str:
    """Rewrite lines that were copied from a spreadsheet as a table."""
    if "\t" not in text:
        return text
    text = _CELL_WITH_BREAKS.sub(lambda match: " ".join(match[1].split()), text)
    return re.sub(r"\n{3,}", "\n\n", _TABBED_LINES.sub(_table, text))


def _table(match: re.Match[str]) -> str:
    lines = match[0].split("\n")
    if not any("\t" in _INDENT.sub("", line, count=1).strip() for line in lines):
        return match[0]
    rows = [[_unquoted(cell) for cell in line.split("\t")] for line in lines]
    if len(rows) * max(map(len, rows)) > _MAX_CELLS:
        return match[0].replace("\t", SEPARATOR)
    filled = [[cell for cell in row if cell.strip()] for row in rows]
    # if no row lacks a cell, extra tabs only line the columns up
    is_full = len({len(row) for row in filled if row}) == 1
    is_ragged = len({len(row) for row in rows if any(row)}) > 1
    return table_text(filled if is_full and is_ragged else rows)


def _unquoted(cell: str) -> str:
    return cell[1:-1].replace('""', '"') if re.fullmatch(r'"(?:[^"]|"")*"', cell) else cell
