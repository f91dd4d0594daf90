"""The text of a quoted send, which `MessageStore.find_quoted` now returns with its media."""

from sqlalchemy import select

from commerce_agent.infrastructure.persistence.conversations.outbound_messages import SqlSendStore
from shared.kernel.ids import ConversationId
from shared.persistence.tables import sends


async def find_text(
    self: SqlSendStore, conversation_id: ConversationId, native_id: str
) -> str | None:
    key = {"tenant_id": self._tenant_id, "conversation_id": conversation_id, "native_id": native_id}
    text: str | None = await self._connection.scalar(select(sends.c.body).filter_by(**key))
    return text
