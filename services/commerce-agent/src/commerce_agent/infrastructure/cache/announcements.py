"""Publish conversation changes on the cache's pub/sub topics."""

from typing import Final

from commerce_agent.application.ports.conversations.participants import shop_topic
from shared.cache.port import Cache
from shared.kernel.ids import ConversationId, TenantId
from shared.kernel.json_codec import encode_json

_CHANGED: Final = encode_json({"type": "changed"})


class CacheChangeNotifier:
    """Pub/sub implementation of `ChangeNotifier`."""

    def __init__(self, cache: Cache) -> None:
        self._cache = cache

    async def conversation_changed(
        self, tenant_id: TenantId, conversation_id: ConversationId
    ) -> None:
        for topic in (f"conversation:{tenant_id}:{conversation_id}", shop_topic(tenant_id)):
            await self._cache.publish(topic, _CHANGED, may_wait=True)
