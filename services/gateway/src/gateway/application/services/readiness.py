"""Readiness checks for the database, the cache and the worker services."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from typing import Literal

from shared.cache.port import Cache
from shared.kernel.errors import Unavailable

Check = Literal["ok", "degraded", "missing"]


@dataclass(frozen=True, slots=True)
class ReadinessService:
    ask_database: Callable[[], Awaitable[None]]
    """Raises `Unavailable` if the database is down."""
    cache: Cache
    services: Sequence[str]
    is_alive: Callable[[str], bool]
    """Checks whether a service has a recent heartbeat."""

    async def checks(self) -> dict[str, Check]:
        """Return the status of each dependency. Only ``missing`` makes the gateway unready."""
        database, cache = await asyncio.gather(self._database(), self.cache.healthy())
        statuses: dict[str, Check] = {"database": database, "cache": "ok" if cache else "degraded"}
        for service in self.services:
            statuses[service] = "ok" if self.is_alive(service) else "missing"
        return statuses

    async def _database(self) -> Check:
        try:
            async with asyncio.timeout(2):
                await self.ask_database()
        except (Unavailable, TimeoutError):
            return "missing"
        return "ok"
