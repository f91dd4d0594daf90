"""What a cache's topics tell, for whoever may have to wait for something else as well."""

import asyncio
from collections import deque
from datetime import timedelta

_BACKLOG = 1000


class Heard:
    """Messages in the order in which they came, for one reader; waiting with a time limit loses
    none."""

    def __init__(self) -> None:
        self._messages: deque[bytes] = deque(maxlen=_BACKLOG)
        self._woken = asyncio.Event()
        self.missed = False
        """Messages came quicker than they were taken, and the oldest are lost."""

    def put(self, message: bytes) -> None:
        if len(self._messages) == _BACKLOG:
            self.missed = True
        self._messages.append(message)
        self._woken.set()

    async def next(self, within: timedelta) -> bytes | None:
        """The next message; ``None`` after so much silence."""
        if not self._messages:
            self._woken.clear()
            timer = asyncio.get_running_loop().call_later(within.total_seconds(), self._woken.set)
            try:
                await self._woken.wait()
            finally:
                timer.cancel()
        return self._messages.popleft() if self._messages else None

    def __aiter__(self) -> "Heard":
        return self

    async def __anext__(self) -> bytes:
        while not self._messages:
            self._woken.clear()
            await self._woken.wait()
        return self._messages.popleft()
