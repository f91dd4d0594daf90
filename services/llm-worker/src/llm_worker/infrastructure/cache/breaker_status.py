"""This process's circuit breakers, told to the cache and reset by its topic."""

import asyncio
import os
import socket
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import structlog

from llm_worker.infrastructure.llm.circuit_breaker import (
    CircuitBreakerRegistry,
    CircuitStatistics,
)
from shared.breakers import (
    PUBLISH_INTERVAL,
    RESETS,
    BreakerSnapshot,
    WorkerSnapshot,
    acknowledge_reset,
    publish_snapshot,
    read_request,
)
from shared.cache.port import Cache
from shared.messaging.cancellation import cancel_and_wait

log = structlog.get_logger()


class BreakerStatusPublisher:
    """Shows how the breakers stand, every five seconds and after each reset. A cache that is away
    hears nothing, and nobody waits for it."""

    def __init__(self, cache: Cache, circuits: CircuitBreakerRegistry, service: str) -> None:
        self._cache = cache
        self._circuits = circuits
        self.worker = f"{service}@{socket.gethostname()}:{os.getpid()}"

    @asynccontextmanager
    async def kept(self) -> AsyncIterator[None]:
        """Show and listen while the block runs."""
        async with self._cache.subscribe(RESETS) as requests:
            tasks = [
                asyncio.create_task(self._show_regularly(), name="breaker board"),
                asyncio.create_task(self._reset_when_asked(requests), name="breaker resets"),
            ]
            try:
                yield
            finally:
                await cancel_and_wait(tasks)

    async def show(self) -> None:
        """Show them now."""
        pictures = [_picture(each) for each in self._circuits.statistics()]
        await publish_snapshot(self._cache, WorkerSnapshot(self.worker, pictures))

    async def _show_regularly(self) -> None:
        while True:
            await self.show()
            await asyncio.sleep(PUBLISH_INTERVAL.total_seconds())

    async def _reset_when_asked(self, requests: AsyncIterator[bytes]) -> None:
        async for message in requests:
            request = read_request(message)
            if request is None:
                continue
            reset = self._circuits.reset(request.name)
            log.info("circuits_reset", circuit=request.name, count=reset)
            await self.show()
            await acknowledge_reset(self._cache, request, self.worker, reset)


def _picture(seen: CircuitStatistics) -> BreakerSnapshot:
    return BreakerSnapshot(
        name=seen.name,
        state=seen.state.value,
        calls=seen.calls,
        failures=seen.failures,
        refused=seen.refused,
        opened=seen.opened,
        cause=seen.cause,
        retry_in_seconds=None if seen.retry_in is None else round(seen.retry_in.total_seconds(), 1),
    )
