"""The inbox: store each incoming webhook, byte for byte, before it is acknowledged.

Writes use group commit: events that arrive while a statement runs go into the next one. There is no
timer, so a single event is written at once. A burst is split into two halves.
"""

import asyncio
import re
from collections import deque
from collections.abc import Mapping
from contextlib import suppress
from datetime import timedelta
from hashlib import sha256
from operator import itemgetter
from types import MappingProxyType, TracebackType
from typing import Any, NamedTuple, Self, TypeAlias
from uuid import UUID

import asyncpg
import structlog
from prometheus_client import Counter, Histogram

from shared.kernel.errors import Unavailable
from shared.kernel.ids import TenantId, new_id
from shared.kernel.json_codec import encode_json
from shared.kernel.tasks import Queue
from shared.observability import tracing
from shared.persistence.connect import connect
from shared.persistence.database import Database, SystemRole
from shared.persistence.driver.connection import DRIVER_ERRORS

log = structlog.get_logger()

_MIN_SPLIT_ROWS = 16
_OPTIMISTIC_ROWS = 8
"""Batches of at least this size try `_INSERT_OPTIMISTIC` first. Smaller ones mean low load."""
_PESSIMISTIC_SECONDS = 60.0
"""After an optimistic insert hits a duplicate, use ``ON CONFLICT`` for this many seconds.

Each failed attempt costs a statement and an error in the server's log.
"""
_MAX_ROWS = 500
_MAX_BYTES = 4_000_000
_STATEMENT_SECONDS = 5.0
_STORE_TIMEOUT = timedelta(seconds=10)
_WAKE_SECONDS = 0.05
"""Minimum interval between worker wake-ups; a single event wakes them at once.

Each notification costs a transaction, and so does the claim that follows it.
"""
_NUL = re.compile(r"(\\\\)|\\u0000")
"""Matches NUL escapes, which jsonb rejects. After an escaped backslash they are plain text."""
_LOCK_ORDER = itemgetter("digest", "tenant_id", "endpoint_id")
"""All gateways insert rows in this order, which prevents deadlocks between them."""
_CONNECTION_ERRORS = (
    OSError,
    asyncpg.InterfaceError,
    asyncpg.InternalClientError,
    asyncpg.PostgresConnectionError,
)

BATCH_ROWS = Histogram(
    "inbox_batch_rows", "Events per statement", buckets=(1, 2, 5, 10, 20, 50, 100, 200, 500)
)
ACCEPTED = Counter("inbox_events_total", "Events that were committed", ["source"])
REFUSED = Counter("inbox_refused_total", "Events that could not be committed", ["source"])

# One statement inserts the events and their tasks. A duplicate event creates no second task, so
# retrying after a commit with an unknown outcome is safe. The clock is read once instead of by
# three column defaults per row.
_STATEMENT = """
    WITH clock AS MATERIALIZED (
        SELECT platform_now() AS now
    ), stored AS (
        INSERT INTO inbox_events (id, tenant_id, source, endpoint_id, body, body_sha256, headers,
                                  received_at)
        SELECT id, tenant_id, source, endpoint_id, substr($2::bytea, begins, size),
               decode(digest, 'hex'), headers, (SELECT now FROM clock)
        FROM jsonb_to_recordset($1) AS given (
            id uuid, tenant_id uuid, source text, endpoint_id uuid, begins int, size int,
            digest text, headers jsonb)
        {on_conflict}
        RETURNING id, tenant_id, source
    )
    INSERT INTO queue_messages (id, tenant_id, queue, kind, key, available_at, created_at)
    SELECT id, tenant_id, 'crm_tasks', 'inbox.' || source, id::text,
           (SELECT now FROM clock), (SELECT now FROM clock)
    FROM stored
"""
_INSERT_IDEMPOTENT = _STATEMENT.format(
    on_conflict="ON CONFLICT (tenant_id, source, endpoint_id, body_sha256) DO NOTHING"
)
_INSERT_OPTIMISTIC = _STATEMENT.format(on_conflict="")
"""Faster because it checks each key only once, but the whole batch fails on a duplicate."""


class InboxUnavailable(Unavailable):
    code = "inbox_unavailable"
    message = "The event could not be stored. Send it again."


