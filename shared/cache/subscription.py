"""What a cache's topics tell, for whoever may have to wait for something else as well."""

import asyncio
from collections import deque
from datetime import timedelta

_BACKLOG = 1000


class SubscriptionBuffer:
    """Messages in the order in which they came, for one reader; waiting with a time limit loses
    none."""

    def __init__(self) -> None:
        self._messages: deque[bytes] = deque(maxlen=_BACKLOG)
        self._woken: asyncio.Future[None] | None = None
        self.missed = False
        """Messages came quicker than they were taken, and the oldest are lost."""

    def put(self, message: bytes) -> None:
        if len(self._messages) == _BACKLOG:
            self.missed = True
        self._messages.append(message)
        self._wake()

    async def next(self, within: timedelta) -> bytes | None:
        """The next message; ``None`` after so much silence."""
        if not self._messages:
            loop = asyncio.get_running_loop()
            timer = loop.call_later(within.total_seconds(), self._wake)
            self._woken = loop.create_future()
            try:
                await self._woken
            finally:
                timer.cancel()
        return self._messages.popleft() if self._messages else None

    def __aiter__(self) -> "SubscriptionBuffer":
        return self

    async def __anext__(self) -> bytes:
        while not self._messages:
            self._woken = asyncio.get_running_loop().create_future()
            await self._woken
        return self._messages.popleft()

    def _wake(self) -> None:
        if self._woken is not None and not self._woken.done():
            self._woken.set_result(None)
