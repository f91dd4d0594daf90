"""A bounded buffer for pub/sub messages that can be read with a timeout."""

import asyncio
from collections import deque
from datetime import timedelta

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

    def __aiter__(self) -> "SubscriptionBuffer":
        return self

    async def __anext__(self) -> bytes:
        while not self._messages:
            self._waiter = asyncio.get_running_loop().create_future()
            await self._waiter
        return self._messages.popleft()

    def _wake(self) -> None:
        if self._waiter is not None and not self._waiter.done():
            self._waiter.set_result(None)
