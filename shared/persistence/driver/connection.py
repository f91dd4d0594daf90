"""Connections whose transactions begin in one message: ``BEGIN`` and the settings that hold for it.

That message is also what finds out whether the server is still there, so nothing has to be asked
before: a pooled connection that died is found before anything was done on it.
"""

import asyncio
import time
from collections.abc import Awaitable, Sequence
from typing import Any, Final, Literal, TypeVar

import asyncpg
from sqlalchemy.exc import DBAPIError, IntegrityError
from sqlalchemy.ext.asyncio import AsyncConnection

T = TypeVar("T")

IDLE_SECONDS: Final = 10
"""The server ends a transaction in which nobody has said anything for so long. Nothing slow happens
inside one, so its holder stands still, and others wait for its locks."""

_FRESH_SECONDS: Final = 1
_SETTINGS: Final = f"SET idle_in_transaction_session_timeout = '{IDLE_SECONDS}s'"

DRIVER_ERRORS: Final = (
    OSError,
    asyncpg.PostgresError,
    asyncpg.InterfaceError,
    asyncpg.InternalClientError,
)
"""What a raw connection raises whose server has gone. The last one after the server took its leave
and before the stream has ended: until then the connection does not say that it is closed."""


class AutoBeginConnection(asyncpg.Connection):  # type: ignore[misc]  # it has no types
    """A connection of the pool. With its first statement SQLAlchemy takes the transaction over that
    `begin` has begun; one in which it had none is for `end` to end."""

    was_used = False
    """It has worked before, so that it may have died since."""
    owns_transaction = False
    """One has begun, and SQLAlchemy does not know of it."""
    is_spoiled = False
    """A command was cancelled or cut off: what became of it nobody knows."""
    _answered_at = float("-inf")

    async def make_sure(self) -> None:
        """Find out whether the server is there, unless it has just answered: of a statement that
        commits by itself and gets no answer, nobody knows what became."""
        if self.is_closed() or time.monotonic() - self._answered_at > _FRESH_SECONDS:
            await self.execute(_SETTINGS)
            self.was_used = True

    async def begin(self, settings: str) -> None:
        """Begin the transaction of the next statement, with ``SET LOCAL …`` commands."""
        if not self.was_used:  # by itself: what a transaction sets goes with its rollback
            await self.execute(_SETTINGS)
        await self.execute(f"BEGIN; {settings}")
        self.owns_transaction = self.was_used = True

    async def run(self, sql: str, arguments: Sequence[Any]) -> Sequence[asyncpg.Record]:
        """The rows of a statement. Raises `DBAPIError`, as SQLAlchemy would."""
        rows: Sequence[asyncpg.Record] = await self._answer(sql, self.fetch(sql, *arguments))
        return rows

    async def end(self, how: Literal["COMMIT", "ROLLBACK"]) -> None:
        """End the transaction that it owns. Raises as `run`."""
        self.owns_transaction = False
        await self._answer(how, self.execute(how))

    def transaction(self, **options: Any) -> Any:
        begun, self.owns_transaction = self.owns_transaction, False
        return _Begun(self) if begun else super().transaction(**options)

    async def _answer(self, sql: str, asked: Awaitable[T]) -> T:
        try:
            answer = await asked
        except asyncio.CancelledError:
            self.is_spoiled = True
            raise
        except asyncpg.IntegrityConstraintViolationError as error:
            raise IntegrityError(sql, None, error) from error
        except DRIVER_ERRORS as error:
            if self.is_closed() or isinstance(error, OSError | asyncpg.InternalClientError):
                self.is_spoiled = True
            raise DBAPIError(sql, None, error, connection_invalidated=self.is_spoiled) from error
        self._answered_at = time.monotonic()
        return answer


def driver_of(opened: AsyncConnection) -> AutoBeginConnection:
    """The connection behind SQLAlchemy's."""
    assert opened.sync_connection is not None
    driver = opened.sync_connection.connection.driver_connection
    assert isinstance(driver, AutoBeginConnection)
    return driver


class _Begun:
    """A transaction that runs already, as SQLAlchemy's driver uses one."""

    def __init__(self, connection: asyncpg.Connection) -> None:
        self._connection = connection

    async def start(self) -> None:
        return None

    async def commit(self) -> None:
        await self._connection.execute("COMMIT")

    async def rollback(self) -> None:
        await self._connection.execute("ROLLBACK")
