"""Heartbeat files, whose age shows `/ready` and container health checks that a service is alive."""

import asyncio
import fcntl
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, contextmanager, suppress
from datetime import timedelta
from pathlib import Path

from shared.observability.healthcheck import STALE_SECONDS, seconds_since_beat

INTERVAL = timedelta(seconds=5)
STALE_AFTER = timedelta(seconds=STALE_SECONDS)
"""After three missed beats the service is considered hung or dead."""


@asynccontextmanager
async def heartbeat(run_dir: Path | None, service: str) -> AsyncIterator[None]:
    """Touch the heartbeat file while the block runs. Enter it only once the service is ready.

    The task runs on the service's own event loop, so a blocked loop stops the heartbeat.
    """
    if run_dir is None:
        yield
        return
    run_dir.mkdir(parents=True, exist_ok=True)
    path = run_dir / f"{service}.heartbeat"
    with _shared_file(path):
        task = asyncio.create_task(_beat(path), name=f"heartbeat-{service}")
        try:
            yield
        finally:
            task.cancel()
            await asyncio.gather(task, return_exceptions=True)


@contextmanager
def _shared_file(path: Path) -> Iterator[None]:
    """Touch a file, and remove it when the last process that uses it stops."""
    with path.open("a") as file:
        fcntl.flock(file, fcntl.LOCK_SH)
        path.touch()
        try:
            yield
        finally:
            with suppress(BlockingIOError):
                fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
                path.unlink(missing_ok=True)


def age(run_dir: Path, service: str) -> timedelta | None:
    """Return the time since the last beat, or ``None`` if the service is not running."""
    seconds = seconds_since_beat(str(run_dir), service)
    return None if seconds is None else timedelta(seconds=seconds)


def is_alive(run_dir: Path, service: str) -> bool:
    """Check whether the service's heartbeat is recent."""
    since = age(run_dir, service)
    return since is not None and since < STALE_AFTER


async def _beat(path: Path) -> None:
    while True:
        await asyncio.sleep(INTERVAL.total_seconds())
        path.touch()
