"""Resolution of the work that was pending in a backup, before the restored platform starts.

The old installation has probably done that work since. Tasks that would reach a customer or an
integrator again are ended; tasks that only query a provider are made due.
"""

from dataclasses import dataclass
from typing import Final

import asyncpg

from commerce_agent.application.tasks import (
    BROADCAST_TASK,
    CHECK_TASK,
    DEAL_TASK,
    DISPATCH_ALERTS_TASK,
    DUE_FOLLOW_UP_TASK,
    EMAIL_TASK,
    FOLLOW_UP_TASK,
    INSTRUCTIONS_TASK,
    NOTIFICATION_TASK,
    SEND_ALERT_TASK,
    TURN_TASK,
)
from shared.alerts import WHATSAPP_ALERT_TASK
from shared.channels.attention import AWAITED_SEND_SQL, Attention
from shared.jobs import CALLBACK, DISPATCH_EVENTS
from shared.kernel.tasks import Queue

REASON: Final = "restored"
"""The error code of sends and dead letters that a restore has ended."""

_OUTGOING_TASKS: Final = [
    "send",
    TURN_TASK,
    BROADCAST_TASK,
    INSTRUCTIONS_TASK,
    FOLLOW_UP_TASK,
    DUE_FOLLOW_UP_TASK,
    DEAL_TASK,
    CALLBACK,
    DISPATCH_EVENTS,
    DISPATCH_ALERTS_TASK,
    SEND_ALERT_TASK,
    WHATSAPP_ALERT_TASK,
    EMAIL_TASK,
]
"""The task kinds that send a message or a webhook, apart from notifications."""
_MARK_CHATS: Final = f"""
    UPDATE conversations c
    SET attention = ARRAY(SELECT DISTINCT unnest(c.attention || pending.reasons)),
        status = 'open', snoozed_until = NULL, next_at = c.ai_returns_at
    FROM (
        SELECT tenant_id, conversation_id, array_agg(reason) AS reasons FROM (
            SELECT s.tenant_id, s.conversation_id, '{Attention.NOT_DELIVERED}' AS reason
            FROM sends s WHERE s.state IN ('pending', 'sending', 'unknown') AND {AWAITED_SEND_SQL}
            UNION
            SELECT m.tenant_id, m.conversation_id, '{Attention.ARRIVED_LATE}'
            FROM messages m JOIN conversations v
                ON v.tenant_id = m.tenant_id AND v.id = m.conversation_id
            WHERE m.direction = 'in' AND m.answered_how IS NULL
              AND (v.owner = 'ai' OR v.ai_returns_at IS NOT NULL)
        ) AS ended GROUP BY tenant_id, conversation_id
    ) AS pending
    WHERE c.tenant_id = pending.tenant_id AND c.id = pending.conversation_id
    """  # noqa: S608 - constants
"""Staff check the chats of the sends and turns that the next two statements end."""
_FAIL_SENDS: Final = """
    UPDATE sends
    SET state = 'failed', error_code = $1, ended_at = platform_now(),
        error_detail = 'It was waiting in a restored backup and may have been sent already'
    WHERE state IN ('pending', 'sending', 'unknown')
    """
# `unread` and `waiting_since` stay, so that staff see who may still be waiting
_END_TURNS: Final = """
    WITH answered_by_ai AS (
        SELECT tenant_id, id FROM conversations WHERE owner = 'ai' OR ai_returns_at IS NOT NULL
    ), skipped AS (
        UPDATE messages SET answered_how = 'recovered', recovered = true
        WHERE direction = 'in' AND answered_how IS NULL
          AND (tenant_id, conversation_id) IN (TABLE answered_by_ai)
    ), ended AS (
        UPDATE turns SET state = 'ended', outcome = 'nothing_left', ended_at = platform_now()
        WHERE state = 'open' AND (tenant_id, conversation_id) IN (TABLE answered_by_ai)
    )
    UPDATE conversations
    SET first_unanswered_at = NULL, lease_owner = NULL, lease_until = NULL, incident_since = NULL,
        unread = greatest(unread, 1)
    WHERE first_unanswered_at IS NOT NULL AND (tenant_id, id) IN (TABLE answered_by_ai)
    """
_PAUSE_BROADCASTS: Final = """
    UPDATE broadcasts
    SET status = 'paused', pause_reason = $1, next_at = NULL, wait_reason = NULL, waits_until = NULL
    WHERE status IN ('scheduled', 'running', 'paused')
    """
_FAIL_DELIVERIES: Final = """
    UPDATE webhook_deliveries
    SET state = 'failed', next_at = NULL, finished_at = platform_now(),
        last_error = 'It was waiting in a restored backup and may have been delivered already'
    WHERE state = 'pending'
    """
