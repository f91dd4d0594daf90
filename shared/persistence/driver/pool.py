"""The connection pool: whoever has waited longest is next.

SQLAlchemy's own lets anybody who asks just then take a connection that came back, past those who
were woken for it; they queue up again at the end. Where more ask than there are connections, some
wait until they give up while others are served again and again.
"""

import asyncio
import time
from collections import deque
from typing import Any, TypeVar

from sqlalchemy.ext.asyncio import AsyncConnection, AsyncEngine
from sqlalchemy.pool import AsyncAdaptedQueuePool
from sqlalchemy.util import await_only
from sqlalchemy.util.queue import AsyncAdaptedQueue, Empty, Full

T = TypeVar("T")


class FairQueue(AsyncAdaptedQueue[T]):
    """Hands what is put in to the one who has waited longest, before anybody else can see it."""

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
        """What `get` would give. Raises `IndexError`."""
        return self._items[-1 if self.use_lifo else 0]

    def put(self, item: T, block: bool = True, timeout: float | None = None) -> None:
        self.put_nowait(item)

    def put_nowait(self, item: T) -> None:
        while self._waiting:
            next_one = self._waiting.popleft()
            if not next_one.done():
                next_one.set_result(item)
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
        mine: asyncio.Future[T] = asyncio.get_running_loop().create_future()
        self._waiting.append(mine)
        try:
            async with asyncio.timeout(timeout):
                return await mine
        except BaseException as error:
            if mine.done() and not mine.cancelled():  # both at once: somebody else shall have it
                self.put_nowait(mine.result())
            if isinstance(error, TimeoutError):
                raise Empty from None
            raise


class FairPool(AsyncAdaptedQueuePool):
    """Connections in the order in which they were asked for."""

    _queue_class = FairQueue  # type: ignore[assignment]  # it is generic over its items
    _pool: FairQueue[Any]

    def has_one_ready(self) -> bool:
        """Whether the next connection is there, and need not be opened anew within a second."""
        if self._pool.empty():
            return False
        entry = self._pool.peek()
        is_old = 0 <= self._recycle < time.time() + 1 - entry.starttime
        return not (is_old or entry._is_hard_or_soft_invalidated())

    def has_room(self) -> bool:
        """Whether a connection that comes back now is kept, and not closed."""
        return not self._pool.full()


async def check_out(engine: AsyncEngine) -> AsyncConnection:
    """``engine.connect()``, without its greenlet where nothing is waited for: those of this and of
    `check_in` were a twentieth of a message's way through the queue."""
    if _pool_of(engine).has_one_ready():
        return AsyncConnection(engine, engine.sync_engine.connect())
    return await engine.connect()


async def check_in(opened: AsyncConnection) -> None:
    """``opened.close()``, likewise."""
    plain = opened.sync_connection
    assert plain is not None
    if plain.get_transaction() is None and _pool_of(opened.engine).has_room():
        plain.close()
    else:
        await opened.close()


def _pool_of(engine: AsyncEngine) -> FairPool:
    pool = engine.pool
    assert isinstance(pool, FairPool)
    return pool
