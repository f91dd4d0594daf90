"""The messenger's SQL statements. Due times and ages use the database clock.

The ``sends`` table and ``claim_send`` are the contract with the commerce agent. From a
conversation, only the owner, address and message ids are read, never message text. A failed
message also marks its conversation: see `undelivered`.
"""

from sqlalchemy import text

from shared.channels.waiting_sql import (
    CUSTOMER_AWAITS_DECISION,
    HAS_REPLY_TARGET_SQL,
    NEEDS_PERSON_SQL,
)

_IS_TOO_OLD = """
    CASE WHEN s.notice IS NOT NULL AND ch.active
         THEN s.created_at < platform_now() - interval '7 days'
         ELSE s.created_at < platform_now() - interval '1 hour'
              AND (s.released_by IS NULL OR s.notice IS NOT NULL) END
"""
"""An order's notice outlives an outage, unless its number is switched off or abandoned."""

LOAD = text(
    f"""
    SELECT s.*, c.address, ch.kind AS channel_kind,
           coalesce(ch.ai_mode, (SELECT ai_mode FROM customers WHERE tenant_id = c.tenant_id
                                 AND id = c.customer_id)) IS NOT NULL AS has_mode,
           platform_now() - s.created_at AS age,
           coalesce(platform_now() - s.claimed_at, interval '0') AS since_claim,
           coalesce(platform_now() - s.unknown_since, interval '0') AS unknown_for,
           s.kind = 'follow_up' AND s.author IS NULL AND ch.heard_until IS NOT NULL
           AND (SELECT count(*) = 0 FROM sends e WHERE e.tenant_id = s.tenant_id
                AND e.conversation_id = s.conversation_id AND e.seq > s.seq
                AND e.state = 'pending' AND e.kind NOT IN ('follow_up', 'broadcast')
           ) AS awaits_history,
           {_IS_TOO_OLD}
           OR (s.kind IN ('ai', 'holding')
               AND (c.owner <> 'ai' OR c.owner_epoch <> s.owner_epoch))
           OR (s.kind = 'follow_up' AND follow_up_obstacle(s.tenant_id, s.reply_id) IS NOT NULL)
           OR (s.kind = 'broadcast' AND broadcast_obstacle(s.tenant_id, s.id) IS NOT NULL)
           OR is_private_chat(s.tenant_id, s.conversation_id)
           OR coalesce(s.quiet_from <= platform_now(), false)
           OR (s.kind = 'ai' AND NOT EXISTS (
               SELECT FROM messages m WHERE m.tenant_id = s.tenant_id
               AND m.answered_by = s.reply_id AND m.revoked_at IS NULL)) AS doomed,
           ARRAY(SELECT m.native_id FROM messages m
                 WHERE m.tenant_id = s.tenant_id AND m.conversation_id = s.conversation_id
                 AND m.direction = 'in' AND m.kind = 'message' AND m.revoked_at IS NULL
                 ORDER BY m.received_at DESC LIMIT 5) AS unread,
           -- not EXISTS, which the planner may answer from a hash of all the shop's sends
           (SELECT count(*) > 0 FROM sends e WHERE e.tenant_id = s.tenant_id
            AND e.conversation_id = s.conversation_id AND e.seq = s.seq - 1
            AND e.state = 'sent' AND coalesce(e.ack, 0) < 2
            AND e.ended_at > platform_now() - interval '3 seconds') AS follows_unconfirmed,
           CASE WHEN s.reply_to IS NULL THEN false ELSE (
               SELECT count(*) > 0 FROM sends q WHERE q.tenant_id = s.tenant_id
               AND q.conversation_id = s.conversation_id
               AND s.reply_to IN (q.native_id, q.echoed_id)
           ) OR (
               SELECT count(*) > 0 FROM messages m WHERE m.tenant_id = s.tenant_id
               AND m.conversation_id = s.conversation_id
               AND m.native_id = s.reply_to AND m.direction = 'out'
           ) END AS quotes_own
    FROM sends s
    JOIN conversations c ON c.tenant_id = s.tenant_id AND c.id = s.conversation_id
    JOIN channels ch ON ch.tenant_id = s.tenant_id AND ch.id = s.channel_id
    WHERE s.tenant_id = :tenant AND s.id = :send
    """  # noqa: S608 - a constant
)

