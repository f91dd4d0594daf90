"""The task queue whose hints go over RabbitMQ. The rows in PostgreSQL stay the work."""

import asyncio
import random
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass

from aio_pika.abc import AbstractIncomingMessage

from shared.config.settings import QueueSettings
from shared.messaging.cancellation import cancel_and_wait
from shared.messaging.port import Queue
from shared.messaging.postgres import PostgresTaskQueue
from shared.messaging.relay import WINDOW, Relay
from shared.messaging.rows import Picked, QueueRows
from shared.messaging.topology import queue_name, row_id
from shared.messaging.wake_up_consumer import WakeUpConsumer
from shared.messaging.waker import PostgresWaker
from shared.persistence.database import Database


@dataclass(frozen=True, slots=True)
class _Line:
    consumer: WakeUpConsumer
    arrived: asyncio.Event
    """Set with each hint and each wake-up."""
    tasks: Sequence[asyncio.Task[None]]


class RabbitTaskQueue(PostgresTaskQueue):
    """Claims what is due, in fair order, and is woken by hints.

    Work that finds a free worker is taken at once; of what nobody took within
    ``queue_hint_after_seconds`` the broker tells whoever gets free first. A broker that is away
    therefore costs nothing while workers keep up. With 0 all work goes by the broker: the rows that
    hints name are claimed, and no others.

    A queue's relay and consumer start with the first claim on it: who does not work on a queue
    holds none of its hints.
    """

    def __init__(
        self,
        settings: QueueSettings,
        database: Database,
        waker: PostgresWaker,
        *,
        window: int = WINDOW,
        rng: random.Random | None = None,
    ) -> None:
        rows = QueueRows(database, settings.queue_lease_seconds)
        super().__init__(rows, waker, poll=settings.queue_poll_seconds)
        self._settings = settings
        self._database = database
        self._window = window
        self._rng = rng or random.Random()
        self._lines: dict[Queue, _Line] = {}

    def _woken(self, queue: Queue) -> asyncio.Event:
        return self._line(queue).arrived

    async def _look(self, queue: Queue, limit: int, attempts_below: int | None) -> Picked:
        consumer = self._line(queue).consumer
        if self._settings.queue_hint_after_seconds:
            picked = await super()._look(queue, limit, attempts_below)
            if picked.claims or not picked.contended:
                # one tenant's hints shall not come before what others wait for, so each stands for
                # any row, and none for anything where no row is left
                await consumer.acknowledge(consumer.take(len(picked.claims) or None))
            return picked
        while hints := consumer.take(limit):
            picked = await self._follow(queue, consumer, hints, attempts_below)
            if picked.claims or picked.contended:
                return picked
        return Picked((), seen=0, next_due=None)

    async def _follow(
        self,
        queue: Queue,
        consumer: WakeUpConsumer,
        hints: Sequence[AbstractIncomingMessage],
        attempts_below: int | None,
    ) -> Picked:
        """Claim what the hints name. Hints of rows that somebody is writing to, such as the relay
        that marks them as published, are kept and followed a moment later."""
        named = {hint: row_id(hint.body) for hint in hints}
        ids = [found for found in named.values() if found is not None]
        try:
            picked = await self._rows.claim_named(queue, ids, attempts_below)
        except BaseException:
            consumer.put_back(hints)
            raise
        claimed = {claim.id for claim in picked.claims}
        kept = [hint for hint in hints if picked.contended and named[hint] not in claimed]
        await consumer.acknowledge([hint for hint in hints if hint not in kept])
        consumer.put_back(kept, last=not claimed)
        return picked

    def _line(self, queue: Queue) -> _Line:
        if queue not in self._lines:
            self._lines[queue] = self._open_line(queue)
        return self._lines[queue]

    def _open_line(self, queue: Queue) -> _Line:
        assert self._settings.rabbitmq_url is not None
        url = self._settings.rabbitmq_url.get_secret_value()
        name = queue_name(self._settings, queue)
        # enough in hand to fill every slot twice, and no more: the rest stays fair game for others
        prefetch = 2 * self._settings.worker_concurrency
        arrived = self._waker.subscribe(queue)
        consumer = WakeUpConsumer(url, name, prefetch=prefetch, rng=self._rng, arrived=arrived)
        relay = Relay(
            self._database,
            self._waker,
            queue,
            url=url,
            name=name,
            poll=self._settings.queue_poll_seconds,
            sweep=self._settings.queue_sweep_seconds,
            window=self._window,
            after=self._settings.queue_hint_after_seconds,
            rng=self._rng,
        )
        running = (consumer.run(), relay.run())
        return _Line(consumer, arrived, [asyncio.create_task(each) for each in running])

    async def close(self) -> None:
        """End relays and consumers; hints in hand go back to the broker."""
        await cancel_and_wait(task for line in self._lines.values() for task in line.tasks)


@asynccontextmanager
async def open_rabbit_queue(
    settings: QueueSettings, database: Database, waker: PostgresWaker, *, window: int = WINDOW
) -> AsyncIterator[RabbitTaskQueue]:
    """The broker need not be there: connections are kept in the background."""
    queue = RabbitTaskQueue(settings, database, waker, window=window)
    try:
        yield queue
    finally:
        await queue.close()
