"""Cache of each conversation's prompt history, which expires after CONVERSATION_TTL."""

from datetime import timedelta

from pydantic import TypeAdapter

from commerce_agent.application.ports.turns.store import CachedHistory
from shared.cache.port import Cache
from shared.kernel.ids import ConversationId, TenantId

_FORMAT_VERSION = 2
"""The version of the stored format. It is part of the key."""
_HISTORY = TypeAdapter(CachedHistory)


class ConversationCache:
    """Implements `PromptCache`."""

    def __init__(self, cache: Cache, ttl: timedelta) -> None:
        self._cache = cache
        self._ttl = ttl

    async def get(
        self, tenant_id: TenantId, conversation_id: ConversationId
    ) -> CachedHistory | None:
        stored = await self._cache.get(_key(tenant_id, conversation_id))
        return None if stored is None else _read(stored)

    async def put(
        self, tenant_id: TenantId, conversation_id: ConversationId, remembered: CachedHistory
    ) -> None:
        value = _HISTORY.dump_json(remembered, exclude_defaults=True)
        await self._cache.set(_key(tenant_id, conversation_id), value, self._ttl)

    async def delete(self, tenant_id: TenantId, conversation_id: ConversationId) -> None:
        await self._cache.delete(_key(tenant_id, conversation_id))


def _key(tenant_id: TenantId, conversation_id: ConversationId) -> str:
    return f"conversation-context:{_FORMAT_VERSION}:{tenant_id}:{conversation_id}"


def _read(stored: bytes) -> CachedHistory | None:
    """Parse a cached value. Treat a malformed one as a cache miss."""
    try:
        return _HISTORY.validate_json(stored)
    except ValueError:
        return None
