"""The summaries that ``backup`` and ``restore`` print."""

import shlex
from collections.abc import Collection

from ai_platform.backup.archive import Manifest
from ai_platform.backup.create import Backup, Source
from ai_platform.backup.restore import Restored
from ai_platform.embedded.data_dir import DataDir
from shared.config.settings import BackupSettings, BucketSettings


def describe_backup(backup: Backup, source: Source, name: str) -> str:
    lines = [f"Saved {name}: {_contents(backup.manifest)}."]
    if bucket := BucketSettings().media_s3_bucket:
        lines.append(f"The media files are those of the bucket {bucket}.")
    elif source.media is None:
        lines.append("No media files were saved, because MEDIA_DIR is not set.")
    lines += _missing_media_warning(backup.missing_media)
    if backup.has_keys:
        lines.append(
            "The master key (MASTER_KEY) and API_KEY_PEPPER ARE in this file, unencrypted. Anyone "
            "who has it can read the shops' data and secrets, so store it as you would a "
            "password. --no-keys leaves them out."
        )
    else:
        lines.append(
            "The master key (MASTER_KEY) and API_KEY_PEPPER are NOT in this file, and a restore "
            "needs them. Keep a copy of them in another safe place: they are in your environment "
            "or .env, or in credentials.json of the data directory. Customers' data in the file "
            "is not encrypted."
        )
    return "\n".join(lines)


def describe_upload(name: str, missing_media: Collection[str]) -> str:
    lines = [f"Uploaded and verified the backup {name}.", *_missing_media_warning(missing_media)]
    if BackupSettings().backup_settings_file is None:
        lines.append(
            "It has the keys but no other settings, because BACKUP_SETTINGS_FILE is not set. "
            "Set it to your settings file, if you have one. With Compose, run this command "
            "again in the service daily-backup, which saves .env."
        )
    return "\n".join(lines)


def describe_restore(restored: Restored, manifest: Manifest, data_dir: DataDir | None) -> str:
    """``data_dir`` is the new embedded installation; ``None`` for an external database."""
    work = restored.work
    lines = [
        f"Restored the backup of {manifest.created_at:%Y-%m-%d %H:%M} UTC: {_contents(manifest)}.",
        f"Not sent again: {_count(work.sends, 'message')}, {_count(work.notices, 'order notice')} "
        f"and {_count(work.webhooks, 'webhook')}. Left unread for staff: "
        f"{_count(work.conversations, 'unanswered conversation')}.",
        f"At the next start the providers are asked about {_count(work.payments, 'payment')}.",
        "What happened after the backup is missing, and everybody is signed out. Reminders and "
        "expiry of earlier orders, follow-ups and broadcasts wait until each shop's owner has "
        "reviewed the restore: on the console's Home, or with `ai-platform shops end-review SLUG`.",
    ]
    lines += restored.withdrawn + restored.lost
    if restored.keys.master_key and not restored.lost:
        location = f"now in {data_dir.credentials}" if data_dir else "not stored in the database"
        lines.append(f"The master key from {restored.keys.source} fits. It is {location}.")
    lines += [f"Warning: {warning}" for warning in restored.warnings]
    start = (
        f"run: ai-platform up --data-dir {shlex.quote(str(data_dir.path))}"
        if data_dir
        else "empty its Redis cache, and start the services."
    )
    if restored.is_rehearsal:
        lines.append("This is a rehearsal: it sends, uploads and connects nothing.")
        return "\n".join([*lines, f"To look at it, {start}"])
    if BackupSettings().backup_s3_bucket:
        lines.append("Once it runs with this bucket, the old server goes on standby.")
    return "\n".join([*lines, f"Make sure that the old installation is stopped, then {start}"])


def _contents(manifest: Manifest) -> str:
    return (
        f"{_count(manifest.rows('tenants'), 'shop')}, {_count(manifest.rows(), 'row')}, "
        f"{_count(manifest.media_files, 'media file')}"
    )


def _count(number: int, noun: str) -> str:
    return f"{number:,} {noun}{'' if number == 1 else 's'}"


def _missing_media_warning(paths: Collection[str]) -> list[str]:
    return [f"Warning: media files that were not found: {len(paths)}."] if paths else []
