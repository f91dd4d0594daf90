"""The task queue that needs nothing but PostgreSQL."""

import asyncio
import random
from collections.abc import Collection, Sequence
from datetime import timedelta

from shared.kernel.ids import TenantId
from shared.kernel.waiting import sleep_until
from shared.messaging.port import Claim, GiveUp, Queue
from shared.messaging.rows import Picked, QueueRows
from shared.messaging.waker import PostgresWaker

CONTENTION = timedelta(milliseconds=20)
"""Longest wait before another look at rows that somebody else is writing to."""


class PostgresTaskQueue:
    """Claims due rows in batches; sleeps until the next is due, a wake-up, or the next poll."""

    def __init__(self, rows: QueueRows, waker: PostgresWaker, *, poll: timedelta) -> None:
        self._rows = rows
        self._waker = waker
        self._poll = poll
        self._empty: dict[Queue, tuple[asyncio.Event, float]] = {}
        """Queues that their last claim emptied: what wakes us since then, and when to look anyway.
        To look again at once would double the claims of a worker that keeps up."""

    async def claim(
        self, queue: Queue, limit: int, *, wait: timedelta, attempts_below: int | None = None
    ) -> Sequence[Claim]:
        loop = asyncio.get_running_loop()
        end = loop.time() + wait.total_seconds()
        if queue in self._empty:
            woken, until = self._empty.pop(queue)
            await sleep_until(woken, min(until, end) - loop.time())
        else:
            woken = self._woken(queue)
        while True:
            woken.clear()
            picked = await self._look(queue, limit, attempts_below)
            left = end - loop.time()
            if picked.claims and picked.emptied:
                self._empty[queue] = (woken, loop.time() + self._pause(picked))
            if picked.claims or left <= 0:
                return picked.claims
            await sleep_until(woken, min(left, self._pause(picked)))

    def _woken(self, queue: Queue) -> asyncio.Event:
        """Set when another look may bring something."""
        return self._waker.subscribe(queue)

    async def _look(self, queue: Queue, limit: int, attempts_below: int | None) -> Picked:
        return await self._rows.claim_due(queue, limit, attempts_below)

    def _pause(self, picked: Picked) -> float:
        if picked.contended:
            return random.uniform(0, CONTENTION.total_seconds())
        return min(self._poll, picked.next_due or self._poll).total_seconds()

    async def claim_besides(
        self, queue: Queue, tenants: Collection[TenantId], *, attempts_below: int | None = None
    ) -> Sequence[Claim]:
        return (await self._rows.claim_due(queue, 1, attempts_below, tenants)).claims

    async def renew(self, claims: Sequence[Claim]) -> None:
        await self._rows.renew(claims)

    async def release(self, claim: Claim, *, delay: timedelta = timedelta(0)) -> None:
        await self._rows.release(claim, delay)

    async def retry(self, claim: Claim, *, delay: timedelta) -> None:
        await self._rows.retry(claim, delay)

    async def set_aside(self, claim: Claim, *, delay: timedelta) -> None:
        await self._rows.set_aside(claim, delay)

    async def dead_letter(
        self, claim: Claim, *, code: str, detail: str, give_up: GiveUp | None
    ) -> None:
        await self._rows.dead_letter(claim, code, detail, give_up)
