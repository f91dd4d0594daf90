"""Doing together what many ask for at once.

While one piece of work is under way, further wishes gather; the next takes them all. There is no
timer, so a lone wish waits for nobody, and a burst costs two transactions instead of one each.
"""

import asyncio
import math
import time
from collections import deque
from collections.abc import Awaitable, Callable, Hashable, Sequence
from typing import Generic, TypeVar

G = TypeVar("G", bound=Hashable)
W = TypeVar("W")
R = TypeVar("R")

_SMALL = 10
MAX_BATCH_SIZE = 100
_PIECE_SECONDS = 0.05
"""A burst goes in pieces, so that what follows, often in another process, begins with the first.
Small ones add less delay, large ones take less CPU: so a piece is what comes in this time on
average, and grows with the load. docs/performance.md has the figures."""

BatchHandler = Callable[[G, Sequence[W]], Awaitable[Sequence[R | Exception]]]
"""Does the wishes of one group; each one's result, or its error, in their order. What it raises is
everybody's error."""


class Batcher(Generic[G, W, R]):
    """``await gathered.submit(tenant_id, wish)`` is one wish's own result.

    Of each group at most one piece of work runs at a time, and every wish is part of a piece that
    began after it. Who stops waiting does not stop the others' work. ``small`` wishes fit into any
    piece, and under load up to a hundred.
    """

    def __init__(
        self,
        together: "BatchHandler[G, W, R]",
        *,
        small: int = _SMALL,
        monotonic: Callable[[], float] = time.monotonic,
    ) -> None:
        self._together = together
        self._small = small
        self._monotonic = monotonic
        self._rate, self._rate_at = 0.0, monotonic()
        """Wishes a second; what is a second old counts for a third."""
        self._wishes: dict[G, deque[tuple[W, asyncio.Future[R]]]] = {}
        self._working: set[asyncio.Task[None]] = set()

    async def submit(self, group: G, wish: W) -> R:
        """Raises whatever the work raised for this wish."""
        done: asyncio.Future[R] = asyncio.get_running_loop().create_future()
        if group in self._wishes:
            self._wishes[group].append((wish, done))
            return await done
        self._wishes[group] = deque([(wish, done)])
        task = asyncio.create_task(self._work(group))
        self._working.add(task)
        task.add_done_callback(self._working.discard)
        return await done

    def is_busy(self, group: G) -> bool:
        """Whether a wish of the group waits or is being done."""
        return group in self._wishes

    async def _work(self, group: G) -> None:
        """Until nobody of the group wishes anything any more."""
        waiting = self._wishes[group]
        while waiting:
            now = [waiting.popleft() for _ in range(self._piece_of(len(waiting)))]
            try:
                results = await self._together(group, [wish for wish, _ in now])
            except Exception as error:  # noqa: BLE001 - whoever waits is told
                results = [error] * len(now)
            for (_, done), result in zip(now, results, strict=True):
                _settle(done, result)
        del self._wishes[group]

    def _piece_of(self, waiting: int) -> int:
        """How many of them go now."""
        before, self._rate_at = self._rate_at, self._monotonic()
        self._rate *= math.exp(before - self._rate_at)
        piece = min(waiting, max(self._small, int(self._rate * _PIECE_SECONDS)), MAX_BATCH_SIZE)
        self._rate += piece
        return piece


def _settle(done: "asyncio.Future[R]", result: R | Exception) -> None:
    if done.done():  # whoever waited has gone
        return
    if isinstance(result, Exception):
        done.set_exception(result)
    else:
        done.set_result(result)
