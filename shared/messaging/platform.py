"""Worker startup: the database and the task queue, connected by one waker."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass

from shared.config.settings import PlatformSettings
from shared.messaging.port import TaskQueue
from shared.messaging.queues import open_queue
from shared.messaging.waker import open_waker
from shared.persistence.database import Database, open_database


@dataclass(frozen=True, slots=True)
class QueueRuntime:
    """A database whose commits wake workers, and the queue that they claim from."""

    database: Database
    queue: TaskQueue


@asynccontextmanager
async def open_queue_runtime(settings: PlatformSettings) -> AsyncIterator[QueueRuntime]:
    """Open the database and the queue, and close them in reverse order.

    Raises:
        DatabaseUnavailable: the database does not respond.
        UnsafeRole: row-level security would not apply to the role in DATABASE_URL.
    """
    async with (
        open_waker(settings.database) as waker,
        open_database(settings.database, waker) as database,
        open_queue(settings.queue, database, waker) as queue,
    ):
        yield QueueRuntime(database, queue)
