"""The connection to PostgreSQL as the runtime role, and short transactions across tenants."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager
from enum import StrEnum
from typing import Any, Final
from uuid import UUID

import asyncpg
import orjson
from sqlalchemy import text
from sqlalchemy.dialects.postgresql.asyncpg import AsyncAdapt_asyncpg_dbapi
from sqlalchemy.engine import make_url
from sqlalchemy.exc import DBAPIError, InterfaceError, OperationalError
from sqlalchemy.exc import TimeoutError as PoolTimeout
from sqlalchemy.ext.asyncio import AsyncConnection, AsyncEngine

from shared.config.settings import DatabaseSettings
from shared.kernel.errors import Unavailable
from shared.messaging.port import Queue, Waker
from shared.persistence.connect import (
    UnusableDatabaseUrl,
    create_engine,
    is_behind_pooler,
    require_session_pooling,
)
from shared.persistence.driver.connection import DRIVER_ERRORS, AutoBeginConnection, driver_of
from shared.persistence.driver.pool import FairPool, check_in, check_out

_GOODBYE_SECONDS = 2.0
_STATEMENTS_KEPT = 300
"""Prepared per connection: more than a process has, catalogue searches of any length included."""
_READ_ONLY = "25006"
"""A standby, or an operator's switch."""

_Greeting = Callable[[AutoBeginConnection], Awaitable[None]]


class DatabaseUnavailable(Unavailable):
    """The database does not answer."""

    code = "database_unavailable"
    message = "The database does not answer."


class CommitUnclear(DatabaseUnavailable):
    """The connection broke during COMMIT: whether it happened, only another look can tell."""

    message = "The connection broke during COMMIT: whether it happened, only another look can tell."


class Contended(Unavailable):
    """Another transaction was in the way and this one is undone; the same again will do."""

    code = "contended"
    message = "Another transaction was in the way and this one is undone; the same again will do."


class UnsafeRole(Exception):
    """The runtime role could walk around row-level security."""


class SystemRole(StrEnum):
    """The four roles that see across tenants, each only what its work needs."""

    INGEST = "platform_ingest"
    RELAY = "platform_relay"
    SWEEPER = "platform_sweeper"
    OPERATOR = "platform_operator"


_BY_INDEX: Final = "SET LOCAL enable_seqscan = off; SET LOCAL enable_bitmapscan = off; "
"""The queue is empty most of the time. A plan that is made then reads the whole table, as nothing
is in it; and the connection keeps that plan when thousands of finished rows wait for a vacuum.
A bitmap scan, too, reads all of those each time."""


class NullWaker:
    """A waker for processes without workers: rows are found by the next poll."""

    def wake(self, queue: Queue) -> None:
        return None


class Database:
    """An engine of the runtime role. ``waker`` is told which queues got work with each commit."""

    def __init__(self, engine: AsyncEngine, waker: Waker | None = None) -> None:
        self.engine = engine
        self.waker: Waker = waker or NullWaker()
        self._beside: list[Callable[[], Awaitable[None]]] = []

    @property
    def dsn(self) -> str:
        """The URL, for the few connections that `connect` opens outside the pool."""
        url = self.engine.url.set(drivername="postgresql")
        return url.render_as_string(hide_password=False)

    def closes_with_it(self, close: Callable[[], Awaitable[None]]) -> None:
        """Have a connection beside the pool closed together with the pool."""
        self._beside.append(close)

    async def close(self) -> None:
        """Say goodbye to the server, if it listens."""
        try:
            async with asyncio.timeout(_GOODBYE_SECONDS):
                for close in self._beside:
                    await close()
                await self.engine.dispose()
        except TimeoutError:  # nobody is there to say it to
            await self.engine.dispose(close=False)


def asyncpg_url(url: str) -> str:
    """The same address with the driver named, whatever form the operator wrote."""
    return make_url(url).set(drivername="postgresql+asyncpg").render_as_string(hide_password=False)


