"""Taking a backup."""

import os
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from tempfile import NamedTemporaryFile
from typing import IO, Final

from ai_platform.backup.archive import DATA_DIR, Manifest, write_archive
from ai_platform.backup.dump import dump_database
from ai_platform.backup.keys import Keys, decrypts, fingerprint
from ai_platform.backup.media import copy_media, media_store, save_media
from ai_platform.backup.missing_media import list_media
from ai_platform.backup.progress import Progress
from ai_platform.embedded import credentials as stored
from ai_platform.embedded.data_dir import DataDir
from shared.kernel.demo import DEMO_SLUGS

PARTIAL_SUFFIX: Final = ".partial"


@dataclass(frozen=True, slots=True, kw_only=True)
class Source:
    """The installation to back up."""

    owner_url: str
    media: Path | None
    data_dir: DataDir | None = None
    """Set where the keys are those of a data directory."""
    pepper: str | None = None
    """API_KEY_PEPPER, where the environment sets it."""

    def recovery_key(self) -> str | None:
        """Return the data directory's key, which applies unless RECOVERY_KEY is set."""
        known = stored.load(self.data_dir) if self.data_dir else None
        return known.recovery_key if known else None


@dataclass(frozen=True, slots=True, kw_only=True)
class Backup:
    manifest: Manifest
    has_keys: bool
    missing_media: Collection[str] = ()
    """The files that a row names and the media store lacks."""


async def create_backup(
    source: Source,
    output: IO[bytes],
    progress: Progress,
    *,
    with_keys: bool,
    with_media: bool = True,
    earlier: Path | None = None,
    folder: Path | None = None,
) -> Backup:
    """Write the database, the media and, if asked, the data directory's keys.

    Media that the store has lost are taken from the ``earlier`` backup file. ``folder`` is
    that of the daily backups, by default the data directory's.

    Raises:
        CommandFailed: as `dump_database`.
    """
    missing: set[str] = set()
    with write_archive(output) as archive:
        manifest = await dump_database(source.owner_url, archive, progress)
        if with_media:
            # listed after the snapshot, so that every file that a row names exists by now
            if store := media_store(source.media):
                manifest.media_files = await save_media(store, archive, progress)
            _, missing = await list_media(source.owner_url, store)
            if missing and earlier:
                manifest.media_files += copy_media(missing, earlier, archive)
        if folder := folder or (source.data_dir.backups if source.data_dir else None):
            manifest.backup_folder = folder.absolute()
        keys = stored_keys(source.data_dir, manifest)
        if pepper := source.pepper or (keys and keys.pepper):
            manifest.pepper_fingerprint = fingerprint(pepper)
        has_keys = with_keys and keys is not None
        if has_keys and source.data_dir is not None:
            demos = map(source.data_dir.demo_of, DEMO_SLUGS)
            for path in filter(Path.exists, (source.data_dir.credentials, *demos)):
                archive.write(DATA_DIR + path.name, path.read_bytes())
        archive.write_manifest(manifest)
    return Backup(manifest=manifest, has_keys=has_keys, missing_media=missing)


@contextmanager
def private_file(path: Path) -> Iterator[IO[bytes]]:
    """Write a file that only this user can read. It gets its name once it is complete on disk."""
    with NamedTemporaryFile(
        dir=path.parent, prefix=f".{path.name}.", suffix=PARTIAL_SUFFIX, delete=False
    ) as file:
        try:
            yield file
            file.flush()
            os.fsync(file.fileno())
            file.close()
            os.replace(file.name, path)
        finally:
            Path(file.name).unlink(missing_ok=True)


def stored_keys(data_dir: DataDir | None, manifest: Manifest) -> Keys | None:
    """Return the data directory's keys, unless the platform runs with another MASTER_KEY."""
    if data_dir is None or not data_dir.credentials.exists():
        return None
    keys = Keys.read(data_dir.credentials)
    fits = keys.master_key and decrypts(keys.master_key, manifest, keys.previous_master_key)
    return keys if fits else None
