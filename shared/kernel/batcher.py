"""Batch concurrent requests by key.

Requests that arrive while a batch runs form the next batch. There is no timer, so a single request
runs at once.
"""

import asyncio
import math
import time
from collections import deque
from collections.abc import Awaitable, Callable, Hashable, Sequence

_DEFAULT_BATCH_SIZE = 10
MAX_BATCH_SIZE = 100
_BATCH_SECONDS = 0.05
"""A batch holds the items that arrive in this time on average, so it grows with the load.

Small batches let the next stage, often in another process, start sooner. Large ones use less CPU.
"""

type BatchHandler[G, W, R] = Callable[[G, Sequence[W]], Awaitable[Sequence[R | Exception]]]
"""Processes one group's batch and returns a result or an error per item, in order.

An exception that it raises fails the whole batch.
"""


class Batcher[G: Hashable, W, R]:
    """Collects concurrent `submit` calls into batches and returns each caller's own result.

    At most one batch per group runs at a time, and an item always joins a batch that starts after
    it was submitted. Cancelling one caller does not affect the others. The size limit of a batch is
    ``small``, and rises to `MAX_BATCH_SIZE` under load.
    """

    def __init__(
        self,
        together: BatchHandler[G, W, R],
        *,
        small: int = _DEFAULT_BATCH_SIZE,
        monotonic: Callable[[], float] = time.monotonic,
    ) -> None:
        self._handler = together
        self._small = small
        self._monotonic = monotonic
        self._rate_at = monotonic()
        self._rate = 0.0
        """Items per second, as an exponential moving average with a time constant of one second."""
        self._pending: dict[G, deque[tuple[W, asyncio.Future[R]]]] = {}
        self._tasks: set[asyncio.Task[None]] = set()

    async def submit(self, group: G, wish: W) -> R:
        """Add an item to its group's next batch and return its result, or raise its error."""
        future: asyncio.Future[R] = asyncio.get_running_loop().create_future()
        if group in self._pending:
            self._pending[group].append((wish, future))
            return await future
        self._pending[group] = deque([(wish, future)])
        task = asyncio.create_task(self._run_batches(group))
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return await future

    def is_busy(self, group: G) -> bool:
        """Check whether the group has a pending or running batch."""
        return group in self._pending

    async def _run_batches(self, group: G) -> None:
        """Run batches until the group has no pending items."""
        waiting = self._pending[group]
        while waiting:
            batch = [waiting.popleft() for _ in range(self._next_batch_size(len(waiting)))]
            try:
                results = await self._handler(group, [item for item, _ in batch])
            except Exception as error:  # noqa: BLE001  # passed to the callers
                results = [error] * len(batch)
            for (_, future), result in zip(batch, results, strict=True):
                _resolve(future, result)
        del self._pending[group]

    def _next_batch_size(self, waiting: int) -> int:
        """Return the size of the next batch and update the arrival rate."""
        before = self._rate_at
        self._rate_at = self._monotonic()
        self._rate *= math.exp(before - self._rate_at)
        size = min(waiting, max(self._small, int(self._rate * _BATCH_SECONDS)), MAX_BATCH_SIZE)
        self._rate += size
        return size


def _resolve[R](future: asyncio.Future[R], result: R | Exception) -> None:
    if future.done():  # the caller was cancelled
        return
    if isinstance(result, Exception):
        future.set_exception(result)
    else:
        future.set_result(result)
