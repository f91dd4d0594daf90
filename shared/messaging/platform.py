"""Worker startup: the database and the task queue, connected by one waker."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass

from shared.config.settings import DatabaseSettings, PlatformSettings
from shared.messaging.port import TaskQueue
from shared.messaging.queues import open_queue
from shared.messaging.waker import open_waker
from shared.persistence.database import Database, open_database

_MIN_CONNECTIONS = 4
"""With three, a backlog drains a tenth more slowly."""
_TASKS_PER_CONNECTION = 8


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
        open_database(_worker_pool(settings), waker) as database,
        open_queue(settings.queue, database, waker) as queue,
    ):
        await database.require_own_schema()
        yield QueueRuntime(database, queue)


def _worker_pool(settings: PlatformSettings) -> DatabaseSettings:
    """Lower the default size. A busy connection keeps 30 to 50 MiB, and tasks mostly wait."""
    database = settings.database
    if "database_pool_size" in database.model_fields_set:
        return database
    needed = max(_MIN_CONNECTIONS, settings.queue.worker_concurrency // _TASKS_PER_CONNECTION)
    size = min(needed, database.database_pool_size)
    return database.model_copy(update={"database_pool_size": size})
