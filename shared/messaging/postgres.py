"""Task queue on PostgreSQL alone."""

import asyncio
import random
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import timedelta

from shared.kernel.ids import TenantId
from shared.kernel.tasks import Claim, Queue
from shared.kernel.waiting import sleep_until
from shared.messaging.port import BackgroundQueue, GiveUp
from shared.messaging.rows import ClaimResult, QueueRows
from shared.messaging.waker import PostgresWaker

MAX_CONTENTION_WAIT = timedelta(milliseconds=20)
"""Maximum wait before retrying rows that another transaction has locked."""


@dataclass(frozen=True, slots=True)
class _PostgresBackgroundQueue:
    rows: QueueRows
    queue: Queue
    woken: asyncio.Event

    async def claim(
        self,
        kinds: Collection[str],
        *,
        besides: Collection[tuple[TenantId, str]],
        attempts_below: int | None = None,
    ) -> Sequence[Claim]:
        picked = await self.rows.claim_background(self.queue, kinds, besides, attempts_below)
        if picked.contended:
            self.woken.set()
        return picked.claims


class PostgresTaskQueue:
    """Task queue that claims in batches and sleeps until a due time, a wake-up or the next poll."""

    def __init__(self, rows: QueueRows, waker: PostgresWaker, *, poll: timedelta) -> None:
        self._rows = rows
        self._waker = waker
        self._poll = poll
        self._drained: dict[Queue, tuple[asyncio.Event, float]] = {}
        """Queues drained by their last claim: the wake-up event, and the time of the next poll.

        Querying again at once would double the queries of a worker that keeps up.
        """

    async def claim(
        self, queue: Queue, limit: int, *, wait: timedelta, attempts_below: int | None = None
    ) -> Sequence[Claim]:
        loop = asyncio.get_running_loop()
        deadline = loop.time() + wait.total_seconds()
        if queue in self._drained:
            woken, until = self._drained.pop(queue)
            await sleep_until(woken, min(until, deadline) - loop.time())
        else:
            woken = self._wake_up_event(queue)
        while True:
            woken.clear()
            picked = await self._try_claim(queue, limit, attempts_below)
            remaining = deadline - loop.time()
            if picked.claims and picked.emptied:
                self._drained[queue] = (woken, loop.time() + self._sleep_seconds(picked))
            if picked.claims or remaining <= 0:
                return picked.claims
            await sleep_until(woken, min(remaining, self._sleep_seconds(picked)))
            if loop.time() >= deadline and not woken.is_set():
                return ()  # the next call begins with a query

    def _wake_up_event(self, queue: Queue) -> asyncio.Event:
        """Return the event that is set when new tasks may be due."""
        return self._waker.subscribe(queue)

    async def _try_claim(self, queue: Queue, limit: int, attempts_below: int | None) -> ClaimResult:
        return await self._rows.claim_due(queue, limit, attempts_below)

    def _sleep_seconds(self, picked: ClaimResult) -> float:
        if picked.contended:
            return random.uniform(0, MAX_CONTENTION_WAIT.total_seconds())
        return min(self._poll, picked.next_due or self._poll).total_seconds()

    async def claim_excluding(
        self, queue: Queue, tenants: Collection[TenantId], *, attempts_below: int | None = None
    ) -> Sequence[Claim]:
        return (await self._rows.claim_due(queue, 1, attempts_below, tenants)).claims

    def split_off(self, queue: Queue, kinds: Collection[str]) -> BackgroundQueue:
        self._rows.background_kinds[queue] = list(kinds)
        return _PostgresBackgroundQueue(self._rows, queue, self._waker.subscribe(queue))

    async def beat(self, queue: Queue) -> None:
        await self._rows.beat(queue)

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
