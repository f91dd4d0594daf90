"""Validation of a custom tool's JSON schema, and of a call's arguments against it.

A provider that rejects one schema rejects every model call of the shop. Only a conservative subset
of JSON Schema 2020-12 is therefore accepted. It has no ``$ref``, so nothing is ever fetched.
"""

import re
from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import Any, Final

import jsonschema_rs
import orjson

from shared.kernel.errors import Detail, Invalid

MAX_SCHEMA_BYTES: Final = 4000
MAX_ARGUMENT_BYTES: Final = 8000
_MAX_DEPTH: Final = 5
_PROPERTY_NAME: Final = re.compile(r"[A-Za-z0-9_.-]{1,64}")
_ROOT_KEYWORDS: Final = frozenset(
    {"type", "title", "description", "properties", "required", "additionalProperties"}
)
_KEYWORDS: Final = _ROOT_KEYWORDS | {
    *("enum", "const", "default", "anyOf", "format", "pattern", "minLength", "maxLength"),
    *("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf"),
    *("items", "minItems", "maxItems"),
}


class BadToolSchema(Invalid):
    code = "bad_tool_schema"
    message = "The JSON schema cannot be used."


class BadToolArguments(Invalid):
    code = "bad_tool_arguments"
    message = "The arguments do not match the tool's schema."


def parse_schema(schema: Mapping[str, Any]) -> str:
    """Validate a schema and return it as text. Unless it says otherwise, it refuses unknown names.

    Raises:
        BadToolSchema: the detail names the place and the cause.
    """
    if schema.get("type") != "object":
        raise BadToolSchema('the schema must have "type": "object"')
    root = {key: value for key, value in schema.items() if key != "$schema"}
    root.setdefault("properties", {})
    root.setdefault("additionalProperties", False)
    _check_subset(root, ("schema",), _ROOT_KEYWORDS, depth=1)
    text = _to_json(root, MAX_SCHEMA_BYTES)
    if text is None:
        raise BadToolSchema(
            Detail("the schema must be JSON of at most %(limit)s bytes", limit=MAX_SCHEMA_BYTES)
        )
    try:
        _validator(text)
    except jsonschema_rs.ValidationError as error:
        place = _path(("schema", *error.instance_path))
        raise BadToolSchema(Detail("%(place)s is not valid JSON Schema", place=place)) from error
    return text


def check_arguments(schema: str, arguments: Mapping[str, Any]) -> None:
    """Validate a call's arguments. Raises `BadToolArguments`, without repeating their values."""
    if _to_json(arguments, MAX_ARGUMENT_BYTES) is None:
        raise BadToolArguments(f"the arguments must be JSON of at most {MAX_ARGUMENT_BYTES} bytes")
    errors = list(_validator(schema).iter_errors(dict(arguments)))[:3]
    if errors:
        problems = (f"{_path(e.instance_path) or 'arguments'}: {e.message}" for e in errors)
        raise BadToolArguments("; ".join(problem[:200] for problem in problems))


@lru_cache(maxsize=256)
def _validator(schema: str) -> jsonschema_rs.Draft202012Validator:
    return jsonschema_rs.Draft202012Validator(
        orjson.loads(schema),
        validate_formats=True,
        pattern_options=jsonschema_rs.RegexOptions(),  # linear time: no pattern stalls a worker
        mask="the value",
        offline=True,
    )


def _check_subset(
    node: object, path: tuple[str, ...], keywords: frozenset[str], *, depth: int
) -> None:
    place = _path(path)
    if depth > _MAX_DEPTH:
        raise BadToolSchema(Detail("%(place)s is nested too deeply", place=place))
    if not isinstance(node, dict):
        raise BadToolSchema(Detail("%(place)s is not valid JSON Schema", place=place))
    if unknown := sorted(node.keys() - keywords):
        raise BadToolSchema(
            Detail(
                "%(place)s uses %(name)s, which is not supported there",
                place=place,
                name=unknown[0][:40],
            )
        )
    if not node.keys() & {"type", "anyOf"}:
        raise BadToolSchema(Detail('%(place)s needs "type"', place=place))
    kinds = node.get("type")
    if "array" in (kinds if isinstance(kinds, list) else [kinds]) and "items" not in node:
        raise BadToolSchema(Detail('%(place)s needs "items"', place=place))
    properties, options = node.get("properties", {}), node.get("anyOf", [])
    required, others = node.get("required", []), node.get("additionalProperties", False)
    shapes = ((properties, dict), (options, list), (required, list), (others, bool))
    if not all(isinstance(value, shape) for value, shape in shapes):
        raise BadToolSchema(Detail("%(place)s is not valid JSON Schema", place=place))
    if not all(_PROPERTY_NAME.fullmatch(name) for name in properties):
        raise BadToolSchema(
            Detail(
                "%(place)s has a property name with other than letters, digits or _", place=place
            )
        )
    if not all(isinstance(name, str) and name in properties for name in required):
        raise BadToolSchema(
            Detail("%(place)s requires a property that it does not define", place=place)
        )
    children = [
        *properties.items(),
        *(("anyOf", each) for each in options),
        *([("items", node["items"])] if "items" in node else []),
    ]
    for name, child in children:
        _check_subset(child, (*path, name), _KEYWORDS, depth=depth + 1)


def _to_json(value: Mapping[str, Any], max_bytes: int) -> str | None:
    try:
        data = orjson.dumps(dict(value))
    except orjson.JSONEncodeError:  # too deep, or an integer beyond 64 bits
        return None
    return data.decode() if len(data) <= max_bytes else None


def _path(parts: Iterable[str | int]) -> str:
    return ".".join(map(str, parts))
