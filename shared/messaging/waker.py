"""Cross-process wake-ups with PostgreSQL ``LISTEN``/``NOTIFY``.

A wake-up carries no data and may be lost, because every waiter also polls. Sending one therefore
never blocks or fails.
"""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from datetime import timedelta
from weakref import WeakSet

import asyncpg
import structlog

from shared.config.settings import DatabaseSettings
from shared.kernel.tasks import Queue
from shared.messaging.cancellation import cancel_and_wait
from shared.persistence.connect import connect
from shared.persistence.database import required_url
from shared.persistence.driver.connection import DRIVER_ERRORS

_CHANNEL = "platform_queue"
_MIN_NOTIFY_INTERVAL = timedelta(milliseconds=4)
"""Minimum interval between two notifications for one queue."""
_RECONNECT_DELAY = timedelta(seconds=1)
_KEEPALIVE_INTERVAL = timedelta(seconds=30)
"""Interval of the liveness check on an idle connection."""
_TIMEOUT = timedelta(seconds=5)

log = structlog.get_logger()
Sleep = Callable[[float], Awaitable[None]]


class PostgresWaker:
    """Sender and receiver of wake-ups, on a dedicated connection outside the pool."""

    def __init__(self, dsn: str, *, sleep: Sleep = asyncio.sleep) -> None:
        self._dsn = dsn
        self._sleep = sleep
        self._pending: set[Queue] = set()
        self._has_pending = asyncio.Event()
        self._waiters: dict[Queue, WeakSet[asyncio.Event]] = {name: WeakSet() for name in Queue}
        self.listening = asyncio.Event()
        """Set while the connection is listening."""

    def wake(self, queue: Queue) -> None:
        """Wake this queue's waiters: in this process at once, in others within milliseconds."""
        self._wake_local(queue)
        self._pending.add(queue)
        self._has_pending.set()

    def subscribe(self, queue: Queue) -> asyncio.Event:
        """Return a new event that every wake-up sets. It is held by weak reference."""
        event = asyncio.Event()
        self._waiters[queue].add(event)
        return event

    async def run(self) -> None:
        """Send and receive wake-ups until cancelled, reconnecting as needed."""
        while True:
            try:
                await self._run_connection()
            except DRIVER_ERRORS as error:
                log.warning("waker_disconnected", error=type(error).__name__)
            self.listening.clear()
            await self._sleep(_RECONNECT_DELAY.total_seconds())

    async def _run_connection(self) -> None:
        timeout = _TIMEOUT.total_seconds()
        connection = await connect(
            self._dsn,
            timeout=timeout,
            command_timeout=timeout,
            # each notification is a transaction, and need not be durable
            session={"synchronous_commit": "off"},
        )
        try:
            connection.add_termination_listener(lambda _: self._has_pending.set())
            await connection.add_listener(_CHANNEL, self._on_notification)
            self.listening.set()
            for queue in Queue:  # notifications may have been missed while disconnected
                self._wake_local(queue)
            while True:
                await self._send_pending(connection)
        finally:
            connection.terminate()

    async def _send_pending(self, connection: asyncpg.Connection) -> None:
        try:
            async with asyncio.timeout(_KEEPALIVE_INTERVAL.total_seconds()):
                await self._has_pending.wait()
        except TimeoutError:
            await connection.execute("SELECT 1")
            return
        self._has_pending.clear()
        queues = list(self._pending)
        self._pending.clear()
        notify = "".join(f"NOTIFY {_CHANNEL}, '{queue.value}';" for queue in queues)
        try:
            await connection.execute(notify or "SELECT")  # or check that the connection is open
        except BaseException:
            self._pending.update(queues)
            self._has_pending.set()
            raise
        await self._sleep(_MIN_NOTIFY_INTERVAL.total_seconds())

    def _on_notification(
        self, connection: asyncpg.Connection, pid: int, channel: str, payload: object
    ) -> None:
        if connection.is_closed():  # the next connection wakes all waiters
            return
        is_own_process = pid == connection.get_server_pid()  # `wake` has already woken this process
        if not is_own_process and payload in Queue.__members__.values():
            self._wake_local(Queue(str(payload)))

    def _wake_local(self, queue: Queue) -> None:
        for event in self._waiters[queue]:
            event.set()


@asynccontextmanager
async def open_waker(settings: DatabaseSettings) -> AsyncIterator[PostgresWaker]:
    """Open a waker without waiting for the server. It connects in the background.

    Raises:
        DatabaseUnavailable: DATABASE_URL is not set.
    """
    waker = PostgresWaker(required_url(settings))
    running = asyncio.create_task(waker.run(), name="waker")
    try:
        yield waker
    finally:
        await cancel_and_wait([running])
