"""Validation of a job's JSON objects: size, depth and value types."""

import re
from collections.abc import Iterator, Mapping
from math import isfinite
from typing import Any

from shared.kernel.errors import Invalid

_MAX_DEPTH = 20
_INT_LIMIT = 2**63
_UNSTORABLE = re.compile("[\0\ud800-\udfff]")


class InvalidData(Invalid):
    """Invalid JSON data; ``data['field']`` names the field."""

    code = "invalid_job_data"
    message = "This field is not a JSON object that can be stored."


def is_storable(text: str) -> bool:
    """Check that PostgreSQL can store a text: no NUL and no lone surrogate."""
    return _UNSTORABLE.search(text) is None


def validate_json_object(
    value: Mapping[str, Any], *, field: str, max_length: int
) -> dict[str, Any]:
    """Validate a JSON object and return a deep copy.

    ``max_length`` limits the total size: strings and keys count by length, and every other value,
    object or list as one.

    Raises:
        InvalidData: it is too large, nested more than 20 deep, or not JSON.
    """
    if not value:
        return {}
    size = 0
    for part in _sizes(value, field, 0):
        size += part
        if size > max_length:
            raise InvalidData(f"{field} is too large", field=field)
    copy: dict[str, Any] = _copy(value)
    return copy


def _sizes(value: Any, field: str, depth: int) -> Iterator[int]:
    if depth > _MAX_DEPTH:
        raise InvalidData(f"{field} is nested too deeply", field=field)
    if isinstance(value, Mapping):
        yield 1
        for name, inner in value.items():
            yield _length(name, field)
            yield from _sizes(inner, field, depth + 1)
    elif isinstance(value, list | tuple):
        yield 1
        for inner in value:
            yield from _sizes(inner, field, depth + 1)
    elif isinstance(value, str):
        yield _length(value, field)
    elif value is None or isinstance(value, bool) or _is_number(value):
        yield 1
    else:
        raise InvalidData(f"{field} holds something that is not JSON", field=field)


def _length(text: Any, field: str) -> int:
    if not isinstance(text, str) or not is_storable(text):
        raise InvalidData(
            f"{field} contains a non-string key, a NUL or invalid Unicode", field=field
        )
    return max(1, len(text))


def _is_number(value: Any) -> bool:
    if isinstance(value, int):
        return -_INT_LIMIT <= value < _INT_LIMIT
    return isinstance(value, float) and isfinite(value)


def _copy(value: Any) -> Any:
    if isinstance(value, Mapping):
        return {name: _copy(inner) for name, inner in value.items()}
    if isinstance(value, list | tuple):
        return [_copy(inner) for inner in value]
    return value
