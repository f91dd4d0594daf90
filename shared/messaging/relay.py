"""Outbox relay: publishes a wake-up message (a "hint") to RabbitMQ for each due task.

Before publishing, the relay reserves the rows: it sets ``published_at`` and ``lease_until`` but no
``lease_id``, so a worker can already claim them. (Replacing an expired lease counts an attempt.)
The broker's confirm clears ``lease_until``; a failed publish clears both columns; the reservation
of a relay that died expires. A periodic sweep republishes messages that the broker lost. Any number
of relays may run.
"""

import asyncio
import random
from collections.abc import Awaitable, Callable, Coroutine, Sequence
from dataclasses import KW_ONLY, dataclass
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

import structlog
from aio_pika.abc import AbstractChannel
from prometheus_client import Counter
from sqlalchemy import text

from shared.kernel.ids import TenantId
from shared.kernel.tasks import Queue
from shared.kernel.waiting import sleep_until
from shared.messaging.broker import connect, maintain_session
from shared.messaging.cancellation import cancel_and_wait
from shared.messaging.delays import DELAY_TIERS, delay_tier
from shared.messaging.fair_pick import CLOCK, FOREGROUND, NEXT_DUE, UNTOUCHED, fair_pick
from shared.messaging.topology import (
    BROKER_TIMEOUT_SECONDS,
    WakeUpMessage,
    declare,
    delay_queue_name,
)
from shared.messaging.waker import PostgresWaker
from shared.persistence.database import Database, SystemRole, system_transaction

MAX_PUBLISHED_TASKS = 1000
"""Maximum number of published, unclaimed tasks per queue.

The rest is published later, in fair order.
"""

_BATCH_SIZE = 200
_RESERVATION = timedelta(seconds=10)
"""Twice the publish timeout."""
_CONFIRM_DELAY_SECONDS = 0.05
"""Wait before marking rows as confirmed, so that the update does not contend with workers that are
claiming them.
"""
_DELAYED_SCAN_SECONDS = 0.25
"""Interval between scans for delayed tasks. Each scan covers half a second."""
_SETTLED = timedelta(seconds=1)
"""A message younger than this may be missing from the broker's count."""
_CLOCK_SKEW_SECONDS = 0.005
"""Allowance for the database clock running behind the event loop's."""
_FULL_WINDOW_SECONDS = 0.1
"""Poll interval while the window is full."""

HINTS = Counter("queue_hints", "Hints given to the broker", ["queue", "outcome"])
log = structlog.get_logger()

