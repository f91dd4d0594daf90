"""Doing together what many ask for at once.

While one piece of work is under way, further wishes gather; the next takes them all. There is no
timer, so a lone wish waits for nobody, and a burst costs two transactions instead of one each.
"""

import asyncio
from collections import deque
from collections.abc import Awaitable, Callable, Hashable, Sequence
from typing import Generic, TypeVar

G = TypeVar("G", bound=Hashable)
W = TypeVar("W")
R = TypeVar("R")

_MOST = 20
"""A larger burst goes in pieces: what follows, often in another process, begins with the first.
Larger pieces take less CPU, smaller ones add less delay; docs/performance.md has the figures."""

Together = Callable[[G, Sequence[W]], Awaitable[Sequence[R | Exception]]]
"""Does the wishes of one group; each one's result, or its error, in their order. What it raises is
everybody's error."""


class Gathered(Generic[G, W, R]):
    """``await gathered.one(tenant_id, wish)`` is one wish's own result.

    Of each group at most one piece of work runs at a time, with at most ``most`` wishes, and every
    wish is part of a piece that began after it. Who stops waiting does not stop the others' work.
    """

    def __init__(self, together: "Together[G, W, R]", *, most: int = _MOST) -> None:
        self._together = together
        self._most = most
        self._wishes: dict[G, deque[tuple[W, asyncio.Future[R]]]] = {}
        self._working: set[asyncio.Task[None]] = set()

    async def one(self, group: G, wish: W) -> R:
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

    async def _work(self, group: G) -> None:
        """Until nobody of the group wishes anything any more."""
        waiting = self._wishes[group]
        while waiting:
            now = [waiting.popleft() for _ in range(min(len(waiting), self._most))]
            try:
                results = await self._together(group, [wish for wish, _ in now])
            except Exception as error:  # noqa: BLE001 - whoever waits is told
                results = [error] * len(now)
            for (_, done), result in zip(now, results, strict=True):
                _settle(done, result)
        del self._wishes[group]


def _settle(done: "asyncio.Future[R]", result: R | Exception) -> None:
    if done.done():  # whoever waited has gone
        return
    if isinstance(result, Exception):
        done.set_exception(result)
    else:
        done.set_result(result)