# a job's callback has no delivery before its first attempt: its dead letter can be redriven
_PARK_CALLBACKS: Final = """
    INSERT INTO dead_letters (id, tenant_id, queue, kind, key, payload, v, attempts, code)
    SELECT gen_random_uuid(), q.tenant_id, q.queue, q.kind, q.key, q.payload, q.v, q.attempts, $2
    FROM queue_messages q
    WHERE q.kind = $1 AND q.key LIKE 'job:%' AND NOT EXISTS (
        SELECT FROM webhook_deliveries d
        WHERE d.tenant_id = q.tenant_id AND 'job:' || d.job_id = q.key)
    """
# later ones go too: a customer may have paid since, and the review's end plans reminders anew
_DROP_NOTIFICATIONS: Final = """
    WITH dropped AS (DELETE FROM queue_messages WHERE kind = $1 RETURNING available_at)
    SELECT FROM dropped WHERE available_at <= platform_now()
    """
# a basket may have been ordered since
_SKIP_FOLLOW_UPS: Final = """
    UPDATE follow_ups SET state = 'skipped', reason = $1, version = version + 1
    WHERE state = 'scheduled' AND (due_at <= platform_now() OR kind = 'abandoned_basket')
    """
# Events are read in the order of transaction ids, which another server counts by itself. Those of
# the backup must lie below every new one, and endpoints and alerts go on after them.
_REBASE_EVENTS: Final = """
    WITH horizon AS (
        SELECT pg_snapshot_xmin(pg_current_snapshot()) AS tx, CAST(repeat('0', 32) AS uuid) AS id
    ), events AS (
        UPDATE domain_events e SET tx = (h.tx::text::bigint - 1)::text::xid8
        FROM horizon h WHERE e.tx >= h.tx
    ), alerts AS (
        UPDATE alert_senders SET seen_tx = h.tx, seen_id = h.id, work_since = platform_now()
        FROM horizon h
    )
    UPDATE webhook_endpoints SET seen_tx = h.tx, seen_id = h.id, asked_tx = h.tx, asked_id = h.id
    FROM horizon h
    """
_RELEASE_LEASES: Final = """
    UPDATE queue_messages SET lease_id = NULL, lease_until = NULL, published_at = NULL
    WHERE lease_until IS NOT NULL OR published_at IS NOT NULL
    """
# the old installation may have booked these, or staff may have sent the parcels another way
_DOUBT_BOOKINGS: Final = """
    UPDATE shipments
    SET status = 'unknown', may_exist = true, problem = 'outcome_unknown', version = version + 1,
        detail = 'It was waiting in a restored backup and may have been booked already'
    WHERE status IN ('pending', 'unknown') AND provider_id IS NULL
    """
# settled payments are asked about too, for refunds, but after the open ones
_CHECK_PAYMENTS: Final = """
    SELECT count(enqueue_task(gen_random_uuid(), tenant_id, $1, $2, id::text, '{}', NULL, NULL,
                              CASE WHEN status IN ('starting', 'open') THEN 0 ELSE -1 END, NULL, 0))
    FROM payments WHERE check_at IS NOT NULL
    """


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingWork:
    """Counts of the pending work found, by kind."""

    sends: int
    conversations: int
    notices: int
    webhooks: int
    payments: int


async def settle_pending_work(connection: asyncpg.Connection) -> PendingWork:
    """Run in the restore's transaction, as the owner, on the newest schema."""

    async def count(statement: str, *arguments: str) -> int:
        return int((await connection.execute(statement, *arguments)).split()[-1])

    # customers' messages up to this moment are stored but not answered, however they arrive
    await connection.execute("UPDATE channels SET restored_at = platform_now()")
    # these were the old installation's
    await connection.execute("DELETE FROM backup_schedule; DELETE FROM off_server_backup")
    await connection.execute(_REBASE_EVENTS)
    await connection.execute(_RELEASE_LEASES)
    await connection.execute(_SKIP_FOLLOW_UPS, REASON)
    await connection.execute(_PAUSE_BROADCASTS, REASON)
    await connection.execute(_DOUBT_BOOKINGS)
    await connection.execute(_MARK_CHATS)
    work = PendingWork(
        sends=await count(_FAIL_SENDS, REASON),
        conversations=await count(_END_TURNS),
        notices=await count(_DROP_NOTIFICATIONS, NOTIFICATION_TASK),
        webhooks=await count(_FAIL_DELIVERIES) + await count(_PARK_CALLBACKS, CALLBACK, REASON),
        payments=await connection.fetchval(_CHECK_PAYMENTS, Queue.CRM_TASKS.value, CHECK_TASK),
    )
    await connection.execute("DELETE FROM queue_messages WHERE kind = ANY($1)", _OUTGOING_TASKS)
    return work
