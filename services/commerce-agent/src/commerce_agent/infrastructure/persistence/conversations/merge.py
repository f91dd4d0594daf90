"""Merge two conversations on one channel that belong to the same customer."""

from sqlalchemy import delete, text, update
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.infrastructure.persistence.tables import conversations
from shared.kernel.ids import TenantId
from shared.persistence.database import database_now
from shared.persistence.tables import queue_messages

# The source's outbound messages are appended after the target's. Only those that were valid under
# the source's owner epoch move to the new epoch.
_SENDS = text(
    """
    WITH moved AS (
        UPDATE sends s SET conversation_id = :kept, seq = n.seq,
            owner_epoch = CASE WHEN s.owner_epoch = :gone_epoch THEN :new_epoch
                               ELSE s.owner_epoch END
        FROM (SELECT id, :out_seq + row_number() OVER (ORDER BY seq) AS seq FROM sends
              WHERE tenant_id = :tenant AND conversation_id = :gone) n
        WHERE s.tenant_id = :tenant AND s.id = n.id RETURNING s.id, s.seq
    ), lined_up AS (
        UPDATE queue_messages q SET ordering_key = :kept_key, position = moved.seq
        FROM moved WHERE q.tenant_id = :tenant AND q.queue = 'wa_messages' AND q.kind = 'send'
          AND q.key = moved.id::text
    )
    SELECT count(*) FROM moved
    """
)
_KEPT_SENDS = text(
    """
    UPDATE sends SET owner_epoch = :new_epoch
    WHERE tenant_id = :tenant AND conversation_id = :kept AND owner_epoch = :kept_epoch
    """
)
_MESSAGES = text(
    """
    WITH numbered AS (
        SELECT id, :inbound_seq + row_number() OVER (ORDER BY seq) AS seq FROM messages
        WHERE tenant_id = :tenant AND conversation_id = :gone AND seq IS NOT NULL
    ), moved AS (
        UPDATE messages m SET conversation_id = :kept,
            seq = (SELECT n.seq FROM numbered n WHERE n.id = m.id)
        WHERE m.tenant_id = :tenant AND m.conversation_id = :gone
    )
    SELECT count(*) FROM numbered
    """
)
# Both may have an open turn: concatenate the journals so that no effect is lost.
_STEPS = text(
    """
    UPDATE turn_steps s
    SET turn_id = k.id, step = s.step + 1 + coalesce(
        (SELECT max(step) FROM turn_steps t WHERE t.tenant_id = :tenant AND t.turn_id = k.id), -1)
    FROM turns k, turns g
    WHERE s.tenant_id = :tenant AND s.turn_id = g.id
      AND g.tenant_id = :tenant AND g.conversation_id = :gone AND g.state = 'open'
      AND k.tenant_id = :tenant AND k.conversation_id = :kept AND k.state = 'open'
    """
)
_CLOSE_SECOND = text(
    """
    UPDATE turns SET state = 'ended', outcome = 'merged', ended_at = platform_now()
    WHERE tenant_id = :tenant AND conversation_id = :gone AND state = 'open'
      AND EXISTS (SELECT FROM turns k WHERE k.tenant_id = :tenant
                  AND k.conversation_id = :kept AND k.state = 'open')
    """
)
_TURNS = text(
    "UPDATE turns SET conversation_id = :kept WHERE tenant_id = :tenant AND conversation_id = :gone"
)
_TICKETS = text(
    "UPDATE tickets SET conversation_id = :kept WHERE tenant_id = :tenant"
    " AND conversation_id = :gone"
)
# A label that both conversations have is applied only once after the merge.
_SECOND_LABELS = text(
    """
    UPDATE conversation_labels g SET removed_at = platform_now(), removed_by = 'merged'
    WHERE tenant_id = :tenant AND conversation_id = :gone AND removed_at IS NULL
      AND EXISTS (SELECT FROM conversation_labels k WHERE k.tenant_id = :tenant
                  AND k.conversation_id = :kept AND k.label_id = g.label_id
                  AND k.removed_at IS NULL)
    """
)
_LABELS = text(
    "UPDATE conversation_labels SET conversation_id = :kept WHERE tenant_id = :tenant"
    " AND conversation_id = :gone"
)
_MOVE = (
    "UPDATE {} SET conversation_id = :kept WHERE tenant_id = :tenant AND conversation_id = :gone"
)
_MOVED_AS_THEY_ARE = [
    text(_MOVE.format(table))
    for table in (
        "notes",
        "knowledge_questions",
        "reply_corrections",
        "ai_tests",
        "lost_sales",
        "proposals",
        "file_readings",
    )
]
# A customer who asked for a product in both conversations is told once. The wider request remains.
_SECOND_STOCK_REQUESTS = text(
    """
    WITH requests AS (
        SELECT id, product_id, variant_id FROM follow_ups
        WHERE tenant_id = :tenant AND conversation_id IN (:kept, :gone)
          AND kind = 'back_in_stock' AND state IN ('waiting', 'scheduled')
    )
    UPDATE follow_ups SET state = 'cancelled', version = version + 1
    WHERE tenant_id = :tenant AND id IN (
        SELECT r.id FROM requests r JOIN requests other USING (product_id)
        WHERE CASE WHEN other.variant_id IS NOT DISTINCT FROM r.variant_id THEN other.id < r.id
                   ELSE other.variant_id IS NULL END)
    """
)

