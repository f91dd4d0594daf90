"""A database that many tests use one after another, with its engines.

A new database is cheap to copy, but starts without connections, compiled statements and query
plans, which cost more than most tests do. So a test process keeps a database and resets it.
"""

import asyncio
from collections import defaultdict
from collections.abc import Callable

import asyncpg
from sqlalchemy.ext.asyncio import AsyncEngine

from shared.persistence.database import make_engine
from tests.support.servers.database_clock import set_clock

MAX_DELETED_ROWS = 60_000
"""Nothing vacuums the database, so it is replaced before dead rows slow it down."""
_CACHED_QUERIES = 5_000
"""An engine compiles the statements of every service here, which overflow the default cache."""
_TABLES = """
    SELECT oid::regclass::text FROM pg_class
    WHERE relnamespace = 'public'::regnamespace AND relkind = 'r'
"""
_SCHEMA_VERSION = """
    SELECT sum(hashtextextended(version, 0)) FROM (
        SELECT concat(xmin, '/', reltuples) FROM pg_class WHERE oid >= 16384
        UNION ALL SELECT xmin::text FROM pg_attribute WHERE attrelid >= 16384
        UNION ALL SELECT xmin::text FROM pg_proc WHERE oid >= 16384
        UNION ALL SELECT xmin::text FROM pg_constraint WHERE oid >= 16384
        UNION ALL SELECT xmin::text FROM pg_namespace WHERE nspname !~ '^pg_'
        UNION ALL SELECT xmin::text FROM pg_policy
        UNION ALL SELECT xmin::text FROM pg_trigger
        UNION ALL SELECT xmin::text FROM pg_database WHERE datname = current_database()
        UNION ALL SELECT s.xmin::text FROM pg_db_role_setting s
            JOIN pg_database d ON d.oid = s.setdatabase WHERE d.datname = current_database()
    ) AS versions (version)
"""
"""Changes with every DDL statement, grant, setting of the database and ANALYZE. PostgreSQL's own
objects have ids below 16384."""
_SEQUENCES = """
    SELECT format('SELECT setval(%L, %s, %L)', sequencename,
                  coalesce(last_value, start_value), last_value IS NOT NULL)
    FROM pg_sequences WHERE schemaname = 'public'
"""

_by_url: dict[str, ReusedDatabase] = {}


def make_or_borrow_engine(url: str, **pool: object) -> AsyncEngine:
    """Replace `make_engine`: borrow an engine if the URL is that of a reused database."""
    reused = _by_url.get(url)
    if reused is None or reused.loop is not asyncio.get_running_loop():
        return make_engine(url, **pool)
    return reused.borrow_engine(pool)


class _BorrowedEngine(AsyncEngine):
    """Shares the pool and the compiled statements of an engine, but not its own listeners."""

    def __init__(self, engine: AsyncEngine, give_back: Callable[[], None]) -> None:
        super().__init__(engine.sync_engine.execution_options())
        self._give_back = [give_back]

    async def dispose(self, close: bool = True) -> None:
        while self._give_back:
            self._give_back.pop()()


class ReusedDatabase:
    """Remembers the state of a newly migrated database, and restores it."""

    def __init__(self, url: str) -> None:
        self.loop = asyncio.get_running_loop()
        self._url = url
        self._engines: list[AsyncEngine] = []
        self._free_engines: dict[str, list[AsyncEngine]] = defaultdict(list)
        self._deleted_rows = 0

    async def open(self, admin_dsn: str) -> None:
        """Record the state to return to. The role must be a superuser."""
        # As a replica, it fires no trigger and checks no foreign key. The connection is not shared,
        # because changing that setting discards a connection's plans.
        self._admin = await asyncpg.connect(
            admin_dsn, server_settings={"session_replication_role": "replica", "lock_timeout": "2s"}
        )
        tables = [name for (name,) in await self._admin.fetch(_TABLES)]
        deletes = (f"d{n} AS (DELETE FROM {name} RETURNING 1)" for n, name in enumerate(tables))
        counts = (f"(SELECT count(*) FROM d{n})" for n in range(len(tables)))
        self._delete_rows = f"WITH {', '.join(deletes)} SELECT {' + '.join(counts)}"
        inserts = " UNION ALL ".join(
            f"SELECT format('INSERT INTO {name} OVERRIDING SYSTEM VALUE"
            f" SELECT (row).* FROM unnest(%L::{name}[]) AS row', array_agg(t))"
            f" FROM {name} t HAVING count(*) > 0"
            for name in tables
        )
        seeds = await self._admin.fetch(f"{inserts} UNION ALL {_SEQUENCES}")
        self._restore_seeds = "; ".join(statement for (statement,) in seeds)
        await set_clock(self._admin)
        self._schema_version = await self._admin.fetchval(_SCHEMA_VERSION)
        _by_url[self._url] = self

    def borrow_engine(self, pool: dict[str, object]) -> AsyncEngine:
        """Return an engine with these pool settings that nothing else uses until it is disposed."""
        free = self._free_engines[repr(pool)]
        if not free:
            self._engines.append(make_engine(self._url, query_cache_size=_CACHED_QUERIES, **pool))
            free.append(self._engines[-1])
        engine = free.pop()
        return _BorrowedEngine(engine, lambda: free.append(engine))

    async def reset(self) -> bool:
        """Restore the rows, sequences and clock. Return false if it must be replaced instead."""
        if self._is_in_use() or self._admin.is_closed():
            return False
        try:
            if await self._admin.fetchval(_SCHEMA_VERSION) != self._schema_version:
                return False
            self._deleted_rows += await self._admin.fetchval(self._delete_rows)
        except asyncpg.LockNotAvailableError, asyncpg.ConnectionDoesNotExistError:
            return False
        await self._admin.execute(self._restore_seeds)
        await set_clock(self._admin)
        return self._deleted_rows <= MAX_DELETED_ROWS

    def _is_in_use(self) -> bool:
        is_borrowed = sum(map(len, self._free_engines.values())) < len(self._engines)
        return is_borrowed or any(engine.pool.checkedout() for engine in self._engines)

    async def close(self) -> None:
        del _by_url[self._url]
        await self._admin.close()
        for engine in self._engines:
            await engine.dispose()
