"""Writes a batch's input rows with their results as a table."""

import csv
import io
import json
from collections.abc import AsyncIterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from ai_platform.errors import CommandFailed
from ai_platform.jobs.client import Json
from ai_platform.jobs.csv_input import Sheet
from ai_platform.jobs.journal import Line
from commerce_agent.application.ports.imports.sheets import Value
from commerce_agent.infrastructure.sheets.writing import escape_formula, write_xlsx

_UNFINISHED = {"status": "UNFINISHED"}


def sheet_of(lines: Sequence[Line]) -> Sheet:
    """Return the input columns for JSONL lines."""
    rows = {line.number: [str(line.number), _prompt_of(line.job)] for line in lines}
    return Sheet(["line", "prompt"], rows)


def _prompt_of(job: Json) -> str:
    """Return the prompt, or the text of the last user message."""
    try:
        content = [each for each in job["messages"] if each["role"] == "user"][-1]["content"]
        if isinstance(content, str):
            return content
        return "\n".join(part["text"] for part in content if "text" in part)
    except LookupError, TypeError:  # it has no messages, or invalid ones
        return str(job.get("prompt") or "")


async def write_results(
    out: Path, sheet: Sheet, results: Mapping[int, Json], schema: Json | None
) -> None:
    """Replace ``out``. A crash leaves the old file whole. Raises `CommandFailed`."""
    headers, *rows = _rows(sheet, results, schema)
    if out.suffix.lower() == ".xlsx":
        content = await _workbook(headers, rows)
    elif out.suffix.lower() == ".tsv":
        content = _separated([headers, *rows], "\t")
    else:
        content = _separated([headers, *rows], ";" if sheet.separator == ";" else ",")

    rewritten = out.with_name(out.name + ".rewriting")
    try:
        rewritten.write_bytes(content)
        rewritten.replace(out)
    except OSError as error:
        raise CommandFailed(
            f"{out} cannot be written ({error.strerror}); close it, and run the same command"
        ) from error


def _rows(sheet: Sheet, ended: Mapping[int, Json], schema: Json | None) -> list[list[Value]]:
    """Return the header and the rows."""
    results = {number: ended.get(number, _UNFINISHED) for number in sheet.rows}
    objects = {number: _object_of(results[number]) if schema else None for number in results}
    # The results' own keys cover a schema whose fields are behind `$ref` or `anyOf`.
    keys = [key for each in objects.values() for key in each or ()]
    declared = (schema or {}).get("properties")
    fields = list(dict.fromkeys([*(declared if isinstance(declared, dict) else ()), *keys]))
    texts = {number: _text_of(results[number]) for number in objects if objects[number] is None}
    has_text = not fields or any(texts.values())

    # a retry uses the template of its own time
    used = {(each.get("template_name"), each.get("template_version")) for each in results.values()}
    names = [name for name, version in used if version]
    origins = ["template_version"] if len(set(names)) < len(names) else []
    answered = (each for each in results.values() if each.get("answered_by"))
    if any(each["answered_by"] != each["config_name"] for each in answered):
        origins.append("answered_by")

    added = [*fields, *(["result"] if has_text else []), "status", "error", "job_id", *origins]
    rows: list[Sequence[Any]] = [_unique(sheet.headers, added)]
    for number, cells in sheet.rows.items():
        values = [(objects[number] or {}).get(field) for field in fields]
        text = [texts.get(number)] if has_text else []
        result = results[number]
        rows.append([*cells, *values, *text, *_outcome(result), *map(result.get, origins)])
    return [[_cell(value) for value in row] for row in rows]


def _separated(rows: Sequence[Sequence[Value]], separator: str) -> bytes:
    """Quote all text, since a spreadsheet may also split at other separators."""
    text = io.StringIO(newline="")
    writer = csv.writer(text, delimiter=separator, quoting=csv.QUOTE_NONNUMERIC)
    writer.writerows(map(escape_formula, row) for row in rows)
    return text.getvalue().encode("utf-8-sig")  # Excel needs the BOM to detect UTF-8


async def _workbook(headers: Sequence[Value], rows: Sequence[Sequence[Value]]) -> bytes:
    async def pages() -> AsyncIterator[Sequence[Sequence[Value]]]:
        yield rows

    columns = [str(each) for each in headers]
    return b"".join([chunk async for chunk in write_xlsx(columns, pages())])


def _text_of(result: Json) -> str:
    """Return the model's text, and any tool calls as a line of JSON."""
    calls = result.get("tool_calls") and json.dumps({"tool_calls": result["tool_calls"]})
    return "\n".join(filter(None, (result.get("result"), calls)))


def _object_of(result: Json) -> Json | None:
    try:
        value = json.loads(result.get("result") or "")
    except ValueError:
        return None
    return value if isinstance(value, dict) else None


def _cell(value: Any) -> Value:
    if isinstance(value, bool | dict | list):
        value = json.dumps(value, ensure_ascii=False)
    # a JSON escape can hold half of an emoji, which UTF-8 cannot
    return value.encode(errors="replace").decode() if isinstance(value, str) else value


def _outcome(result: Json) -> list[Value]:
    error = result.get("error") or {}
    reason = ": ".join(filter(None, (error.get("code"), error.get("detail"))))
    return [result["status"], reason, result.get("job_id")]


def _unique(headers: Sequence[str], added: Sequence[str]) -> list[str]:
    """Append columns. A name that is taken gets a number, as in ``status_2``."""
    columns = list(headers)
    for name in added:
        taken = {column.casefold() for column in columns}
        candidates = (name, *(f"{name}_{number}" for number in range(2, len(columns) + 3)))
        columns.append(next(each for each in candidates if each.casefold() not in taken))
    return columns
