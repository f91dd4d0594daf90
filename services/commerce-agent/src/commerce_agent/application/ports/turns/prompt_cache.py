"""Port for caching a conversation's history between turns. Losing an entry is harmless."""

from dataclasses import dataclass
from typing import Protocol

from commerce_agent.application.ports.turns.shop_agent import HistoryMessage
from shared.kernel.ids import ConversationId, TenantId


@dataclass(frozen=True, slots=True)
class CachedHistory:
    """A cached history. It is valid only while the conversation's stamp equals ``stamp``."""

    stamp: str
    history: tuple[HistoryMessage, ...]


class PromptCache(Protocol):
    """Caches the history that a turn loaded, for the next turn. Never raises."""

    async def get(
        self, tenant_id: TenantId, conversation_id: ConversationId
    ) -> CachedHistory | None: ...

    async def put(
        self, tenant_id: TenantId, conversation_id: ConversationId, remembered: CachedHistory
    ) -> None: ...
