"""Periodic sweeps that find due work without a queue row and enqueue it.

Enqueuing is idempotent, so any number of sweepers may run.
"""

import time
from collections.abc import Callable, Mapping, Sequence
from typing import Any, Final, TypeAlias
from uuid import UUID

from sqlalchemy import Executable, Row, TextClause, text

from commerce_agent.application.ports.imports.import_store import LIFETIME as IMPORT_LIFETIME
from commerce_agent.application.services.reports.lost_sales import QUIET_TIME
from commerce_agent.application.tasks import (
    bank_candidates_task,
    broadcast_task,
    check_task,
    clock_task,
    dispatch_alerts_task,
    due_follow_up_task,
    expiry_task,
    feed_poll_task,
    forget_task,
    index_images_task,
    model_check_task,
    number_check_task,
    reading_task,
    reconcile_task,
    repair_task,
    review_task,
    session_check_task,
    shipment_task,
    template_sync_task,
    timer_task,
    turn_task,
)
from commerce_agent.domain.services.reading_times import ENDED_AFTER
from commerce_agent.infrastructure.persistence.bank_feeds.store import FEEDS_TO_POLL
from commerce_agent.infrastructure.persistence.bank_lines.tables import IS_OPEN_CREDIT
from commerce_agent.infrastructure.persistence.catalogue.sellable import in_stock_sql
from commerce_agent.infrastructure.persistence.conversations.outbound_messages import send_task
from commerce_agent.infrastructure.persistence.imports import SqlImportStore
from commerce_agent.infrastructure.persistence.inbound.events import inbox_task
from commerce_agent.infrastructure.persistence.orders.stale import STALE_ORDERS, derive_again
from commerce_agent.infrastructure.persistence.reports.totals import (
    CHANGES_PER_BATCH,
    SqlReportTotals,
)
from commerce_agent.infrastructure.persistence.tables import IS_UNREVIEWED_SQL
from commerce_agent.infrastructure.persistence.webhooks.deliveries import webhook_delivery_task
from llm_worker.infrastructure.persistence.overdue_jobs import recover_overdue_job
from shared.channels.capabilities import kinds_with
from shared.jobs import dispatch_events_task
from shared.kernel.ids import ConversationId, TenantId
from shared.kernel.tasks import Task
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.persistence.unit_of_work import Transaction

# ruff: noqa: S608 - the statements are built from constants

_BATCH_SIZE: Final = 500
_KNOWN_TASKS: Final = """(
    SELECT tenant_id, queue, kind, key FROM queue_messages
    UNION ALL
    SELECT tenant_id, queue, kind, key FROM dead_letters
    WHERE redriven_at IS NULL AND created_at > platform_now() - interval '1 hour')"""


def _has_no_task(row: str, kind: str, key: str = "", *, queue: str = "crm_tasks") -> str:
    """Build the condition that a row has no task. A dead letter counts as one for an hour."""
    return f"""NOT EXISTS (
        SELECT FROM {_KNOWN_TASKS} q WHERE q.tenant_id = {row}.tenant_id AND q.queue = '{queue}'
        AND q.kind = {kind} AND q.key = {key or f"{row}.id::text"})"""


def _overdue(table: str, due: str, kind: str, *, only: str = "true") -> TextClause:
    """Build the query for the rows that have no task, well after the time in the column ``due``."""
    return text(f"""
    SELECT r.tenant_id, r.id, r.{due} FROM {table} r
    WHERE {only} AND r.{due} < platform_now() - interval '30 seconds'
      AND {_has_no_task("r", f"'{kind}'")}
    ORDER BY r.tenant_id, r.{due} LIMIT :max_rows
    """)


