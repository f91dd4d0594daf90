"""Lookup of a message's attached file, and of the reply that it belongs to."""

from collections.abc import Mapping
from typing import Any
from uuid import UUID

from sqlalchemy import select, text

from commerce_agent.domain.value_objects.ids import ReplyId
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from shared.kernel.ids import ConversationId, TenantId
from shared.persistence.tables import sends

_FILE = text(
    """
    SELECT content->'file' AS file FROM messages
    WHERE tenant_id = :tenant AND conversation_id = :conversation AND id = :message
      AND revoked_at IS NULL
    UNION ALL
    SELECT media FROM sends
    WHERE tenant_id = :tenant AND conversation_id = :conversation AND id = :message
    """
)


class SqlMessageFiles(SqlQueries):
    async def find(
        self, tenant_id: TenantId, conversation_id: ConversationId, message: UUID
    ) -> Mapping[str, Any] | None:
        rows = await self._run(tenant_id, _FILE, conversation=conversation_id, message=message)
        found: Mapping[str, Any] | None = rows.scalar()
        return found


class SqlReplyTraceReader(SqlQueries):
    async def find(
        self, tenant_id: TenantId, conversation_id: ConversationId, part_id: UUID
    ) -> ReplyId | None:
        """Return the reply id of an outbound message in this conversation."""
        in_chat = (sends.c.tenant_id == tenant_id) & (sends.c.conversation_id == conversation_id)
        query = select(sends.c.reply_id).where(in_chat, sends.c.id == part_id)
        reply = (await self._execute(tenant_id, query)).scalar()
        return None if reply is None else ReplyId(reply)
