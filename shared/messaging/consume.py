"""The consume loop of every worker: claim tasks, run handlers, retry or dead-letter failures."""

import asyncio
import random
import time
import traceback
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta
from functools import cache
from uuid import UUID

import structlog
from prometheus_client import Counter, Gauge, Histogram

from shared.config.settings import QueueSettings
from shared.kernel.errors import DomainError, TooMany, Unavailable
from shared.kernel.tasks import Claim, ClaimLost, Queue
from shared.kernel.waiting import sleep_until
from shared.messaging.background import BackgroundSlots
from shared.messaging.backoff import delay_after_error, delay_while_unavailable
from shared.messaging.cancellation import cancel_and_wait
from shared.messaging.heartbeats import BEAT_INTERVAL
from shared.messaging.port import ATTEMPTS_SPENT, BackgroundQueue, Postpone, Route, TaskQueue
from shared.messaging.task_spans import task_span
from shared.persistence.contention import retry_on_contention

MAX_ATTEMPTS = 3
"""Attempts that may end in an unexpected error or an expired lease."""

_BATCH_WAIT_SECONDS = 0.005
_MAX_BATCH_WAITS = 6
"""How often a full worker waits for a quarter of its slots to free up before it claims again."""

_SLOTS_PER_OVERFLOW_SLOT = 4
"""One overflow slot per this many of ``worker_concurrency``, and at least one.

They are for tenants with no running task while other tenants' slow tasks fill the worker.
"""

_BACKGROUND_REST_SECONDS = 0.1
"""The wait after a background claim that found nothing. Every task of the queue wakes its loop."""

_last_attempts: set[UUID] = set()
"""Tasks on their last attempt in this process, at most one at a time.

Otherwise a task that crashes the process would take the tasks beside it to the dead letters too.
"""

TASKS = Counter("queue_tasks", "Claims by how they ended", ["queue", "kind", "outcome"])
SECONDS = Histogram("queue_task_seconds", "Time from claim to outcome", ["queue", "kind"])
LAG = Gauge("queue_lag_seconds", "How long the last claimed rows had been due", ["queue"])

log = structlog.get_logger()


async def consume(
    queue: TaskQueue,
    names: Sequence[Queue],
    routes: Mapping[str, Route],
    *,
    stop: asyncio.Event,
    settings: QueueSettings,
    rng: random.Random | None = None,
) -> None:
    """Process tasks until ``stop`` is set, then finish or release the running ones.

    At most ``worker_concurrency`` tasks per queue run at once. While none of them ends, one more
    starts every ``queue_poll_seconds``, up to a quarter more, each for a tenant with no running
    task. So no tenant waits for another's slow tasks. Background tasks have their own
    `BackgroundSlots`.

    Returns within ``worker_drain_seconds`` of the stop, with no row left leased.
    """
    async with asyncio.TaskGroup() as group:
        for name in names:
            worker = _Worker(queue, name, routes, stop, settings, rng or random.Random())
            group.create_task(worker.run(), name=f"consume {name.value}")


