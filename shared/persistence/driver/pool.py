"""A connection pool that serves waiters in FIFO order.

SQLAlchemy's pool lets a new caller take a returned connection ahead of the waiter that was woken
for it. Under load, some waiters then time out while others are served repeatedly.
"""

import asyncio
import time
from collections import deque
from typing import Any

from sqlalchemy.ext.asyncio import AsyncConnection, AsyncEngine
from sqlalchemy.pool import AsyncAdaptedQueuePool
from sqlalchemy.util import await_only
from sqlalchemy.util.queue import AsyncAdaptedQueue, Empty, Full


class FairQueue[T](AsyncAdaptedQueue[T]):
    """A queue that hands each new item directly to the longest waiter."""

    def __init__(self, maxsize: int = 0, use_lifo: bool = False) -> None:
        super().__init__(maxsize, use_lifo)
        self._items: deque[T] = deque()
        self._waiting: deque[asyncio.Future[T]] = deque()

    def empty(self) -> bool:
        return not self._items

    def full(self) -> bool:
        return 0 < self.maxsize <= len(self._items)

    def qsize(self) -> int:
        return len(self._items)

    def peek(self) -> T:
        """Return the item that `get` would return, without removing it. Raises `IndexError`."""
        return self._items[-1 if self.use_lifo else 0]

    def put(self, item: T, block: bool = True, timeout: float | None = None) -> None:
        self.put_nowait(item)

    def put_nowait(self, item: T) -> None:
        while self._waiting:
            waiter = self._waiting.popleft()
            if not waiter.done():
                waiter.set_result(item)
                return
        if self.full():
            raise Full
        self._items.append(item)

    def get(self, block: bool = True, timeout: float | None = None) -> T:
        if self._items:
            return self._items.pop() if self.use_lifo else self._items.popleft()
        if not block:
            raise Empty
        return await_only(self._wait(timeout))

    def get_nowait(self) -> T:
        return self.get(block=False)

    async def _wait(self, timeout: float | None) -> T:
        waiter: asyncio.Future[T] = asyncio.get_running_loop().create_future()
        self._waiting.append(waiter)
        try:
            async with asyncio.timeout(timeout):
                return await waiter
        except BaseException as error:
            if waiter.done() and not waiter.cancelled():  # it arrived too late: pass it on
                self.put_nowait(waiter.result())
            if isinstance(error, TimeoutError):
                raise Empty from None
            raise


class FairPool(AsyncAdaptedQueuePool):
    """A pool that hands out connections in the order they were requested."""

    _queue_class = FairQueue  # type: ignore[assignment]  # it is generic over its items
    _pool: FairQueue[Any]

    def has_one_ready(self) -> bool:
        """Check whether an idle connection is available and not due for recycling within 1 s."""
        if self._pool.empty():
            return False
        entry = self._pool.peek()
        is_old = 0 <= self._recycle < time.time() + 1 - entry.starttime
        return not (is_old or entry._is_hard_or_soft_invalidated())

    def has_room(self) -> bool:
        """Check whether a returned connection would be pooled rather than closed."""
        return not self._pool.full()


async def check_out(engine: AsyncEngine) -> AsyncConnection:
    """Connect like ``engine.connect()``, but skip the greenlet when no I/O is needed."""
    if _pool_of(engine).has_one_ready():
        return AsyncConnection(engine, engine.sync_engine.connect())
    return await engine.connect()


async def check_in(opened: AsyncConnection) -> None:
    """Close like ``opened.close()``, but skip the greenlet when no I/O is needed."""
    sync_connection = opened.sync_connection
    assert sync_connection is not None
    if sync_connection.get_transaction() is None and _pool_of(opened.engine).has_room():
        sync_connection.close()
    else:
        await opened.close()


def _pool_of(engine: AsyncEngine) -> FairPool:
    pool = engine.pool
    assert isinstance(pool, FairPool)
    return pool
