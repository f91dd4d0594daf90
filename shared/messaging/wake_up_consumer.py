"""RabbitMQ consumer that buffers wake-up messages until the worker has claimed their tasks.

A message is acknowledged as soon as its claim is committed or turns out to be impossible. From then
on the row's lease protects the task. Holding the message until the task is done would only
redeliver messages for leased rows, and long tasks would hit the broker's delivery timeout.
"""

import asyncio
import random
from collections import deque
from collections.abc import Sequence
from contextlib import suppress
from typing import Any

import structlog
from aio_pika.abc import AbstractChannel, AbstractIncomingMessage, AbstractQueue

from shared.kernel.waiting import sleep_until
from shared.messaging.broker import BROKER_ERRORS, SessionLost, connect, maintain_session
from shared.messaging.topology import BROKER_TIMEOUT_SECONDS, declare

_CHECK_SECONDS = 3.0
"""Interval for checking that the broker still counts a consumer on the queue."""
_DELETION_SECONDS = 15.0
"""Timeout for deleting a queue. The broker itself waits 5 s for the queue's leader."""

log = structlog.get_logger()


class WakeUpConsumer:
    """Consumer that buffers up to ``prefetch`` messages and sets ``arrived`` for each one."""

    def __init__(
        self, url: str, name: str, *, prefetch: int, rng: random.Random, arrived: asyncio.Event
    ) -> None:
        self._url = url
        self._name = name
        self._prefetch = prefetch
        self._rng = rng
        self._wake_ups: deque[AbstractIncomingMessage] = deque()
        self._arrived = arrived
        self.is_attached = False
        """True while the broker is known to deliver to this consumer."""

    async def run(self) -> None:
        """Consume until cancelled, reconnecting as needed."""
        await maintain_session(self._session, name=f"hints of {self._name}", rng=self._rng)

    def take(self, limit: int | None = None) -> Sequence[AbstractIncomingMessage]:
        """Remove and return up to ``limit`` buffered messages, or all of them."""
        count = len(self._wake_ups) if limit is None else min(limit, len(self._wake_ups))
        return [self._wake_ups.popleft() for _ in range(count)]

    def put_back(self, hints: Sequence[AbstractIncomingMessage], *, last: bool = False) -> None:
        """Return messages to the front of the buffer, or to its end if ``last``."""
        open_wake_ups = [wake_up for wake_up in hints if not wake_up.channel.is_closed]
        if last:
            self._wake_ups.extend(open_wake_ups)
        else:
            self._wake_ups.extendleft(reversed(open_wake_ups))

    async def acknowledge(self, hints: Sequence[AbstractIncomingMessage]) -> None:
        """Acknowledge the messages. If that fails they are redelivered, which is harmless."""
        for wake_up in hints:
            with suppress(*BROKER_ERRORS):
                await wake_up.ack()

    async def _session(self) -> None:
        async with connect(self._url) as connection:
            channel = await connection.channel()
            await channel.set_qos(prefetch_count=self._prefetch, timeout=BROKER_TIMEOUT_SECONDS)
            queue = await declare(channel, self._name)
            lost = asyncio.Event()
            channel.close_callbacks.add(lambda *_: lost.set())
            underlay: Any = await channel.get_underlay_channel()
            underlay.on_consumer_cancel_callbacks.add(lambda _: lost.set())
            try:
                await self._attach(queue)
                self.is_attached = True
                await self._watch(channel, lost)
            finally:
                self.is_attached = False
                self._wake_ups.clear()  # the broker redelivers them when the channel closes

    async def _attach(self, queue: AbstractQueue) -> None:
        """Start consuming.

        If the queue does not respond, delete it for the next session to recreate: a crash can leave
        a quorum queue permanently without a leader.
        """
        try:
            await queue.consume(self._on_wake_up, timeout=BROKER_TIMEOUT_SECONDS)
        except TimeoutError:
            await self._delete_queue()
            raise
        log.info("consumer_attached", queue=self._name)

    async def _delete_queue(self) -> None:
        """Delete the queue unless it has consumers. The sweep republishes its messages."""
        async with connect(self._url) as connection:
            channel = await connection.channel()
            queue = await channel.declare_queue(
                self._name, passive=True, timeout=BROKER_TIMEOUT_SECONDS
            )
            if not queue.declaration_result.consumer_count:
                log.error("queue_without_answer_deleted", queue=self._name)
                await channel.queue_delete(self._name, timeout=_DELETION_SECONDS)

    async def _watch(self, channel: AbstractChannel, lost: asyncio.Event) -> None:
        """Raise `SessionLost` when the broker no longer has this consumer."""
        while True:
            await sleep_until(lost, _CHECK_SECONDS)
            if lost.is_set():
                raise SessionLost("the channel closed or the broker cancelled the consumer")
            queue = await channel.declare_queue(
                self._name, passive=True, timeout=BROKER_TIMEOUT_SECONDS
            )
            if not queue.declaration_result.consumer_count:
                raise SessionLost("the broker counts no consumer")

    async def _on_wake_up(self, wake_up: AbstractIncomingMessage) -> None:
        self._wake_ups.append(wake_up)
        self._arrived.set()
