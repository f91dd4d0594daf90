"""Decodes the harmless ways in which models and gateways misspell a tool's arguments.

Whatever is unknown or has two readings, such as the quantity "1.000", is left for validation to
refuse.
"""

import re
from collections.abc import Collection, Mapping
from contextlib import suppress
from typing import Any, Final

from commerce_agent.application.ports.turns.tool_names import REPLY
from shared.kernel.json_codec import decode_json, encode_json

_NUMBER: Final = re.compile(r"-?[0-9]{1,18}(\.[0-9]{1,2})?|0\.[0-9]{3}")
_BOOLEANS: Final = {"true": True, "false": False}
_CONTAINERS: Final[Mapping[str, type]] = {"array": list, "object": dict}


def decode_arguments(
    args: Mapping[str, Any], schema: Mapping[str, Any], clearable: Collection[str] | None = None
) -> dict[str, Any]:
    """Give the arguments the types of their JSON schema, and drop the empty optional ones.

    An empty value of a ``clearable`` argument stays, because it deletes the stored one. ``None``
    keeps every empty text, for a tool whose meaning the platform does not know.
    """
    properties = schema.get("properties", {})
    optional = properties.keys() - set(schema.get("required", ()))
    if clearable is not None:
        blank = {name for name, value in args.items() if value == ""}
        if blank - {*clearable, REPLY}:
            clearable = ()  # a model that fills every field with "" does not mean to delete

    decoded = {}
    for name, value in args.items():
        own = properties.get(name)
        if not _has_one_type(own):
            decoded[name] = value
        elif name not in optional or not _is_absent(name, value, own, clearable):
            decoded[name] = _decode(value, own, clearable)
    return decoded


def _has_one_type(schema: object) -> bool:
    return isinstance(schema, Mapping) and isinstance(schema.get("type"), str)


def _is_absent(
    name: str, value: Any, schema: Mapping[str, Any], clearable: Collection[str] | None
) -> bool:
    is_free_text = schema["type"] == "string" and "enum" not in schema
    if value is None or (value in ("", "null") and not is_free_text):
        return value not in schema.get("enum", ())
    return value in ("", []) and clearable is not None and name not in clearable


def _decode(value: Any, schema: Mapping[str, Any], clearable: Collection[str] | None) -> Any:
    if isinstance(value, str):
        value = _from_text(value, schema["type"])
    if isinstance(value, dict):
        return decode_arguments(value, schema, clearable)
    if isinstance(value, list) and _has_one_type(schema.get("items")):
        return [_decode(item, schema["items"], clearable) for item in value]
    return value


def _from_text(text: str, kind: str) -> Any:
    word = text.strip().lower()
    if kind == "boolean":
        return _BOOLEANS.get(word, text)
    if kind in ("integer", "number") and _NUMBER.fullmatch(word):
        whole, _, fraction = word.partition(".")
        return float(word) if fraction.strip("0") else int(whole)
    if kind in _CONTAINERS:
        with suppress(ValueError):
            parsed = decode_json(text)
            # the journal can store neither a NUL nor very deep JSON
            is_storable = _is_shallow(parsed) and b"\\u0000" not in encode_json(parsed)
            if isinstance(parsed, _CONTAINERS[kind]) and is_storable:
                return parsed
    return text


def _is_shallow(value: Any, levels: int = 8) -> bool:
    if not isinstance(value, dict | list):
        return True
    parts = value.values() if isinstance(value, dict) else value
    return levels > 0 and all(_is_shallow(part, levels - 1) for part in parts)
