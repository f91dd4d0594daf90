"""Cursor pagination. A cursor is opaque to clients and marks where the next page begins."""

import base64
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any, Generic, TypeVar

import orjson

from shared.kernel.errors import Invalid

T = TypeVar("T")

MAX_PAGE_SIZE = 200
_MAX_CURSOR_LENGTH = 500


class BadCursor(Invalid):
    code = "bad_cursor"
    message = "The cursor is invalid or belongs to another list."


class BadLimit(Invalid):
    code = "bad_limit"
    message = "The limit must be between 1 and 200."


@dataclass(frozen=True, slots=True)
class Page(Generic[T]):
    """One page of a list. ``next_cursor`` is ``None`` on the last page."""

    data: tuple[T, ...]
    next_cursor: str | None = None


def validate_limit(limit: int) -> int:
    """Return ``limit`` if it is between 1 and 200, else raise `BadLimit`."""
    if not 1 <= limit <= MAX_PAGE_SIZE:
        raise BadLimit
    return limit


def page_of(rows: Sequence[T], limit: int, cursor_of: Callable[[T], str]) -> Page[T]:
    """Build a page from a query for ``limit + 1`` rows. The extra row signals a next page."""
    items = tuple(rows[:limit])
    return Page(items, cursor_of(items[-1]) if len(rows) > limit else None)


def encode_cursor(**position: object) -> str:
    """Encode a row's sort key as a cursor: ``encode_cursor(id=row.id)``."""
    body = orjson.dumps({name: str(value) for name, value in position.items()})
    return base64.urlsafe_b64encode(body).rstrip(b"=").decode()


def decode_cursor(cursor: str, **shape: Callable[[str], Any]) -> dict[str, Any]:
    """Decode a cursor, with a parser for each part: ``decode_cursor(cursor, id=UUID)``.

    Raises:
        BadCursor: it is malformed or belongs to another list.
    """
    try:
        if len(cursor) > _MAX_CURSOR_LENGTH:
            raise ValueError("too long")
        padded = cursor.encode("ascii") + b"=" * (-len(cursor) % 4)
        parts = orjson.loads(base64.b64decode(padded, altchars=b"-_", validate=True))
        if not isinstance(parts, dict) or parts.keys() != shape.keys():
            raise ValueError("another list's")
        return {name: read(_text(parts[name])) for name, read in shape.items()}
    except (ValueError, OverflowError) as error:
        raise BadCursor from error


def _text(part: object) -> str:
    if not isinstance(part, str):
        raise ValueError("not text")
    return part