_UNPUBLISHED = f"""
    {FOREGROUND} AND
    (q.published_at IS NULL OR q.published_at < q.available_at OR q.lease_until IS NOT NULL)
    AND q.available_at <= (SELECT now FROM clock) - CAST(:after AS interval)
"""  # noqa: S608 - constants
_PUBLISHED = """
    FROM queue_messages
    WHERE queue = :queue AND published_at IS NOT NULL AND published_at >= available_at
"""
_WINDOW_CAPACITY = f"(SELECT greatest(0, least(:batch, :window - count(*))) {_PUBLISHED})"
_COUNT_SETTLED = text(
    f"""
    SELECT count(*) {_PUBLISHED}
    AND lease_until IS NULL AND published_at <= platform_now() - CAST(:settled AS interval)
    """
)
_RESERVE = """
    UPDATE queue_messages q
    SET published_at = (SELECT now FROM clock),
        lease_until = (SELECT now FROM clock) + :reservation, lease_id = NULL,
        attempts = attempts + CASE WHEN q.lease_id IS NULL THEN 0 ELSE 1 END
    FROM locked l WHERE q.ctid = l.place
    RETURNING q.id, q.tenant_id, q.kind, q.lease_until, l.turn, l.tenant_rank
"""
_RESERVE_DUE = text(
    f"""
    {fair_pick(free=UNTOUCHED, which=_UNPUBLISHED, room=_WINDOW_CAPACITY)}, reserved AS ({_RESERVE})
    SELECT r.*, (SELECT free FROM room) AS room, (SELECT count(*) FROM candidates) AS seen,
           {NEXT_DUE} AS next_due
    FROM (VALUES (1)) one LEFT JOIN reserved r ON true
    ORDER BY r.tenant_rank, r.turn
    """  # noqa: S608 - constants
)
_RESERVE_AGAIN = text(
    f"""
    WITH {CLOCK}, locked AS MATERIALIZED (
        SELECT q.ctid AS place, 0 AS turn, 0 AS tenant_rank FROM queue_messages q
        WHERE q.queue = :queue AND q.lease_until IS NULL AND q.published_at >= q.available_at
          AND q.published_at <= (SELECT now FROM clock) - CAST(:settled AS interval)
        ORDER BY q.published_at LIMIT :limit
        FOR UPDATE OF q SKIP LOCKED
    ) {_RESERVE}
    """  # noqa: S608 - constants
)
_RESERVED = "id = ANY(:ids) AND lease_id IS NULL AND lease_until = :reserved_until"
_CONFIRM = text(f"UPDATE queue_messages SET lease_until = NULL WHERE {_RESERVED}")  # noqa: S608
_WITHDRAW = text(
    f"UPDATE queue_messages SET lease_until = NULL, published_at = NULL WHERE {_RESERVED}"  # noqa: S608
)
_MARK_DELAYED = text(
    f"""
    UPDATE queue_messages SET published_at = platform_now()
    WHERE id IN (
        SELECT q.id FROM queue_messages q, unnest(CAST(:rungs AS interval[])) AS step
        WHERE q.queue = :queue AND q.published_at IS NULL AND q.lease_until IS NULL
          AND q.available_at > platform_now() + step - interval '0.5 seconds'
          AND q.available_at <= platform_now() + step AND {FOREGROUND}
        LIMIT :limit FOR UPDATE OF q SKIP LOCKED)
    RETURNING id, tenant_id, kind, available_at - published_at AS delay
    """  # noqa: S608 - constants
)
"""Marks rows whose remaining delay has just reached a tier.

Their ``published_at`` precedes their due time, so they are published again if they are still
unclaimed when due.
"""


@dataclass(frozen=True, slots=True)
class _Reserved:
    wake_ups: Sequence[WakeUpMessage]
    until: datetime | None
    pause: float = 0
    """Seconds to wait before reserving again."""


