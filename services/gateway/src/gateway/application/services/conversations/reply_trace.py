"""Lookup of the agent turn behind an outbound message, for "Why this reply?"."""

from dataclasses import dataclass
from typing import Protocol
from uuid import UUID

from commerce_agent.application.queries.conversation_queries import (
    ConversationQueries,
    ReplyNotFound,
    TurnRow,
)
from commerce_agent.domain.value_objects.ids import ReplyId
from shared.kernel.ids import ConversationId, TenantId


class ReplyTraceReader(Protocol):
    async def find(
        self, tenant_id: TenantId, conversation_id: ConversationId, part_id: UUID
    ) -> ReplyId | None: ...


@dataclass(frozen=True, slots=True)
class ReplyTraceService:
    replies: ReplyTraceReader
    conversations: ConversationQueries

    async def get_turn(
        self, tenant_id: TenantId, conversation_id: ConversationId, part_id: UUID
    ) -> TurnRow:
        """Return the turn that wrote an AI message, with its journal.

        Raises:
            ReplyNotFound: no turn wrote it, or it belongs to another conversation.
        """
        reply = await self.replies.find(tenant_id, conversation_id, part_id)
        if reply is None:
            raise ReplyNotFound
        return await self.conversations.get_turn(tenant_id, reply)
