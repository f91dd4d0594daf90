"""Backups into a folder and the bucket, with a record of when the next is due.

The other services report a due time that has passed, so this work cannot stop unnoticed.
"""

import asyncio
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta
from typing import Any, Final, NoReturn
from uuid import UUID

from ai_platform.backup.access import read_access, save_access
from ai_platform.backup.bucket.off_server import copy_before_stop, copy_if_due
from ai_platform.backup.folder import CHECK_INTERVAL, DAILY, DAY, FAILURES, BackupFolder
from ai_platform.embedded.data_dir import DEFAULT_KEEP_BACKUPS
from shared.config.settings import BackupSettings
from shared.kernel.demo import DEMO_SLUGS, SELF_TEST_SHOP
from shared.persistence.connect import connect

_GRACE: Final = timedelta(hours=2)
"""For the backup itself, and for a restart."""
_SHOP_INTERVAL: Final = timedelta(seconds=30)
"""Between two checks while there is no shop."""
_REQUEST_INTERVAL: Final = timedelta(minutes=1)
"""Between two looks for a request, so that a burst of them makes one upload."""
_FIRST_RETRY: Final = timedelta(minutes=1)
"""The retry delay. It is short, so that one failed upload alerts nobody."""
_LAST_UPLOAD_TIMEOUT: Final = timedelta(seconds=45)
"""Shorter than the ``stop_grace_period`` of Compose's ``daily-backup``."""
_INSERT: Final = "INSERT INTO backup_schedule (due_at) VALUES (platform_now() + $1::interval)"
_START: Final = f"{_INSERT} ON CONFLICT DO NOTHING"
_SET_DUE: Final = f"{_INSERT} ON CONFLICT (id) DO UPDATE SET due_at = excluded.due_at"
_WORKING_BUCKET: Final = (
    "SELECT id FROM off_server_backup WHERE copied_at IS NOT NULL AND failure IS NULL"
)
_SHOPS: Final = """
    SELECT count(*) AS shops, platform_now() - min(created_at) FILTER (WHERE slug <> ALL($1)) AS age
    FROM tenants WHERE slug <> $2
    """


@dataclass(frozen=True, slots=True, kw_only=True)
class BackupSchedule:
    """``keep`` 0 switches the files and their alerts off. With ``None``, the bucket decides."""

    folder: BackupFolder
    keep: int | None
    say: Callable[[str], None]

    async def run(self) -> NoReturn:
        """Take the backups as they fall due, until cancelled."""
        failures = 0
        while True:
            known = await self._requests()
            max_age = await self._check_folder()
            await self._record_access()
            failures = 0 if await self._check_bucket(max_age) else failures + 1

            if max_age is None:
                await asyncio.sleep(_SHOP_INTERVAL.total_seconds())
            elif failures == 1:
                await asyncio.sleep(_FIRST_RETRY.total_seconds())
            else:
                await self._wait(known)

    async def check(self) -> bool:
        """Take the backups that are due. Return false if there is no shop to back up yet."""
        max_age = await self._check_folder()
        await self._check_bucket(max_age)
        return max_age is not None

    async def _check_folder(self) -> timedelta | None:
        """Write the daily file if it is due. Return `_max_age`."""
        max_age: timedelta | None = DAY
        try:
            max_age = await self._max_age()
            await self._save(max_age)
        except FAILURES as error:
            self.say(f"The daily backup failed and will be retried: {error}")
            with suppress(*FAILURES):  # without the database, the stored time passes by itself
                await self._query(_SET_DUE, timedelta(0))
        return max_age

    async def _check_bucket(self, max_age: timedelta | None) -> bool:
        """Upload a backup if one is due. Return false if that failed."""
        try:
            if name := await copy_if_due(self.folder.source, max_age=max_age or DAY):
                self.say(f"Uploaded and verified the backup {name}")
        except FAILURES as error:
            self.say(f"The backup to the bucket failed and will be retried: {error}")
            return False
        return True

    async def upload_last(self) -> None:
        """Upload the latest changes before a stop, because the server may never start again."""
        await self._record_access()
        if not BackupSettings().backup_s3_bucket:
            return

        try:
            async with asyncio.timeout(_LAST_UPLOAD_TIMEOUT.total_seconds()):
                name = await copy_before_stop(self.folder.source)
        except (TimeoutError, *FAILURES) as error:
            reason = str(error) or "it took too long"
            self.say(f"The last upload failed, so the bucket may lack the newest data: {reason}")
            return
        if name:
            self.say(f"Uploaded and verified the backup {name}")

    async def postpone(self) -> None:
        """Allow the time for one backup, so that a stop of the whole platform raises no alert."""
        await (self._query(_SET_DUE, _GRACE) if self.keep != 0 else self._save(None))
        await self._query("UPDATE off_server_backup SET checked_at = platform_now()")

    async def _wait(self, known: set[UUID]) -> None:
        """Wait for the next check, or for a new request. A failed one waits for the check."""
        started = time.time()  # unlike the monotonic clock, it counts the time that a machine slept
        while abs(time.time() - started) < CHECK_INTERVAL.total_seconds():
            await asyncio.sleep(_REQUEST_INTERVAL.total_seconds())
            await self._record_access()
            if await self._requests() - known:
                return

    async def _record_access(self) -> None:
        if self.keep != 0:
            with suppress(*FAILURES):  # the daily backup reports a database or disk that fails
                save_access(await read_access(self.folder.source.owner_url), self.folder.path)

    async def _requests(self) -> set[UUID]:
        try:
            row = await self._query("SELECT ARRAY(SELECT id FROM backup_requests) AS ids")
        except FAILURES:  # the next check reports it
            return set()
        return set(row["ids"])

    async def _max_age(self) -> timedelta | None:
        """Return a day, or less if the first real shop is younger. ``None``: there is no shop."""
        row = await self._query(_SHOPS, DEMO_SLUGS, SELF_TEST_SHOP)
        return min(DAY, abs(row["age"] or DAY)) if row["shops"] else None

    async def _save(self, max_age: timedelta | None) -> None:
        if self.keep == 0:
            await self._query("DELETE FROM backup_schedule")
            return
        await self._query(_START, _GRACE)  # in case the very first backup never ends
        if max_age and self.folder.daily_age() >= max_age:
            path = await self.folder.take(DAILY, keep=await self._files_to_keep())
            self.say(f"Saved {path}")
        await self._query(_SET_DUE, max(DAY - self.folder.daily_age(), timedelta(0)) + _GRACE)

    async def _files_to_keep(self) -> int:
        """Each file holds all media, so one is enough while the bucket has the older days."""
        if self.keep is not None:
            return self.keep
        return 1 if await self._query(_WORKING_BUCKET) else DEFAULT_KEEP_BACKUPS

    async def _query(self, statement: str, *values: object) -> Any:
        connection = await connect(self.folder.source.owner_url)
        try:
            return await connection.fetchrow(statement, *values)
        finally:
            await connection.close()
