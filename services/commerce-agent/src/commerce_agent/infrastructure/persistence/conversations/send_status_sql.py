"""The statements that apply a status webhook to a send."""

from typing import Final

from sqlalchemy import bindparam, text
from sqlalchemy.dialects.postgresql import JSONB

from shared.channels.attention import AWAITED_SEND_SQL

FIND: Final = text(
    """
    SELECT id, conversation_id, claimed_at,
           media->>'type' IS NOT DISTINCT FROM 'template' AS is_template
    FROM sends
    WHERE tenant_id = :tenant AND channel_id = :channel AND claim_no > 0
      AND (id = :send OR :native IN (native_id, reserved_id, echoed_id))
    ORDER BY seq LIMIT 1
    """
)

# Meta also charges for messages that have no send, such as alerts. The pricing of the furthest
# status counts, in whatever order they arrive.
RECORD_CHARGE_AND_FIND: Final = text(
    f"""
    WITH charge AS (
        INSERT INTO message_charges AS c (tenant_id, id, pricing, priced_by, delivered_at)
        SELECT :tenant, CAST(md5(:native) AS uuid), pricing,
               CASE WHEN pricing IS NULL THEN 0 ELSE level END,
               CASE WHEN level > 1 THEN least(CAST(:at AS timestamptz), platform_now()) END
        FROM (SELECT CAST(:level AS smallint) AS level, CAST(:pricing AS jsonb) AS pricing) status
        WHERE level > 1 OR level = 1 AND pricing IS NOT NULL
        ON CONFLICT (tenant_id, id) DO UPDATE SET
            pricing = CASE WHEN excluded.priced_by > c.priced_by THEN excluded.pricing
                           ELSE c.pricing END,
            priced_by = greatest(c.priced_by, excluded.priced_by),
            delivered_at = least(c.delivered_at, excluded.delivered_at)
        WHERE excluded.priced_by > c.priced_by
           OR excluded.delivered_at < coalesce(c.delivered_at, 'infinity')
    ) {FIND.text}
    """  # noqa: S608 - a constant
).bindparams(bindparam("pricing", type_=JSONB(none_as_null=True)))

# A pending send was to be retried after an error, but went out after all. As 'unknown' it cannot be
# claimed again, and the messenger completes it from ``echoed_id``. Of a failed attempt, only a
# receipt from the customer's phone counts.
RECORD_PROGRESS: Final = text(
    """
    UPDATE sends SET
        ack = :level,
        echoed_id = coalesce(echoed_id, :native),
        state = CASE WHEN ended_at IS NOT NULL THEN 'sent'
                     WHEN state = 'pending' THEN 'unknown' ELSE state END,
        native_id = CASE WHEN ended_at IS NOT NULL THEN coalesce(native_id, :native) END,
        error_code = NULL, error_detail = NULL
    WHERE tenant_id = :tenant AND id = :send
      AND :level > CASE ack WHEN -1 THEN 1 ELSE coalesce(ack, 0) END
      AND (:level > 1 OR :native <> ALL(failed_ids))
    RETURNING conversation_id, seq, ended_at IS NULL AS may_be_waiting
    """
)

RECORD_FAILURE: Final = text(
    """
    UPDATE sends SET
        ack = -1, state = 'failed', error_code = :code, error_detail = :detail,
        echoed_id = coalesce(echoed_id, :native), ended_at = coalesce(ended_at, platform_now())
    WHERE tenant_id = :tenant AND id = :send AND coalesce(ack, 0) IN (0, 1)
      AND :native <> ALL(failed_ids)
    RETURNING conversation_id, seq, unknown_since IS NOT NULL AS may_be_waiting
    """
)

# The row keeps its position, so later messages that are still pending wait behind it.
RESEND: Final = text(
    """
    UPDATE sends s SET
        state = 'pending', failed_ids = array_append(s.failed_ids, :native), ack = NULL,
        native_id = NULL, echoed_id = NULL, reserved_id = NULL, slot_at = NULL,
        unknown_since = NULL, ended_at = NULL, error_code = :code, error_detail = :detail
    FROM conversations c
    WHERE s.tenant_id = :tenant AND s.id = :send
      AND c.tenant_id = s.tenant_id AND c.id = s.conversation_id
      AND s.state IN ('pending', 'sending', 'unknown', 'sent') AND coalesce(s.ack, 0) IN (0, 1)
      AND :native <> ALL(s.failed_ids) AND cardinality(s.failed_ids) < :limit
      AND CASE WHEN s.kind IN ('ai', 'holding') THEN s.owner_epoch = c.owner_epoch
               WHEN s.kind = 'follow_up' THEN follow_up_obstacle(s.tenant_id, s.reply_id) IS NULL
               WHEN s.kind = 'broadcast' THEN broadcast_obstacle(s.tenant_id, s.id) IS NULL
               ELSE true END
      AND NOT EXISTS (
          SELECT FROM sends l WHERE l.tenant_id = s.tenant_id AND l.conversation_id = c.id
          AND l.seq > s.seq AND (l.state IN ('sending', 'unknown', 'sent')
                                 OR l.error_code = 'unknown_outcome'))
      AND NOT EXISTS (
          SELECT FROM messages m WHERE m.tenant_id = s.tenant_id AND m.conversation_id = c.id
          AND m.direction = 'out' AND m.kind = 'message' AND m.received_at > s.claimed_at)
    RETURNING s.conversation_id, s.seq, cardinality(s.failed_ids) AS failures
    """
)

UNDELIVERED: Final = text(
    f"""
    SELECT s.id FROM sends s
    WHERE s.tenant_id = :tenant AND s.conversation_id = :conversation AND s.state = 'failed'
      AND {AWAITED_SEND_SQL}
    """  # noqa: S608 - a constant
)
