"""Turns the rows of a CSV file into jobs."""

import csv
import re
import unicodedata
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import dropwhile, islice
from pathlib import Path

import typer

from ai_platform.errors import CommandFailed
from ai_platform.jobs.client import Json
from ai_platform.jobs.journal import Line
from commerce_agent.application.services.imports.table import Record, Table
from commerce_agent.infrastructure.imports.csv_reader import read_csv
from llm_worker.domain.services.template_renderer import (
    InvalidTemplate,
    RenderedTooLong,
    find_placeholders,
    render,
)
from shared.media.encoding import decode_text

_SEPARATORS = "\t;,|"
"""If several fit, the first wins: headers and cells often hold commas."""
_NO_SEPARATOR = "\x1f"
_SAMPLE_ROWS = 60


@dataclass(frozen=True)
class Sheet:
    """A table of text. Every row has a cell for each header."""

    headers: Sequence[str]
    rows: Mapping[int, Sequence[str]]
    """By row number, as a spreadsheet shows it."""
    separator: str = ","


def read_sheet(path: Path, prompt: str | None) -> Sheet:
    """Read a CSV file whose first row is its header. Raises `CommandFailed`."""
    table = _read_table(path, prompt)
    records = list(table.records())
    if len(records) < 2:
        raise CommandFailed(f"{path} has no rows below its header")

    headers = _cells(records[0])
    while not headers[-1]:
        headers.pop()
    if "" in headers[1:]:  # pandas and R leave the first, their index, without a name
        raise CommandFailed(f"{path}: column {headers.index('', 1) + 1} has no header")

    rows = {}
    for record in records:
        cells = _cells(record)
        if record.problem:
            raise CommandFailed(f"{path}, row {record.number}: {record.problem}")
        if len(cells) < len(headers) or any(cells[len(headers) :]):
            raise CommandFailed(
                f"{path}, row {record.number} does not have the header's {len(headers)} column(s). "
                "The header must be the first row, and a cell with a separator needs quotes"
            )
        rows[record.number] = cells[: len(headers)]
    del rows[records[0].number]
    _check_quotes(path, table)
    return Sheet(headers, rows, table.separator)


def _read_table(path: Path, prompt: str | None) -> Table:
    text = _read_text(path)
    whole = read_csv(text)
    separators = "\t" if path.suffix.lower() == ".tsv" else _SEPARATORS
    if re.match('"?sep=', text, re.IGNORECASE):
        separators = whole.separator
    tables = [_split(whole, separator) for separator in separators]
    best = max(tables, key=_fit)
    header = next(best.records(), None)
    if header is None or len(header.cells) > 1:
        return best

    (name,) = _variable_names(_cells(header))
    is_named = name.lower() == "prompt" or re.search(r"\{\{\s*" + name + r"\b", prompt or "")
    if not is_named and any(map(_is_below_title, tables)):
        raise CommandFailed(
            f"{path}: the header must be the first row. "
            f"If this is a single column, use {{{{ {name} }}}} in --prompt"
        )
    return _split(whole, _NO_SEPARATOR)  # in a single column, separators are text


def _read_text(path: Path) -> str:
    try:
        text, guess = decode_text(path.read_bytes())
    except ValueError as error:
        raise CommandFailed(f"{path} is damaged or not text; save it as CSV UTF-8") from error
    if guess:
        typer.echo(f"{path} is not UTF-8. If letters look wrong, save it as CSV UTF-8.", err=True)
    return text


def _split(table: Table, separator: str) -> Table:
    return read_csv(f"sep={separator}\n" + "".join(table.lines))


def _fit(table: Table) -> tuple[bool, int, int]:
    """Score a separator: it splits the header, leaves no quotes there, and gives even rows."""
    rows = [_cells(record) for record in islice(table.records(), _SAMPLE_ROWS)]
    header = rows[0] if rows else []
    even_rows = sum(len(row) == len(header) for row in rows)
    return len(header) > 1, -"".join(header).count('"'), even_rows


def _is_below_title(table: Table) -> bool:
    """Return whether all rows below the titles split into the same number of cells."""
    sample = (len(record.cells) for record in table.records())
    widths = list(dropwhile(lambda width: width == 1, sample))
    return len(widths) > 1 and len(set(widths)) == 1


def _check_quotes(path: Path, table: Table) -> None:
    """Refuse a cell like ``"Best" coffee``, whose quotes the reader drops."""
    rows = csv.reader(table.lines, delimiter=table.separator, skipinitialspace=True, strict=True)
    number = 1
    try:
        for _ in rows:
            number += 1
    except csv.Error as error:
        raise CommandFailed(
            f"{path}, row {number}: text follows a closing quote. "
            "Put the whole cell in quotes, and double those inside it"
        ) from error


def _cells(record: Record) -> list[str]:
    return [str(cell or "") for cell in record.cells]


def lines_of(sheet: Sheet, prompt: str | None, *, has_template: bool) -> list[Line]:
    """Return a job for each row. With a template, the cells are its variables too.

    Raises:
        CommandFailed: two columns have one name, or ``prompt`` does not fit the columns.
    """
    names = _variable_names(sheet.headers)
    if prompt is not None:
        _check_prompt(prompt, names, has_template=has_template)
    prompt_column = next((name for name in names if name.lower() == "prompt"), None)

    lines = []
    for number, cells in sheet.rows.items():
        variables = dict(zip(names, cells, strict=True))
        if prompt is not None:
            text = _render(prompt, variables, number)
        elif prompt_column is not None:
            text = variables[prompt_column]
        else:
            pairs = zip(sheet.headers, cells, strict=True)
            text = "\n".join(f"{header}: {cell}" for header, cell in pairs if header)
        job: Json = {"prompt": text, "variables": variables} if has_template else {"prompt": text}
        lines.append(Line(number, job))
    return lines


def _variable_names(headers: Sequence[str]) -> list[str]:
    """Name the columns as a placeholder can: ``Price (Rp)`` is ``Price_Rp``."""
    columns: dict[str, int] = {}
    for position, header in enumerate(headers, start=1):
        unaccented = re.sub("[\u0300-\u036f]", "", unicodedata.normalize("NFKD", header))
        name = "_".join(re.findall(r"\w+", unaccented, re.ASCII))
        if not name or name[0].isdigit():
            name = f"column_{position}"
        if name in columns:
            raise CommandFailed(
                f"Columns {columns[name]} and {position} are both named {name}; rename one"
            )
        columns[name] = position
    return list(columns)


def _check_prompt(prompt: str, names: Sequence[str], *, has_template: bool) -> None:
    columns = "The columns are " + ", ".join(f"{{{{ {name} }}}}" for name in names)
    try:
        placeholders = find_placeholders(prompt)
    except InvalidTemplate as error:
        position = error.data["position"] + 1
        raise CommandFailed(
            f"--prompt has an invalid placeholder at character {position}. {columns}"
        ) from error

    for placeholder in placeholders:
        if placeholder.name not in names:
            raise CommandFailed(f"There is no column {placeholder.name} for --prompt. {columns}")
    if not has_template and not placeholders:
        raise CommandFailed(f"--prompt uses no column, so every job would be the same. {columns}")


def _render(prompt: str, variables: Mapping[str, str], row: int) -> str:
    try:
        return render(prompt, variables)
    except RenderedTooLong as error:
        raise CommandFailed(f"Row {row} is too long for a prompt") from error
