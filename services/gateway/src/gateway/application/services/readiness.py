"""Readiness checks for the database, the cache, the queues, the broker and the worker services."""

import asyncio
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Literal

from prometheus_client import Gauge

from shared.cache.port import Cache
from shared.kernel.errors import Unavailable

Check = Literal["ok", "degraded", "missing"]

UP = Gauge("dependency_up", "1 if the check of /ready with this name is ok", ["dependency"])
_WATCH_SECONDS = 15


@dataclass(frozen=True, slots=True)
class ReadinessService:
    ask_database: Callable[[], Awaitable[None]]
    """Raises `Unavailable` if the database is down."""
    cache: Cache
    services: Sequence[str]
    is_alive: Callable[[str], bool]
    """Checks whether a service has a recent heartbeat."""
    sample_queues: Callable[[], Awaitable[Mapping[str, bool]]]
    """Checks that only degrade: webhooks must still be stored while workers or broker are down."""

    async def checks(self) -> dict[str, Check]:
        """Return the status of each dependency. Only ``missing`` makes the gateway unready."""
        database, cache, queues = await asyncio.gather(
            self._database(), self.cache.healthy(), self.sample_queues()
        )
        statuses: dict[str, Check] = {"database": database}
        for name, is_healthy in {"cache": cache, **queues}.items():
            statuses[name] = "ok" if is_healthy else "degraded"
        for service in self.services:
            statuses[service] = "ok" if self.is_alive(service) else "missing"
        for name, status in statuses.items():
            UP.labels(name).set(status == "ok")
        return statuses

    async def watch(self) -> None:
        """Repeat the checks until cancelled, so that their metrics stay current."""
        while True:
            await self.checks()
            await asyncio.sleep(_WATCH_SECONDS)

    async def _database(self) -> Check:
        try:
            async with asyncio.timeout(2):
                await self.ask_database()
        except Unavailable, TimeoutError:
            return "missing"
        return "ok"
