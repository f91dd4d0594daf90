"""Keyset pagination of a SQL query."""

from collections.abc import Callable
from datetime import date, datetime
from decimal import Decimal
from typing import Any, Final
from uuid import UUID

from sqlalchemy import ColumnElement, RowMapping, Select, UnaryExpression, literal, tuple_
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.queries.page import Page, Paging, parse_timestamp


async def select_page(
    connection: AsyncConnection,
    query: Select[*tuple[Any, ...]],
    limit: int,
    cursor: str | None,
    **key: ColumnElement[Any],
) -> Page[RowMapping]:
    """Sort a query by a unique key and read one page. Raises `BadLimit`, `BadCursor`.

    ``key`` gives selected columns, all ascending or all ``.desc()``. Its names are written into
    the cursor, so renaming one invalidates the cursors that clients hold.
    """
    is_descending = all(isinstance(each, UnaryExpression) for each in key.values())
    columns = {name: each.element if is_descending else each for name, each in key.items()}
    parsers = {name: _PARSERS[column.type.python_type] for name, column in columns.items()}
    paging = Paging(limit, cursor, **parsers)
    if paging.after:
        position = tuple_(*columns.values())
        last = tuple_(*(literal(paging.after[name], each.type) for name, each in columns.items()))
        query = query.where(position < last if is_descending else position > last)
    query = query.order_by(None).order_by(*key.values()).limit(paging.fetch_limit)
    rows = (await connection.execute(query)).mappings().all()
    return paging.page(rows, lambda row: [row[column] for column in columns.values()])


def _parse_decimal(written: str) -> Decimal:
    number = Decimal(written)
    if not number.is_finite() or abs(number.adjusted()) > 1000:
        raise ValueError("the number is out of range")
    return number


_PARSERS: Final[dict[type, Callable[[str], Any]]] = {
    str: str,
    UUID: UUID,
    date: date.fromisoformat,
    datetime: parse_timestamp,
    Decimal: _parse_decimal,
}
