"""Safely read text, numbers and timestamps from untrusted JSON.

Channels forward user input in formats of their own. Missing or mistyped values are returned as
``None``, and the only exception raised is `Unreadable`.
"""

import json
import math
import re
from datetime import UTC, datetime
from typing import Any

from shared.kernel.errors import Invalid
from shared.kernel.json_codec import decode_json

MAX_TEXT_LENGTH = 65_536
"""WhatsApp's own limit for a message, in characters."""
MAX_NAME_LENGTH = 1_024


class Unreadable(Invalid):
    code = "unreadable"
    message = "The body is not a valid WAHA event."


def read_json(body: bytes) -> dict[str, Any]:
    """Parse ``body`` as a JSON object.

    Raises:
        Unreadable: it is invalid JSON (including NaN), too deeply nested, or not an object.
    """
    try:
        value = decode_json(body)
    except ValueError:
        value = _read_leniently(body)
    if not isinstance(value, dict):
        raise Unreadable("the body is not an object")
    return value


def _read_leniently(body: bytes) -> Any:
    """Parse JSON with lone surrogates from phones, or with huge numbers from engines."""
    try:
        return json.loads(body.decode(), parse_constant=_reject)
    except (ValueError, RecursionError) as error:
        raise Unreadable("the body is not JSON") from error


def _reject(constant: str) -> Any:
    raise ValueError(constant)


_NOT_TEXT = re.compile("[\x00\ud800-\udfff]")


def clean(value: str, limit: int = MAX_TEXT_LENGTH) -> str:
    """Make text safe for PostgreSQL: remove NUL and lone surrogates, and cut it to ``limit``."""
    return _NOT_TEXT.sub("", value[: limit * 2])[:limit]


def text(value: Any, limit: int = MAX_TEXT_LENGTH) -> str | None:
    """Return cleaned text, or ``None`` if the value is blank or not a string."""
    if not isinstance(value, str):
        return None
    cleaned = clean(value, limit)
    return cleaned if cleaned.strip() else None


def name(value: Any) -> str | None:
    """Return cleaned single-line text, for file names, titles and ids."""
    found = text(value, MAX_NAME_LENGTH)
    return " ".join(found.split()) if found else None


def number(value: Any) -> float | None:
    """Return a finite number from a number or numeric string. Booleans give ``None``."""
    if isinstance(value, bool) or not isinstance(value, int | float | str):
        return None
    if isinstance(value, str) and not re.fullmatch(
        r"\s*[+-]?[0-9]{1,20}(\.[0-9]{0,20})?\s*", value
    ):
        return None
    try:
        found = float(value)
    except OverflowError:
        return None
    return found if math.isfinite(found) else None


_MILLISECONDS = 100_000_000_000
"""Larger timestamps are in milliseconds: this is the year 5138 in seconds, 1973 in milliseconds."""
_EARLIEST = datetime(2009, 1, 1, tzinfo=UTC).timestamp()
_LATEST = datetime(2100, 1, 1, tzinfo=UTC).timestamp()


def read_timestamp(value: Any) -> datetime | None:
    """Parse a Unix time in seconds or milliseconds. Return ``None`` outside 2009 to 2099."""
    found = number(value)
    if found is None:
        return None
    if abs(found) >= _MILLISECONDS:
        found /= 1000
    return datetime.fromtimestamp(found, UTC) if _EARLIEST <= found < _LATEST else None


def dig(value: Any, *path: str) -> Any:
    """Return the nested value at ``path``. A step may list alternatives: ``"message|Message"``."""
    for step in path:
        if not isinstance(value, dict):
            return None
        value = next((value[key] for key in step.split("|") if value.get(key) is not None), None)
    return value


def as_dict(value: Any) -> dict[str, Any]:
    """Return the value if it is a dict, otherwise an empty dict."""
    return value if isinstance(value, dict) else {}


def as_list(value: Any) -> list[Any]:
    """Return the value if it is a list, otherwise an empty list."""
    return value if isinstance(value, list) else []
