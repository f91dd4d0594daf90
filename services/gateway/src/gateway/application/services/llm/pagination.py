"""In-memory cursor pagination for short lists: models, templates and agents."""

from collections.abc import Callable, Iterable

from commerce_agent.application.queries.page import Page, Paging


def paginate_by_key[T](
    things: Iterable[T], place: Callable[[T], str], *, limit: int, cursor: str | None
) -> Page[T]:
    """Return a page ordered by ``place``, a unique sort key. Raises `BadLimit`, `BadCursor`."""
    paging = Paging(limit, cursor, after=str)
    rest = (item for item in things if place(item) > paging.after.get("after", ""))
    return paging.page(sorted(rest, key=place), lambda item: [place(item)])


def newest_first_key(version: int) -> str:
    """Return a sort key that orders versions newest first."""
    return f"{2**31 - version:010d}"