FAIL_TOO_OLD = text(
    f"""
    UPDATE sends s SET state = 'failed', error_code = 'too_old', ended_at = platform_now()
    FROM channels ch
    WHERE s.tenant_id = :tenant AND s.conversation_id = :conversation AND s.state = 'pending'
      AND ch.tenant_id = s.tenant_id AND ch.id = s.channel_id AND {_IS_TOO_OLD}
    RETURNING s.id, s.kind, s.ended_at
    """  # noqa: S608 - a constant
)

NOTIFICATION_STATE = text(
    """
    SELECT coalesce(s.checked_at, s.created_at) < platform_now() - interval '30 seconds'
               AS has_waited,
           EXISTS (
               SELECT FROM jsonb_to_recordset(s.notice -> 'orders') seen (id uuid, version bigint)
               WHERE seen.version IS DISTINCT FROM (
                   SELECT version FROM orders WHERE tenant_id = :tenant AND id = seen.id)
           ) AS has_changed
    FROM sends s WHERE s.tenant_id = :tenant AND s.id = :send
    """
)
"""Whether time has passed, or an order has changed, since a notice was written or checked."""

READ_STATE = text(
    f"""
    SELECT ({NEEDS_PERSON_SQL}) OR ({HAS_REPLY_TARGET_SQL})
           OR (SELECT count(*) > 0 FROM orders o
               WHERE o.tenant_id = :tenant AND o.customer_id = c.customer_id
               AND (proof_at IS NOT NULL OR {CUSTOMER_AWAITS_DECISION}
                    OR (SELECT count(*) > 0 FROM returns WHERE tenant_id = :tenant
                        AND order_id = o.id AND status = 'requested')))
           OR (SELECT count(*) > 0 FROM unmatched_proofs WHERE tenant_id = :tenant
               AND customer_id = c.customer_id AND dismissed_at IS NULL)
           OR (SELECT count(*) > 0 FROM tickets WHERE tenant_id = :tenant
               AND conversation_id = c.id AND status = 'open' AND replied_at IS NULL)
           AS needs_staff,
           ARRAY(SELECT native_id FROM messages WHERE tenant_id = :tenant AND answered_by = :reply
                 AND answered_how = 'ai' AND kind = 'message' AND revoked_at IS NULL
                 ORDER BY received_at DESC) AS answered
    FROM conversations c WHERE c.tenant_id = :tenant AND c.id = :conversation
    """  # noqa: S608 - constants
)
"""Whether the customer waits for staff, and the messages that an AI reply answers."""

SLOT_CTES = """
    wanting AS (
        SELECT FROM sends WHERE tenant_id = :tenant AND id = :send AND state = 'pending'
        AND coalesce(slot_at < platform_now() - interval '30 seconds', true)
    ), place AS (
        UPDATE channels SET next_send_at = greatest(next_send_at, platform_now()) + :gap
        WHERE tenant_id = :tenant AND id = :channel AND EXISTS (SELECT FROM wanting)
        RETURNING next_send_at - :gap AS at
    ), taken AS (
        UPDATE sends SET slot_at = place.at FROM place
        WHERE tenant_id = :tenant AND id = :send
        RETURNING slot_at
    )
"""
"""A slot unused for 30 seconds is replaced, so that a backlog is not sent in one burst."""
SLOT_WAIT = """
    SELECT coalesce((SELECT slot_at FROM taken),
                    (SELECT slot_at FROM sends WHERE tenant_id = :tenant AND id = :send))
           - platform_now() AS wait
"""

BUSY_FOR = text(
    "SELECT next_send_at - platform_now() FROM channels WHERE tenant_id = :tenant AND id = :channel"
)

SAVE_NATIVE_ID = text(
    """
    UPDATE sends SET reserved_id = coalesce(reserved_id, :native_id)
    WHERE tenant_id = :tenant AND id = :send RETURNING reserved_id
    """
)