@dataclass(eq=False, repr=False)
class Relay:
    """Relay for one queue.

    It announces the tasks that are still unclaimed ``after`` their due time, except the
    ``background`` kinds.
    """

    database: Database
    waker: PostgresWaker
    queue: Queue
    _: KW_ONLY
    url: str
    name: str
    poll: timedelta
    sweep_every: timedelta
    window: int
    rng: random.Random
    after: timedelta = timedelta(0)
    background: Sequence[str] = ()

    def __post_init__(self) -> None:
        self._served = UUID(int=0)
        self._has_delayed = True
        """False while no task is near enough for a delay queue, which spares an idle server."""

    async def run(self) -> None:
        """Publish and sweep until cancelled."""
        await maintain_session(self._session, name=f"relay of {self.name}", rng=self.rng)

    async def _session(self) -> None:
        """Run until a publish fails. The next session declares any missing queue."""
        async with connect(self.url) as connection:
            channel = await connection.channel(on_return_raises=True)
            await self.sweep(channel)
            loops = [
                self.keep_relaying(channel),
                # Leave a deleted queue to the next session. If it is recreated at once, RabbitMQ
                # 3.10 does not cancel its consumers: it counts them but delivers nothing.
                _every(self.sweep_every.total_seconds(), lambda: self.sweep(channel, passive=True)),
            ]
            if not self.after:  # otherwise only overdue tasks are announced
                loops.append(_every(_DELAYED_SCAN_SECONDS, lambda: self._scan_delayed(channel)))
            running = [_start(work) for work in loops]
            try:
                ended, _ = await asyncio.wait(running, return_when="FIRST_COMPLETED")
                await next(iter(ended))
            finally:
                await cancel_and_wait(running)

    async def keep_relaying(self, channel: AbstractChannel) -> None:
        """Publish continuously, reserving the next batch while the last awaits its confirms."""
        woken = self.waker.subscribe(self.queue)
        publishing: list[asyncio.Task[None]] = []
        try:
            while True:
                woken.clear()
                for task in [task for task in publishing if task.done()]:
                    publishing.remove(task)
                    await task
                reserved = await self._reserve()
                if reserved.wake_ups:
                    publishing.append(_start(self._publish_next(channel, reserved, woken)))
                await sleep_until(woken, reserved.pause)
                if self.after:  # let idle workers claim the task first
                    await asyncio.sleep(self.after.total_seconds() + _CLOCK_SKEW_SECONDS)
        finally:
            if publishing:  # let them withdraw their unconfirmed reservations
                await asyncio.wait(publishing, timeout=BROKER_TIMEOUT_SECONDS)
            await cancel_and_wait(publishing)

    async def _publish_next(
        self, channel: AbstractChannel, reserved: _Reserved, woken: asyncio.Event
    ) -> None:
        try:
            await self._publish(channel, reserved, "published")
        except Exception:
            woken.set()  # wake the loop, which raises the error
            raise

    async def relay(self, channel: AbstractChannel) -> float:
        """Publish one batch and return the seconds to wait before the next.

        Raises:
            PublishError: the queue does not exist; the rows stay due.
        """
        reserved = await self._reserve()
        await self._publish(channel, reserved, "published")
        return reserved.pause

    async def _reserve(self) -> _Reserved:
        """Reserve as many due rows as fit into the window, round robin by tenant."""
        # the lock makes concurrent relays share one window
        lock = f"SELECT pg_advisory_xact_lock(hashtext('queue window'), hashtext('{self.queue}'))"
        parameters = {
            "queue": self.queue.value,
            "batch": _BATCH_SIZE,
            "window": self.window,
            "served": self._served,
            "reservation": _RESERVATION,
            "after": self.after,
            "background": list(self.background),
        }
        async with system_transaction(self.database, SystemRole.RELAY, lock) as connection:
            rows = (await connection.execute(_RESERVE_DUE, parameters)).all()
        next_due = rows[0].next_due
        self._has_delayed = next_due is not None and next_due <= DELAY_TIERS[-1] + self.poll
        if rows[0].room == 0:
            return _Reserved((), None, _FULL_WINDOW_SECONDS)
        found = [row for row in rows if row.id is not None]
        if not found:
            contended = rows[0].seen > 0
            max_pause = _FULL_WINDOW_SECONDS if contended else self.poll.total_seconds()
            pause = min(max_pause, (next_due or self.poll).total_seconds())
            return _Reserved((), None, pause)
        self._served = found[-1].tenant_id
        return _Reserved([_wake_up(row) for row in found], found[0].lease_until)

    async def sweep(self, channel: AbstractChannel, *, passive: bool = False) -> None:
        """Republish messages that the broker lost, oldest first.

        Also declares the queues (see `declare`). The broker's count excludes unacknowledged
        messages, so some are duplicated. Duplicates raise the count, so they do not pile up.
        """
        declared = (await declare(channel, self.name, passive=passive)).declaration_result
        ready = declared.message_count or 0
        async with system_transaction(self.database, SystemRole.RELAY) as connection:
            parameters: dict[str, Any] = {"queue": self.queue.value, "settled": _SETTLED}
            settled = (await connection.execute(_COUNT_SETTLED, parameters)).scalar_one()
        missing = settled - ready
        while missing > 0:
            limit = {"limit": min(_BATCH_SIZE, missing), "reservation": _RESERVATION}
            async with system_transaction(self.database, SystemRole.RELAY) as connection:
                rows = (await connection.execute(_RESERVE_AGAIN, parameters | limit)).all()
            if not rows:
                return
            log.info("hints_republished", queue=self.queue.value, count=len(rows))
            reserved = _Reserved([_wake_up(row) for row in rows], rows[0].lease_until)
            await self._publish(channel, reserved, "republished")
            missing -= len(rows)

    async def _publish(self, channel: AbstractChannel, reserved: _Reserved, outcome: str) -> None:
        """Publish, mark the confirmed rows, withdraw the others, and raise the first failure."""
        wake_ups = reserved.wake_ups
        results = await asyncio.gather(
            *(self._send(channel, wake_up, self.name) for wake_up in wake_ups),
            return_exceptions=True,
        )
        failed = {
            wake_up.id: error
            for wake_up, error in zip(wake_ups, results, strict=True)
            if error is not None
        }
        await self._mark(_WITHDRAW, list(failed), reserved.until)
        if len(failed) < len(wake_ups):
            await asyncio.sleep(_CONFIRM_DELAY_SECONDS)
        confirmed = [wake_up.id for wake_up in wake_ups if wake_up.id not in failed]
        await self._mark(_CONFIRM, confirmed, reserved.until)
        HINTS.labels(self.queue.value, outcome).inc(len(confirmed))
        if failed:
            HINTS.labels(self.queue.value, "failed").inc(len(failed))
            error = next(iter(failed.values()))
            log.error("hints_not_published", error=type(error).__name__, count=len(failed))
            raise error

    async def _mark(self, statement: Any, ids: list[UUID], until: datetime | None) -> None:
        if ids:
            async with system_transaction(self.database, SystemRole.RELAY) as connection:
                await connection.execute(statement, {"ids": ids, "reserved_until": until})

    async def _scan_delayed(self, channel: AbstractChannel) -> None:
        if self._has_delayed:
            await self.publish_delayed(channel)

    async def publish_delayed(self, channel: AbstractChannel) -> None:
        """Publish the messages of delayed tasks to the TTL queues.

        Each message expires at its task's due time, and the dead-letter exchange routes it to the
        work queue. Losing one is harmless.
        """
        parameters = {
            "queue": self.queue.value,
            "rungs": list(DELAY_TIERS),
            "limit": _BATCH_SIZE,
            "background": list(self.background),
        }
        async with system_transaction(self.database, SystemRole.RELAY) as connection:
            rows = (await connection.execute(_MARK_DELAYED, parameters)).all()
        sends = [
            self._send(
                channel,
                _wake_up(row),
                delay_queue_name(self.name, delay_tier(row.delay)),
                expires_in=row.delay,
            )
            for row in rows
        ]
        await asyncio.gather(*sends, return_exceptions=True)

    async def _send(
        self,
        channel: AbstractChannel,
        wake_up: WakeUpMessage,
        name: str,
        *,
        expires_in: timedelta | None = None,
    ) -> None:
        await channel.default_exchange.publish(
            wake_up.message(expires_in=expires_in),
            name,
            mandatory=True,
            timeout=BROKER_TIMEOUT_SECONDS,
        )


def _start(work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
    """Start a task whose error asyncio does not log.

    A closed connection fails several tasks at once, and the session reports the first error.
    """
    task = asyncio.create_task(work)
    task.add_done_callback(lambda ended: ended.cancelled() or ended.exception())
    return task


async def _every(seconds: float, work: Callable[[], Awaitable[None]]) -> None:
    while True:
        await asyncio.sleep(seconds)
        await work()


def _wake_up(row: Any) -> WakeUpMessage:
    return WakeUpMessage(kind=row.kind, tenant_id=TenantId(row.tenant_id), id=row.id)
