"""Circuit breaker status and reset requests, exchanged through the cache."""

import asyncio
import os
import socket
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import structlog

from llm_worker.infrastructure.llm.circuit_breaker import CircuitBreakerRegistry, CircuitStatistics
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
    """Publishes this process's breaker states every five seconds and after each reset.

    Publishing is best effort: a cache outage blocks nothing.
    """

    def __init__(self, cache: Cache, circuits: CircuitBreakerRegistry, service: str) -> None:
        self._cache = cache
        self._circuits = circuits
        self.worker = f"{service}@{socket.gethostname()}:{os.getpid()}"

    @asynccontextmanager
    async def running(self) -> AsyncIterator[None]:
        """Publish states and handle reset requests while the block runs."""
        async with self._cache.subscribe(RESETS) as requests:
            tasks = [
                asyncio.create_task(self._publish_periodically(), name="breaker board"),
                asyncio.create_task(self._handle_resets(requests), name="breaker resets"),
            ]
            try:
                yield
            finally:
                await cancel_and_wait(tasks)

    async def publish(self) -> None:
        """Publish the current states."""
        snapshots = [_snapshot(each) for each in self._circuits.statistics()]
        await publish_snapshot(self._cache, WorkerSnapshot(self.worker, snapshots))

    async def _publish_periodically(self) -> None:
        while True:
            await self.publish()
            await asyncio.sleep(PUBLISH_INTERVAL.total_seconds())

    async def _handle_resets(self, requests: AsyncIterator[bytes]) -> None:
        async for message in requests:
            request = read_request(message)
            if request is None:
                continue
            reset = self._circuits.reset(request.name)
            log.info("circuits_reset", circuit=request.name, count=reset)
            await self.publish()
            await acknowledge_reset(self._cache, request, self.worker, reset)


def _snapshot(statistics: CircuitStatistics) -> BreakerSnapshot:
    return BreakerSnapshot(
        name=statistics.name,
        state=statistics.state.value,
        calls=statistics.calls,
        failures=statistics.failures,
        refused=statistics.refused,
        opened=statistics.opened,
        cause=statistics.cause,
        retry_in_seconds=None
        if statistics.retry_in is None
        else round(statistics.retry_in.total_seconds(), 1),
    )
