"""Writes a batch's input rows with their results as CSV."""

import json
from collections.abc import AsyncIterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from ai_platform.errors import CommandFailed
from ai_platform.jobs.client import Json
from ai_platform.jobs.csv_input import Sheet
from commerce_agent.application.ports.imports.sheets import Value
from commerce_agent.infrastructure.sheets.writing import write_csv


async def write_results(
    out: Path, sheet: Sheet, results: Mapping[int, Json], schema: Json | None
) -> None:
    """Replace ``out``. A crash leaves the old file whole. Raises `CommandFailed`."""
    objects = {number: _object_of(results[number]) if schema else None for number in sheet.rows}
    # The results' own keys cover a schema whose fields are behind `$ref` or `anyOf`.
    keys = [key for each in objects.values() for key in each or ()]
    declared = (schema or {}).get("properties")
    fields = list(dict.fromkeys([*(declared if isinstance(declared, dict) else ()), *keys]))
    texts = {number: results[number].get("result") for number in objects if objects[number] is None}
    has_text = not fields or any(texts.values())

    async def pages() -> AsyncIterator[Sequence[Sequence[Value]]]:
        for number, cells in sheet.rows.items():
            values = [_cell((objects[number] or {}).get(field)) for field in fields]
            text = [texts.get(number)] if has_text else []
            yield [[*cells, *values, *text, *_outcome(results[number])]]

    added = [*fields, *(["result"] if has_text else []), "status", "error", "job_id"]
    content = b"".join([chunk async for chunk in write_csv(_unique(sheet.headers, added), pages())])
    rewritten = out.with_name(out.name + ".rewriting")
    try:
        rewritten.write_bytes(content)
        rewritten.replace(out)
    except OSError as error:
        raise CommandFailed(
            f"{out} cannot be written ({error.strerror}); close it, and run the same command"
        ) from error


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
