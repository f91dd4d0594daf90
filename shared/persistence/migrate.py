"""Migrate a database to the latest schema: ``python -m shared.persistence.migrate``.

Connects with DATABASE_MIGRATION_URL, the owner role. It is safe to run repeatedly and concurrently,
because an advisory lock serializes runs. ``--sql FROM:TO`` prints the SQL of those revisions
instead, and needs no database.
"""

import argparse
import asyncio
import os
import sys
from pathlib import Path
from typing import TextIO

from alembic import command
from alembic.config import Config
from alembic.runtime.migration import MigrationContext
from alembic.script import ScriptDirectory
from sqlalchemy import Connection, text
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.config.env_file import load_env_file
from shared.persistence.connect import UnusableDatabaseUrl, create_engine
from shared.persistence.revision import (
    NEWEST,
    SchemaConflict,
    reject_newer,
    require_stopped_services,
)

MIGRATION_LOCK = 0x41495F504C4154  # "AI_PLAT"
"""The advisory lock that is held while the schema changes."""


def alembic_config() -> Config:
    """Build the Alembic configuration for the ``migrations`` folder next to this module."""
    config = Config()
    config.set_main_option("script_location", str(Path(__file__).parent / "migrations"))
    return config


def known_revisions() -> list[str]:
    """List the schema revisions that this version knows, oldest first."""
    scripts = ScriptDirectory.from_config(alembic_config())
    return [script.revision for script in scripts.walk_revisions()][::-1]


def _present_revision(connection: Connection) -> str | None:
    return MigrationContext.configure(connection).get_current_revision()


def upgrade(url: str, revision: str = "head") -> None:
    """Run the migrations up to ``revision`` as the role of ``url``, all or none.

    Starts an event loop of its own: call it from a thread without one.
    """
    asyncio.run(migrate(url, revision))


async def migrate(url: str, revision: str = "head") -> None:
    """Run the migrations like `upgrade`, inside a running event loop. Raises `SchemaConflict`."""
    engine = create_engine(url)
    try:
        async with engine.begin() as connection:
            await lock_schema(connection)
            present = await connection.run_sync(_present_revision)
            reject_newer(present)
            if present not in (None, revision, NEWEST):
                await require_stopped_services(connection)
            await apply_migrations(connection, revision)
    finally:
        await engine.dispose()


async def lock_schema(connection: AsyncConnection) -> None:
    """Keep other migrations and backups waiting until the transaction ends."""
    await connection.execute(text("SET LOCAL lock_timeout = '30s'"))
    await connection.execute(text(f"SELECT pg_advisory_xact_lock({MIGRATION_LOCK})"))


async def apply_migrations(connection: AsyncConnection, revision: str = "head") -> None:
    """Run the migrations inside the caller's transaction, which has called `lock_schema`."""
    config = alembic_config()

    def run(sync_connection: Connection) -> None:
        config.attributes["connection"] = sync_connection
        command.upgrade(config, revision)

    await connection.run_sync(run)


def write_sql(revisions: str, output: TextIO) -> None:
    """Write the SQL that an upgrade over ``revisions``, such as ``0002:0003``, would execute."""
    config = alembic_config()
    config.output_buffer = output
    command.upgrade(config, revisions, sql=True)


def main() -> None:
    parser = argparse.ArgumentParser(
        prog="python -m shared.persistence.migrate",
        description="Bring the database of DATABASE_MIGRATION_URL to the newest schema.",
    )
    parser.add_argument("--sql", metavar="FROM:TO", help="print the SQL of these revisions instead")
    revisions = parser.parse_args().sql
    if revisions is not None:
        write_sql(revisions, sys.stdout)
        return
    load_env_file()
    url = os.environ.get("DATABASE_MIGRATION_URL")
    if not url:
        sys.exit("DATABASE_MIGRATION_URL is not set: it names the owner role of the database")
    try:
        upgrade(url)
    except (SchemaConflict, UnusableDatabaseUrl) as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