_INBOX = text(
    f"""
    SELECT i.tenant_id, i.id, i.source FROM inbox_events i JOIN tenants t ON t.id = i.tenant_id
    WHERE i.state = 'received' AND i.received_at < platform_now() - interval '30 seconds'
      AND {_has_no_task("i", "'inbox.' || i.source")}
    ORDER BY i.tenant_id, i.received_at LIMIT :max_rows
    """
)
_TURNS = text(
    f"""
    SELECT c.tenant_id, c.id FROM conversations c
    WHERE c.owner = 'ai' AND c.first_unanswered_at < platform_now() - interval '30 seconds'
      AND (c.lease_until IS NULL OR c.lease_until < platform_now())
      AND {_has_no_task("c", "'conversation.turn'")}
    ORDER BY c.tenant_id, c.first_unanswered_at LIMIT :max_rows
    """
)
_SENDS = text(
    f"""
    SELECT s.tenant_id, s.id, s.conversation_id, s.seq FROM sends s
    WHERE s.state IN ('pending', 'sending', 'unknown')
      AND s.created_at < platform_now() - interval '30 seconds'
      AND {_has_no_task("s", "'send'", queue="wa_messages")}
    ORDER BY s.tenant_id, s.conversation_id, s.seq LIMIT :max_rows
    """
)
_CALLBACK_KEY: Final = "coalesce('job:' || d.job_id, 'delivery:' || d.id)"
_CALLBACKS = text(
    f"""
    SELECT d.tenant_id, d.job_id, d.id FROM webhook_deliveries d
    WHERE d.state = 'pending' AND d.next_at < platform_now() - interval '30 seconds'
      AND {_has_no_task("d", "'webhook.deliver'", _CALLBACK_KEY)}
    ORDER BY d.tenant_id, d.next_at LIMIT :max_rows
    """
)
_EXPIRED_RESERVATIONS = _overdue(
    "orders", "expires_at", "order.expire", only="status = 'confirmed'"
)
_PAYMENTS = _overdue("payments", "check_at", "payment.check")
_UNSEARCHED_CREDITS = text(
    f"""
    SELECT DISTINCT tenant_id FROM bank_lines
    WHERE {IS_OPEN_CREDIT} AND candidate_ids IS NULL
      AND {_has_no_task("bank_lines", "'bank_lines.match'", "'candidates'")}
    ORDER BY tenant_id LIMIT :max_rows
    """
)
_SHIPMENTS = _overdue("shipments", "check_at", "shipment.sync")
_TICKETS = _overdue("tickets", "next_at", "ticket.clock")
_CONVERSATION_TIMERS = text(
    f"""
    SELECT c.tenant_id, c.id FROM conversations c
    WHERE c.next_at <= platform_now() AND {_has_no_task("c", "'conversation.clock'")}
    ORDER BY c.tenant_id, c.next_at LIMIT :max_rows
    """
)
_QUIET_CONVERSATIONS = text(
    f"""
    (SELECT c.tenant_id, c.id, 'review' AS task FROM conversations c
     WHERE ({IS_UNREVIEWED_SQL}) AND c.last_message_at < platform_now() - CAST(:quiet AS interval)
       AND {_has_no_task("c", "'conversation.review'")}
     ORDER BY c.last_message_at LIMIT :max_rows)
    UNION ALL
    (SELECT c.tenant_id, c.id, 'reading' FROM conversations c
     WHERE c.unchecked_since IS NOT NULL AND c.reading_due_at IS NULL
       AND c.last_message_at < platform_now() - CAST(:ended AS interval)
       AND {_has_no_task("c", "'conversation.reading'")}
     ORDER BY c.last_message_at LIMIT :max_rows)
    UNION ALL
    (SELECT t.id, due.id, 'forget' FROM tenants t, LATERAL (
         SELECT c.id FROM conversations c
         WHERE c.tenant_id = t.id AND c.is_assisted AND c.forget_check_at <= (SELECT platform_now())
           AND {_has_no_task("c", "'conversation.forget'")}
         ORDER BY c.forget_check_at LIMIT :max_rows) due
     WHERE t.forgets_quiet_chats AND t.status = 'active' LIMIT :max_rows)
    """
).bindparams(quiet=QUIET_TIME, ended=ENDED_AFTER)
_QUIET_TASKS: Final[Mapping[str, Callable[[ConversationId], Task]]] = {
    "reading": reading_task,
    "review": review_task,
    "forget": forget_task,
}
_DUE_FOLLOW_UPS = text(
    f"""
    SELECT f.tenant_id, f.id FROM (
        SELECT tenant_id, id, due_at FROM follow_ups
        WHERE state IN ('waiting', 'scheduled') AND due_at <= platform_now()
        UNION
        SELECT w.tenant_id, w.id, w.due_at FROM follow_ups w
        JOIN products p ON p.tenant_id = w.tenant_id AND p.id = w.product_id AND p.active
        JOIN variants v ON v.tenant_id = p.tenant_id AND v.product_id = p.id
        WHERE w.state = 'waiting' AND v.id = coalesce(w.variant_id, v.id)
          AND v.active AND {in_stock_sql("v")}) f
    WHERE {_has_no_task("f", "'follow_up.due'")}
    ORDER BY f.due_at LIMIT :max_rows
    """
)
_BROADCASTS = _overdue("broadcasts", "next_at", "broadcast.advance")
_DUE_MODELS = text(
    f"""
    SELECT m.tenant_id, m.role FROM (
        SELECT t.id AS tenant_id, r.role, r.is_set FROM tenants t, LATERAL (VALUES
            ('chat', t.llm_config_name <> 'offline'), ('checking', t.checking_model IS NOT NULL)
        ) r (role, is_set) WHERE t.status = 'active') m
    LEFT JOIN model_health h USING (tenant_id, role)
    WHERE coalesce(h.check_at <= platform_now(), m.is_set)
      AND {_has_no_task("m", "'model.check'", "m.role")}
    ORDER BY h.fault IS NULL LIMIT :max_rows
    """
)
_DUE_FEEDS = FEEDS_TO_POLL.where(text(_has_no_task("bank_feeds", "'bank_feed.poll'", "'all'")))
_PAYMENT_DAY: Final = "(p.created_at AT TIME ZONE t.timezone)::date"
_UNRECONCILED_DAYS = text(
    f"""
    SELECT DISTINCT p.tenant_id, {_PAYMENT_DAY} AS day
    FROM payments p JOIN tenants t ON t.id = p.tenant_id
    WHERE p.created_at > platform_now() - interval '3 days'
      AND {_PAYMENT_DAY} < (platform_now() AT TIME ZONE t.timezone)::date
      AND NOT EXISTS (SELECT FROM reconciliations r WHERE r.tenant_id = p.tenant_id
                      AND r.day = {_PAYMENT_DAY} AND r.done_at IS NOT NULL)
      AND {_has_no_task("p", "'payments.reconcile'", _PAYMENT_DAY + "::text")}
    ORDER BY 1, 2 LIMIT :max_rows
    """
)
_ENDPOINTS_WITH_EVENTS = text(
    f"""
    SELECT p.tenant_id, p.id FROM webhook_endpoints p
    WHERE p.active
      AND EXISTS (SELECT FROM domain_events e WHERE e.tenant_id = p.tenant_id
                  AND (e.tx, e.id) > (p.seen_tx, p.seen_id)
                  AND e.tx < pg_snapshot_xmin(pg_current_snapshot()))
      AND {_has_no_task("p", "'webhook.news'")}
    ORDER BY p.tenant_id, p.id LIMIT :max_rows
    """
)
_CHANGED_PHOTOS: Final = f"""
    SELECT DISTINCT tenant_id
    FROM (SELECT tenant_id, jsonb_array_elements_text(images) AS path FROM products
          WHERE active AND {{shops}}) p
    FULL JOIN (SELECT tenant_id, path, retry_at FROM image_features WHERE {{shops}}) f
        USING (tenant_id, path)
    WHERE p.path IS NULL OR f.path IS NULL OR f.retry_at < platform_now()
    EXCEPT SELECT tenant_id FROM {_KNOWN_TASKS} q WHERE q.kind = 'catalogue.index_images'
"""
_SHOPS_WITH_CHANGED_PHOTOS = text(_CHANGED_PHOTOS.format(shops="true"))
_IS_EDITED: Final = """tenant_id = ANY(ARRAY(
    SELECT DISTINCT tenant_id FROM domain_events WHERE id > :since AND name LIKE 'product.%'))"""
