"""In-process cache, used in tests and when REDIS_URL is not set."""

from collections import OrderedDict, defaultdict
from collections.abc import AsyncIterator, Callable, Mapping
from contextlib import asynccontextmanager
from datetime import timedelta
from time import monotonic

from shared.cache.port import SubscriptionBuffer


class MemoryCache:
    """An LRU cache of at most ``capacity`` keys, with in-process pub/sub."""

    def __init__(self, *, capacity: int = 10_000, now: Callable[[], float] = monotonic) -> None:
        self._capacity = capacity
        self._now = now
        self._values: OrderedDict[str, tuple[bytes, float]] = OrderedDict()
        self._listeners: defaultdict[str, set[SubscriptionBuffer]] = defaultdict(set)

    async def get(self, key: str) -> bytes | None:
        found = self._values.get(key)
        if found is None:
            return None
        value, expires = found
        if expires <= self._now():
            del self._values[key]
            return None
        self._values.move_to_end(key)
        return value

    async def set(self, key: str, value: bytes, ttl: timedelta) -> None:
        self._values[key] = (value, self._now() + ttl.total_seconds())
        self._values.move_to_end(key)
        while len(self._values) > self._capacity:
            self._values.popitem(last=False)

    async def delete(self, key: str) -> None:
        self._values.pop(key, None)

    async def entries(self, prefix: str) -> Mapping[str, bytes]:
        now = self._now()
        return {
            key: value
            for key, (value, expires) in self._values.items()
            if key.startswith(prefix) and expires > now
        }

    async def publish(self, topic: str, message: bytes, *, may_wait: bool = False) -> None:
        for buffer in self._listeners.get(topic, ()):
            buffer.put(message)

    @asynccontextmanager
    async def subscribe(self, *topics: str) -> AsyncIterator[SubscriptionBuffer]:
        buffer = SubscriptionBuffer()
        for topic in topics:
            self._listeners[topic].add(buffer)
        try:
            yield buffer
        finally:
            for topic in topics:
                self._listeners[topic].discard(buffer)
                if not self._listeners[topic]:
                    del self._listeners[topic]

    async def healthy(self) -> bool:
        return True
