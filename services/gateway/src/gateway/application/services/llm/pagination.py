"""In-memory cursor pagination for short lists: models, templates and agents."""

from collections.abc import Callable, Iterable
from typing import TypeVar

from commerce_agent.application.queries.page import (
    Page,
    decode_cursor,
    encode_cursor,
    page_of,
    validate_limit,
)

T = TypeVar("T")


def paginate_by_key(
    things: Iterable[T], place: Callable[[T], str], *, limit: int, cursor: str | None
) -> Page[T]:
    """Return a page ordered by ``place``, a unique sort key. Raises `BadLimit`, `BadCursor`."""
    limit = validate_limit(limit)
    after = "" if cursor is None else decode_cursor(cursor, after=str)["after"]
    rest = sorted((item for item in things if place(item) > after), key=place)
    return page_of(rest[: limit + 1], limit, lambda last: encode_cursor(after=place(last)))


def newest_first_key(version: int) -> str:
    """Return a sort key that orders versions newest first."""
    return f"{2**31 - version:010d}"
