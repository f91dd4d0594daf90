"""The cache interface: expiring keys, and pub/sub with a bounded buffer.

The cache never holds the only copy of anything. While the server is down, reads miss, writes and
messages are dropped, and no method raises. The platform gets slower but stays correct.
"""

import asyncio
from collections import deque
from collections.abc import Mapping
from contextlib import AbstractAsyncContextManager
from datetime import timedelta
from typing import Protocol

_MAX_BUFFERED = 1000


class SubscriptionBuffer:
    """A FIFO buffer for one subscriber. A read that times out loses no message."""

    def __init__(self) -> None:
        self._messages: deque[bytes] = deque(maxlen=_MAX_BUFFERED)
        self._waiter: asyncio.Future[None] | None = None
        self.missed = False
        """True once the buffer has overflowed and dropped its oldest messages."""

    def put(self, message: bytes) -> None:
        if len(self._messages) == _MAX_BUFFERED:
            self.missed = True
        self._messages.append(message)
        self._wake()

    async def next(self, within: timedelta) -> bytes | None:
        """Return the next message, or ``None`` if none arrives in time."""
        if not self._messages:
            loop = asyncio.get_running_loop()
            timer = loop.call_later(within.total_seconds(), self._wake)
            self._waiter = loop.create_future()
            try:
                await self._waiter
            finally:
                timer.cancel()
        return self._messages.popleft() if self._messages else None

    def __aiter__(self) -> SubscriptionBuffer:
        return self

    async def __anext__(self) -> bytes:
        while not self._messages:
            self._waiter = asyncio.get_running_loop().create_future()
            await self._waiter
        return self._messages.popleft()

    def _wake(self) -> None:
        if self._waiter is not None and not self._waiter.done():
            self._waiter.set_result(None)


class Cache(Protocol):
    """Keys with a time to live, and topics that deliver to their current subscribers."""

    async def get(self, key: str) -> bytes | None: ...

    async def set(self, key: str, value: bytes, ttl: timedelta) -> None: ...

    async def delete(self, key: str) -> None: ...

    async def entries(self, prefix: str) -> Mapping[str, bytes]:
        """Return all entries whose key starts with ``prefix``.

        The server scans every key, so use this only for admin pages.
        """
        ...

    async def publish(self, topic: str, message: bytes, *, may_wait: bool = False) -> None:
        """Publish to the current subscribers, in call order, without waiting for the server.

        With ``may_wait`` the message is batched with the next urgent one, or sent after 50 ms.
        """
        ...

    def subscribe(self, *topics: str) -> AbstractAsyncContextManager[SubscriptionBuffer]:
        """Subscribe to topics. Messages that are already in flight may be delivered too.

        Messages can be lost while the connection is down.
        """
        ...

    async def healthy(self) -> bool:
        """Check whether the server is responding."""
        ...
