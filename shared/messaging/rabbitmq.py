"""Task queue that wakes workers through RabbitMQ. PostgreSQL remains the source of truth."""

import asyncio
import random
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass, replace
from datetime import timedelta

from aio_pika.abc import AbstractIncomingMessage

from shared.config.settings import QueueSettings
from shared.kernel.tasks import Queue
from shared.messaging.cancellation import cancel_and_wait
from shared.messaging.postgres import PostgresTaskQueue
from shared.messaging.relay import MAX_PUBLISHED_TASKS, Relay
from shared.messaging.rows import ClaimResult, QueueRows
from shared.messaging.topology import queue_name, row_id
from shared.messaging.wake_up_consumer import WakeUpConsumer
from shared.messaging.waker import PostgresWaker
from shared.persistence.database import Database

BROKER_HEAD_START = timedelta(seconds=0.25)
"""Time that a message gets to wake a worker before the worker checks PostgreSQL anyway. It bounds
the delay when the message went to a busy worker, or the broker is connected but blocked."""


@dataclass(frozen=True, slots=True)
class _Subscription:
    consumer: WakeUpConsumer
    arrived: asyncio.Event
    """Set when the worker should try to claim."""
    tasks: Sequence[asyncio.Task[None]]


class RabbitTaskQueue(PostgresTaskQueue):
    """Task queue whose workers are woken by RabbitMQ messages.

    ``queue_hint_after_seconds`` selects the mode:

    - Unset: every due task is announced at once, and the woken worker claims due rows in fair
      order. PostgreSQL's notifications and polling are the fallback.
    - Above 0: workers claim straight from PostgreSQL. Only tasks that are still unclaimed after
      that time are announced.
    - 0: every due task is announced at once, and workers claim only the rows that messages name.
      Tasks wait while the broker is down.

    Background tasks are never announced: they wait for a slot, and would fill the window.

    A queue's relay and consumer start with the first claim on it, so a process receives no messages
    for queues that it does not work on.
    """

    def __init__(
        self,
        settings: QueueSettings,
        database: Database,
        waker: PostgresWaker,
        *,
        window: int = MAX_PUBLISHED_TASKS,
        rng: random.Random | None = None,
    ) -> None:
        rows = QueueRows(database, settings.queue_lease_seconds)
        super().__init__(rows, waker, poll=settings.queue_poll_seconds)
        self._settings = settings
        self._database = database
        self._window = window
        self._rng = rng or random.Random()
        self._is_broker_first = settings.queue_hint_after_seconds is None
        self._is_broker_only = settings.queue_hint_after_seconds == timedelta(0)
        self._subscriptions: dict[Queue, _Subscription] = {}

    async def beat(self, queue: Queue) -> None:
        if not self._is_broker_only or self._subscription(queue).consumer.is_attached:
            await super().beat(queue)

    def _wake_up_event(self, queue: Queue) -> asyncio.Event:
        return self._subscription(queue).arrived

    async def _try_claim(self, queue: Queue, limit: int, attempts_below: int | None) -> ClaimResult:
        consumer = self._subscription(queue).consumer
        if self._is_broker_only:
            return await self._claim_announced(queue, consumer, limit, attempts_below)
        picked = await super()._try_claim(queue, limit, attempts_below)
        if picked.claims or not picked.contended:
            # A message stands for any row, so one tenant's backlog cannot delay another tenant.
            # Once no due row is left, all buffered messages are stale.
            is_drained = picked.emptied or not picked.claims
            await consumer.acknowledge(consumer.take(None if is_drained else len(picked.claims)))
        if self._is_broker_first and consumer.is_attached and picked.next_due is not None:
            return replace(picked, next_due=picked.next_due + BROKER_HEAD_START)
        return picked

    async def _claim_announced(
        self, queue: Queue, consumer: WakeUpConsumer, limit: int, attempts_below: int | None
    ) -> ClaimResult:
        while wake_ups := consumer.take(limit):
            picked = await self._claim_named(queue, consumer, wake_ups, attempts_below)
            if picked.claims or picked.contended:
                return picked
        return ClaimResult((), seen=0, next_due=None)

    async def _claim_named(
        self,
        queue: Queue,
        consumer: WakeUpConsumer,
        wake_ups: Sequence[AbstractIncomingMessage],
        attempts_below: int | None,
    ) -> ClaimResult:
        """Claim the rows that the messages name.

        If a row is locked, for example by the relay, keep its message for the next try.
        """
        named = {wake_up: row_id(wake_up.body) for wake_up in wake_ups}
        ids = [found for found in named.values() if found is not None]
        try:
            picked = await self._rows.claim_named(queue, ids, attempts_below)
        except BaseException:
            consumer.put_back(wake_ups)
            raise
        claimed = {claim.id for claim in picked.claims}
        deferred = [
            wake_up for wake_up in wake_ups if picked.contended and named[wake_up] not in claimed
        ]
        await consumer.acknowledge([wake_up for wake_up in wake_ups if wake_up not in deferred])
        consumer.put_back(deferred, last=not claimed)
        return picked

    def _subscription(self, queue: Queue) -> _Subscription:
        if queue not in self._subscriptions:
            self._subscriptions[queue] = self._subscribe(queue)
        return self._subscriptions[queue]

    def _subscribe(self, queue: Queue) -> _Subscription:
        assert self._settings.rabbitmq_url is not None
        url = self._settings.rabbitmq_url.get_secret_value()
        name = queue_name(self._settings, queue)
        # enough to fill every slot twice; the rest stays available to other workers
        prefetch = 2 * self._settings.worker_concurrency
        notified = self._waker.subscribe(queue)
        arrived = asyncio.Event() if self._is_broker_first else notified
        consumer = WakeUpConsumer(url, name, prefetch=prefetch, rng=self._rng, arrived=arrived)
        relay = Relay(
            self._database,
            self._waker,
            queue,
            url=url,
            name=name,
            poll=self._settings.queue_poll_seconds,
            sweep_every=self._settings.queue_sweep_seconds,
            window=self._window,
            after=self._settings.queue_hint_after_seconds or timedelta(0),
            rng=self._rng,
            background=self._rows.background_kinds.get(queue, ()),
        )
        running = [consumer.run(), relay.run()]
        if self._is_broker_first:
            running.append(_forward_notifications(notified, arrived, consumer))
        return _Subscription(consumer, arrived, [asyncio.create_task(each) for each in running])

    async def close(self) -> None:
        """Stop the relays and consumers. Unacknowledged messages return to the broker."""
        await cancel_and_wait(
            task for subscription in self._subscriptions.values() for task in subscription.tasks
        )


async def _forward_notifications(
    notified: asyncio.Event, arrived: asyncio.Event, consumer: WakeUpConsumer
) -> None:
    """Wake the worker on PostgreSQL's notifications: at once if the broker is down, else late."""
    while True:
        await notified.wait()
        if consumer.is_attached:
            await asyncio.sleep(BROKER_HEAD_START.total_seconds())
        notified.clear()
        arrived.set()


@asynccontextmanager
async def open_rabbit_queue(
    settings: QueueSettings,
    database: Database,
    waker: PostgresWaker,
    *,
    window: int = MAX_PUBLISHED_TASKS,
) -> AsyncIterator[RabbitTaskQueue]:
    """Open the queue without waiting for the broker. Connections are made in the background."""
    queue = RabbitTaskQueue(settings, database, waker, window=window)
    try:
        yield queue
    finally:
        await queue.close()
