"""Bulk writes. The rows travel as one JSON value, so the SQL is constant and planned once."""

from collections.abc import Iterable, Sequence
from functools import lru_cache
from typing import Any

from sqlalchemy import Table, TextClause, bindparam, text
from sqlalchemy.dialects import postgresql
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.ext.asyncio import AsyncConnection


async def insert_many(
    connection: AsyncConnection, table: Table, rows: Sequence[dict[str, Any]]
) -> None:
    """Insert rows that all have the same columns. Other columns get their defaults."""
    if rows:
        await connection.execute(_insertion(table, tuple(rows[0])), {"rows": rows})


def recordset(table: Table, columns: Iterable[str], **others: str) -> str:
    """Build ``jsonb_to_recordset(:rows) AS r (…)`` from table columns and typed ``others``."""
    types = {name: table.c[name].type.compile(_DIALECT) for name in columns} | others
    typed = ", ".join(f"{name} {kind}" for name, kind in types.items())
    return f"jsonb_to_recordset(:rows) AS r ({typed})"


def rows_statement(statement: str) -> TextClause:
    return text(statement).bindparams(bindparam("rows", type_=JSONB))


_DIALECT = postgresql.dialect()  # type: ignore[no-untyped-call]


@lru_cache(maxsize=64)
def _insertion(table: Table, columns: tuple[str, ...]) -> TextClause:
    named = ", ".join(columns)
    return rows_statement(
        f"INSERT INTO {table.name} ({named})"  # noqa: S608 - our own tables
        f" SELECT {named} FROM {recordset(table, columns)}"
    )
