"""A queue whose worker does what is due and then ends."""

import asyncio
from collections.abc import Sequence
from datetime import timedelta
from types import SimpleNamespace
from typing import Any

from shared.kernel.tasks import Claim, Queue
from shared.messaging.port import TaskQueue

UNHURRIED = {"worker_drain_seconds": timedelta(minutes=5)}
"""For the settings of such a worker: what it has begun ends as well, however slow the machine."""


class UntilIdle:
    """A queue whose worker ends as soon as nothing is due any more."""

    def __init__(self, inner: TaskQueue, stop: asyncio.Event) -> None:
        self._inner = inner
        self._stop = stop
        self.claimed = 0
        """How many; a claim that is done may be forgotten."""
        self._background_is_idle = asyncio.Event()
        self._background_is_idle.set()

    async def claim(
        self, queue: Queue, limit: int, *, wait: timedelta, attempts_below: int | None = None
    ) -> Sequence[Claim]:
        claims = await self._inner.claim(
            queue, limit, wait=timedelta(0), attempts_below=attempts_below
        )
        self.claimed += len(claims)
        if not claims:
            await self._background_is_idle.wait()
            self._stop.set()
        return claims

    def split_off(self, queue: Queue, kinds: Sequence[str]) -> Any:
        inner = self._inner.split_off(queue, kinds)
        self._background_is_idle.clear()

        async def claim(*arguments: Any, **options: Any) -> Sequence[Claim]:
            self._background_is_idle.clear()
            try:
                claims = await inner.claim(*arguments, **options)
            except BaseException:
                self._background_is_idle.set()
                raise
            self.claimed += len(claims)
            if not claims:
                self._background_is_idle.set()
            return claims

        return SimpleNamespace(woken=inner.woken, claim=claim)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._inner, name)
