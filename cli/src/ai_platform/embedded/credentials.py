"""An installation's secrets, generated on first start and readable only by its OS user."""

import json
import os
import sys
from dataclasses import asdict, dataclass, replace
from pathlib import Path
from typing import Self

from pydantic import SecretStr
from pyrage.x25519 import Identity

from ai_platform.embedded.data_dir import DataDir, write_private
from ai_platform.errors import CommandFailed
from shared.config.env_file import load_env_file
from shared.kernel.demo import COFFEE_SHOP, DEMO_SLUGS
from shared.security.crypto import new_secret_key, read_secret_key


@dataclass(frozen=True, kw_only=True)
class Credentials:
    """The installation's master key and API key pepper, each 32 random bytes in base64."""

    master_key: str
    api_key_pepper: str
    previous_master_key: str | None = None
    """The master key before the last rotation."""
    recovery_key: str | None = None
    """The age identity that encrypts the backups in a bucket."""

    @classmethod
    def generate(cls) -> Self:
        return cls(master_key=new_secret_key(), api_key_pepper=new_secret_key())


@dataclass(frozen=True, kw_only=True)
class DemoCredentials:
    """A demo shop's ids and credentials."""

    tenant_id: str
    tenant_slug: str
    channel_id: str
    webhook_secret: str
    api_key: str | None = None
    """``None`` on a publicly reachable server, which has no demo login."""
    email: str = ""
    password: str | None = None
    """The console password, set whenever ``api_key`` is."""
    catalogue: str = ""
    """Fingerprint of the demo data that was loaded last."""


def load(data_dir: DataDir) -> Credentials | None:
    """Return the installation's keys, or ``None`` if it has none.

    Raises:
        CommandFailed: the file is invalid.
    """
    return _read(data_dir.credentials, Credentials)


def load_or_generate(data_dir: DataDir) -> Credentials:
    """Return the installation's keys, generating them on first start.

    Raises:
        CommandFailed: the directory has data but its keys are missing.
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
    generated = replace(
        Credentials.generate(), **{name.lower(): key for name, key in given.items()}
    )
    _write(data_dir.credentials, generated)
    return generated


def with_recovery_key(data_dir: DataDir, known: Credentials) -> Credentials:
    """Add a recovery key if there is none."""
    if known.recovery_key is None:
        known = replace(known, recovery_key=str(Identity.generate()))
        save(data_dir, known)
    return known


def save(data_dir: DataDir, credentials: Credentials) -> None:
    """Store restored or rotated keys."""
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


def uses_stored_master_key() -> bool:
    """Return false if a real environment variable replaces the data directory's master key."""
    return not os.environ.get("MASTER_KEY") or "MASTER_KEY" in _env_file_keys()


def previous_master_key(known: Credentials | None) -> str | None:
    """Return the key that is accepted beside the master key in use."""
    is_stored = known is not None and os.environ.get("MASTER_KEY") in (None, "", known.master_key)
    stored = known.previous_master_key if known and is_stored else None
    return stored or os.environ.get("MASTER_KEY_PREVIOUS") or None


def _env_file_keys() -> dict[str, str]:
    env_file = load_env_file()
    loaded = env_file.names & os.environ.keys() if env_file else frozenset()
    return {name: os.environ[name] for name in ("MASTER_KEY", "API_KEY_PEPPER") if name in loaded}


def load_demo(data_dir: DataDir, slug: str = COFFEE_SHOP) -> DemoCredentials | None:
    """Return a demo shop's credentials, or ``None`` if that shop was not loaded.

    Raises:
        CommandFailed: the file is invalid.
    """
    return _read(data_dir.demo_of(slug), DemoCredentials)


def load_demos(data_dir: DataDir) -> list[DemoCredentials]:
    """Return the credentials of all loaded demo shops, in order. Raises as `load_demo` does."""
    return [demo for slug in DEMO_SLUGS if (demo := load_demo(data_dir, slug))]


def save_demo(data_dir: DataDir, demo: DemoCredentials) -> None:
    """Store a demo shop's credentials."""
    _write(data_dir.demo_of(demo.tenant_slug), demo)


def _read[T](path: Path, kind: type[T]) -> T | None:
    try:
        return kind(**json.loads(path.read_text()))
    except FileNotFoundError:
        return None
    except (ValueError, TypeError) as error:
        raise CommandFailed(
            f"{path} cannot be read: restore it from a backup, or choose another --data-dir"
        ) from error


def _write(path: Path, credentials: Credentials | DemoCredentials) -> None:
    write_private(path, json.dumps(asdict(credentials), indent=2) + "\n")
