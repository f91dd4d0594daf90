"""Uploading a backup to the bucket, and reading it back.

Every backup has all its parts, so that any release can restore or delete it by itself.
"""

import asyncio
import os
import random
import sqlite3
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from ai_platform.backup.access import read_access
from ai_platform.backup.archive import Manifest
from ai_platform.backup.bucket.download import StoredBackup
from ai_platform.backup.bucket.vault import ARCHIVE, INDEX, SESSIONS, Damaged, Index, Vault
from ai_platform.backup.create import Source, create_backup, stored_keys
from ai_platform.backup.keys import keys_in
from ai_platform.backup.media import media_store
from ai_platform.backup.missing_media import list_media, record_missing
from ai_platform.backup.progress import Progress
from ai_platform.backup.sessions import save_sessions
from ai_platform.embedded import credentials as stored
from ai_platform.errors import CommandFailed
from shared.config.settings import BackupSettings

TIME_FORMAT: Final = "%Y%m%dT%H%M%SZ"
_SAMPLED_FILES: Final = 50


@dataclass(frozen=True, slots=True, kw_only=True)
class Upload:
    """A backup to write, and what it may take over from the one before."""

    name: str
    shops: set[str]
    data_checksum: str
    previous: StoredBackup | None
    renews_sessions: bool
    """If false, the previous backup's copy of WAHA's sessions is used."""
    checks_media: bool
    """If false, the media of the previous backup are trusted to be in the bucket."""


async def upload(vault: Vault, source: Source, plan: Upload) -> Index:
    """Write a backup. It counts only once it has been read back, since the index comes last."""
    access = await read_access(source.owner_url)
    index = Index(shops=plan.shops, data_checksum=plan.data_checksum, access=access)
    settings = BackupSettings()
    async with vault.writing(plan.name, ARCHIVE, index) as output:
        made = await create_backup(
            source, output, Progress(quiet=True), with_keys=True, with_media=False
        )
    _add_keys(index, source, made.manifest)
    # the orders are saved even if these two cannot be
    try:
        if settings.backup_settings_file:
            index.settings = settings.backup_settings_file.read_text("utf-8")
    except (OSError, UnicodeError) as error:
        index.omitted.append(f"BACKUP_SETTINGS_FILE could not be read ({type(error).__name__})")
    if settings.waha_sessions_dir:
        await _add_sessions(vault, settings.waha_sessions_dir, plan, index)
    index.media = await _upload_media(vault, source, plan)
    await vault.verify(plan.name, ARCHIVE, index)
    await vault.put(f"backups/{plan.name}/{INDEX}", index.model_dump_json().encode())
    return await vault.index(plan.name)


async def _add_sessions(vault: Vault, folder: Path, plan: Upload, index: Index) -> None:
    if not plan.renews_sessions and await _reuse_sessions(vault, plan, index):
        return
    try:
        async with vault.writing(plan.name, SESSIONS, index) as output:
            await asyncio.to_thread(save_sessions, folder, output)
    except (OSError, sqlite3.Error) as error:
        index.omitted.append(f"WAHA_SESSIONS_DIR could not be read ({type(error).__name__})")
        await _reuse_sessions(vault, plan, index)
    else:
        await vault.verify(plan.name, SESSIONS, index)


async def _reuse_sessions(vault: Vault, plan: Upload, index: Index) -> bool:
    """Copy and verify the previous backup's sessions. Return whether that worked."""
    previous = plan.previous
    if previous is None or SESSIONS not in previous.index.checksums:
        return False
    if previous.index.data_checksum is None:  # 0.4.0 saved them with their messages
        return False
    try:
        await vault.copy(SESSIONS, source=previous.name, target=plan.name)
        await vault.verify(plan.name, SESSIONS, previous.index)
    except CommandFailed:  # they are damaged, or the provider cannot copy
        return False
    index.checksums[SESSIONS] = previous.index.checksums[SESSIONS]
    return True


def _add_keys(index: Index, source: Source, manifest: Manifest) -> None:
    keys = stored_keys(source.data_dir, manifest) or keys_in(os.environ, "the environment")
    known = stored.load(source.data_dir) if source.data_dir else None
    variables = {
        "MASTER_KEY": keys.master_key,
        "API_KEY_PEPPER": source.pepper or (known.api_key_pepper if known else None),
        "MASTER_KEY_PREVIOUS": keys.previous_master_key,
    }
    index.keys = {name: value for name, value in variables.items() if value}
    index.settings = "".join(f"{name}={value}\n" for name, value in index.keys.items())
    if not keys.master_key:
        index.omitted.append("MASTER_KEY was not set")


async def _upload_media(vault: Vault, source: Source, plan: Upload) -> dict[str, str]:
    """Upload the files that the bucket lacks, and return the object of each file.

    A file that the server has lost stays in the backup for as long as a row names it.
    """
    store = media_store(source.media)
    # listed after the snapshot, so that every file that a row names exists by now
    sizes, missing = await list_media(source.owner_url, store)
    await record_missing(source.owner_url, missing)
    sample: set[str] = set()
    if plan.checks_media or plan.previous is None:
        sample = set(random.sample(list(sizes), min(len(sizes), _SAMPLED_FILES)))
        uploaded = await _intact_files(vault, dict.fromkeys(missing, 0) | sizes, sample)
    else:
        uploaded = plan.previous.index.media.keys() & (sizes.keys() | missing)
    for path in sizes.keys() - uploaded:
        if store and (data := await store.find(path)) is not None:  # or deleted meanwhile
            await vault.put(vault.media_object(path), data)
            uploaded.add(path)
            if path in sample:
                await vault.get(vault.media_object(path))
    return {path: vault.media_object(path) for path in sorted(uploaded)}


async def _intact_files(vault: Vault, sizes: dict[str, int], sample: set[str]) -> set[str]:
    """Return the files that the bucket holds. Those of the sample are decrypted to be sure."""
    present = await vault.sizes("media")
    intact = {path for path in sizes if present.get(vault.media_object(path), 0) > sizes[path]}
    for path in intact & sample:
        try:
            await vault.get(vault.media_object(path))
        except Damaged:
            intact.remove(path)
    return intact
