"""Restoring a backup, completely or not at all."""

import shutil
from collections.abc import Iterator, Sequence
from contextlib import AsyncExitStack, contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path

from ai_platform.backup.access import Access, withdraw_access
from ai_platform.backup.archive import DATA_DIR, ArchiveReader
from ai_platform.backup.installation import temporary_server
from ai_platform.backup.keys import KEYS_MEMBER, Keys, decrypts, fingerprint
from ai_platform.backup.load import open_empty_database
from ai_platform.backup.lost_secrets import keys_for_lost_secrets, replace_lost_secrets
from ai_platform.backup.media import media_store, restored_media
from ai_platform.backup.pending_work import PendingWork, settle_pending_work
from ai_platform.backup.progress import Progress
from ai_platform.backup.review import begin_review
from ai_platform.embedded import credentials as stored
from ai_platform.embedded.data_dir import DataDir, write_private
from ai_platform.embedded.prepare import create_empty_database
from ai_platform.errors import CommandFailed
from ai_platform.standby.generations import store_restored
from shared.kernel.demo import DEMO_SLUGS
from shared.persistence.revision import NEWEST
from shared.security.crypto import new_secret_key


@dataclass(slots=True, kw_only=True)
class Restored:
    """The result of a restore, for the user."""

    work: PendingWork
    keys: Keys
    warnings: list[str] = field(default_factory=list)
    lost: list[str] = field(default_factory=list)
    """The report of the secrets that were dropped; empty if the master key fits."""
    withdrawn: list[str] = field(default_factory=list)
    """The report of the members and keys that stay removed."""
    is_rehearsal: bool = False


async def restore_external(
    archive: ArchiveReader,
    progress: Progress,
    *,
    owner_url: str,
    media: Path | None,
    keys: Sequence[Keys],
    without_secrets: bool = False,
    rehearsal: bool = False,
    access: Sequence[Access] = (),
) -> Restored:
    """Restore into a PostgreSQL of the operator's. ``keys`` are the sources to try, best first.

    With ``without_secrets``, what the master key does not decrypt is dropped. A ``rehearsal``
    changes no bucket; any other copy takes the backups over when it starts.

    Raises:
        CommandFailed: the backup, the keys or the target do not fit; nothing was changed.
    """
    _require_known_schema(archive)
    chosen = _choose_keys(archive, keys, without_secrets=without_secrets)
    store = media if rehearsal else media_store(media)
    if store is None and archive.manifest.media_files:
        raise CommandFailed(
            f"The backup has {archive.manifest.media_files} media files. Set MEDIA_DIR to the "
            "folder for them, or pass the --data-dir that `ai-platform up` will use"
        )
    return await _restore(
        archive,
        progress,
        owner_url=owner_url,
        media=media,
        keys=chosen,
        rehearsal=rehearsal,
        access=access,
    )


async def restore_embedded(
    archive: ArchiveReader,
    progress: Progress,
    *,
    data_dir: DataDir,
    keys: Sequence[Keys],
    without_secrets: bool = False,
    rehearsal: bool = False,
    access: Sequence[Access] = (),
) -> Restored:
    """Restore into a new data directory. Arguments and errors are those of `restore_external`."""
    _require_known_schema(archive)
    with _new_directory(data_dir):
        if without_secrets:
            keys = [*keys, Keys(source="this restore", master_key=new_secret_key())]
        chosen = _choose_keys(archive, keys, without_secrets=without_secrets)
        async with temporary_server(data_dir) as postgres:
            owner_url = await create_empty_database(postgres)
            restored = await _restore(
                archive,
                progress,
                owner_url=owner_url,
                media=data_dir.media,
                keys=chosen,
                rehearsal=rehearsal,
                access=access,
            )
        for path in map(data_dir.demo_of, DEMO_SLUGS):
            if demo := archive.find(DATA_DIR + path.name):
                write_private(path, demo.decode())
        # last: without this file `up` refuses what a killed restore has left
        generated = stored.Credentials.generate()
        credentials = stored.Credentials(
            master_key=chosen.master_key or generated.master_key,
            api_key_pepper=chosen.pepper or generated.api_key_pepper,
            previous_master_key=chosen.previous_master_key,
            recovery_key=next((each.recovery_key for each in keys if each.recovery_key), None),
        )
        stored.save(data_dir, credentials)
    return restored


def require_fitting(archive: ArchiveReader, keys: Sequence[Keys]) -> None:
    """Raise `CommandFailed` unless this version and the master key can open the backup."""
    _require_known_schema(archive)
    _choose_keys(archive, keys, without_secrets=False)