_EDITED_SHOPS_WITH_CHANGED_PHOTOS = text(_CHANGED_PHOTOS.format(shops=_IS_EDITED))
# Retried at once after a dead letter, because an alert is dropped after an hour.
_ALERT_SENDERS_WITH_NEWS = text(
    """
    SELECT s.tenant_id FROM alert_senders s
    WHERE (s.work_check_at <= platform_now()
           OR EXISTS (SELECT FROM domain_events e WHERE e.tenant_id = s.tenant_id
                      AND (e.tx, e.id) > (s.seen_tx, s.seen_id)
                      AND e.tx < pg_snapshot_xmin(pg_current_snapshot())))
      AND NOT EXISTS (SELECT FROM queue_messages q WHERE q.tenant_id = s.tenant_id
                      AND q.queue = 'crm_tasks' AND q.kind = 'alert.dispatch')
    ORDER BY s.tenant_id LIMIT :max_rows
    """
)
_JOBS = text(
    """
    SELECT j.tenant_id, j.id FROM jobs j
    WHERE j.status IN ('QUEUED', 'PROCESSING', 'RETRYING')
      AND (j.deadline_at < platform_now() - interval '30 seconds'
           OR NOT EXISTS (SELECT FROM queue_messages q WHERE q.tenant_id = j.tenant_id
                          AND q.queue = 'ai_tasks' AND q.kind = 'job.run'
                          AND q.key = j.id::text))
    ORDER BY j.deadline_at LIMIT :max_rows
    """
)
_SHOPS_WITH_REPORT_CHANGES = text(
    "SELECT tenant_id FROM report_changes GROUP BY tenant_id HAVING count(*) >= :min_changes"
)
_SHOPS_WITH_OLD_IMPORTS = text(
    "SELECT DISTINCT tenant_id FROM import_runs"
    " WHERE updated_at < platform_now() - CAST(:lifetime AS interval)"
).bindparams(lifetime=IMPORT_LIFETIME)
_CHANNELS = text(
    "SELECT c.tenant_id, c.id FROM channels c JOIN tenants t ON t.id = c.tenant_id"
    " WHERE c.kind = ANY(:kinds)"
    " AND (c.active AND t.status = 'active' OR c.online_since IS NOT NULL"
    "      OR :with_shutdowns AND c.shut_down_at IS NULL)"
    " ORDER BY c.tenant_id, c.id"
)
_SESSIONS = _CHANNELS.bindparams(kinds=kinds_with(lambda each: each.history), with_shutdowns=True)
_CHANNELS_WITH_TEMPLATES = _CHANNELS.bindparams(
    kinds=kinds_with(lambda each: each.templates), with_shutdowns=False
)
_CHANNELS_TO_REPAIR = text(
    "SELECT c.tenant_id, c.id FROM channels c JOIN tenants t ON t.id = c.tenant_id"
    " WHERE (c.kind = ANY(:kinds) OR c.heard_until IS NOT NULL) AND c.active"
    " AND t.status = 'active' ORDER BY c.tenant_id, c.id"
).bindparams(kinds=kinds_with(lambda channel: channel.history))

