"""The PostgreSQL connection pool of the runtime role, and short cross-tenant transactions."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager
from datetime import timedelta
from enum import StrEnum
from typing import Any, Final

import asyncpg
from sqlalchemy import event, text
from sqlalchemy.dialects.postgresql.asyncpg import AsyncAdapt_asyncpg_dbapi
from sqlalchemy.exc import DBAPIError, InterfaceError, OperationalError
from sqlalchemy.exc import TimeoutError as PoolTimeout
from sqlalchemy.ext.asyncio import AsyncConnection, AsyncEngine

from shared.config.settings import DatabaseSettings
from shared.kernel.audit_actor import AUDIT_ACTOR
from shared.kernel.errors import Unavailable
from shared.kernel.json_codec import decode_json, encode_json
from shared.kernel.tasks import Queue, Waker
from shared.persistence.connect import (
    UnusableDatabaseUrl,
    create_engine,
    is_behind_pooler,
    require_session_pooling,
)
from shared.persistence.driver.connection import (
    DRIVER_ERRORS,
    AutoBeginConnection,
    driver_of,
    send_deferred_first,
)
from shared.persistence.driver.pool import FairPool, check_in, check_out
from shared.persistence.revision import require_own_schema

_CLOSE_TIMEOUT_SECONDS = 2.0
_STATEMENT_CACHE_SIZE = 300
"""Prepared statements per connection. Enough for all of a process's queries, searches included."""
_READ_ONLY = "25006"
"""SQLSTATE of a write on a standby, or on a server that an operator set to read-only."""

_Prepare = Callable[[AutoBeginConnection], Awaitable[None]]


class DatabaseUnavailable(Unavailable):
    code = "database_unavailable"
    message = "The database is not responding."


class CommitUnclear(DatabaseUnavailable):
    """The outcome of a COMMIT is unknown; only reading the data again can tell."""

    message = "The database connection broke during the commit. Check whether it was saved."


class Contended(Unavailable):
    """A deadlock, serialization failure or lock timeout. Retrying is safe."""

    code = "contended"
    message = "The change conflicted with another transaction and was not saved. Try again."


class UnsafeRole(Exception):
    """The runtime role is able to bypass row-level security."""


class SystemRole(StrEnum):
    """The roles that can access all tenants, each limited to what its task needs."""

    INGEST = "platform_ingest"
    RELAY = "platform_relay"
    SWEEPER = "platform_sweeper"
    OPERATOR = "platform_operator"


_FORCE_INDEX_SCANS: Final = "SET LOCAL enable_seqscan = off; SET LOCAL enable_bitmapscan = off; "
"""Forces index scans on the queue.

The table is usually empty, so the planner would pick a sequential scan, and the connection would
keep that plan when thousands of dead rows await a vacuum. A bitmap scan also reads all dead rows
each time.
"""


class NullWaker:
    """A `Waker` that does nothing. Workers find new tasks on their next poll."""

    def wake(self, queue: Queue) -> None:
        return None


class Database:
    """The runtime role's engine, and the ``waker`` to notify when a commit adds tasks."""

    def __init__(self, engine: AsyncEngine, waker: Waker | None = None) -> None:
        self.engine = engine
        self.waker: Waker = waker or NullWaker()
        self._close_callbacks: list[Callable[[], Awaitable[None]]] = []
        self._wake_up_times: dict[Queue, float] = {}

    @property
    def dsn(self) -> str:
        """The URL, for the few connections that `connect` opens outside the pool."""
        url = self.engine.url.set(drivername="postgresql")
        return url.render_as_string(hide_password=False)

    def wake_within(self, queue: Queue, delay: timedelta) -> None:
        """Wake a queue's workers after ``delay``, unless an earlier wake-up is scheduled."""
        loop = asyncio.get_running_loop()
        at = loop.time() + delay.total_seconds()
        if not loop.time() < self._wake_up_times.get(queue, 0) <= at:
            self._wake_up_times[queue] = at
            loop.call_at(at, self.waker.wake, queue)

    def on_close(self, close: Callable[[], Awaitable[None]]) -> None:
        """Register a callback that closes a non-pooled connection when the pool closes."""
        self._close_callbacks.append(close)

    async def require_own_schema(self) -> None:
        """Raise `SchemaConflict` if the schema is another version's."""
        async with connection(self.engine) as session:
            await require_own_schema(session)

    async def close(self) -> None:
        """Close all connections gracefully, or abandon them if the server does not respond."""
        try:
            async with asyncio.timeout(_CLOSE_TIMEOUT_SECONDS):
                for close in self._close_callbacks:
                    await close()
                await self.engine.dispose()
        except TimeoutError:
            await self.engine.dispose(close=False)


