"""Automatic backups of the embedded profile: daily, and before each migration."""

import os
from collections.abc import Callable
from dataclasses import dataclass
from typing import Final

from ai_platform.backup.bucket.off_server import copy_now
from ai_platform.backup.create import Source
from ai_platform.backup.dump import stored_revision
from ai_platform.backup.folder import FAILURES, BackupFolder
from ai_platform.backup.schedule import BackupSchedule
from ai_platform.embedded.data_dir import DEFAULT_KEEP_BACKUPS, DataDir
from ai_platform.errors import CommandFailed
from ai_platform.standby.replacement import ReplacementWatch
from shared.config.settings import BackupSettings
from shared.persistence.connect import connect
from shared.persistence.revision import NEWEST

BEFORE_MIGRATION: Final = "before-migration"
_KEEP_BEFORE_MIGRATION: Final = 3


@dataclass(frozen=True, slots=True, kw_only=True)
class AutomaticBackups:
    """Writes into the data directory's ``backups`` folder, unless ``keep`` is 0, and the bucket."""

    data_dir: DataDir
    owner_url: str
    say: Callable[[str], None]
    keep: int | None = DEFAULT_KEEP_BACKUPS

    async def before_migration(self) -> None:
        """Take a backup if the schema is about to change.

        Raises:
            CommandFailed: the backup failed, so the migration must not run.
        """
        if not await self._is_migration_pending():
            return
        if self.keep != 0:
            self.say("Backing up before the schema is migrated")
            try:
                path = await self._folder().take(BEFORE_MIGRATION, keep=_KEEP_BEFORE_MIGRATION)
            except FAILURES as error:
                raise CommandFailed(
                    f"The backup before the migration failed, so nothing was migrated: {error}. To "
                    "go on without a backup, run: ai-platform up --keep-backups 0"
                ) from error
            self.say(f"Saved {path}")
        try:
            if BackupSettings().backup_s3_bucket and (
                name := await copy_now(self._folder().source)
            ):
                self.say(f"Uploaded and verified the backup {name}")
        except FAILURES as error:
            self.say(f"The backup to the bucket failed, and the migration goes on: {error}")

    async def run_daily(self) -> None:
        """Take the backups as they fall due, until cancelled."""
        await self.schedule().run()

    async def watch_replacement(self) -> None:
        await ReplacementWatch(self._folder().source, self.say).run()

    def schedule(self) -> BackupSchedule:
        return BackupSchedule(folder=self._folder(), keep=self.keep, say=self.say)

    def _folder(self) -> BackupFolder:
        source = Source(
            owner_url=self.owner_url,
            media=self.data_dir.media,
            data_dir=self.data_dir,
            pepper=os.environ.get("API_KEY_PEPPER"),
        )
        return BackupFolder(self.data_dir.backups, source)

    async def _is_migration_pending(self) -> bool:
        connection = await connect(self.owner_url)
        try:
            return (await stored_revision(connection) or NEWEST) < NEWEST
        finally:
            await connection.close()