def included_keys(archive: ArchiveReader) -> Keys:
    """Return the keys inside the backup, which may be none."""
    source = "the backup"
    content = archive.find(KEYS_MEMBER)
    return Keys.parse(content, source=source) if content else Keys(source=source)


async def _restore(
    archive: ArchiveReader,
    progress: Progress,
    *,
    owner_url: str,
    media: Path | None,
    keys: Keys,
    rehearsal: bool,
    access: Sequence[Access],
) -> Restored:
    # outlives the transaction: a failed commit removes the files too
    async with AsyncExitStack() as files, open_empty_database(owner_url) as database:
        await files.enter_async_context(
            restored_media(archive, media, progress, to_bucket=not rehearsal)
        )
        skipped = await database.load_and_migrate(archive, progress)
        restored = Restored(work=await settle_pending_work(database.driver), keys=keys)
        await begin_review(database.driver, missing_since=archive.manifest.created_at)
        restored.withdrawn = await withdraw_access(
            database.driver, access, since=archive.manifest.created_at
        )
        restored.lost = await replace_lost_secrets(database.connection, keys, archive.manifest)
        await store_restored(
            database.connection, saved_at=archive.manifest.created_at, is_rehearsal=rehearsal
        )
    restored.is_rehearsal = rehearsal
    if lost := len(archive.media_paths()) - archive.manifest.media_files:
        restored.warnings.append(f"Media files that are damaged or missing in the bucket: {lost}.")
    if skipped:
        restored.warnings.append(
            f"Tables that are not the platform's were left out: {', '.join(skipped)}. Their rows "
            "are in the backup's tables/ folder."
        )
    expected = archive.manifest.pepper_fingerprint
    is_other = keys.pepper is None or fingerprint(keys.pepper) != expected
    if expected and is_other and not restored.lost:
        restored.warnings.append(
            f"API_KEY_PEPPER is {'not the one of the backup' if keys.pepper else 'not set'}. "
            "Existing API keys work only with the original one."
        )
    return restored


def _require_known_schema(archive: ArchiveReader) -> None:
    manifest = archive.manifest
    if manifest.revision > NEWEST:
        raise CommandFailed(
            f"The backup is of a newer AI Platform ({manifest.platform_version}, schema "
            f"{manifest.revision}): upgrade this one first. Nothing was changed"
        )


def _choose_keys(archive: ArchiveReader, sources: Sequence[Keys], *, without_secrets: bool) -> Keys:
    """Take each key from the first source that has it, and check the master key."""
    pepper = next((each.pepper for each in sources if each.pepper), None)
    if pepper is not None:
        fingerprint(pepper)  # refuses a malformed one before anything is written
    keys = next((each for each in sources if each.master_key), Keys(source="nowhere"))
    keys = replace(keys, pepper=pepper)
    if keys.master_key is None and archive.manifest.key_check is not None:
        problem = "MASTER_KEY is not set, and the backup's secrets are encrypted with it"
    elif keys.master_key is not None and not decrypts(
        keys.master_key, archive.manifest, keys.previous_master_key
    ):
        problem = f"The master key from {keys.source} is wrong: it does not decrypt this backup"
    else:
        return keys
    if without_secrets:
        known = [*sources, included_keys(archive)]
        return keys_for_lost_secrets(keys, known, archive.manifest)
    hint = (
        f"The backup includes them: {archive.keys_command}"
        if included_keys(archive).master_key
        else "An embedded installation has them in credentials.json, which --keys reads"
    )
    raise CommandFailed(
        f"{problem}. Nothing was changed. Set MASTER_KEY and API_KEY_PEPPER to those of the "
        f"installation that was backed up. {hint}. If they are lost, "
        "`restore --without-secrets` restores everything else"
    )


@contextmanager
def _new_directory(data_dir: DataDir) -> Iterator[None]:
    """Claim an empty or missing directory, and leave it as it was if the block fails."""
    path = data_dir.path
    existed = path.exists()
    # any command that looks for a running server leaves the lock file
    if existed and (not path.is_dir() or any(e.name != "up.lock" for e in _entries(path))):
        raise CommandFailed(
            f"{path} is not empty. Nothing was changed. Restore into a new --data-dir"
        )
    with data_dir.claimed():
        path.chmod(0o700)
        try:
            yield
        except BaseException:
            for entry in _entries(path):
                if entry.is_dir():
                    shutil.rmtree(entry)
                else:
                    entry.unlink()
            if not existed:
                path.rmdir()
            raise


def _entries(folder: Path) -> list[Path]:
    """List a folder, without what a newly mounted file system has."""
    return [entry for entry in folder.iterdir() if entry.name != "lost+found"]
