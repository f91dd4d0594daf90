"""Columns that were released as integers, and whose values can now have decimals.

Such a column has the nearest whole number. ``exact_`` before its name has the value, if that is not
whole. The SQL function ``exact_value`` reads the two.
"""

from decimal import Decimal
from typing import Any, Final

from sqlalchemy import (
    Column,
    ColumnCollection,
    ColumnElement,
    Dialect,
    FromClause,
    Numeric,
    Table,
    TypeDecorator,
    func,
    select,
)

from shared.kernel.exact import Exact, exact, nearest, with_decimals

_PREFIX: Final = "exact_"


class ExactType(TypeDecorator[Exact]):
    """A ``numeric`` that is read as an ``int`` if it is whole."""

    impl = Numeric
    cache_ok = True

    def process_result_value(self, value: Decimal | None, dialect: Dialect) -> Exact | None:
        return None if value is None else exact(value)


EXACT: Final = ExactType()


def exact_twins(*names: str) -> list[Column[Exact]]:
    """Declare the ``exact_`` columns of a table."""
    return [Column(_PREFIX + name, EXACT) for name in names]


def exact_columns(table: FromClause) -> ColumnCollection[str, Any]:
    """Return the columns to read, each with its exact value under its released name."""
    columns: list[ColumnElement[Any]] = []
    for name, column in table.c.items():
        if (twin := table.c.get(_PREFIX + name)) is not None:
            columns.append(func.exact_value(column, twin, type_=EXACT).label(name))
        elif not name.startswith(_PREFIX):
            columns.append(column)
    return select(*columns).selected_columns


def exact_sql(name: str, alias: str = "") -> str:
    """Return the text that reads one column."""
    table = f"{alias}." if alias else ""
    return f"exact_value({table}{name}, {table}{_PREFIX}{name})"


def exact_table(table: Table, *only: str) -> str:
    """Return a subquery with the `exact_columns` of a table, which the planner flattens."""
    names = only or [column.name for column in table.c if not column.name.startswith(_PREFIX)]
    listed = (f"{exact_sql(e)} AS {e}" if _PREFIX + e in table.c else e for e in names)
    return f"(SELECT {', '.join(listed)} FROM {table.name})"  # noqa: S608 - our own tables


def stored(**values: Exact | ColumnElement[Any] | None) -> dict[str, Any]:
    """Return what to write for these values or SQL expressions, in both columns of each."""
    row: dict[str, Any] = {}
    for name, value in values.items():
        if isinstance(value, ColumnElement):
            row[name] = func.round(value)
            row[_PREFIX + name] = func.nullif(func.trim_scale(value), func.round(value))
        else:
            row[name] = None if value is None else nearest(value)
            row[_PREFIX + name] = None if value is None else with_decimals(value)
    return row


def stored_sql(name: str, value: str) -> str:
    """Do as `stored`, as text for the ``SET`` of an update."""
    return f"{name} = round({value}), {_PREFIX}{name} = nullif(trim_scale({value}), round({value}))"