class InboxEvent(NamedTuple):
    """One webhook delivery as it was received.

    ``source`` is ``waha`` or a payment provider. ``endpoint_id`` is the channel or payment account
    that it was addressed to.
    """

    tenant_id: TenantId
    source: str
    endpoint_id: UUID
    body: bytes
    headers: Mapping[str, str] = MappingProxyType({})


_PendingEvent: TypeAlias = tuple[dict[str, Any], bytes, asyncio.Future[None], float]
"""A pending event: its row, body, outcome and deadline on the event loop's clock."""


class InboxWriter:
    """Writes events in batches, on a dedicated connection with the insert-only role.

    Use it as ``async with InboxWriter(database) as inbox``. Exiting flushes pending events.
    """

    def __init__(self, database: Database, *, timeout: timedelta = _STORE_TIMEOUT) -> None:
        self._database = database
        self._timeout_seconds = timeout.total_seconds()
        self._waiting: deque[_PendingEvent] = deque()
        self._arrived = asyncio.Event()
        self._closing = False
        self._pessimistic_until = 0.0
        self._last_wake = 0.0
        self._wake_timer: asyncio.TimerHandle | None = None
        self._connection: asyncpg.Connection | None = None

    async def __aenter__(self) -> Self:
        self._loop = asyncio.get_running_loop()
        self._flusher = asyncio.create_task(self._flush(), name="inbox-flusher")
        return self

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        self._closing = True
        self._arrived.set()
        await self._flusher
        if self._wake_timer is not None:
            self._wake_timer.cancel()
            self._wake()
        await self._disconnect()

    def accept(self, event: InboxEvent) -> asyncio.Future[None]:
        """Store an event and enqueue its task. The future resolves after the commit.

        Idempotent: the same body for the same endpoint is stored only once.

        Raises:
            InboxUnavailable: it was not stored, or the outcome is unknown after ``timeout``.
        """
        stored = self._loop.create_future()
        if self._closing:
            stored.set_exception(InboxUnavailable())
            return stored
        if not self._waiting:
            self._arrived.set()
        tenant_id, source, endpoint_id, body, headers = event
        # build the row now, while the database is busy, so that the next statement is not delayed
        row = {
            "tenant_id": tenant_id,
            "source": source,
            "endpoint_id": endpoint_id,
            "size": len(body),
            "digest": sha256(body).hexdigest(),
            "headers": dict(headers),
        }
        self._waiting.append((row, body, stored, self._loop.time() + self._timeout_seconds))
        return stored

    async def _flush(self) -> None:
        while True:
            await self._arrived.wait()
            self._arrived.clear()
            batch: list[_PendingEvent] = []
            while batch := self._next_batch(answered=len(batch)):
                BATCH_ROWS.observe(len(batch))
                await self._store_before_deadline(batch)
            if self._closing:
                return

    def _next_batch(self, *, answered: int) -> list[_PendingEvent]:
        """Take the next batch: all pending events, or half of the active senders under load.

        The senders that were just ``answered`` send again while this batch is stored. Two equal
        halves keep the gateway and the database busy in parallel. A large and a small batch would
        alternate forever and leave one of them idle.
        """
        half = (len(self._waiting) + answered + 1) // 2
        batch: list[_PendingEvent] = []
        size = 0
        for _ in range(min(len(self._waiting), max(half, _MIN_SPLIT_ROWS), _MAX_ROWS)):
            size += len(self._waiting[0][1])
            if batch and size > _MAX_BYTES:
                break
            batch.append(self._waiting.popleft())
        return batch

    async def _store_before_deadline(self, batch: list[_PendingEvent]) -> None:
        """Store a batch or fail it at its deadline, so a hung database cannot exhaust memory."""
        *_, deadline = batch[0]
        try:
            async with asyncio.timeout_at(deadline):
                failure = await self._store(batch)
        except Exception as error:  # noqa: BLE001  # logged and passed to the callers
            self._complete(batch, error)
            await self._disconnect()
            return
        if failure is None or len(batch) == 1 or isinstance(failure, OSError):
            self._loop.call_soon(self._complete, batch, failure)  # start the next statement first
        else:  # one event is invalid: retry individually so that only that one fails
            for waiting in batch:
                await self._store_before_deadline([waiting])

    def _wake(self) -> None:
        self._last_wake = self._loop.time()
        self._wake_timer = None
        self._database.waker.wake(Queue.CRM_TASKS)

    async def _store(self, batch: list[_PendingEvent]) -> Exception | None:
        """Insert a batch and return the error, if any. Retries once after a broken connection."""
        failure: Exception | None = None
        for _ in range(2):
            try:
                await self._insert(await self._connect(), batch)
            except _CONNECTION_ERRORS as error:
                failure = ConnectionError(str(error))
            except (asyncpg.PostgresError, ValueError, TypeError) as error:
                if self._connection is None or self._connection.is_closed():
                    failure = ConnectionError(str(error))
                else:
                    return error
            else:
                return None
            await self._disconnect()
        return failure

    async def _insert(self, connection: asyncpg.Connection, batch: list[_PendingEvent]) -> None:
        arguments = _arguments(batch)
        if len(batch) >= _OPTIMISTIC_ROWS and self._loop.time() >= self._pessimistic_until:
            try:
                await connection.execute(_INSERT_OPTIMISTIC, *arguments, timeout=_STATEMENT_SECONDS)
            except asyncpg.UniqueViolationError:
                self._pessimistic_until = self._loop.time() + _PESSIMISTIC_SECONDS
            else:
                return
        await connection.execute(_INSERT_IDEMPOTENT, *arguments, timeout=_STATEMENT_SECONDS)

    def _complete(self, batch: list[_PendingEvent], failure: Exception | None) -> None:
        if failure is not None:
            name = type(failure).__name__
            log.warning("inbox_not_stored", events=len(batch), error=name, exc_info=failure)
        counter = ACCEPTED if failure is None else REFUSED
        sources = [row["source"] for row, _, _, _ in batch]
        for source in set(sources):
            counter.labels(source).inc(sources.count(source))
        if tracing.is_enabled():
            self._trace(batch, failure)
        if self._wake_timer is None:
            self._wake_timer = self._loop.call_at(self._last_wake + _WAKE_SECONDS, self._wake)
        for _, _, stored, _ in batch:
            _resolve(stored, failure)

    def _trace(self, batch: list[_PendingEvent], failure: Exception | None) -> None:
        error = None if failure is None else type(failure).__name__
        for row, _, _, deadline in batch:
            seconds = self._loop.time() - (deadline - self._timeout_seconds)
            event_id = row.get("id") or new_id()  # no insert was tried
            tracing.record_webhook(event_id, row["source"], seconds=seconds, error=error)

    async def _connect(self) -> asyncpg.Connection:
        if self._connection is None or self._connection.is_closed():
            # this connection is never pooled, so the role can be set for the whole session
            self._connection = await connect(
                self._database.dsn,
                timeout=_STATEMENT_SECONDS,
                server_settings={"application_name": "inbox"},
                session={"role": SystemRole.INGEST.value},
            )
        return self._connection

    async def _disconnect(self) -> None:
        connection = self._connection
        self._connection = None
        if connection is not None:
            with suppress(*DRIVER_ERRORS):
                await connection.close(timeout=1)


def _resolve(stored: asyncio.Future[None], failure: Exception | None) -> None:
    if stored.done():  # the request was cancelled; the row may still have been stored
        return
    if failure is None:
        stored.set_result(None)
    else:
        error = InboxUnavailable()
        error.__cause__ = failure
        stored.set_exception(error)


def _arguments(batch: list[_PendingEvent]) -> tuple[str, bytes]:
    """Encode the rows as JSON and concatenate the bodies, which is cheaper than arrays."""
    rows, bodies, _, _ = zip(*batch, strict=True)
    begins = 1  # SQL offsets start at 1
    for row in rows:
        row["id"] = new_id()
        row["begins"] = begins
        begins += row["size"]
    payload = encode_json(sorted(rows, key=_LOCK_ORDER)).decode()
    if "\\u0000" in payload:
        payload = _NUL.sub(r"\1", payload)
    return payload, b"".join(bodies)
