"""Loading a backup's rows into a database, in one transaction."""

from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import Final

import asyncpg
from sqlalchemy.ext.asyncio import AsyncConnection

from ai_platform.backup.archive import CHUNK_BYTES, ArchiveReader, Table, table_member
from ai_platform.backup.dump import COPY_SETTINGS, stored_revision
from ai_platform.backup.progress import Progress
from ai_platform.errors import CommandFailed
from shared.persistence.connect import create_engine, quote_name
from shared.persistence.migrate import apply_migrations, lock_schema

_SEEDED: Final = frozenset({"agent_configs", "alembic_version", "llm_configs", "prompt_templates"})
"""Tables that have rows as soon as they are migrated."""
_OWNER: Final = "SELECT relowner FROM pg_class WHERE oid = 'alembic_version'::regclass"
_TABLES: Final = """
    SELECT relname FROM pg_class
    WHERE relnamespace = 'public'::regnamespace AND relkind = 'r'
      AND relowner = coalesce($1, relowner)
      AND oid NOT IN (SELECT objid FROM pg_depend WHERE deptype = 'e')
    ORDER BY relname <> 'tenants', relname
    """
_DROP_FUNCTIONS: Final = """
    SELECT format('DROP FUNCTION %s', oid::regprocedure) FROM pg_proc
    WHERE pronamespace = 'public'::regnamespace AND prokind = 'f' AND proowner = $1
      AND oid NOT IN (SELECT objid FROM pg_depend WHERE deptype = 'e')
    """
_GUARDS: Final = """
    SELECT format('ALTER TABLE %s NO FORCE ROW LEVEL SECURITY', oid::regclass) AS remove,
           format('ALTER TABLE %s FORCE ROW LEVEL SECURITY', oid::regclass) AS restore, 3 AS step
    FROM pg_class WHERE relnamespace = 'public'::regnamespace AND relforcerowsecurity
    UNION
    SELECT format('ALTER TABLE %s DISABLE TRIGGER USER', tgrelid::regclass),
           format('ALTER TABLE %s ENABLE TRIGGER USER', tgrelid::regclass), 2
    FROM pg_trigger JOIN pg_class c ON c.oid = tgrelid
    WHERE c.relnamespace = 'public'::regnamespace AND NOT tgisinternal
    UNION
    SELECT format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid::regclass, conname),
           format('ALTER TABLE %s ADD CONSTRAINT %I %s', conrelid::regclass, conname,
                  pg_get_constraintdef(oid)), 1
    FROM pg_constraint
    WHERE connamespace = 'public'::regnamespace AND (contype = 'f' OR NOT convalidated)
    ORDER BY step, remove
    """
"""Statements that remove and restore the obstacles to a bulk load.

COPY cannot write under row-level security, triggers accept new rows only in their first state, and
foreign keys depend on the order. An owner can lift all three; ``session_replication_role`` would
need a superuser.
"""


