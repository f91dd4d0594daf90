"""Builds a job's fields from the options that name files and model settings."""

import base64
import json
import math
from collections.abc import Sequence
from pathlib import Path

import typer

from ai_platform.errors import CommandFailed
from ai_platform.jobs.client import Json
from shared.media.kinds import file_type, image_type

_DEFAULT_TEMPLATE = "default-assistant"
_MAX_TOTAL_FILE_BYTES = 16_000_000
"""In base64, more would exceed the server's body limit."""


def model_options(
    schema: Path | None,
    template_version: int | None,
    temperature: float | None,
    max_tokens: int | None,
) -> Json:
    """Return the fields of the options that were given."""
    if temperature is not None and math.isnan(temperature):
        raise typer.BadParameter("--temperature is not a number")

    fields = {
        "response_format": schema and _response_format(schema),
        "template_version": template_version,
        "temperature": temperature,
        "max_tokens": max_tokens,
    }
    return {name: value for name, value in fields.items() if value is not None}


def _response_format(path: Path) -> Json:
    try:
        schema = json.loads(path.read_bytes())
        json.dumps(schema, ensure_ascii=False, allow_nan=False).encode()
    except (ValueError, RecursionError) as error:
        raise CommandFailed(f"{path} is not valid JSON: {error}") from error
    if not isinstance(schema, dict):
        raise CommandFailed(f'{path} is not a JSON schema, such as {{"type": "object", …}}')
    # As a schema, OpenAI's wrapper has no constraints, so every result would fit.
    if "json_schema" in schema or "schema" in schema:
        raise CommandFailed(f'{path} must hold only the schema, which is the value of "schema"')
    return {"type": "json_schema", "json_schema": {"name": "result", "schema": schema}}


def with_files(job: Json, paths: Sequence[Path]) -> Json:
    """Return the job with its prompt and these files as one message."""
    if sum(path.stat().st_size for path in paths) > _MAX_TOTAL_FILE_BYTES:
        raise CommandFailed(f"The files are larger than {_MAX_TOTAL_FILE_BYTES // 10**6} MB in all")

    fields = dict(job)
    content = [{"type": "text", "text": fields.pop("prompt")}, *map(_file_part, paths)]
    if fields.get("pipeline") == "multi":
        fields.pop("template_name", None)
    else:
        fields.setdefault("template_name", _DEFAULT_TEMPLATE)  # `messages` imply no template
    return fields | {"messages": [{"role": "user", "content": content}]}


def _file_part(path: Path) -> Json:
    data = path.read_bytes()
    mimetype = file_type(data)
    url = f"data:{mimetype};base64,{base64.b64encode(data).decode()}"
    if image_type(data):
        return {"type": "image_url", "image_url": {"url": url}}
    if mimetype == "application/pdf":
        return {"type": "file", "file": {"filename": path.name, "file_data": url}}
    raise CommandFailed(f"{path} is not a PDF, or a JPEG, PNG, WebP or GIF image")
