"""Placeholder substitution for prompt templates, without any code execution.

``{{ name }}`` inserts a variable, ``{{ order.total }}`` a nested value and ``{{ note? }}`` an
optional one. Variables are plain JSON and are accessed only by mapping key, so a template cannot
reach Python attributes, methods or indexes.
"""

import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from shared.kernel.errors import Detail, Invalid

MAX_RENDERED_LENGTH = 200_000
"""Maximum length of a rendered template, in characters."""

_PLACEHOLDER = re.compile(r"\{\{\s*([A-Za-z_]\w*(?:\.\w+)*)(\?)?\s*\}\}", re.ASCII)
_OPENING = "{{"


class InvalidTemplate(Invalid, ValueError):
    code = "invalid_template"
    message = "The template has an invalid placeholder."


class TemplateValuesMissing(Invalid):
    """Required variables are missing. ``data['names']`` lists them."""

    code = "template_values_missing"
    message = "Values of the template are missing."


class TemplateValueInvalid(Invalid):
    """A variable is not plain JSON. ``data['name']`` names it."""

    code = "template_value_invalid"
    message = "A template variable is not plain JSON."


class RenderedTooLong(Invalid):
    code = "rendered_template_too_long"
    message = "The rendered template is longer than 200000 characters."


@dataclass(frozen=True, slots=True)
class Placeholder:
    """A ``{{ name }}`` placeholder in a template."""

    name: str
    optional: bool


def find_placeholders(body: str) -> list[Placeholder]:
    """Return a template's placeholders, in order. Raises `InvalidTemplate`."""
    return [part for part in _parts(body) if isinstance(part, Placeholder)]


def render(body: str, variables: Mapping[str, Any]) -> str:
    """Fill in the placeholders. Inserted values are never parsed as templates.

    Strings are inserted unchanged and other values as JSON. Null counts as missing.

    Raises:
        InvalidTemplate: a placeholder is malformed.
        TemplateValuesMissing: required variables are missing.
        TemplateValueInvalid: a value is not plain JSON.
        RenderedTooLong: the result exceeds `MAX_RENDERED_LENGTH`.
    """
    if _OPENING not in body and len(body) <= MAX_RENDERED_LENGTH:
        return body
    parts = list(_parts(body))
    texts: dict[str, str | None] = {}
    for part in parts:
        if isinstance(part, Placeholder) and part.name not in texts:
            texts[part.name] = _text(part.name, _lookup(part.name, variables))
    missing = sorted(
        {
            part.name
            for part in parts
            if isinstance(part, Placeholder) and not part.optional and texts[part.name] is None
        }
    )
    if missing:
        raise TemplateValuesMissing(
            f"Values of the template are missing: {', '.join(missing)}", names=missing
        )
    return _join_within_limit(
        texts[part.name] or "" if isinstance(part, Placeholder) else part for part in parts
    )


def _parts(body: str) -> Iterator[str | Placeholder]:
    position = 0
    while (opening := body.find(_OPENING, position)) >= 0:
        found = _PLACEHOLDER.match(body, opening)
        if found is None:
            raise InvalidTemplate(
                Detail(
                    "invalid placeholder at character %(position)s: write {{ name }},"
                    " {{ name.key }} or {{ name? }}",
                    position=opening + 1,
                ),
                position=opening,
            )
        yield body[position:opening]
        yield Placeholder(found[1], optional=found[2] is not None)
        position = found.end()
    yield body[position:]


def _lookup(name: str, variables: Mapping[str, Any]) -> Any:
    value: Any = variables
    for key in name.split("."):
        if not isinstance(value, Mapping):
            return None
        value = value.get(key)
    return value


def _text(name: str, value: Any) -> str | None:
    if value is None or isinstance(value, str):
        return value
    try:
        return json.dumps(value, ensure_ascii=False, allow_nan=False, separators=(",", ":"))
    except (TypeError, ValueError, RecursionError) as error:
        raise TemplateValueInvalid(f"{name} is not plain JSON", name=name) from error


def _join_within_limit(texts: Iterator[str]) -> str:
    rendered: list[str] = []
    length = 0
    for text in texts:
        length += len(text)
        if length > MAX_RENDERED_LENGTH:
            raise RenderedTooLong
        rendered.append(text)
    return "".join(rendered)
