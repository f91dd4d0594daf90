"""A limit on concurrent calls to each model destination.

The limit is per process, and destinations are the same as for circuit breakers.
"""

import asyncio
from collections.abc import AsyncIterator
from contextlib import AbstractAsyncContextManager, asynccontextmanager, nullcontext
from dataclasses import dataclass
from datetime import timedelta

from prometheus_client import Gauge

from llm_worker.infrastructure.llm.errors import ModelNotCalled

_RETRY_DELAY = timedelta(seconds=1)
"""The retry delay when no slot became free."""


class ModelAtCapacity(ModelNotCalled):
    code = "model_at_capacity"
    message = "This model has reached its limit of concurrent calls."


@dataclass(slots=True)
class _Slots:
    free: asyncio.Semaphore
    users: int = 0
    """Callers that hold a slot or wait for one."""


class ConcurrencyLimiter:
    """A FIFO semaphore with ``limit`` slots for each destination. Not thread-safe.

    A destination's entry is removed when it is idle, so rotated keys do not accumulate.
    """

    def __init__(self, limit: int = 64) -> None:
        self.limit = limit
        """A change applies to a destination once it has been idle."""
        self._slots: dict[str, _Slots] = {}

    def slot(
        self, name: str, *, within: timedelta, waiting: Gauge | None = None
    ) -> AbstractAsyncContextManager[None]:
        """Hold one of the destination's slots while the block runs.

        ``waiting`` counts the callers that wait for a slot. Cancellation while waiting is safe.

        Raises:
            ModelAtCapacity: no slot became free ``within`` that time.
        """
        return _Slot(self, name, within, waiting)

    def _join(self, name: str) -> asyncio.Semaphore:
        slots = self._slots.get(name)
        if slots is None:
            slots = self._slots[name] = _Slots(asyncio.Semaphore(self.limit))
        slots.users += 1
        return slots.free

    def _leave(self, name: str) -> None:
        slots = self._slots[name]
        slots.users -= 1
        if not slots.users:
            del self._slots[name]


class SpareCapacity(ConcurrencyLimiter):
    """Admits a call only while less than half of ``live``'s slots are used, and takes none."""

    def __init__(self, live: ConcurrencyLimiter) -> None:
        super().__init__(live.limit)
        self._slots = live._slots

    @asynccontextmanager
    async def slot(
        self, name: str, *, within: timedelta, waiting: Gauge | None = None
    ) -> AsyncIterator[None]:
        while name in self._slots and self._slots[name].users * 2 >= self.limit:
            if (within := within - _RETRY_DELAY) < timedelta(0):
                raise ModelAtCapacity(retry_after=_RETRY_DELAY, circuit=name)
            await asyncio.sleep(_RETRY_DELAY.total_seconds())
        yield


class BulkCapacity(ConcurrencyLimiter):
    """Lets calls that come in bulk take at most half of ``live``'s slots."""

    def __init__(self, live: ConcurrencyLimiter) -> None:
        super().__init__(max(1, live.limit // 2))
        self._live = live

    @asynccontextmanager
    async def slot(
        self, name: str, *, within: timedelta, waiting: Gauge | None = None
    ) -> AsyncIterator[None]:
        # In a long line, a call that waited for all of its time would start too late to finish.
        wait = within / 3
        async with (
            super().slot(name, within=wait, waiting=waiting),
            self._live.slot(name, within=wait, waiting=waiting),
        ):
            yield


@dataclass(slots=True)
class _Slot:
    limiter: ConcurrencyLimiter
    name: str
    within: timedelta
    waiting: Gauge | None

    async def __aenter__(self) -> None:
        free = self.limiter._join(self.name)
        if not free.locked():
            await free.acquire()  # does not wait
            return
        try:
            with nullcontext() if self.waiting is None else self.waiting.track_inprogress():
                await _wait_for_slot(free, self.name, self.within)
        except BaseException:
            self.limiter._leave(self.name)
            raise

    async def __aexit__(self, *_: object) -> None:
        self.limiter._slots[self.name].free.release()
        self.limiter._leave(self.name)


async def _wait_for_slot(free: asyncio.Semaphore, name: str, within: timedelta) -> None:
    try:
        async with asyncio.timeout(within.total_seconds()):
            await free.acquire()
    except TimeoutError as error:
        raise ModelAtCapacity(retry_after=_RETRY_DELAY, circuit=name) from error
