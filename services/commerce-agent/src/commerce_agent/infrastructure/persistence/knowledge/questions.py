"""SQL storage for unanswered questions."""

from collections.abc import Sequence
from typing import Final

from sqlalchemy import text as sql
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.ports.knowledge import AskedQuestion, QuestionNotFound
from commerce_agent.domain.value_objects.ids import QuestionId
from shared.kernel.ids import ConversationId, TenantId, new_id

STAFF_REPLIES: Final = """
    SELECT body FROM sends WHERE tenant_id = :tenant AND conversation_id = q.conversation_id
      AND kind = 'staff' AND created_at >= q.asked_at
      AND NOT is_generated AND media->>'type' IS DISTINCT FROM 'template'
"""
"""What staff typed to the customer after the question ``q``."""

# the caller holds the conversation's lock
_ADD: Final = sql(
    """
    INSERT INTO knowledge_questions (tenant_id, id, conversation_id, question, topic)
    SELECT :tenant, :id, :conversation, :question, :topic
    WHERE NOT EXISTS (SELECT FROM knowledge_questions WHERE tenant_id = :tenant
                      AND conversation_id = :conversation AND topic = :topic)
    RETURNING id
    """
)
_TAKE: Final = sql(
    f"""
    WITH q AS (
        DELETE FROM knowledge_questions WHERE tenant_id = :tenant AND topic = (
            SELECT topic FROM knowledge_questions WHERE tenant_id = :tenant AND id = :id)
        RETURNING *
    )
    SELECT conversation_id, question,
           asked_at > platform_now() - interval '3 days' AND NOT EXISTS ({STAFF_REPLIES})
    FROM q ORDER BY id <> :id
    """  # noqa: S608 - constants
)


class SqlUnansweredQuestions:
    """SQL implementation of `UnansweredQuestions`."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        self._connection = connection
        self._tenant_id = tenant_id

    async def add(self, conversation_id: ConversationId, text: str, *, topic: str) -> bool:
        values = {"id": new_id(), "conversation": conversation_id, "question": text, "topic": topic}
        added = await self._connection.scalar(_ADD, {"tenant": self._tenant_id, **values})
        return added is not None

    async def take(self, question_id: QuestionId) -> Sequence[AskedQuestion]:
        rows = await self._connection.execute(_TAKE, {"tenant": self._tenant_id, "id": question_id})
        if asked := [AskedQuestion(*row) for row in rows]:
            return asked
        raise QuestionNotFound
