"""The queue's own connection: short statements across tenants, past the pool and SQLAlchemy.

Each is a transaction of its own and one round trip, and none waits for the disk. The role can stay
for as long as the connection lives, as nobody else ever gets it. One waits for the other, so none
of them may wait for a lock.
"""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from typing import Any

import asyncpg

from shared.persistence.connect import connect
from shared.persistence.database import Database, DatabaseUnavailable, SystemRole
from shared.persistence.driver.connection import DRIVER_ERRORS
from shared.persistence.driver.prepared import Prepared

_PATIENCE_SECONDS = 10.0


class QueueConnection:
    """A connection that is opened when it is needed, again when it broke, and closed with the
    database's pool."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self._turn = asyncio.Lock()
        self._connection: asyncpg.Connection | None = None
        database.closes_with_it(self._close)

    async def fetch(self, statement: Prepared, **values: Any) -> Sequence[asyncpg.Record]:
        """The rows of a statement that is committed when this returns, though not on disk yet.

        Raises:
            DatabaseUnavailable: the server is away; whether it was committed nobody can tell.
        """
        arguments = statement.arguments(values)
        async with self._turn:
            try:
                connection = await self._connect()
                rows: Sequence[asyncpg.Record] = await connection.fetch(
                    statement.sql, *arguments, timeout=_PATIENCE_SECONDS
                )
            except BaseException as error:
                if self._is_of_no_more_use(error):
                    self._drop()
                    if isinstance(error, (TimeoutError, *DRIVER_ERRORS)):
                        raise DatabaseUnavailable from error
                raise
            return rows

    async def _connect(self) -> asyncpg.Connection:
        if self._connection is None or self._connection.is_closed():
            settings = {
                "role": SystemRole.RELAY.value,
                # an empty queue makes a plan that reads the whole table; it is kept when rows came
                "enable_seqscan": "off",
                # only a plain index scan marks finished rows, so that the next one passes them by
                "enable_bitmapscan": "off",
                # these leave little to choose, so nothing is planned anew for its values
                "plan_cache_mode": "force_generic_plan",
                # a lease that dies with the server has no holder: its row is claimed again, under
                # another id, and who held it can no longer end it
                "synchronous_commit": "off",
            }
            self._connection = await connect(
                self._database.dsn,
                timeout=_PATIENCE_SECONDS,
                server_settings={"application_name": "queue"},
                session=settings,
            )
        return self._connection

    def _is_of_no_more_use(self, error: BaseException) -> bool:
        """Unless the server refused this one statement, and said so."""
        refused = isinstance(error, asyncpg.PostgresError)
        return not refused or self._connection is None or self._connection.is_closed()

    def _drop(self) -> None:
        connection, self._connection = self._connection, None
        if connection is not None:
            connection.terminate()

    async def _close(self) -> None:
        connection, self._connection = self._connection, None
        if connection is not None:
            with suppress(*DRIVER_ERRORS, TimeoutError):
                await connection.close(timeout=1)
