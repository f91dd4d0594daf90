"""Hot-path statements, compiled once by SQLAlchemy and executed directly by asyncpg.

This avoids SQLAlchemy's execution overhead in every turn and job. Other code uses
``connection.execute``. Both kinds can share a transaction.
"""

import re
from collections.abc import Mapping, Sequence
from typing import Any, TypeAlias

import asyncpg
from sqlalchemy import ClauseElement, bindparam, text
from sqlalchemy.dialects.postgresql.asyncpg import dialect
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.persistence.database import to_json
from shared.persistence.driver.connection import driver_of
from shared.persistence.driver.deferred import DeferredWrite

Record: TypeAlias = asyncpg.Record
"""A row: ``row["name"]``, or unpacked in the order of its columns."""

_WRITTEN_TABLE = re.compile(r"\s*(?:INSERT INTO|UPDATE) (\w+)")
_DIALECT = dialect(json_serializer=to_json)  # type: ignore[no-untyped-call]  # it has no types


class Prepared:
    """A precompiled statement: SQL with ``:name`` parameters, or an expression with fixed SQL.

    ``types`` gives the types of JSON parameters and of those that PostgreSQL cannot infer.
    """

    def __init__(self, statement: str | ClauseElement, /, **types: Any) -> None:
        if isinstance(statement, str):
            typed = (bindparam(name, type_=kind) for name, kind in types.items())
            statement = text(statement).bindparams(*typed)
        compiled: Any = statement.compile(dialect=_DIALECT)
        binds = {name: compiled.binds[name] for name in compiled.positiontup}
        self.sql = str(compiled)
        self._constants = {name: bind.value for name, bind in binds.items() if not bind.required}
        self._parameters = [
            (name, bind.type.dialect_impl(_DIALECT).bind_processor(_DIALECT))
            for name, bind in binds.items()
        ]

    def arguments(self, values: Mapping[str, Any]) -> Sequence[Any]:
        """Convert named values to asyncpg's positional arguments.

        Raises `KeyError` if one is missing.
        """
        given = {**self._constants, **values}
        return [write(given[name]) if write else given[name] for name, write in self._parameters]

    async def fetch(self, opened: AsyncConnection, values: Mapping[str, Any]) -> Sequence[Record]:
        """Run the statement on a `shared.persistence.database.connection` and return its rows.

        Raises:
            DBAPIError: the statement or the connection failed; `IntegrityError` for a constraint.
        """
        return await driver_of(opened).run(self.sql, self.arguments(values))

    async def defer(self, opened: AsyncConnection, values: Mapping[str, Any]) -> None:
        """Run the statement later in the transaction, together with other writes.

        For a plain ``INSERT`` or ``UPDATE`` that reads no other table, waits for no lock and is not
        expected to fail: its error is raised by the next statement or the commit.
        """
        target = _WRITTEN_TABLE.match(self.sql)
        assert target is not None, "only a plain INSERT or UPDATE can be deferred"
        await driver_of(opened).defer(DeferredWrite(target[1], self.sql, self.arguments(values)))
