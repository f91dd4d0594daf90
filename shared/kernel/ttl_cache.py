"""In-process TTL cache for database lookups that every request needs.

async-lru has one age for all callers. Here a caller can ask for a newer value, so that a new secret
works within a second, while forged requests cause at most one read in that time.
"""

import asyncio
from collections import OrderedDict
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from datetime import timedelta
from time import monotonic


@dataclass(slots=True)
class _Entry[V]:
    lock: asyncio.Lock = field(default_factory=asyncio.Lock)
    value: V | None = None
    read_at: float = float("-inf")


class TtlCache[K, V]:
    """A read-through LRU cache with a TTL. It caches ``None`` results too.

    Concurrent requests for a key share one read. ``capacity`` bounds the memory used when callers
    ask for made-up keys.
    """

    def __init__(
        self,
        read: Callable[[K], Awaitable[V]],
        *,
        ttl: timedelta,
        capacity: int = 10_000,
        now: Callable[[], float] = monotonic,
    ) -> None:
        self._read = read
        self._ttl = ttl.total_seconds()
        self._capacity = capacity
        self._now = now
        self._entries: OrderedDict[K, _Entry[V]] = OrderedDict()

    async def get(self, key: K) -> V:
        """Return the value, loading it unless it was read within ``ttl``."""
        return await self._not_older_than(self._ttl, key)

    async def get_newer(self, key: K, than: timedelta) -> V:
        """Return the value, reloading it if it is older than ``than``."""
        return await self._not_older_than(than.total_seconds(), key)

    def clear(self) -> None:
        """Drop everything, including the results of reads in progress."""
        self._entries.clear()

    async def _not_older_than(self, seconds: float, key: K) -> V:
        entry = self._entry(key)
        if self._now() - entry.read_at >= seconds:
            async with entry.lock:
                if self._now() - entry.read_at >= seconds:
                    entry.value = await self._read(key)
                    entry.read_at = self._now()
        return entry.value  # type: ignore[return-value] # read at least once by now

    def _entry(self, key: K) -> _Entry[V]:
        entry = self._entries.get(key)
        if entry is None:
            entry = self._entries[key] = _Entry()
            while len(self._entries) > self._capacity:
                self._entries.popitem(last=False)
        else:
            self._entries.move_to_end(key)
        return entry