@asynccontextmanager
async def open_database(
    settings: DatabaseSettings, waker: Waker | None = None
) -> AsyncIterator[Database]:
    """Open the pool, refuse a role that row-level security would not bind, close at the end.

    Raises:
        UnsafeRole: superuser, BYPASSRLS, owner of our tables or member of their owner.
        UnusableDatabaseUrl: an invalid option, or a pooler in transaction mode.
        DatabaseUnavailable: no answer.
    """
    if settings.database_url is None:
        raise DatabaseUnavailable("DATABASE_URL is not set")
    engine = make_engine(
        settings.database_url.get_secret_value(),
        pool_size=settings.database_pool_size,
        max_overflow=settings.database_max_overflow,
        pool_recycle=int(settings.database_pool_recycle_seconds.total_seconds()),
        pool_timeout=settings.database_pool_timeout_seconds.total_seconds(),
    )
    database = Database(engine, waker)
    try:
        await _refuse_transaction_pooler(database)
        await _refuse_unsafe_role(engine)
        yield database
    finally:
        await database.close()


def make_engine(url: str, **pool: Any) -> AsyncEngine:
    """An engine whose connections `connection` can begin. Nothing is connected yet."""
    return create_engine(
        url,
        connect_args={
            "connection_class": AutoBeginConnection,
            "prepared_statement_cache_size": _STATEMENTS_KEPT,
            "statement_cache_size": _STATEMENTS_KEPT,  # asyncpg's own, for `Prepared`
        },
        json_serializer=to_json,
        json_deserializer=orjson.loads,
        hide_parameters=True,
        poolclass=FairPool,
        pool_use_lifo=True,  # a server process that has just worked has its caches warm
        **pool,
    )


def to_json(value: Any) -> str:
    """A value for a JSON column."""
    # asyncpg's UUIDs are a subclass, which orjson leaves to us
    return orjson.dumps(value, default=_plain).decode()


def _plain(value: Any) -> Any:
    if isinstance(value, UUID | StrEnum):
        return str(value)
    raise TypeError(f"{type(value).__name__} is no JSON value")


_ROLE = text(
    """
    SELECT r.rolname, r.rolsuper OR r.rolbypassrls AS unbound,
           EXISTS (SELECT FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
                   WHERE n.nspname = 'public' AND c.relkind IN ('r', 'p')
                     AND pg_has_role(r.rolname, c.relowner, 'MEMBER')) AS owns
    FROM pg_roles r WHERE r.rolname = current_user
    """
)


async def _refuse_transaction_pooler(database: Database) -> None:
    try:
        async with connection(database.engine) as session:
            is_pooled = await is_behind_pooler(driver_of(session))
        if is_pooled:
            await require_session_pooling(database.dsn)
    except UnusableDatabaseUrl:
        raise
    except DRIVER_ERRORS as error:
        raise DatabaseUnavailable from error


async def _refuse_unsafe_role(engine: AsyncEngine) -> None:
    async with connection(engine) as session:
        role = (await session.execute(_ROLE)).one()
    if role.unbound or role.owns:
        raise UnsafeRole(
            f"DATABASE_URL connects as {role.rolname}, which row-level security does not bind; "
            "use the runtime role (platform_app) and keep the owner for DATABASE_MIGRATION_URL"
        )


@asynccontextmanager
async def connection(engine: AsyncEngine, settings: str = "") -> AsyncIterator[AsyncConnection]:
    """A pooled connection inside a transaction that is rolled back unless committed.

    ``settings`` are the ``SET LOCAL`` commands that it begins with; they are ours, never a
    caller's text. A connection whose command was cancelled is thrown away: its answer must never
    reach the next user of the pool. Raises `DatabaseUnavailable` when the server is away and
    `Contended` when another transaction was in the way.
    """
    opened = await _take(engine, lambda driver: driver.begin(settings))
    try:
        yield opened
    except BaseException as error:
        if not isinstance(error, Exception):
            await opened.invalidate()
        if is_disconnect(error):
            raise DatabaseUnavailable from error
        if is_contention(error):
            raise Contended from error
        raise
    finally:
        await _give_back(opened)


async def fetch_autocommit(
    engine: AsyncEngine, sql: str, arguments: Sequence[Any]
) -> Sequence[asyncpg.Record]:
    """The rows of a statement that is a transaction of its own.

    Raises:
        CommitUnclear: the answer never came.
        DatabaseUnavailable: the server is away, or has refused; nothing is committed.
        Contended: another transaction was in the way.
    """
    opened = await _take(engine, AutoBeginConnection.make_sure)
    try:
        return await driver_of(opened).run(sql, arguments)
    except DBAPIError as error:
        if is_contention(error):
            raise Contended from error
        if is_disconnect(error):
            was_refused = getattr(error.orig, "sqlstate", None) == _READ_ONLY
            raise (DatabaseUnavailable if was_refused else CommitUnclear) from error
        raise
    finally:
        await _give_back(opened)


