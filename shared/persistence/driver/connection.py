"""A connection class that sends ``BEGIN`` and the transaction's settings in one round trip.

That round trip doubles as the liveness check: a dead pooled connection is detected before any work
is done on it, without a separate ping.
"""

import asyncio
import time
from collections.abc import Awaitable, Sequence
from typing import Any, Final, Literal

import asyncpg
from sqlalchemy import Connection
from sqlalchemy.exc import DBAPIError, IntegrityError
from sqlalchemy.ext.asyncio import AsyncConnection
from sqlalchemy.util import await_only

from shared.persistence.driver.deferred import DeferredWrite, combine

IDLE_SECONDS: Final = 10
"""The server aborts a transaction that is idle for this long.

Nothing slow happens inside a transaction, so an idle one belongs to a stalled process and only
blocks others.
"""

_FRESH_SECONDS: Final = 1
_SETTINGS: Final = f"SET idle_in_transaction_session_timeout = '{IDLE_SECONDS}s'"

DRIVER_ERRORS: Final = (
    OSError,
    asyncpg.PostgresError,
    asyncpg.InterfaceError,
    asyncpg.InternalClientError,
)
"""Errors that a raw connection raises when the server is gone.

``InternalClientError`` occurs between the server's termination message and the end of the stream,
while the connection does not yet report itself closed.
"""


class AutoBeginConnection(asyncpg.Connection):  # type: ignore[misc]  # it has no types
    """A pooled connection whose transaction is opened by `begin`.

    SQLAlchemy adopts the transaction with its first statement. If it runs none, call `end`.
    """

    was_used = False
    """True once the connection has worked, so a later failure means that it went stale."""
    owns_transaction = False
    """True while a transaction is open that SQLAlchemy does not know about."""
    is_spoiled = False
    """True after a command was cancelled or cut off, which leaves its outcome unknown."""
    deferred: tuple[DeferredWrite, ...] = ()
    """The open transaction's writes that are not sent yet."""
    _responded_at = float("-inf")

    async def check_alive(self) -> None:
        """Ping the server unless it responded within the last second.

        Call it before an autocommit statement, whose outcome is unknown if no response arrives.
        """
        if self.is_closed() or time.monotonic() - self._responded_at > _FRESH_SECONDS:
            await self.execute(_SETTINGS)
            self.was_used = True

    async def begin(self, settings: str) -> None:
        """Begin a transaction and apply the ``SET LOCAL …`` commands in ``settings``."""
        if not self.was_used:  # sent separately: a rollback would undo the setting
            await self.execute(_SETTINGS)
        await self.execute(f"BEGIN; {settings}")
        self.owns_transaction = self.was_used = True

    async def defer(self, write: DeferredWrite) -> None:
        """Hold a write back until the transaction's next statement or its commit."""
        # the parts of one statement cannot see each other's rows
        if any(each.table == write.table for each in self.deferred):
            await self.send_deferred()
        self.deferred += (write,)

    async def send_deferred(self) -> None:
        """Send the deferred writes, if any. Raises the same errors as `run`."""
        if self.deferred:
            await self.run_with_deferred("SELECT", ())

    async def run_with_deferred(
        self, sql: str, arguments: Sequence[Any]
    ) -> Sequence[asyncpg.Record]:
        """Run the deferred writes and a statement that does not read their tables, as one."""
        writes = self.deferred
        self.deferred = ()
        return await self.run(*combine(writes, sql, arguments))

    async def run(self, sql: str, arguments: Sequence[Any]) -> Sequence[asyncpg.Record]:
        """Run a statement and return its rows. Raises `DBAPIError`, as SQLAlchemy would."""
        await self.send_deferred()
        rows: Sequence[asyncpg.Record] = await self._await_command(sql, self.fetch(sql, *arguments))
        return rows

    async def end(self, how: Literal["COMMIT", "ROLLBACK"]) -> None:
        """End the transaction that `begin` opened. Raises the same errors as `run`."""
        self.owns_transaction = False
        await self._await_command(how, self.execute(how))

    def transaction(self, **options: Any) -> Any:
        is_open = self.owns_transaction
        self.owns_transaction = False
        return _OpenTransaction(self) if is_open else super().transaction(**options)

    async def _await_command[T](self, sql: str, command: Awaitable[T]) -> T:
        try:
            result = await command
        except asyncio.CancelledError:
            self.is_spoiled = True
            raise
        except asyncpg.IntegrityConstraintViolationError as error:
            raise IntegrityError(sql, None, error) from error
        except DRIVER_ERRORS as error:
            if self.is_closed() or isinstance(error, OSError | asyncpg.InternalClientError):
                self.is_spoiled = True
            raise DBAPIError(sql, None, error, connection_invalidated=self.is_spoiled) from error
        self._responded_at = time.monotonic()
        return result


def driver_of(opened: AsyncConnection) -> AutoBeginConnection:
    """Return the asyncpg connection underneath a SQLAlchemy connection."""
    assert opened.sync_connection is not None
    driver = opened.sync_connection.connection.driver_connection
    assert isinstance(driver, AutoBeginConnection)
    return driver


def send_deferred_first(connection: Connection, *_: Any) -> None:
    """Send the deferred writes before a statement of SQLAlchemy. An event listener."""
    driver = connection.connection.driver_connection
    if isinstance(driver, AutoBeginConnection) and driver.deferred:
        await_only(driver.send_deferred())


class _OpenTransaction:
    """An already open transaction, with the interface that SQLAlchemy's driver expects."""

    def __init__(self, connection: asyncpg.Connection) -> None:
        self._connection = connection

    async def start(self) -> None:
        return None

    async def commit(self) -> None:
        await self._connection.execute("COMMIT")

    async def rollback(self) -> None:
        await self._connection.execute("ROLLBACK")
