"""The secrets of one installation, made on its first start and readable by its user alone."""

import json
import os
import sys
from dataclasses import asdict, dataclass, replace
from pathlib import Path
from typing import Self, TypeVar

from pydantic import SecretStr

from ai_platform.embedded.data_dir import DataDir, write_private
from ai_platform.errors import CommandFailed
from shared.config.env_file import load_env_file
from shared.security.crypto import new_secret_key, read_secret_key

T = TypeVar("T")


@dataclass(frozen=True, kw_only=True)
class Credentials:
    """The keys that open the installation's data; 32 random bytes in base64 each."""

    master_key: str
    api_key_pepper: str

    @classmethod
    def generate(cls) -> Self:
        return cls(master_key=new_secret_key(), api_key_pepper=new_secret_key())


@dataclass(frozen=True, kw_only=True)
class DemoCredentials:
    """How a person or a script enters the demo shop."""

    tenant_id: str
    tenant_slug: str
    channel_id: str
    webhook_secret: str
    api_key: str | None = None
    """``None`` while there is none: a server that others can reach has no demo login."""
    email: str = ""
    password: str | None = None
    """For the console; there is one wherever there is an API key."""
    catalogue: str = ""
    """Fingerprint of the demo data that was loaded last."""


def load(data_dir: DataDir) -> Credentials | None:
    """The installation's keys; ``None`` when it has none.

    Raises:
        CommandFailed: the file is there and cannot be understood.
    """
    return _read(data_dir.credentials, Credentials)


def load_or_generate(data_dir: DataDir) -> Credentials:
    """The installation's keys, made now if this is its first start.

    Raises:
        CommandFailed: there is data, but the keys that open it are gone.
    """
    known = load(data_dir)
    if known is not None:
        data_dir.credentials.chmod(0o600)
        ignore_env_file_keys(data_dir, known)
        return known
    if data_dir.cluster.joinpath("PG_VERSION").exists():
        raise CommandFailed(
            f"{data_dir.credentials} is gone, and with it the keys that open the data in "
            f"{data_dir.path}: restore it from a backup, or choose another --data-dir"
        )
    # Keys from `.env` are stored too, so the data still opens when that file is replaced.
    given = _env_file_keys()
    for name, value in given.items():
        read_secret_key(SecretStr(value), name)
    made = replace(Credentials.generate(), **{name.lower(): key for name, key in given.items()})
    _write(data_dir.credentials, made)
    return made


def save(data_dir: DataDir, credentials: Credentials) -> None:
    """Store the keys of a restored installation."""
    _write(data_dir.credentials, credentials)


def ignore_env_file_keys(data_dir: DataDir, known: Credentials) -> None:
    """Remove the keys that `.env` set from the environment if they differ from the stored ones.

    `make .env` writes new keys, with which no stored secret or API key would work. A real
    environment variable still wins.
    """
    env_file = load_env_file()
    differing = [
        name for name, value in _env_file_keys().items() if value != getattr(known, name.lower())
    ]
    if env_file is None or not differing:
        return
    for name in differing:
        del os.environ[name]
    sys.stderr.write(
        f"ai-platform: warning: ignoring {' and '.join(differing)} in {env_file.path}: "
        f"the data in {data_dir.path} has different keys, stored in {data_dir.credentials.name}\n"
    )


def _env_file_keys() -> dict[str, str]:
    env_file = load_env_file()
    loaded = env_file.names & os.environ.keys() if env_file else frozenset()
    return {name: os.environ[name] for name in ("MASTER_KEY", "API_KEY_PEPPER") if name in loaded}


def load_demo(data_dir: DataDir) -> DemoCredentials | None:
    """How to enter the demo shop; ``None`` while there is none.

    Raises:
        CommandFailed: the file is there and cannot be understood.
    """
    return _read(data_dir.demo, DemoCredentials)


def save_demo(data_dir: DataDir, demo: DemoCredentials) -> None:
    """Keep how to enter the demo shop."""
    _write(data_dir.demo, demo)


def _read(path: Path, kind: type[T]) -> T | None:
    try:
        return kind(**json.loads(path.read_text()))
    except FileNotFoundError:
        return None
    except (ValueError, TypeError) as error:
        raise CommandFailed(
            f"{path} cannot be read: restore it from a backup, or choose another --data-dir"
        ) from error


def _write(path: Path, what: Credentials | DemoCredentials) -> None:
    write_private(path, json.dumps(asdict(what), indent=2) + "\n")