async def _take(engine: AsyncEngine, greet: _Greeting) -> AsyncConnection:
    try:
        return await _greeted(engine, greet)
    except (OSError, DBAPIError, PoolTimeout) as error:
        raise DatabaseUnavailable from error


async def _greeted(engine: AsyncEngine, greet: _Greeting) -> AsyncConnection:
    """A connection that has answered; those of the pool that died are thrown away."""
    while True:
        opened = await check_out(engine)
        driver = driver_of(opened)
        had_worked = driver.was_used
        try:
            await greet(driver)
        except BaseException as error:
            await opened.invalidate()
            await opened.close()
            took_leave = isinstance(error, asyncpg.InternalClientError)
            if not (took_leave or (driver.is_closed() and isinstance(error, DRIVER_ERRORS))):
                raise
            if not had_worked:
                raise DatabaseUnavailable from error
        else:
            return opened


async def _give_back(opened: AsyncConnection) -> None:
    try:
        if not opened.invalidated:
            await _tidy(opened)
    finally:
        await _close(opened)


async def _tidy(opened: AsyncConnection) -> None:
    """Leave nothing on the connection that SQLAlchemy does not know of."""
    driver = driver_of(opened)
    try:
        if driver.owns_transaction and not driver.is_spoiled:
            await driver.end("ROLLBACK")
    except DBAPIError:  # the transaction ends with its connection
        driver.is_spoiled = True
    finally:
        if driver.is_spoiled:
            await opened.invalidate()


async def _close(opened: AsyncConnection) -> None:
    try:
        await check_in(opened)
    except DBAPIError as error:
        if not is_disconnect(error):
            raise
        # the server went before it heard the rollback: what was read stays true, the rest is undone
        await opened.close()


async def commit(opened: AsyncConnection) -> None:
    """Commit.

    Raises:
        CommitUnclear: the answer never came.
        DatabaseUnavailable: that of an earlier statement never came; nothing is committed.
    """
    if opened.invalidated or (driver := driver_of(opened)).is_spoiled:
        raise DatabaseUnavailable
    try:
        await (driver.end("COMMIT") if driver.owns_transaction else opened.commit())
    except (OSError, DBAPIError) as error:
        if is_disconnect(error):
            raise CommitUnclear from error
        raise


def is_disconnect(error: BaseException) -> bool:
    """Whether the server went away, rather than refused what we asked."""
    if isinstance(error, DBAPIError):
        sqlstate = getattr(error.orig, "sqlstate", None) or ""
        return (
            error.connection_invalidated
            or (isinstance(error, InterfaceError | OperationalError) and not sqlstate)
            or sqlstate[:2] in ("08", "57")
            or sqlstate == _READ_ONLY
            or sqlstate == "25P03"  # we stood still in the middle of it
            or isinstance(error.orig, AsyncAdapt_asyncpg_dbapi.InternalClientError)
        )
    return isinstance(error, ConnectionError)


def is_contention(error: BaseException) -> bool:
    """Whether the transaction lost against another one: serialization, deadlock, lock timeout."""
    sqlstate = getattr(error.orig, "sqlstate", None) if isinstance(error, DBAPIError) else None
    return sqlstate in ("40001", "40P01", "55P03")


@asynccontextmanager
async def system_transaction(
    database: Database, role: SystemRole, first: str = ""
) -> AsyncIterator[AsyncConnection]:
    """A short transaction under one of the cross-tenant roles; commits at the end.

    ``first`` is a statement of ours that travels with its beginning, such as taking a lock.
    """
    plans = _BY_INDEX if role is SystemRole.RELAY else ""
    settings = f"SET LOCAL ROLE {role.value}; {plans}{first}"
    async with connection(database.engine, settings) as opened:
        yield opened
        await commit(opened)


async def database_now(opened: AsyncConnection) -> Any:
    """The moment by the database's clock, for comparing with rows."""
    return (await opened.execute(text("SELECT platform_now()"))).scalar_one()