CLAIM = text(
    """
    SELECT outcome, claim, (SELECT address FROM conversations
                            WHERE tenant_id = :tenant AND id = :conversation FOR NO KEY UPDATE)
    FROM claim_send(:send)
    """
)
"""The locking clause makes the address the latest one, even if the claim waited for the lock."""

END = text(
    """
    UPDATE sends SET state = :state, ended_at = platform_now(),
                     error_code = CASE WHEN :state <> 'sent' OR ack IS NULL THEN :error_code END,
                     error_detail = CASE WHEN :state <> 'sent' THEN :error_detail END,
                     native_id = CASE WHEN :state = 'sent'
                                 THEN coalesce(:native_id, echoed_id, reserved_id) END
    WHERE tenant_id = :tenant AND id = :send AND claim_no = :number
      AND state IN ('sending', 'unknown')
    RETURNING ended_at
    """
)

FINISH_TASK = text("SELECT finish_task(:task, :generation, :lease)")
"""Does nothing if the task's lease was lost: the message is finished either way."""

MARK_UNKNOWN = text(
    """
    UPDATE sends SET state = 'unknown', unknown_since = platform_now(), error_detail = :detail
    WHERE tenant_id = :tenant AND id = :send AND claim_no = :number AND state = 'sending'
    RETURNING unknown_since
    """
)

REQUEUE = text(
    """
    UPDATE sends SET state = CASE WHEN ack > 0 AND NOT :resend THEN 'unknown' ELSE 'pending' END,
                     slot_at = NULL, unknown_since = NULL,
                     error_code = :error_code, resent = resent OR :resend
    WHERE tenant_id = :tenant AND id = :send AND claim_no = :number
      AND state IN ('sending', 'unknown')
    RETURNING id
    """
)
"""A receipt that arrived during the call contradicts its error, so the message is not retried."""

LOCK = text("SELECT FROM sends WHERE tenant_id = :tenant AND id = :send FOR UPDATE")
"""Waits for any in-flight commit of a claim whose client has timed out."""

RELEASE_CLAIM = text(
    """
    UPDATE sends s SET state = 'pending', slot_at = NULL
    WHERE s.tenant_id = :tenant AND s.id = :send AND s.claim_no = :number AND s.state = 'sending'
      AND EXISTS (SELECT FROM queue_messages q WHERE q.tenant_id = s.tenant_id
                  AND q.id = :task AND q.lease_id = :lease)
    """
)
"""The lease check proves that no other worker made this claim."""

OTHER_IDS = text(
    """
    SELECT unnest(ARRAY[native_id, echoed_id, reserved_id]) AS id FROM sends
    WHERE tenant_id = :tenant AND conversation_id = :conversation AND id <> :send
    UNION
    SELECT native_id FROM messages
    WHERE tenant_id = :tenant AND conversation_id = :conversation AND direction = 'out'
    """
)

REPORT = text(
    """
    UPDATE channels c SET
        state = :state, problem = :problem, state_as_of = platform_now(),
        problem_detail = coalesce(:detail, CASE WHEN c.state = :state THEN c.problem_detail END),
        only_templates_fail = :only_templates AND (c.state <> 'failed' OR c.only_templates_fail)
    FROM (SELECT state, problem FROM channels
          WHERE tenant_id = :tenant AND id = :channel FOR NO KEY UPDATE) AS was
    WHERE c.tenant_id = :tenant AND c.id = :channel
    RETURNING (was.state, was.problem) IS DISTINCT FROM (c.state, c.problem) AS is_changed
    """
)
"""Each failure is dated, so that the receipt of an earlier message cannot end the outage."""

GIVE_UP = text(
    """
    UPDATE sends SET state = 'failed', error_code = :code, ended_at = platform_now()
    WHERE tenant_id = :tenant AND id = :send
      AND (state = 'pending'
           OR state IN ('sending', 'unknown') AND claimed_at < platform_now() - interval '1 hour')
    RETURNING ended_at, conversation_id, channel_id, kind
    """
)

STATE = text("SELECT state FROM sends WHERE tenant_id = :tenant AND id = :send")
