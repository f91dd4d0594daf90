"""Selection of a command's installation: the one in the environment, or the local ``up``."""

import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from pathlib import Path

from pydantic import SecretStr

from ai_platform.embedded import credentials as stored
from ai_platform.embedded.data_dir import DataDir, RunningServer, default_data_dir
from ai_platform.errors import CommandFailed
from shared.config.settings import DatabaseSettings, HttpSettings
from shared.security.crypto import KeyRing, missing_key_message
lazy from shared.persistence.database import Database, open_database


@dataclass(frozen=True, kw_only=True)
class Target:
    """A database and the keys that belong to it."""

    data_dir: DataDir
    database_url: str
    migration_url: str | None
    master_key: str | None
    pepper: str | None
    demo_login: bool
    """True if the demo shop may have an API key."""
    previous_master_key: str | None = None

    def key_ring(self) -> KeyRing:
        """Raises `CommandFailed` when MASTER_KEY is not known."""
        return key_ring(self.master_key, self.previous_master_key)

    def api_key_pepper(self) -> SecretStr:
        """Raises `CommandFailed` when API_KEY_PEPPER is not known."""
        return _required(self.pepper, "API_KEY_PEPPER")

    @asynccontextmanager
    async def open(self) -> AsyncIterator[Database]:
        """Open the database as the runtime role."""
        settings = DatabaseSettings(database_url=SecretStr(self.database_url))
        async with open_database(settings) as database:
            yield database


def key_ring(master_key: str | None, previous: str | None) -> KeyRing:
    """Raises `CommandFailed` without a master key, and `WeakKey` for a malformed key."""
    return KeyRing(_required(master_key, "MASTER_KEY"), SecretStr(previous) if previous else None)


def data_dir_at(path: Path | None) -> DataDir:
    """Return the given data directory, or the default one."""
    return DataDir((path or default_data_dir()).expanduser().absolute())


def running_server(data_dir: DataDir) -> RunningServer:
    """Return the server running on the data directory.

    Raises:
        CommandFailed: no server is running.
    """
    server = data_dir.running()
    if server is None:
        raise CommandFailed(
            f"No server is ready on {data_dir.path}; start it with: ai-platform up "
            f"--data-dir {data_dir.path}"
        )
    return server


def base_url(data_dir: DataDir) -> str:
    """Return the URL of the server on the data directory, or else from the environment.

    Raises:
        CommandFailed: nothing runs here and the environment names no platform.
    """
    if os.environ.get("DATABASE_URL") and data_dir.running() is None:
        port = os.environ.get("HTTP_PORT") or "8000"
        return os.environ.get("PUBLIC_BASE_URL") or f"http://127.0.0.1:{port}"
    return running_server(data_dir).base_url


def browser_url(data_dir: DataDir) -> str:
    """Return the server's URL for a link that a person opens. Raises as `base_url`."""
    url = os.environ.get("PUBLIC_BASE_URL") or base_url(data_dir)
    return HttpSettings(public_base_url=url).browser_url


def find_target(path: Path | None) -> Target:
    """Return the installation that DATABASE_URL names, or else the one on the data directory.

    Raises:
        CommandFailed: neither exists.
    """
    data_dir = data_dir_at(path)
    known = stored.load(data_dir)
    url = os.environ.get("DATABASE_URL")
    migration_url = os.environ.get("DATABASE_MIGRATION_URL")
    demo_login = True
    if not url:
        server = running_server(data_dir)
        demo_login = server.demo_login
        if server.database_url is None:
            raise CommandFailed(
                "The running server uses a database of its operator: set DATABASE_URL as it has"
            )
        url = server.database_url
        migration_url = server.database_migration_url
    if known is not None and serves_this_installation(data_dir):
        stored.ignore_env_file_keys(data_dir, known)
    return Target(
        data_dir=data_dir,
        database_url=url,
        migration_url=migration_url or None,
        master_key=os.environ.get("MASTER_KEY") or (known.master_key if known else None),
        pepper=os.environ.get("API_KEY_PEPPER") or (known.api_key_pepper if known else None),
        demo_login=demo_login,
        previous_master_key=stored.previous_master_key(known),
    )


def serves_this_installation(data_dir: DataDir) -> bool:
    """Return false if DATABASE_URL is set and the data directory holds an idle database of its own.

    That directory is then a different installation, such as an earlier try of the demo.
    """
    is_external = bool(os.environ.get("DATABASE_URL"))
    return not is_external or not data_dir.cluster.exists() or data_dir.running() is not None


def _required(value: str | None, name: str) -> SecretStr:
    if not value:
        raise CommandFailed(missing_key_message(name))
    return SecretStr(value)
