"""Marks a chat as needing a person, in the transaction in which one of its messages fails."""

from datetime import datetime
from typing import Final

from sqlalchemy import text

from messenger.domain import AttentionNeeded, ConversationReopened
from shared.channels.attention import AWAITED_SEND_SQL, Attention
from shared.kernel.ids import SendId
from shared.persistence.unit_of_work import Transaction

_LOCK: Final = text(
    """
    SELECT FROM conversations c
    JOIN sends s ON s.tenant_id = c.tenant_id AND s.conversation_id = c.id
    WHERE s.tenant_id = :tenant AND s.id = :send FOR NO KEY UPDATE OF c
    """
)
_MARK: Final = text(
    f"""
    UPDATE conversations c
    SET attention = array_append(array_remove(c.attention, :reason), :reason),
        status = 'open', snoozed_until = NULL, next_at = c.ai_returns_at
    FROM sends s JOIN conversations old
        ON old.tenant_id = s.tenant_id AND old.id = s.conversation_id
    WHERE s.tenant_id = :tenant AND s.id = :send AND {AWAITED_SEND_SQL}
      AND c.tenant_id = old.tenant_id AND c.id = old.id
    RETURNING c.id, old.status, :reason = ANY(old.attention) AS is_known
    """  # noqa: S608 - a constant
)


async def lock_conversation(tx: Transaction, send_id: SendId) -> None:
    """Lock a message's conversation. Like a claim, a failure takes this lock before the row's."""
    await tx.connection.execute(_LOCK, {"tenant": tx.tenant_id, "send": send_id})


async def report_undelivered(tx: Transaction, send_id: SendId, *, at: datetime) -> None:
    """Open and mark the locked conversation of a failed message, if its kind needs a person."""
    reason = Attention.NOT_DELIVERED.value
    values = {"tenant": tx.tenant_id, "send": send_id, "reason": reason}
    chat = (await tx.connection.execute(_MARK, values)).one_or_none()
    if chat is None:
        return
    if chat.status != "open":
        tx.record(
            ConversationReopened(
                tenant_id=tx.tenant_id, occurred_at=at, conversation_id=chat.id, before=chat.status
            )
        )
    if not chat.is_known:
        tx.record(
            AttentionNeeded(
                tenant_id=tx.tenant_id, occurred_at=at, conversation_id=chat.id, reason=reason
            )
        )
