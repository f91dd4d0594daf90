"""Daily rotation and expiry of the log files of ``ai-platform up``."""

import asyncio
import shutil
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Final

_INTERVAL: Final = timedelta(hours=1)


async def expire_logs(folder: Path, days: int, *, say: Callable[[str], None]) -> None:
    """Rotate the logs once a day and delete those older than ``days``, until cancelled."""
    while True:
        try:
            await asyncio.to_thread(rotate_logs, folder, days, now=datetime.now(UTC))
        except OSError as error:
            say(f"The logs could not be rotated: {error}")
        await asyncio.sleep(_INTERVAL.total_seconds())


def rotate_logs(folder: Path, days: int, *, now: datetime) -> None:
    """Delete expired files, and move each log's lines to a file with today's date."""
    for path in expired_logs(folder, days, now=now):
        path.unlink(missing_ok=True)
    for log in folder.glob("*.log"):
        rotated = log.with_name(f"{log.name}.{now:%Y-%m-%d}")
        if log.stat().st_size and not rotated.exists():
            # copied and not renamed, because its process keeps appending to the open file
            with log.open("r+b") as source, rotated.open("wb") as copy:
                shutil.copyfileobj(source, copy)
                source.truncate(0)


def expired_logs(folder: Path, days: int, *, now: datetime) -> list[Path]:
    """List the rotated files whose last line is older than ``days``."""
    before = (now - timedelta(days=days)).timestamp()
    return [path for path in folder.glob("*.log.*") if path.stat().st_mtime < before]
