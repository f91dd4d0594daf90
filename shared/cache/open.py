"""Open the cache that the settings select."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from shared.cache.memory import MemoryCache
from shared.cache.port import Cache
from shared.cache.redis import RedisCache
from shared.config.settings import CacheSettings


@asynccontextmanager
async def open_cache(settings: CacheSettings, *, always: str | None = None) -> AsyncIterator[Cache]:
    """Open Redis if REDIS_URL is set, otherwise an in-process cache. Opening never fails.

    Topics that match the pattern ``always`` need no subscription round trip; see `RedisCache`.
    """
    if settings.redis_url is None:
        yield MemoryCache()
        return
    cache = RedisCache(settings.redis_url.get_secret_value(), always=always)
    try:
        yield cache
    finally:
        await cache.aclose()
