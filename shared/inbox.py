"""The inbox: what the outside told us is committed, byte for byte, before it is acknowledged.

Group commit: while one statement is in flight, new events wait; the next statement takes them.
There is no timer, so a lone event waits for nobody; a burst goes in two halves.
"""

import asyncio
import re
from collections import deque
from collections.abc import Callable, Mapping
from contextlib import suppress
from datetime import timedelta
from functools import partial
from hashlib import sha256
from operator import itemgetter
from types import MappingProxyType, TracebackType
from typing import Any, NamedTuple, Self, TypeAlias
from uuid import UUID

import asyncpg
import orjson
import structlog

from shared.kernel.errors import Unavailable
from shared.kernel.ids import TenantId, new_id_texts
from shared.messaging.port import Queue
from shared.observability.meters import Counter, Histogram
from shared.persistence.connect import connect
from shared.persistence.database import Database, SystemRole
from shared.persistence.driver.connection import DRIVER_ERRORS

log = structlog.get_logger()

_FEW_ROWS = 16
_OPTIMISTIC_ROWS = 8
"""A batch of so many tries `_STORE_NEW` first. Fewer leave the database time to spare."""
_PESSIMISTIC_SECONDS = 60.0
"""No batch does for so long after that has failed, which costs a statement and a logged error."""
_MAX_ROWS = 500
_MAX_BYTES = 4_000_000
_STATEMENT_SECONDS = 5.0
_PATIENCE = timedelta(seconds=10)
_WAKE_SECONDS = 0.05
"""Workers are told of a lone event at once, and of a stream no more often than this: each
notification is a transaction of its own, and so is the claim that follows it."""
_NUL = re.compile(r"(\\\\)|\\u0000")
"""In JSON, where PostgreSQL takes none; behind a backslash that is written out it is plain text."""
_LOCK_ORDER = itemgetter("digest", "tenant_id", "endpoint_id")
"""Rows are inserted as they are given, and in one order by all: no deadlock between gateways."""
_LOST = (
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

# One statement makes rows and work, which has the event's id: an event that is already there makes
# no second work, also when it is tried again because nobody knows whether the first commit
# happened. The clock is asked once, not by three defaults of each row.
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
_STORE = _STATEMENT.format(
    on_conflict="ON CONFLICT (tenant_id, source, endpoint_id, body_sha256) DO NOTHING"
)
_STORE_NEW = _STATEMENT.format(on_conflict="")
"""Fails as a whole if one is there already, and takes a tenth less: it looks each up only once."""


class InboxUnavailable(Unavailable):
    """The event could not be stored; the sender should try again."""

    code = "inbox_unavailable"
    message = "The event could not be stored; the sender should try again."


class InboxEvent(NamedTuple):
    """One delivery as it came. ``source`` is ``waha`` or a payment provider; ``endpoint_id`` the
    channel or payment account that it was addressed to."""

    tenant_id: TenantId
    source: str
    endpoint_id: UUID
    body: bytes
    headers: Mapping[str, str] = MappingProxyType({})


Outcome: TypeAlias = Callable[[InboxUnavailable | None], None]
"""Is told once what has become of an event: ``None`` after its commit."""
_Waiting: TypeAlias = tuple[dict[str, Any], bytes, Outcome, float]
"""An event's row, its body, who waits for it, and until when by the loop's clock."""


class InboxWriter:
    """Commits events in groups, on a connection of its own in the role that may only insert.

    ``async with InboxWriter(database) as inbox``: leaving it stores what is still waiting.
    """

    def __init__(self, database: Database, *, patience: timedelta = _PATIENCE) -> None:
        self._database = database
        self._patience = patience.total_seconds()
        self._waiting: deque[_Waiting] = deque()
        self._arrived = asyncio.Event()
        self._closing = False
        self._pessimistic_until = 0.0
        self._woke = 0.0
        self._waking: asyncio.TimerHandle | None = None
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
        if self._waking is not None:
            self._waking.cancel()
            self._wake()
        await self._disconnect()

    def accept(self, event: InboxEvent) -> "asyncio.Future[None]":
        """Store an event and make its work; to be awaited, which ends after the commit.

        The same body at the same endpoint again is stored already, which is just as good.

        Raises:
            InboxUnavailable: it is not stored, or nobody can tell within ``patience``.
        """
        stored = self._loop.create_future()
        self.submit(event, partial(_resolve, stored))
        return stored

    def submit(self, event: InboxEvent, tell: Outcome) -> None:
        """`accept` for a caller without a task, who is told later, never within this call."""
        if self._closing:
            self._loop.call_soon(tell, InboxUnavailable())
            return
        if not self._waiting:
            self._arrived.set()
        tenant_id, source, endpoint_id, body, headers = event
        # made now, while the database is busy, and not when it waits for the next statement
        row = {
            "tenant_id": tenant_id,
            "source": source,
            "endpoint_id": endpoint_id,
            "size": len(body),
            "digest": sha256(body).hexdigest(),
            "headers": dict(headers),
        }
        self._waiting.append((row, body, tell, self._loop.time() + self._patience))

    async def _flush(self) -> None:
        while True:
            await self._arrived.wait()
            self._arrived.clear()
            batch: list[_Waiting] = []
            while batch := self._next_batch(answered=len(batch)):
                BATCH_ROWS.observe(len(batch))
                await self._store_in_time(batch)
            if self._closing:
                return

    def _next_batch(self, *, answered: int) -> list[_Waiting]:
        """Those that wait; of a crowd, half of all who are about.

        Who was just ``answered`` is back while this batch is stored. With two halves, gateway and
        database work side by side; a large batch and a small one would take turns for ever, and one
        of the two be idle.
        """
        half = (len(self._waiting) + answered + 1) // 2
        batch: list[_Waiting] = []
        size = 0
        for _ in range(min(len(self._waiting), max(half, _FEW_ROWS), _MAX_ROWS)):
            size += len(self._waiting[0][1])
            if batch and size > _MAX_BYTES:
                break
            batch.append(self._waiting.popleft())
        return batch

    async def _store_in_time(self, batch: list[_Waiting]) -> None:
        """Or let it go: behind a database that hangs, events would fill the memory."""
        *_, deadline = batch[0]
        try:
            async with asyncio.timeout_at(deadline):
                failure = await self._store(batch)
        except Exception as error:  # noqa: BLE001 - logged, and whoever waits is told
            self._settle(batch, error)
            await self._disconnect()
            return
        if failure is None or len(batch) == 1 or isinstance(failure, OSError):
            self._loop.call_soon(self._settle, batch, failure)  # the next statement goes first
        else:  # one of them is at fault: only that one is refused
            for waiting in batch:
                await self._store_in_time([waiting])

    def _wake(self) -> None:
        self._waking, self._woke = None, self._loop.time()
        self._database.waker.wake(Queue.CRM_TASKS)

    async def _store(self, batch: list[_Waiting]) -> Exception | None:
        """Run the statement, twice if the connection broke: doing it again is harmless."""
        failure: Exception | None = None
        for _ in range(2):
            try:
                await self._insert(await self._connect(), batch)
            except _LOST as error:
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

    async def _insert(self, connection: asyncpg.Connection, batch: list[_Waiting]) -> None:
        arguments = _arguments(batch)
        if len(batch) >= _OPTIMISTIC_ROWS and self._loop.time() >= self._pessimistic_until:
            try:
                await connection.execute(_STORE_NEW, *arguments, timeout=_STATEMENT_SECONDS)
            except asyncpg.UniqueViolationError:
                self._pessimistic_until = self._loop.time() + _PESSIMISTIC_SECONDS
            else:
                return
        await connection.execute(_STORE, *arguments, timeout=_STATEMENT_SECONDS)

    def _settle(self, batch: list[_Waiting], failure: Exception | None) -> None:
        if failure is not None:
            name = type(failure).__name__
            log.warning("inbox_not_stored", events=len(batch), error=name, exc_info=failure)
        counter = ACCEPTED if failure is None else REFUSED
        sources = [row["source"] for row, _, _, _ in batch]
        for source in set(sources):
            counter.labels(source).inc(sources.count(source))
        if self._waking is None:
            self._waking = self._loop.call_at(self._woke + _WAKE_SECONDS, self._wake)
        for _, _, tell, _ in batch:
            try:
                tell(None if failure is None else _unavailable(failure))
            except Exception:  # the others are told all the same
                log.exception("inbox_outcome_not_told")

    async def _connect(self) -> asyncpg.Connection:
        if self._connection is None or self._connection.is_closed():
            # never in the pool, so the role can stay for as long as the connection lives
            self._connection = await connect(
                self._database.dsn,
                timeout=_STATEMENT_SECONDS,
                server_settings={"application_name": "inbox"},
                session={"role": SystemRole.INGEST.value},
            )
        return self._connection

    async def _disconnect(self) -> None:
        connection, self._connection = self._connection, None
        if connection is not None:
            with suppress(*DRIVER_ERRORS):
                await connection.close(timeout=1)


def _resolve(stored: "asyncio.Future[None]", error: InboxUnavailable | None) -> None:
    if stored.done():  # its request was cancelled; the row may be there all the same
        return
    if error is None:
        stored.set_result(None)
    else:
        stored.set_exception(error)


def _unavailable(cause: Exception) -> InboxUnavailable:
    error = InboxUnavailable()
    error.__cause__ = cause
    return error


def _arguments(batch: list[_Waiting]) -> tuple[str, bytes]:
    """The rows as JSON, and the bodies end to end: arrays cost driver and database more."""
    rows, bodies, _, _ = zip(*batch, strict=True)
    begins = 1  # as SQL counts
    for row, row_id in zip(rows, new_id_texts(len(rows)), strict=True):
        row["id"], row["begins"] = row_id, begins
        begins += row["size"]
    told = orjson.dumps(sorted(rows, key=_LOCK_ORDER), default=str).decode()
    if "\\u0000" in told:
        told = _NUL.sub(r"\1", told)
    return told, b"".join(bodies)
