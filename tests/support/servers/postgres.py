"""PostgreSQL for tests: a private server, or the one that TEST_DATABASE_URL names.

Databases are copies of a migrated template: `borrow` lends one that is reset and used again, and
`database` makes a private one. A given server is only ever added to: roles are made when absent and
stay, our databases are dropped at the end.
"""

import itertools
import os
import shutil
import tempfile
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path
from typing import Self
from uuid import uuid4

import asyncpg
from pydantic import SecretStr
from sqlalchemy.engine import URL, make_url

from ai_platform.embedded.postgres import SUPERUSER, EmbeddedPostgres
from shared.config.settings import DatabaseSettings
from shared.persistence.migrate import migrate
from shared.persistence.roles import OWNER, RUNTIME, create_database, create_roles
from tests.support.servers.database_clock import set_clock
from tests.support.servers.reused_database import ReusedDatabase

_PASSWORD = "platform-tests"
_MEMORY = Path("/dev/shm")
_ROOM = 4 << 30
"""Bytes that must be free there."""
_AS_NEW = """
    CLOSE ALL; SET SESSION AUTHORIZATION DEFAULT; RESET ALL; UNLISTEN *;
    SELECT pg_advisory_unlock_all(); DISCARD TEMP
"""
"""``DISCARD ALL`` but for statements and their plans, which are most of what an audit costs."""

_idle: dict[str, list[asyncpg.Connection]] = {}
"""By address, connections that wait for the next look into a database: opening one costs ten times
what most looks do. Servers that their test kills or restarts are not in it."""


def installed_bin_dir() -> Path | None:
    """The newest PostgreSQL that is installed on this machine; ``None``: take the wheel's."""
    found = sorted(
        Path("/usr/lib/postgresql").glob("*/bin/postgres"), key=lambda p: int(p.parent.parent.name)
    )
    if found:
        return found[-1].parent
    initdb = shutil.which("initdb")
    return Path(initdb).resolve().parent if initdb else None


@dataclass(frozen=True)
class TestDatabase:
    """One database: ``url`` as the runtime role, ``owner_url`` as owner, ``admin_url`` above."""

    __test__ = False

    name: str
    url: str
    owner_url: str
    admin_url: str

    @property
    def settings(self) -> DatabaseSettings:
        return DatabaseSettings(
            database_url=SecretStr(self.url), database_migration_url=SecretStr(self.owner_url)
        )

    async def execute(self, sql: str, *arguments: object) -> None:
        """Run SQL above row-level security."""
        async with self.admin() as connection:
            await connection.execute(sql, *arguments)

    async def fetch(self, sql: str, *arguments: object) -> list[asyncpg.Record]:
        """Read above row-level security."""
        async with self.admin() as connection:
            return list(await connection.fetch(sql, *arguments))

    async def fetchval(self, sql: str, *arguments: object) -> object:
        async with self.admin() as connection:
            return await connection.fetchval(sql, *arguments)

    @asynccontextmanager
    async def admin(self) -> AsyncIterator[asyncpg.Connection]:
        """A connection above row-level security, new or as good as new."""
        async with _connection(self.admin_url) as connection:
            yield connection

    async def leave(self) -> None:
        """Close what `admin` has kept: nobody may be connected to what is copied or dropped."""
        await _leave(self.admin_url)

    async def jump(self, seconds: float) -> None:
        """Move this database's clock, as seen by every due time and lease."""
        async with self.admin() as connection:
            await set_clock(connection, shift=timedelta(seconds=seconds))

    async def freeze(self, at: datetime) -> None:
        """Stop this database's clock at a moment, until the next `freeze` or `jump`."""
        async with self.admin() as connection:
            await set_clock(connection, stop_at=at)


