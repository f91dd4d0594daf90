"""The health problems of the backups."""

from collections.abc import Iterator
from datetime import datetime, timedelta
from typing import Any, Final

from sqlalchemy import Row, func, select
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.health.problems import Problem, ProblemKind
from shared.persistence.tables import backup_schedule, missing_media, off_server_backup

_MAX_FAILING: Final = timedelta(hours=1)
"""Only then does a failing upload fail ``doctor``."""
_RETRY_TIME: Final = timedelta(minutes=2)
"""An upload is retried once before anyone is told."""
_MAX_UNCHECKED: Final = timedelta(hours=2)
"""The schedule checks every 15 minutes. The rest is for a large upload, and for a restart."""
_MAX_COPY_AGE: Final = timedelta(days=2)
"""For uploads that the schedule did not make, such as those of ``backup --to-bucket``."""
_MISSING_MEDIA_WARNING: Final = timedelta(days=7)
"""The warning ends by itself, since a file that no backup holds cannot be brought back."""


async def read_backup_problems(connection: AsyncConnection, now: datetime) -> list[Problem]:
    due_at = await connection.scalar(select(backup_schedule.c.due_at))
    copy = (await connection.execute(select(off_server_backup))).first()
    is_new = missing_media.c.noticed_at > now - _MISSING_MEDIA_WARNING
    missing = await connection.scalar(select(func.count()).where(is_new))

    problems = []
    if due_at is not None and due_at <= now:
        problems.append(Problem(ProblemKind.BACKUP_FAILED, detail="see the log of daily-backup"))
    if copy is None:  # without our daily backups either, the operator has backups of their own
        detail = "set BACKUP_S3_BUCKET"
        problems.append(Problem(ProblemKind.NO_COPY, detail=detail, is_for_shops=bool(due_at)))
    else:
        problems.extend(_copy_problems(copy, now))
    if missing:
        detail = f"{missing} not found: check MEDIA_DIR, and see docs/backup.md"
        problems.append(Problem(ProblemKind.MEDIA_MISSING, detail=detail))
    return problems


def _copy_problems(copy: Row[Any], now: datetime) -> Iterator[Problem]:
    if copy.failure and now - copy.failing_since >= _MAX_FAILING:
        yield Problem(ProblemKind.COPY_FAILED, detail=copy.failure)
    elif copy.copied_at is None:
        detail = copy.failure or "the first upload has not finished"
        yield Problem(ProblemKind.NO_COPY, detail=detail)
    elif _has_stopped(copy, now):
        detail = f"the newest is of {copy.copied_at:%F %R} UTC: see the log of daily-backup"
        yield Problem(ProblemKind.COPY_FAILED, detail=detail)
    elif copy.failure and now - copy.failing_since >= _RETRY_TIME:
        yield Problem(ProblemKind.COPY_RETRYING, detail=copy.failure)


def _has_stopped(copy: Row[Any], now: datetime) -> bool:
    is_scheduled = copy.checked_at is not None and copy.checked_at >= copy.copied_at
    if is_scheduled:
        return bool(now - copy.checked_at > _MAX_UNCHECKED)
    return bool(now - copy.copied_at > _MAX_COPY_AGE)
