"""Automatic backups of the embedded profile: daily, and before each migration."""

import asyncio
import os
import shutil
import time
from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Final

from ai_platform.backup.create import PARTIAL_SUFFIX, Source, create_backup, private_file
from ai_platform.backup.dump import stored_revision
from ai_platform.backup.media import media_store
from ai_platform.backup.progress import Progress
from ai_platform.embedded.data_dir import DEFAULT_KEEP_BACKUPS, DataDir
from ai_platform.errors import CommandFailed
from shared.kernel.errors import Unavailable
from shared.media.folder import file_sizes
from shared.persistence.connect import connect
from shared.persistence.driver.connection import DRIVER_ERRORS
from shared.persistence.migrate import known_revisions

DAILY: Final = "daily"
BEFORE_MIGRATION: Final = "before-migration"
_KEEP_BEFORE_MIGRATION: Final = 3
_DAY: Final = timedelta(days=1)
_CHECK_INTERVAL: Final = timedelta(minutes=15)
"""Shorter than a day, so that a failed backup is retried and a machine that slept catches up."""
_SPARE_BYTES: Final = 200_000_000
"""Left free for PostgreSQL, which stops when the disk is full."""
_FAILURES: Final = (CommandFailed, Unavailable, *DRIVER_ERRORS)


@dataclass(frozen=True, slots=True, kw_only=True)
class AutomaticBackups:
    """Writes into the data directory's ``backups`` folder. ``keep`` 0 switches it off."""

    data_dir: DataDir
    owner_url: str
    say: Callable[[str], None]
    keep: int = DEFAULT_KEEP_BACKUPS

    async def before_migration(self) -> None:
        """Take a backup if the schema is about to change.

        Raises:
            CommandFailed: the backup failed, so the migration must not run.
        """
        if not self.keep or not await self._is_migration_pending():
            return
        self.say("Backing up before the schema is migrated")
        try:
            path = await self._take(BEFORE_MIGRATION, keep=_KEEP_BEFORE_MIGRATION)
        except _FAILURES as error:
            raise CommandFailed(
                f"The backup before the migration failed, so nothing was migrated: {error}. To go "
                "on without a backup, run: ai-platform up --keep-backups 0"
            ) from error
        self.say(f"Saved {path}")

    async def run_daily(self) -> None:
        """Keep the newest backup younger than a day, until cancelled."""
        while self.keep:
            try:
                await self.take_if_due()
            except _FAILURES as error:
                self.say(f"The daily backup failed and will be retried: {error}")
            await asyncio.sleep(_CHECK_INTERVAL.total_seconds())

    async def take_if_due(self) -> Path | None:
        """Take the daily backup unless there is one from the last 24 hours."""
        ages = (time.time() - path.stat().st_mtime for path in self._existing(DAILY))
        if any(abs(age) < _DAY.total_seconds() for age in ages):
            return None
        return await self._take(DAILY, keep=self.keep)

    async def _take(self, kind: str, *, keep: int) -> Path:
        folder = self.data_dir.backups
        folder.mkdir(mode=0o700, exist_ok=True)
        for leftover in folder.glob(f".{kind}-*{PARTIAL_SUFFIX}"):  # of a process that was killed
            leftover.unlink()
        await self._require_space()
        path = folder / f"{kind}-{datetime.now(UTC):%Y%m%dT%H%M%SZ}.zip"
        source = Source(
            owner_url=self.owner_url,
            media=self.data_dir.media,
            data_dir=self.data_dir,
            pepper=os.environ.get("API_KEY_PEPPER"),
        )
        with private_file(path) as file:
            await create_backup(source, file, Progress(quiet=True), with_keys=True)
        older = [each for each in self._existing(kind) if each != path]
        for expired in older[keep - 1 :]:
            expired.unlink()
        return path

    def _existing(self, kind: str) -> list[Path]:
        """List the backups of one kind, newest first."""
        return sorted(self.data_dir.backups.glob(f"{kind}-????????T??????Z.zip"), reverse=True)

    async def _is_migration_pending(self) -> bool:
        connection = await connect(self.owner_url)
        try:
            return await stored_revision(connection) in known_revisions()[:-1]
        finally:
            await connection.close()

    async def _require_space(self) -> None:
        tables = await asyncio.to_thread(file_sizes, self.data_dir.cluster / "base")
        store = media_store(self.data_dir.media)
        media = await store.list_sizes() if store else {}
        # indexes are left out and rows are compressed: half of the size on disk is plenty
        needed = sum(tables.values()) // 2 + sum(media.values()) + _SPARE_BYTES
        if shutil.disk_usage(self.data_dir.backups).free < needed:
            raise CommandFailed(f"{self.data_dir.backups} needs {needed // 10**6} MB of free space")
