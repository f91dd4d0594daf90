"""The statements that apply a status webhook to a send."""

from typing import Final

from sqlalchemy import text

FIND: Final = text(
    """
    SELECT id, conversation_id FROM sends
    WHERE tenant_id = :tenant AND channel_id = :channel AND claim_no > 0
      AND (id = :send OR native_id = :native)
    ORDER BY seq LIMIT 1
    """
)

# A pending send was to be retried after an error, but went out after all. As 'unknown' it cannot be
# claimed again, and the messenger completes it from ``echoed_id``.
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
    RETURNING conversation_id, seq, ended_at IS NULL AS may_be_waiting
    """
)

RECORD_FAILURE: Final = text(
    """
    UPDATE sends SET
        ack = -1, state = 'failed', error_code = :code, error_detail = :detail,
        echoed_id = coalesce(echoed_id, :native), ended_at = coalesce(ended_at, platform_now())
    WHERE tenant_id = :tenant AND id = :send AND coalesce(ack, 0) IN (0, 1)
    RETURNING conversation_id, seq, unknown_since IS NOT NULL AS may_be_waiting
    """
)