@asynccontextmanager
async def open_database(
    settings: DatabaseSettings, waker: Waker | None = None
) -> AsyncIterator[Database]:
    """Open the connection pool and check that row-level security applies to its role.

    Raises:
        UnsafeRole: the role is a superuser, has BYPASSRLS, or owns the tables (also through
            membership).
        UnusableDatabaseUrl: an invalid option, or a pooler in transaction mode.
        DatabaseUnavailable: the server does not respond.
    """
    engine = make_engine(
        required_url(settings),
        pool_size=settings.database_pool_size,
        max_overflow=settings.database_max_overflow,
        pool_recycle=int(settings.database_pool_recycle_seconds.total_seconds()),
        pool_timeout=settings.database_pool_timeout_seconds.total_seconds(),
    )
    database = Database(engine, waker)
    try:
        await _reject_transaction_pooler(database)
        await _reject_unsafe_role(engine)
        yield database
    finally:
        await database.close()


def make_engine(url: str, **pool: Any) -> AsyncEngine:
    """Create an engine for use with `connection`. It connects lazily."""
    engine = create_engine(
        url,
        connect_args={
            "connection_class": AutoBeginConnection,
            "prepared_statement_cache_size": _STATEMENT_CACHE_SIZE,
            "statement_cache_size": _STATEMENT_CACHE_SIZE,  # asyncpg's own, for `Prepared`
            # By default one of over 15 KiB, such as a turn's snapshot, is planned at each use.
            "max_cacheable_statement_size": 0,
        },
        json_serializer=to_json,
        json_deserializer=decode_json,
        hide_parameters=True,
        poolclass=FairPool,
        pool_use_lifo=True,  # the most recently used server process has warm caches
        **pool,
    )
    event.listen(engine.sync_engine, "before_cursor_execute", send_deferred_first)
    return engine


def to_json(value: Any) -> str:
    """Serialize a value for a JSON column."""
    return encode_json(value).decode()


_SETUP_HINT = (
    "Run `ai-platform database setup ADMIN_URL` with the URL of a PostgreSQL administrator. It "
    "creates the runtime role (platform_app), and prints the DATABASE_URL and "
    "DATABASE_MIGRATION_URL to use"
)
_ROLE = text(
    """
    SELECT r.rolname, r.rolsuper OR r.rolbypassrls AS unbound,
           EXISTS (SELECT FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
                   WHERE n.nspname = 'public' AND c.relkind IN ('r', 'p')
                     AND pg_has_role(r.rolname, c.relowner, 'MEMBER')) AS owns
    FROM pg_roles r WHERE r.rolname = current_user
    """
)


def required_url(settings: DatabaseSettings) -> str:
    """Return DATABASE_URL. Raises `DatabaseUnavailable` if it is not set."""
    if settings.database_url is None:
        raise DatabaseUnavailable(f"DATABASE_URL is not set. {_SETUP_HINT}")
    return settings.database_url.get_secret_value()


async def _reject_transaction_pooler(database: Database) -> None:
    try:
        async with connection(database.engine) as session:
            is_pooled = await is_behind_pooler(driver_of(session))
        if is_pooled:
            await require_session_pooling(database.dsn)
    except UnusableDatabaseUrl:
        raise
    except DRIVER_ERRORS as error:
        raise DatabaseUnavailable from error


async def _reject_unsafe_role(engine: AsyncEngine) -> None:
    async with connection(engine) as session:
        role = (await session.execute(_ROLE)).one()
    if role.unbound or role.owns:
        raise UnsafeRole(
            f"DATABASE_URL connects as {role.rolname}, which row-level security does not bind. "
            + _SETUP_HINT
        )


def actor_setting() -> str:
    """Return the command that names the current actor to the audit log, if there is one."""
    actor = AUDIT_ACTOR.get()
    # hex needs no quoting
    return f"SET LOCAL app.actor = '{to_json(actor).encode().hex()}'; " if actor else ""


@asynccontextmanager
async def connection(engine: AsyncEngine, settings: str = "") -> AsyncIterator[AsyncConnection]:
    """Yield a pooled connection in a transaction that rolls back unless it is committed.

    ``settings`` are ``SET LOCAL`` commands and must never contain user input. A connection whose
    command was cancelled is discarded, so its response cannot reach the next user of the pool.

    Raises:
        DatabaseUnavailable: the server is unreachable.
        Contended: the transaction conflicted with another one.
    """
    settings = actor_setting() + settings
    opened = await _acquire(engine, lambda driver: driver.begin(settings))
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
        await _release(opened)