_FOLLOW_UPS = text(
    "UPDATE follow_ups SET conversation_id = :kept WHERE tenant_id = :tenant"
    " AND conversation_id = :gone"
)
_PARTICIPANTS = text(
    """
    WITH gone AS (
        DELETE FROM participants WHERE tenant_id = :tenant AND conversation_id = :gone RETURNING *
    )
    INSERT INTO participants
        (tenant_id, conversation_id, member_id, added_by, created_at, has_unread_mention)
    SELECT tenant_id, :kept, member_id, added_by, created_at, has_unread_mention FROM gone
    ON CONFLICT (tenant_id, conversation_id, member_id) DO UPDATE
        SET has_unread_mention = participants.has_unread_mention OR excluded.has_unread_mention
    """
)
_DRAFTS = text(
    """
    WITH gone AS (
        DELETE FROM drafts WHERE tenant_id = :tenant AND conversation_id = :gone RETURNING *
    )
    INSERT INTO drafts (tenant_id, conversation_id, member_id, body, updated_at)
    SELECT tenant_id, :kept, member_id, body, updated_at FROM gone
    ON CONFLICT (tenant_id, conversation_id, member_id)
        DO UPDATE SET body = drafts.body || E'\\n' || excluded.body
    """
)
# The columns that `Conversation` has no field for. Both chats number their products from "p1", so
# only one set of handles can stay. A chat without ``forget_check_at`` is never forgotten.
_OTHER_COLUMNS = text(
    """
    UPDATE conversations k SET
        handles = CASE WHEN k.handles = '[]' THEN g.handles ELSE k.handles END,
        forget_check_at = CASE WHEN g.forget_check_at IS NOT NULL THEN k.forget_check_at END
    FROM conversations g
    WHERE k.tenant_id = :tenant AND k.id = :kept AND g.tenant_id = :tenant AND g.id = :gone
    """
)
_FIRST = (_KEPT_SENDS, _STEPS, _CLOSE_SECOND, _TURNS)


async def merge_conversations(
    connection: AsyncConnection, tenant_id: TenantId, kept: Conversation, gone: Conversation
) -> None:
    """Move everything from ``gone`` into ``kept`` and delete ``gone``. Both must be locked.

    Workers in either conversation are fenced. The stronger owner wins: staff, then paused, then AI.
    """
    new_epoch = max(kept.owner_epoch, gone.owner_epoch) + 1
    params = {
        "tenant": tenant_id,
        "kept": kept.id,
        "gone": gone.id,
        "kept_key": str(kept.id),
        "new_epoch": new_epoch,
        "kept_epoch": kept.owner_epoch,
        "gone_epoch": gone.owner_epoch,
        "out_seq": kept.out_seq,
        "inbound_seq": kept.inbound_seq,
    }
    for statement in (
        *_FIRST,
        _SECOND_LABELS,
        _LABELS,
        _TICKETS,
        *_MOVED_AS_THEY_ARE,
        _SECOND_STOCK_REQUESTS,
        _FOLLOW_UPS,
        _PARTICIPANTS,
        _DRAFTS,
        _OTHER_COLUMNS,
    ):
        await connection.execute(statement, params)
    sends = (await connection.execute(_SENDS, params)).scalar_one()
    messages = (await connection.execute(_MESSAGES, params)).scalar_one()
    now = await database_now(connection)
    kept.absorb(gone, owner_epoch=new_epoch, sends=sends, messages=messages, at=now)
    await _remove(connection, tenant_id, kept, gone)


async def _remove(
    connection: AsyncConnection, tenant_id: TenantId, kept: Conversation, gone: Conversation
) -> None:
    await connection.execute(
        delete(queue_messages).filter_by(
            tenant_id=tenant_id, kind="conversation.turn", key=str(gone.id)
        )
    )
    await connection.execute(delete(conversations).filter_by(tenant_id=tenant_id, id=gone.id))
    await connection.execute(
        update(conversations)
        .where(conversations.c.tenant_id == tenant_id, conversations.c.id == kept.id)
        .values(lease_owner=None, lease_until=None, lease_epoch=conversations.c.lease_epoch + 1)
    )