@asynccontextmanager
async def _connection(url: str) -> AsyncIterator[asyncpg.Connection]:
    """One that waits, or a new one; it waits again afterwards where its address is in `_idle`."""
    kept = _idle.get(url, [])
    connection = None
    while kept and (connection is None or connection.is_closed()):
        connection = kept.pop()
    if connection is None or connection.is_closed():
        connection = await asyncpg.connect(plain(url), statement_cache_size=500)
    try:
        yield connection
        if url in _idle and not connection.is_in_transaction():
            await connection.execute(_AS_NEW)
            _idle[url].append(connection)
            return
    except BaseException:
        await connection.close()
        raise
    await connection.close()


async def _leave(url: str) -> None:
    """Close what waits there."""
    kept = _idle.get(url, [])
    while kept:
        await kept.pop().close()


async def _join_roles(admin: asyncpg.Connection, made: frozenset[str]) -> None:
    """Make a given server's roles usable: those we have just made get the tests' password, others
    must have it (or be trusted), and the given role, which need be no superuser, joins them."""
    for role in (OWNER, RUNTIME):
        if role in made:
            await admin.execute(f"ALTER ROLE {role} PASSWORD '{_PASSWORD}'")
        if not await admin.fetchval("SELECT pg_has_role(current_user, $1, 'USAGE')", role):
            await admin.execute(f"GRANT {role} TO CURRENT_USER")


def plain(url: str) -> str:
    """The address as asyncpg takes it."""
    return make_url(url).set(drivername="postgresql").render_as_string(hide_password=False)


class _ManyConnections(EmbeddedPostgres):
    """A server that many stacks share, each with services that hold a few connections."""

    def _options(self) -> list[str]:
        # an ANALYZE in the background would change the plans of a reused database by chance
        autovacuum = "on" if self._durable else "off"
        return [*super()._options(), "-c", "max_connections=500", "-c", f"autovacuum={autovacuum}"]


def _fast_folder() -> Path | None:
    """In memory where there is room: a test's database is a thousand files, made and removed."""
    if _MEMORY.is_dir() and shutil.disk_usage(_MEMORY).free > _ROOM:
        return _MEMORY
    return None


