"""No more calls at once to one destination than it takes: who comes later waits for a place.

Counted in this process only, as its circuit breakers are, and for the same destinations.
"""

import asyncio
from contextlib import AbstractAsyncContextManager, nullcontext
from dataclasses import dataclass
from datetime import timedelta

from prometheus_client import Gauge

from llm_worker.infrastructure.llm.errors import ModelNotCalled

_PATIENCE = timedelta(seconds=1)
"""When to ask again where no place was free."""


class ModelAtCapacity(ModelNotCalled):
    """As many calls to this model as are allowed were under way all the time."""

    code = "model_at_capacity"
    message = "As many calls to this model as are allowed were under way all the time."


@dataclass(slots=True)
class _Places:
    free: asyncio.Semaphore
    users: int = 0
    """Those who have a place and those who wait for one."""


class ConcurrencyLimiter:
    """The places of one process, ``limit`` for each destination; who asked first gets the next.

    A destination is known only while somebody calls it or waits, so keys that tenants replaced do
    not pile up. Not for use from several threads.
    """

    def __init__(self, limit: int = 64) -> None:
        self.limit = limit
        """For destinations that nobody calls at the moment."""
        self._places: dict[str, _Places] = {}

    def place(
        self, name: str, *, within: timedelta, waiting: Gauge | None = None
    ) -> AbstractAsyncContextManager[None]:
        """Hold one of the destination's places while the block runs; ``waiting`` counts those who
        wait for one. Who is cancelled while waiting leaves nothing behind.

        Raises:
            ModelAtCapacity: none became free ``within`` that time.
        """
        return _Place(self, name, within, waiting)

    def _join(self, name: str) -> asyncio.Semaphore:
        places = self._places.get(name)
        if places is None:
            places = self._places[name] = _Places(asyncio.Semaphore(self.limit))
        places.users += 1
        return places.free

    def _leave(self, name: str) -> None:
        places = self._places[name]
        places.users -= 1
        if not places.users:
            del self._places[name]


@dataclass(slots=True)
class _Place:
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
                await _freed(free, self.name, self.within)
        except BaseException:
            self.limiter._leave(self.name)
            raise

    async def __aexit__(self, *_: object) -> None:
        self.limiter._places[self.name].free.release()
        self.limiter._leave(self.name)


async def _freed(free: asyncio.Semaphore, name: str, within: timedelta) -> None:
    try:
        async with asyncio.timeout(within.total_seconds()):
            await free.acquire()
    except TimeoutError as error:
        raise ModelAtCapacity(retry_after=_PATIENCE, circuit=name) from error
