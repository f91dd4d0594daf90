"""Finding the database and the media folder that ``backup`` and ``restore`` work on."""

import os
import shutil
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

from ai_platform.backup.create import Source
from ai_platform.backup.keys import Keys, environment_keys
from ai_platform.embedded import credentials as stored
from ai_platform.embedded.data_dir import DataDir
from ai_platform.embedded.environment import DATABASE
from ai_platform.embedded.postgres import EmbeddedPostgres
from ai_platform.embedded.processes import PostgresProcess
from ai_platform.errors import CommandFailed
from ai_platform.targets import data_dir_at, serves_this_installation
from shared.persistence.roles import OWNER


def external_owner_url(named_dir: Path | None) -> str | None:
    """Return the owner's URL of an external database, or ``None`` for the embedded one.

    Raises:
        CommandFailed: DATABASE_URL names an external one, and its owner is not known.
    """
    owner_url = os.environ.get("DATABASE_MIGRATION_URL") or None
    if not os.environ.get("DATABASE_URL"):
        return None if named_dir else owner_url
    if owner_url is None:
        raise CommandFailed("DATABASE_MIGRATION_URL is not set: it names the database's owner")
    return owner_url


def external_data_dir(named_dir: Path | None) -> DataDir | None:
    """Return the data directory of an ``up`` that uses the external database, if there is one."""
    data_dir = data_dir_at(named_dir)
    server = data_dir.running() if data_dir.path.is_dir() else None
    if server is not None:
        return None if server.database_url else data_dir
    is_used = named_dir is not None or data_dir.credentials.exists()
    return data_dir if is_used and serves_this_installation(data_dir) else None


def external_media(data_dir: DataDir | None) -> Path | None:
    """Return MEDIA_DIR or the data directory's folder. A running ``up`` always uses the latter."""
    configured = os.environ.get("MEDIA_DIR")
    if data_dir is not None and (not configured or data_dir.running() is not None):
        return data_dir.media
    return Path(configured).absolute() if configured else None


@asynccontextmanager
async def open_source(named_dir: Path | None) -> AsyncIterator[Source]:
    """Find the installation to back up. A stopped embedded one is started for the block.

    Raises:
        CommandFailed: there is none.
    """
    if owner_url := external_owner_url(named_dir):
        own_dir = external_data_dir(named_dir)
        media = external_media(own_dir)
        yield Source(owner_url=owner_url, media=media, data_dir=own_dir, pepper=_pepper(own_dir))
        return
    data_dir = data_dir_at(named_dir)
    async with _embedded_database(data_dir) as owner_url:
        yield Source(
            owner_url=owner_url, media=data_dir.media, data_dir=data_dir, pepper=_pepper(data_dir)
        )


def key_sources(data_dir: DataDir | None) -> list[Keys]:
    """List the sources of keys in the order in which the platform reads them when it starts."""
    variables, env_file = environment_keys()
    has_keys = data_dir is not None and data_dir.credentials.exists()
    return [
        variables,
        *([Keys.read(data_dir.credentials)] if data_dir and has_keys else []),
        env_file,
    ]


def media_dir_of(named_dir: Path | None) -> Path | None:
    """Return the media folder of the installation that `find_target` finds."""
    if os.environ.get("DATABASE_URL"):
        return external_media(external_data_dir(named_dir))
    return data_dir_at(named_dir).media


@asynccontextmanager
async def temporary_server(data_dir: DataDir) -> AsyncIterator[EmbeddedPostgres]:
    """Run the embedded PostgreSQL alone, on a data directory that the caller has claimed."""
    postgres = EmbeddedPostgres(data_dir.path)
    try:
        await PostgresProcess(postgres).start()
        yield postgres
    finally:
        postgres.stop()
        shutil.rmtree(postgres.socket_dir, ignore_errors=True)


@asynccontextmanager
async def _embedded_database(data_dir: DataDir) -> AsyncIterator[str]:
    if server := data_dir.running():
        if server.database_migration_url is None:
            raise CommandFailed(
                "The running server uses an external database: set DATABASE_URL and "
                "DATABASE_MIGRATION_URL as it has them"
            )
        yield server.database_migration_url
    elif (data_dir.cluster / "PG_VERSION").exists():
        with data_dir.claimed():
            async with temporary_server(data_dir) as postgres:
                yield postgres.url(OWNER, DATABASE)
    else:
        raise CommandFailed(
            f"There is no installation in {data_dir.path}. Pass its --data-dir, or set "
            "DATABASE_MIGRATION_URL for an external database"
        )


def _pepper(data_dir: DataDir | None) -> str | None:
    if data_dir is not None and (known := stored.load(data_dir)):
        stored.ignore_env_file_keys(data_dir, known)
    return os.environ.get("API_KEY_PEPPER") or None