class PostgresForTests:
    """A server on which databases are made. ``private`` forces one of our own, for tests that kill
    or restart it; ``embedded`` the binaries of ``ai-platform up``."""

    def __init__(self, *, private: bool = False, embedded: bool = False) -> None:
        given = os.environ.get("TEST_DATABASE_URL")
        self._folder: Path | None = None
        self._private = private
        self._durable = private or bool(given and not embedded)
        self.server: EmbeddedPostgres | None = None
        if given and not private and not embedded:
            self._admin = make_url(given).set(drivername="postgresql+asyncpg")
            return
        where = None if private else _fast_folder()
        self._folder = Path(tempfile.mkdtemp(prefix="aip-pg-", dir=where))
        bin_dir = None if embedded else installed_bin_dir()
        self.server = _ManyConnections(self._folder, bin_dir=bin_dir, durable=private)
        self.server.start()
        self._admin = make_url(self.server.url(SUPERUSER, "postgres"))

    @property
    def folder(self) -> Path:
        """Where a server of our own keeps its data."""
        assert self._folder is not None, "a given server is not ours"
        return self._folder

    @property
    def pid(self) -> int:
        """The postmaster, whose children are the backends."""
        assert self.server is not None, "a given server is not our child"
        assert self.server.process is not None
        return self.server.process.pid

    async def __aenter__(self) -> Self:
        self._prefix = f"aip_{uuid4().hex[:10]}"
        self._made: dict[str, TestDatabase] = {}
        self._reused: dict[TestDatabase, ReusedDatabase] = {}
        self._earlier: dict[str, TestDatabase] = {}
        self._free: list[TestDatabase] = []
        self._numbers = itertools.count()
        self._server_url = self._admin.render_as_string(hide_password=False)
        if not self._private:
            _idle[self._server_url] = []
        async with _connection(self._server_url) as admin:
            made = await create_roles(admin)
            if self.server is None:
                await _join_roles(admin, made)
            self._can_reset = await admin.fetchval("SHOW is_superuser") == "on"
        self.template = await self._create(f"{self._prefix}_template")
        await migrate(self.template.owner_url)
        return self

    async def __aexit__(self, *_: object) -> None:
        try:
            for reused in self._reused.values():
                await reused.close()
            for database in self._made.values():
                await database.leave()
            if self.server is None:
                async with _connection(self._server_url) as admin:
                    for name in self._made:
                        await admin.execute(f'DROP DATABASE IF EXISTS "{name}" WITH (FORCE)')
            await _leave(self._server_url)
        finally:
            _idle.pop(self._server_url, None)
            self.stop()

    def stop(self) -> None:
        if self.server is not None:
            self.server.stop(immediately=True)
            shutil.rmtree(self.server.socket_dir, ignore_errors=True)
        if self._folder is not None:
            shutil.rmtree(self._folder, ignore_errors=True)

    @asynccontextmanager
    async def borrow(self, *, private: bool = False) -> AsyncIterator[TestDatabase]:
        """Lend a database in the state of a newly migrated one.

        It has usually served earlier tests, and its engine's connections stay open. ``private``
        gives a new one, which is dropped afterwards.
        """
        if private or not self._can_reset:
            database = await self.database()
        else:
            database = self._free.pop() if self._free else await self._make_reused()
        try:
            yield database
        finally:
            if database in self._reused and await self._reused[database].reset():
                self._free.append(database)
            else:
                await self.drop(database)

    async def _make_reused(self) -> TestDatabase:
        database = await self.database()
        reused = ReusedDatabase(database.url)
        await reused.open(plain(database.admin_url))
        self._reused[database] = reused
        return database

    async def database(
        self, *, migrated: bool = True, like: TestDatabase | None = None
    ) -> TestDatabase:
        """A new database: a copy of the migrated template, of ``like`` (which nobody may have
        open), or an empty one."""
        name = f"{self._prefix}_{next(self._numbers)}"
        template = like or self.template
        await template.leave()
        return await self._create(name, template=template.name if migrated else None)

    async def database_at(self, revision: str) -> TestDatabase:
        """A new database with an earlier schema, copied from a template of that revision."""
        if revision not in self._earlier:
            before = max((each for each in self._earlier if each < revision), default=None)
            template = await self.database(migrated=bool(before), like=self._earlier.get(before))
            await migrate(template.owner_url, revision)
            self._earlier[revision] = template
        return await self.database(like=self._earlier[revision])

    async def drop(self, database: TestDatabase) -> None:
        if database in self._reused:
            await self._reused.pop(database).close()
        await database.leave()
        _idle.pop(database.admin_url, None)
        async with _connection(self._server_url) as admin:
            await admin.execute(f'DROP DATABASE IF EXISTS "{database.name}" WITH (FORCE)')
        del self._made[database.name]

    async def _create(self, name: str, *, template: str | None = None) -> TestDatabase:
        async with _connection(self._server_url) as admin:
            if template is None:
                await create_database(admin, name)
            else:
                # where nothing is flushed, copying files is half the work of copying by the log
                strategy = "WAL_LOG" if self._durable else "FILE_COPY"
                await admin.execute(
                    f'CREATE DATABASE "{name}" OWNER {OWNER} TEMPLATE "{template}" '
                    f"STRATEGY {strategy}"
                )
        made = self._made[name] = TestDatabase(
            name=name,
            url=self._url(RUNTIME, name),
            owner_url=self._url(OWNER, name),
            admin_url=self._admin.set(database=name).render_as_string(hide_password=False),
        )
        if not self._private:
            _idle[made.admin_url] = []
        return made

    def _url(self, role: str, database: str) -> str:
        password = None if self.server else _PASSWORD
        url: URL = self._admin.set(username=role, password=password, database=database)
        return url.render_as_string(hide_password=False)
