"""A folder that holds the newest few backups of each kind."""

import shutil
import time
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Final

from sqlalchemy.exc import SQLAlchemyError

from ai_platform.backup.create import PARTIAL_SUFFIX, Source, create_backup, private_file
from ai_platform.backup.media import media_store
from ai_platform.backup.missing_media import record_missing
from ai_platform.backup.progress import Progress
from ai_platform.errors import CommandFailed
from shared.kernel.errors import Unavailable
from shared.persistence.connect import connect
from shared.persistence.driver.connection import DRIVER_ERRORS

DAILY: Final = "daily"
DAY: Final = timedelta(days=1)
CHECK_INTERVAL: Final = timedelta(minutes=15)
"""How often changes are uploaded, and a failed backup is retried."""
FAILURES: Final = (CommandFailed, Unavailable, SQLAlchemyError, *DRIVER_ERRORS)
_SPARE_BYTES: Final = 200_000_000
"""Left free for PostgreSQL, which stops when the disk is full."""


@dataclass(frozen=True, slots=True)
class BackupFolder:
    path: Path
    source: Source

    def daily_age(self) -> timedelta:
        """Return the age of the newest daily backup, or `DAY` if there is none."""
        ages = (abs(time.time() - path.stat().st_mtime) for path in self._existing(DAILY))
        return timedelta(seconds=min(ages, default=DAY.total_seconds()))

    async def take(self, kind: str, *, keep: int) -> Path:
        """Write a backup, and only then delete the oldest of its kind."""
        self.path.mkdir(mode=0o700, exist_ok=True)
        for leftover in self.path.glob(f".{kind}-*{PARTIAL_SUFFIX}"):  # of a killed process
            leftover.unlink()
        await self._require_space()
        path = self.path / f"{kind}-{datetime.now(UTC):%Y%m%dT%H%M%SZ}.zip"
        earlier = next(iter(self._existing(DAILY)), None)
        with private_file(path) as file:
            progress = Progress(quiet=True)
            made = await create_backup(
                self.source, file, progress, with_keys=True, earlier=earlier, folder=self.path
            )
        await record_missing(self.source.owner_url, made.missing_media)
        older = [each for each in self._existing(kind) if each != path]
        for expired in older[keep - 1 :]:
            expired.unlink()
        return path

    def _existing(self, kind: str) -> list[Path]:
        """List the backups of one kind, newest first."""
        return sorted(self.path.glob(f"{kind}-????????T??????Z.zip"), reverse=True)

    async def _require_space(self) -> None:
        connection = await connect(self.source.owner_url)
        try:
            tables = await connection.fetchval("SELECT pg_database_size(current_database())")
        finally:
            await connection.close()
        store = media_store(self.source.media)
        media = await store.list_sizes() if store else {}
        # indexes are left out and rows are compressed: half of the size on disk is plenty
        needed = tables // 2 + sum(media.values()) + _SPARE_BYTES
        if shutil.disk_usage(self.path).free < needed:
            raise CommandFailed(f"{self.path} needs {needed // 10**6} MB of free space")