_TaskOf: TypeAlias = Callable[[Row[Any]], Task]
_LOST_WORK: Final[Sequence[tuple[Executable, _TaskOf]]] = (
    (_INBOX, lambda row: inbox_task(row.id, row.source)),
    (_TURNS, lambda row: turn_task(row.id)),
    (_SENDS, lambda row: send_task(row.id, row.conversation_id, row.seq)),
    (_CALLBACKS, lambda row: webhook_delivery_task(row.job_id, row.id)),
    (_EXPIRED_RESERVATIONS, expiry_task),
    (_PAYMENTS, lambda row: check_task(row.id)),
    (_UNSEARCHED_CREDITS, lambda _: bank_candidates_task()),
    (_SHIPMENTS, lambda row: shipment_task(row.id)),
    (_TICKETS, lambda row: clock_task(row.id, row.next_at)),
    (_BROADCASTS, lambda row: broadcast_task(row.id)),
    (_CONVERSATION_TIMERS, lambda row: timer_task(row.id)),
)


class SqlSweeper:
    """Finds due work across tenants with the sweeper role, and enqueues it as each tenant."""

    def __init__(self, database: Database) -> None:
        self._database = database

    async def restore_lost_work(self) -> int:
        """Recreate lost tasks and return how many were found.

        Covers inbox events, turns, sends, webhook deliveries, stock reservations, payment checks,
        bank lines, shipments, broadcasts, and ticket and chat timers.
        """
        return sum([await self._enqueue_found(*each) for each in _LOST_WORK])

    async def enqueue_due_follow_ups(self) -> int:
        """Enqueue the follow-ups that are due or whose product is back in stock."""
        return await self._enqueue_found(_DUE_FOLLOW_UPS, lambda row: due_follow_up_task(row.id))

    async def review_quiet_chats(self) -> int:
        """Enqueue the checks of quiet chats: for a missing order, a lost sale, and forgetting."""
        return await self._enqueue_found(
            _QUIET_CONVERSATIONS, lambda row: _QUIET_TASKS[row.task](row.id)
        )

    async def check_models(self) -> int:
        """Enqueue a check of every shop's model that is due for one, or has never had one."""
        return await self._enqueue_found(_DUE_MODELS, lambda row: model_check_task(row.role))

    async def poll_bank_feeds(self) -> int:
        """Enqueue a poll of every bank feed that is due for one, or has a new order to read for."""
        return await self._enqueue_found(_DUE_FEEDS, lambda _: feed_poll_task())

    async def look_after_jobs(self) -> int:
        """Fail overdue LLM jobs and requeue those that lost their task. Return the number found."""
        found = await self._find(_JOBS)
        for row in found:
            async with Transaction(self._database, TenantId(row.tenant_id)) as tx:
                await recover_overdue_job(tx, row.id)
                await tx.commit()
        return len(found)

    async def refresh_orders(self) -> int:
        """Store the derived columns of the orders in which they are stale. Return how many."""
        found = await self._find(STALE_ORDERS.limit(_BATCH_SIZE))
        for row in found:
            async with Transaction(self._database, TenantId(row.tenant_id)) as tx:
                await derive_again(tx.connection, row.tenant_id, row.id)
                await tx.commit()
        return len(found)

    async def look_after_channels(self) -> int:
        """Enqueue a backfill for every WAHA channel, and for any other that has to catch up."""
        return await self._enqueue_found(_CHANNELS_TO_REPAIR, lambda row: repair_task(row.id))

    async def check_sessions(self) -> int:
        """Enqueue a check of every WAHA session that is in use, or is yet to be shut down."""
        return await self._enqueue_found(_SESSIONS, lambda row: session_check_task(row.id))

    async def sync_templates(self) -> int:
        """Enqueue a template sync for every Cloud API number, in case a webhook was lost."""
        return await self._enqueue_found(
            _CHANNELS_WITH_TEMPLATES, lambda row: template_sync_task(row.id)
        )

    async def check_numbers(self) -> int:
        """Enqueue a check of every Cloud API number's health and messaging limit."""
        return await self._enqueue_found(
            _CHANNELS_WITH_TEMPLATES, lambda row: number_check_task(row.id)
        )

    async def index_images(self) -> int:
        """Enqueue an update of the image features of every shop whose photos have changed."""
        return await self._enqueue_found(_SHOPS_WITH_CHANGED_PHOTOS, lambda _: index_images_task())

    async def index_new_images(self) -> int:
        """Queue the indexing for the shops that changed a product in the last three minutes."""
        since = UUID(int=int((time.time() - 180) * 1000) << 80)  # an id starts with milliseconds
        query = _EDITED_SHOPS_WITH_CHANGED_PHOTOS.bindparams(since=since)
        return await self._enqueue_found(query, lambda _: index_images_task())

    async def notify_of_new_events(self) -> int:
        """Enqueue an event dispatch for every webhook endpoint that has new events."""
        return await self._enqueue_found(
            _ENDPOINTS_WITH_EVENTS, lambda row: dispatch_events_task(row.id)
        )

    async def dispatch_alerts(self) -> int:
        """Enqueue an alert dispatch for every shop that uses alerts and has something to hear."""
        return await self._enqueue_found(_ALERT_SENDERS_WITH_NEWS, lambda _: dispatch_alerts_task())

    async def reconcile_payments(self) -> int:
        """Enqueue a reconciliation for each completed day that has unreconciled payments."""
        return await self._enqueue_found(_UNRECONCILED_DAYS, lambda row: reconcile_task(row.day))

    async def refresh_busy_reports(self) -> int:
        """Update the report totals of shops with a full batch of changes.

        A refresh costs nearly as much for one change as for a batch, and readers refresh first.
        """
        return await self.refresh_reports(min_changes=CHANGES_PER_BATCH)

    async def refresh_reports(self, *, min_changes: int = 1) -> int:
        """Update the report totals of every shop with changes, so readers find little to do."""
        found = await self._find(_SHOPS_WITH_REPORT_CHANGES.bindparams(min_changes=min_changes))
        for row in found:
            await SqlReportTotals(self._database).refresh(row.tenant_id, seconds=5)
        return len(found)

    async def delete_old_imports(self) -> int:
        """Delete the import wizard's expired files and reports. Return the number of shops."""
        found = await self._find(_SHOPS_WITH_OLD_IMPORTS)
        for row in found:
            await SqlImportStore(self._database).delete_expired(row.tenant_id)
        return len(found)

    async def _find(self, query: Executable) -> Sequence[Row[Any]]:
        async with system_transaction(self._database, SystemRole.SWEEPER) as connection:
            return (await connection.execute(query, {"max_rows": _BATCH_SIZE})).all()

    async def _enqueue_found(self, query: Executable, task_of: _TaskOf) -> int:
        """Enqueue a task for each row, in its own transaction, and return their number.

        Locking several queue rows at once could deadlock with the workers that finish them.
        """
        rows = await self._find(query)
        for row in rows:
            async with Transaction(self._database, TenantId(row.tenant_id)) as tx:
                await tx.enqueue(task_of(row))
                await tx.commit()
        return len(rows)