async def fetch_autocommit(
    engine: AsyncEngine, sql: str, arguments: Sequence[Any]
) -> Sequence[asyncpg.Record]:
    """Run one statement in its own transaction and return its rows.

    Raises:
        CommitUnclear: no response arrived, so the outcome is unknown.
        DatabaseUnavailable: the server is unreachable or read-only; nothing was committed.
        Contended: the statement conflicted with another transaction.
    """
    opened = await _acquire(engine, AutoBeginConnection.check_alive)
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
        await _release(opened)


async def _acquire(engine: AsyncEngine, prepare: _Prepare) -> AsyncConnection:
    try:
        return await _check_out_live(engine, prepare)
    except (OSError, DBAPIError, PoolTimeout) as error:
        raise DatabaseUnavailable from error


async def _check_out_live(engine: AsyncEngine, prepare: _Prepare) -> AsyncConnection:
    """Check out a connection on which ``prepare`` succeeds, discarding stale ones."""
    while True:
        opened = await check_out(engine)
        driver = driver_of(opened)
        had_worked = driver.was_used
        try:
            await prepare(driver)
        except BaseException as error:
            await opened.invalidate()
            await opened.close()
            was_terminated = isinstance(error, asyncpg.InternalClientError)
            if not (was_terminated or (driver.is_closed() and isinstance(error, DRIVER_ERRORS))):
                raise
            if not had_worked:
                raise DatabaseUnavailable from error
        else:
            return opened


async def _release(opened: AsyncConnection) -> None:
    try:
        if not opened.invalidated:
            await _reset(opened)
    finally:
        await _close(opened)


async def _reset(opened: AsyncConnection) -> None:
    """Roll back a transaction that SQLAlchemy does not know about; drop a broken connection."""
    driver = driver_of(opened)
    driver.deferred = ()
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
        # the connection broke before the rollback; the server rolls back anyway, and reads stay
        # valid
        await opened.close()


async def commit(opened: AsyncConnection) -> None:
    """Commit the transaction.

    Raises:
        CommitUnclear: no response to COMMIT arrived, so the outcome is unknown.
        DatabaseUnavailable: an earlier statement got no response; nothing was committed.
    """
    if opened.invalidated or (driver := driver_of(opened)).is_spoiled:
        raise DatabaseUnavailable
    await driver.send_deferred()
    try:
        await (driver.end("COMMIT") if driver.owns_transaction else opened.commit())
    except (OSError, DBAPIError) as error:
        if is_disconnect(error):
            raise CommitUnclear from error
        raise


def is_disconnect(error: BaseException) -> bool:
    """Check whether an error means that the server is unavailable, not that a query failed."""
    if isinstance(error, DBAPIError):
        sqlstate = getattr(error.orig, "sqlstate", None) or ""
        return (
            error.connection_invalidated
            or (isinstance(error, InterfaceError | OperationalError) and not sqlstate)
            or sqlstate[:2] in ("08", "57")
            or sqlstate == _READ_ONLY
            or sqlstate == "25P03"  # idle-in-transaction timeout
            or isinstance(error.orig, AsyncAdapt_asyncpg_dbapi.InternalClientError)
        )
    return isinstance(error, ConnectionError)


def is_contention(error: BaseException) -> bool:
    """Check whether an error is a serialization failure, deadlock or lock timeout."""
    sqlstate = getattr(error.orig, "sqlstate", None) if isinstance(error, DBAPIError) else None
    return sqlstate in ("40001", "40P01", "55P03")


@asynccontextmanager
async def system_transaction(
    database: Database, role: SystemRole, first: str = ""
) -> AsyncIterator[AsyncConnection]:
    """Run a short transaction under a cross-tenant role, and commit it on exit.

    ``first`` is trusted SQL that is sent together with ``BEGIN``, such as taking a lock.
    """
    plans = _FORCE_INDEX_SCANS if role is SystemRole.RELAY else ""
    settings = f"SET LOCAL ROLE {role.value}; {plans}{first}"
    async with connection(database.engine, settings) as opened:
        yield opened
        await commit(opened)


async def database_now(opened: AsyncConnection) -> Any:
    """Return the database's current time, for comparing with stored timestamps."""
    return (await opened.execute(text("SELECT platform_now()"))).scalar_one()
