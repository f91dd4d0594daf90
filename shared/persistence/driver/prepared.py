"""Statements that every turn or job runs: SQLAlchemy compiles them once, asyncpg runs them.

SQLAlchemy's own execution was about a fifth of a turn's CPU. That is no matter for a page or a
command, which use ``connection.execute``; both kinds may stand in one transaction.
"""

from collections.abc import Mapping, Sequence
from typing import Any, TypeAlias

import asyncpg
from sqlalchemy import ClauseElement, bindparam, text
from sqlalchemy.dialects.postgresql.asyncpg import dialect
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.persistence.database import to_json
from shared.persistence.driver.connection import driver_of

Record: TypeAlias = asyncpg.Record
"""A row: ``row["name"]``, or unpacked in the order of its columns."""

_DIALECT = dialect(json_serializer=to_json)  # type: ignore[no-untyped-call]  # it has no types


class Prepared:
    """SQL whose values are written ``:name``, or an expression whose text is always the same.

    ``types`` are those of the values that their places in the SQL do not tell, and of JSON.
    """

    def __init__(self, statement: str | ClauseElement, /, **types: Any) -> None:
        if isinstance(statement, str):
            typed = (bindparam(name, type_=kind) for name, kind in types.items())
            statement = text(statement).bindparams(*typed)
        compiled: Any = statement.compile(dialect=_DIALECT)
        binds = {name: compiled.binds[name] for name in compiled.positiontup}
        self.sql = str(compiled)
        self._constants = {name: bind.value for name, bind in binds.items() if not bind.required}
        self._places = [
            (name, bind.type.dialect_impl(_DIALECT).bind_processor(_DIALECT))
            for name, bind in binds.items()
        ]

    def arguments(self, values: Mapping[str, Any]) -> Sequence[Any]:
        """The values as asyncpg takes them for `sql`. Raises `KeyError` for one that is missing."""
        given = {**self._constants, **values}
        return [write(given[name]) if write else given[name] for name, write in self._places]

    async def fetch(self, opened: AsyncConnection, values: Mapping[str, Any]) -> Sequence[Record]:
        """Run it in the transaction of `shared.persistence.database.connection`; its rows, if any.

        Raises:
            DBAPIError: the server refused or has gone; `IntegrityError` for a constraint.
        """
        return await driver_of(opened).run(self.sql, self.arguments(values))
