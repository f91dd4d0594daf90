"""Cursor pagination. A cursor is opaque to clients and marks where the next page begins."""

import base64
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from shared.kernel import limits
from shared.kernel.errors import Invalid
from shared.kernel.json_codec import decode_json, encode_json

MAX_PAGE_SIZE = 200


class BadCursor(Invalid):
    code = "bad_cursor"
    message = "The cursor is invalid or belongs to another list."


class BadLimit(Invalid):
    code = "bad_limit"
    message = "The limit must be between 1 and 200."


@dataclass(frozen=True, slots=True)
class Page[T]:
    """One page of a list. ``next_cursor`` is ``None`` on the last page."""

    data: tuple[T, ...]
    next_cursor: str | None = None

    def map[U](self, convert: Callable[[T], U]) -> Page[U]:
        return Page(tuple(map(convert, self.data)), self.next_cursor)


async def all_pages[T](read: Callable[..., Awaitable[Page[T]]]) -> AsyncIterator[Sequence[T]]:
    """Yield the rows of each page. ``read`` takes a ``limit`` and a ``cursor``."""
    cursor = None
    while True:
        page = await read(limit=MAX_PAGE_SIZE, cursor=cursor)
        yield page.data
        cursor = page.next_cursor
        if cursor is None:
            return


class Paging:
    """A request for one page: ``Paging(limit, cursor, id=UUID)``. Raises `BadLimit`, `BadCursor`.

    The keywords name the parts of the list's sort key, each with its parser. Read `fetch_limit`
    rows from the position `after`, which is empty on the first page, and pass them to `page`.
    """

    def __init__(self, limit: int, cursor: str | None, **key: Callable[[str], Any]) -> None:
        self.fetch_limit = validate_limit(limit) + 1
        self.after = {} if cursor is None else decode_cursor(cursor, **key)
        self._names = tuple(key)

    def page[T](self, rows: Sequence[T], key_of: Callable[[T], Sequence[object]]) -> Page[T]:
        def cursor_of(row: T) -> str:
            return encode_cursor(**dict(zip(self._names, key_of(row), strict=True)))

        return page_of(rows, self.fetch_limit - 1, cursor_of)


def validate_limit(limit: int) -> int:
    """Return ``limit`` if it is between 1 and 200, else raise `BadLimit`."""
    if not 1 <= limit <= MAX_PAGE_SIZE:
        raise BadLimit
    return limit


def page_of[T](rows: Sequence[T], limit: int, cursor_of: Callable[[T], str]) -> Page[T]:
    """Build a page from a query for ``limit + 1`` rows. The extra row signals a next page."""
    items = tuple(rows[:limit])
    return Page(items, cursor_of(items[-1]) if len(rows) > limit else None)


def encode_cursor(**position: object) -> str:
    """Encode a row's sort key as a cursor: ``encode_cursor(id=row.id)``."""
    body = encode_json({name: str(value) for name, value in position.items()})
    return base64.urlsafe_b64encode(body).rstrip(b"=").decode()


def decode_cursor(cursor: str, **shape: Callable[[str], Any]) -> dict[str, Any]:
    """Decode a cursor, with a parser for each part: ``decode_cursor(cursor, id=UUID)``.

    Raises:
        BadCursor: it is malformed or belongs to another list.
    """
    try:
        if len(cursor) > limits.CURSOR:
            raise ValueError("too long")
        raw = base64.b64decode(cursor, altchars=b"-_", padded=False, ignorechars=b"")
        parts = decode_json(raw)
        if not isinstance(parts, dict) or parts.keys() != shape.keys():
            raise ValueError("another list's")
        return {name: read(_text(parts[name])) for name, read in shape.items()}
    except (ValueError, ArithmeticError) as error:
        raise BadCursor from error


def parse_timestamp(written: str) -> datetime:
    """Parse a cursor's timestamp. Raises `ValueError` or `OverflowError` if it is invalid."""
    moment = datetime.fromisoformat(written)
    if moment.tzinfo is None:
        raise ValueError("the timestamp has no time zone")
    return moment.astimezone(UTC)


def _text(part: object) -> str:
    if not isinstance(part, str):
        raise ValueError("not text")
    return part