class DatabaseLoader:
    """An open transaction of the owner. Nothing is visible before it commits."""

    def __init__(self, connection: AsyncConnection, driver: asyncpg.Connection) -> None:
        self.connection = connection
        self.driver = driver

    async def load_and_migrate(self, archive: ArchiveReader, progress: Progress) -> list[str]:
        """`load` into an empty database, and migrate to the newest schema."""
        # what `database setup` or `migrate` made: the backup's schema may be older
        dropped = await self.drop_schema() if await _table_names(self.driver) else []
        skipped = await self.load(archive, progress)
        await apply_migrations(self.connection)
        if foreign := sorted(set(dropped) - set(await _table_names(self.driver))):
            raise _not_empty(f"has the table {foreign[0]}")
        return skipped

    async def load(self, archive: ArchiveReader, progress: Progress) -> list[str]:
        """Build the backup's schema and load its rows.

        Returns:
            The backup's tables that are not the platform's own and were left out.
        """
        manifest = archive.manifest
        await apply_migrations(self.connection, manifest.revision)
        present = await _table_names(self.driver, await self.driver.fetchval(_OWNER))
        tables = [table for table in manifest.tables if table.name in present]
        guards = await self.driver.fetch(_GUARDS)
        await self.driver.execute(";".join(guard["remove"] for guard in guards))
        await self.driver.execute(f"TRUNCATE {', '.join(quote_name(t.name) for t in tables)}")
        total = sum(archive.size(table_member(table.name)) for table in tables)
        with progress.step("Database", total=total) as advance:
            for table in tables:
                await self._copy(archive, table, advance)
            await self.driver.execute(";".join(guard["restore"] for guard in guards))
        await self.driver.executemany(
            "SELECT setval(to_regclass(quote_ident($1)), $2)", manifest.sequences.items()
        )
        await self.driver.execute(f"ANALYZE {', '.join(map(quote_name, present))}")
        return [table.name for table in manifest.tables if table.name not in present]

    async def drop_schema(self) -> list[str]:
        """Remove the tables and functions of the schema's owner, and return the tables' names."""
        owner = await self.driver.fetchval(_OWNER)
        tables = await _table_names(self.driver, owner)
        await self.driver.execute(f"DROP TABLE {', '.join(map(quote_name, tables))}")
        for (statement,) in await self.driver.fetch(_DROP_FUNCTIONS, owner):
            await self.driver.execute(statement)
        return tables

    async def _copy(
        self, archive: ArchiveReader, table: Table, advance: Callable[[int], None]
    ) -> None:
        async def chunks() -> AsyncIterator[bytes]:
            with archive.open(table_member(table.name)) as member:
                while chunk := member.read(CHUNK_BYTES):
                    advance(len(chunk))
                    yield chunk

        status = await self.driver.copy_to_table(
            table.name, schema_name="public", columns=table.columns, source=chunks()
        )
        if status != f"COPY {table.rows}":
            raise CommandFailed(f"The backup is damaged: rows of {table.name} are missing")


@asynccontextmanager
async def open_loader(owner_url: str) -> AsyncIterator[DatabaseLoader]:
    """Begin the transaction of a restore. It commits if the block ends without an error."""
    engine = create_engine(owner_url)
    try:
        async with engine.begin() as connection:
            await lock_schema(connection)
            driver = (await connection.get_raw_connection()).driver_connection
            assert driver is not None
            await driver.execute(COPY_SETTINGS)
            yield DatabaseLoader(connection, driver)
    finally:
        await engine.dispose()


@asynccontextmanager
async def open_empty_database(owner_url: str) -> AsyncIterator[DatabaseLoader]:
    """Like `open_loader`. Raises `CommandFailed` if the database is not empty."""
    async with open_loader(owner_url) as loader:
        await _require_empty(loader.driver)
        yield loader


async def _require_empty(driver: asyncpg.Connection) -> None:
    tables = await _table_names(driver)
    if not tables:
        return
    if await stored_revision(driver) is None:
        raise _not_empty(f"has the table {tables[0]}")
    await _require_no_rows(driver, tables)  # first without a lock that would stall a live shop
    await driver.execute(f"LOCK TABLE {', '.join(map(quote_name, tables))}")
    for table in tables:  # so that no policy hides a row
        await driver.execute(f"ALTER TABLE {quote_name(table)} NO FORCE ROW LEVEL SECURITY")
    await _require_no_rows(driver, tables)


async def _require_no_rows(driver: asyncpg.Connection, tables: list[str]) -> None:
    for table in tables:
        has_rows = f"SELECT EXISTS (TABLE {quote_name(table)})"
        if table not in _SEEDED and await driver.fetchval(has_rows):
            raise _not_empty("has shops" if table == "tenants" else f"has rows in {table}")


async def _table_names(driver: asyncpg.Connection, owner: int | None = None) -> list[str]:
    return [name for (name,) in await driver.fetch(_TABLES, owner)]


def _not_empty(reason: str) -> CommandFailed:
    return CommandFailed(
        f"The database is not empty: it {reason}. Nothing was changed. Restore into a new one, "
        "which `ai-platform database setup --name NAME` creates"
    )