@dataclass(eq=False)
class _Worker:
    """Consumer of one queue: runs handlers, renews their leases and records the outcomes."""

    queue: TaskQueue
    name: Queue
    routes: Mapping[str, Route]
    stop: asyncio.Event
    settings: QueueSettings
    rng: random.Random

    def __post_init__(self) -> None:
        self._running: dict[asyncio.Task[None], Claim] = {}
        self._slots = BackgroundSlots(self.routes)
        self._background = (
            self.queue.split_off(self.name, self._slots.kinds) if self._slots.kinds else None
        )
        self._freed = asyncio.Event()
        self._poll = min(self.settings.queue_poll_seconds, BEAT_INTERVAL)
        self._is_working = asyncio.Event()
        """Set by each pass of the loop that could claim, or that found all slots busy."""

    @property
    def _used_slots(self) -> int:
        return len(self._running) - len(self._slots)

    async def run(self) -> None:
        stopped = asyncio.create_task(self.stop.wait())
        stopped.add_done_callback(lambda _: self._freed.set())
        renewing = asyncio.create_task(self._renew_leases())
        beating = asyncio.create_task(self._beat(), name=f"heartbeat-{self.name.value}")
        try:
            async with asyncio.TaskGroup() as loops:
                if background := self._background:
                    stopped.add_done_callback(lambda _: background.woken.set())
                    loops.create_task(self._run_background(background, stopped))
                await self._run_foreground(stopped)
        finally:
            await self._drain()
            await cancel_and_wait((stopped, renewing, beating))

    async def _run_foreground(self, stopped: asyncio.Task[bool]) -> None:
        while not stopped.done():
            free = self.settings.worker_concurrency - self._used_slots
            if free <= 0 and await self._wait_for_slot(stopped):
                continue
            await self._begin(self._claim(free), stopped)

    async def _run_background(self, queue: BackgroundQueue, stopped: asyncio.Task[bool]) -> None:
        """Claim one task at a time, because each changes which others have a slot."""
        poll = self._poll.total_seconds()
        while not stopped.done():
            queue.woken.clear()
            if kinds := self._slots.open_kinds():
                full = self._slots.full_tenants()
                claiming = queue.claim(kinds, besides=full, attempts_below=_attempt_limit())
                if await self._begin(claiming, stopped):
                    continue
                await asyncio.wait({stopped}, timeout=min(poll, _BACKGROUND_REST_SECONDS))
            await sleep_until(queue.woken, poll)

    async def _begin(
        self, claiming: Awaitable[Sequence[Claim]], stopped: asyncio.Task[bool]
    ) -> bool:
        """Claim tasks and start them. Return whether there were any.

        Never cancel this: a committed claim would be stuck until its lease ends.
        """
        try:
            claims = await claiming
        except Exception as error:  # the worker must survive any queue failure
            log.exception("queue_unreachable", queue=self.name.value, error=type(error).__name__)
            pause = self.rng.uniform(0.5, 1.5) * self._poll.total_seconds()
            await asyncio.wait({stopped}, timeout=pause)
            return False
        if stopped.done():
            await self._release_all(claims)
        else:
            self._start(await self._limit_last_attempts(claims))
        return bool(claims)

    async def _wait_for_slot(self, stopped: asyncio.Task[bool]) -> bool:
        """Wait one poll for a task to end. Return false if an overflow slot should be used."""
        slots = self.settings.worker_concurrency
        is_full = self._used_slots >= slots + max(1, slots // _SLOTS_PER_OVERFLOW_SLOT)
        if is_full:
            self._is_working.set()
        self._freed.clear()
        await sleep_until(self._freed, self._poll.total_seconds())
        if ended := self._freed.is_set():
            # claiming ten rows costs about as much as claiming one, so wait briefly for more slots
            for _ in range(_MAX_BATCH_WAITS):
                await asyncio.wait({stopped}, timeout=_BATCH_WAIT_SECONDS)
                if self._used_slots <= slots * 0.75:
                    break
        return ended or is_full

    async def _claim(self, free: int) -> Sequence[Claim]:
        below = _attempt_limit()
        if free > 0:
            claims = await self.queue.claim(self.name, free, wait=self._poll, attempts_below=below)
        else:
            busy_tenants = {
                claim.tenant_id
                for claim in self._running.values()
                if claim.kind not in self._slots.kinds
            }
            claims = await self.queue.claim_excluding(self.name, busy_tenants, attempts_below=below)
        self._is_working.set()
        waited = max((claim.waited for claim in claims), default=timedelta(0))
        LAG.labels(self.name.value).set(waited.total_seconds())
        return claims

    def _start(self, claims: Sequence[Claim]) -> None:
        for claim in claims:
            task = asyncio.create_task(self._work(claim), name=f"{claim.kind} {claim.id}")
            self._running[task] = claim
            if claim.kind in self._slots.kinds:
                self._slots.take(claim)
            task.add_done_callback(self._ended)
            if _is_last_attempt(claim):
                _last_attempts.add(claim.id)

    async def _limit_last_attempts(self, claims: Sequence[Claim]) -> Sequence[Claim]:
        """Return last attempts to the queue so that at most one runs in this process."""
        last_tries = [claim for claim in claims if _is_last_attempt(claim)]
        extra = last_tries if _last_attempts else last_tries[1:]
        if not extra:
            return claims
        delay = timedelta(seconds=self.rng.uniform(0.5, 1.5))
        releases = [self.queue.set_aside(claim, delay=delay) for claim in extra]
        await asyncio.gather(*releases, return_exceptions=True)  # on failure the leases expire
        return [claim for claim in claims if claim not in extra]

    def _ended(self, task: asyncio.Task[None]) -> None:
        claim = self._running.pop(task)
        if self._background and claim.kind in self._slots.kinds:
            self._slots.free(claim)
            self._background.woken.set()
        else:
            self._freed.set()
        _last_attempts.discard(claim.id)
        if not task.cancelled() and (error := task.exception()) is not None:
            # the lease expires and the task is retried
            log.error("task_not_settled", error=type(error).__name__, **_log_fields(claim))

    async def _renew_leases(self) -> None:
        interval = self.settings.queue_lease_seconds.total_seconds() / 3
        while True:
            await asyncio.sleep(interval)
            try:
                await self.queue.renew(list(self._running.values()))
            except Exception as error:  # the lease lasts for two more tries
                log.exception("leases_not_renewed", error=type(error).__name__)

    async def _beat(self) -> None:
        """Record a heartbeat at every interval, but only after a new pass of the claim loop."""
        while await self._is_working.wait():
            try:
                await self.queue.beat(self.name)
            except Exception as error:  # noqa: BLE001 - the gateway reports missing heartbeats
                log.warning("heartbeat_not_recorded", error=type(error).__name__)
            await asyncio.sleep(BEAT_INTERVAL.total_seconds())
            self._is_working.clear()

    async def _drain(self) -> None:
        """Wait for running handlers, then cancel and release the rest within the drain time."""
        drain_seconds = (
            self.settings.worker_drain_seconds.total_seconds() if self.stop.is_set() else 0
        )
        if self._running:
            await asyncio.wait(self._running, timeout=drain_seconds * 0.8)
        unfinished = dict(self._running)
        if unfinished:
            await cancel_and_wait(unfinished, within=max(1, drain_seconds * 0.1))
            await self._release_all(list(unfinished.values()))
            log.warning("tasks_given_back", queue=self.name.value, count=len(unfinished))

    async def _release_all(self, claims: Sequence[Claim]) -> None:
        releases = [self.queue.release(claim) for claim in claims]
        await asyncio.gather(*releases, return_exceptions=True)  # on failure the leases expire

    async def _work(self, claim: Claim) -> None:
        started = time.monotonic()
        outcome = await self._outcome(claim)
        kind = claim.kind if claim.kind in self.routes else "unknown"
        tasks, seconds = _meters(claim.queue, kind, outcome)
        tasks.inc()
        seconds.observe(time.monotonic() - started)

    async def _outcome(self, claim: Claim) -> str:
        route = self.routes.get(claim.kind)
        if route is None:
            return await self._give_up(claim, None, "unknown_kind")
        if claim.v not in route.versions:
            return await self._give_up(claim, None, "unknown_version")
        if claim.attempts >= MAX_ATTEMPTS:
            return await self._give_up(claim, route, ATTEMPTS_SPENT)
        return await self._handle(claim, route)

    async def _handle(self, claim: Claim, route: Route) -> str:
        try:
            async with asyncio.timeout(route.deadline.total_seconds()):
                with task_span(claim):
                    await retry_on_contention(lambda: route.handle(claim), self.rng)
        except Exception as error:  # noqa: BLE001 - the error's kind decides what follows
            return await self._handle_error(claim, route, error)
        return "done"

    async def _handle_error(self, claim: Claim, route: Route, error: Exception) -> str:
        match error:
            case ClaimLost():
                log.info("task_lost", **_log_fields(claim))
                return "lost"
            case Postpone():
                return await self._release(claim, error.delay, "postponed")
            case Unavailable() | TooMany():
                log.warning("task_deferred", code=error.code, **_log_fields(claim))
                delay = delay_while_unavailable(claim.age, error.retry_after, self.rng)
                return await self._release(claim, delay, "deferred")
            case DomainError():
                return await self._give_up(claim, route, error.code, error.detail)
            case _:
                return await self._handle_unexpected(claim, route, error)

    async def _handle_unexpected(self, claim: Claim, route: Route, error: Exception) -> str:
        name = type(error).__name__
        log.error("task_failed", error=name, where=_stack_frames(error), **_log_fields(claim))
        if claim.attempts + 1 >= MAX_ATTEMPTS:
            return await self._give_up(claim, route, "unexpected_error", name)
        return await self._retry(claim)

    async def _release(self, claim: Claim, delay: timedelta, outcome: str) -> str:
        await self._settle(lambda: self.queue.release(claim, delay=delay))
        return outcome

    async def _retry(self, claim: Claim) -> str:
        delay = delay_after_error(claim.attempts, self.rng)
        await self._settle(lambda: self.queue.retry(claim, delay=delay))
        return "retried"

    async def _give_up(self, claim: Claim, route: Route | None, code: str, detail: str = "") -> str:
        give_up = route.give_up if route else None
        try:
            await self._settle(
                lambda: self.queue.dead_letter(claim, code=code, detail=detail, give_up=give_up)
            )
        except ClaimLost:
            return "lost"
        except Postpone as postponed:
            return await self._release(claim, postponed.delay, "postponed")
        except Exception as error:  # noqa: BLE001 - the row stays, and is given up another time
            name = type(error).__name__
            log.error(
                "give_up_failed", error=name, where=_stack_frames(error), **_log_fields(claim)
            )
            return await self._retry(claim)
        log.error("task_dead_lettered", code=code, **_log_fields(claim))
        return "dead_lettered"

    async def _settle(self, end: Callable[[], Awaitable[None]]) -> None:
        """Record the outcome, retrying for one lease period so an outage costs no attempt."""
        loop = asyncio.get_running_loop()
        deadline = loop.time() + self.settings.queue_lease_seconds.total_seconds()
        while True:
            try:
                return await end()
            except Unavailable:
                if loop.time() >= deadline:
                    raise
            await asyncio.sleep(self.rng.uniform(0.5, 1.5))


@cache  # the label lookup costs more than the increment
def _meters(queue: Queue, kind: str, outcome: str) -> tuple[Counter, Histogram]:
    return TASKS.labels(queue.value, kind, outcome), SECONDS.labels(queue.value, kind)


def _attempt_limit() -> int | None:
    return MAX_ATTEMPTS - 1 if _last_attempts else None


def _is_last_attempt(claim: Claim) -> bool:
    return claim.attempts == MAX_ATTEMPTS - 1


def _log_fields(claim: Claim) -> dict[str, str | int]:
    return {
        "queue": claim.queue.value,
        "kind": claim.kind,
        "task_id": str(claim.id),
        "tenant_id": str(claim.tenant_id),
        "attempts": claim.attempts,
    }


def _stack_frames(error: BaseException) -> list[str]:
    """Return the last stack frames, without the error message, which may quote a customer."""
    frames = traceback.extract_tb(error.__traceback__)[-5:]
    return [f"{frame.filename}:{frame.lineno} {frame.name}" for frame in frames]
