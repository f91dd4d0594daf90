"""Periodic sweeps that find due work without a queue row and enqueue it.

Enqueuing is idempotent, so any number of sweepers may run.
"""

from collections.abc import Sequence
from typing import Any, Final
from uuid import UUID

from sqlalchemy import Executable, Row, TextClause, text

from commerce_agent.application.ports.imports.import_store import LIFETIME as IMPORT_LIFETIME
from commerce_agent.application.tasks import (
    broadcast_task,
    check_task,
    clock_task,
    dispatch_alerts_task,
    due_follow_up_task,
    expiry_task,
    index_images_task,
    number_check_task,
    reconcile_task,
    repair_task,
    shipment_task,
    template_sync_task,
    timer_task,
    turn_task,
)
from commerce_agent.infrastructure.persistence.alerts.dispatch import BACKUP_ALERT_DUE_SQL
from commerce_agent.infrastructure.persistence.conversations.outbound_messages import send_task
from commerce_agent.infrastructure.persistence.imports import SqlImportStore
from commerce_agent.infrastructure.persistence.inbound.events import inbox_task
from commerce_agent.infrastructure.persistence.orders.stale import STALE_ORDERS, derive_again
from commerce_agent.infrastructure.persistence.reports.totals import (
    CHANGES_PER_BATCH,
    SqlReportTotals,
)
from commerce_agent.infrastructure.persistence.webhooks.deliveries import webhook_delivery_task
from llm_worker.infrastructure.persistence.overdue_jobs import recover_overdue_job
from shared.channels.capabilities import kinds_with
from shared.jobs import dispatch_events_task
from shared.kernel.ids import ChannelId, ConversationId, InboxId, SendId, TenantId
from shared.messaging.port import Task
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.persistence.unit_of_work import Transaction

_BATCH_SIZE: Final = 500
_KNOWN_TASKS: Final = """(
    SELECT tenant_id, queue, kind, key FROM queue_messages
    UNION ALL
    SELECT tenant_id, queue, kind, key FROM dead_letters
    WHERE redriven_at IS NULL AND created_at > platform_now() - interval '1 hour')"""


def _sweep(query: str) -> TextClause:
    """Fill in ``{tasks}``. It includes recent dead letters, so those are retried once an hour."""
    return text(query.replace("{tasks}", _KNOWN_TASKS))


_INBOX = _sweep(
    """
    SELECT i.tenant_id, i.id, i.source FROM inbox_events i JOIN tenants t ON t.id = i.tenant_id
    WHERE i.state = 'received' AND i.received_at < platform_now() - interval '30 seconds'
      AND NOT EXISTS (SELECT FROM {tasks} q WHERE q.tenant_id = i.tenant_id
                      AND q.queue = 'crm_tasks' AND q.kind = 'inbox.' || i.source
                      AND q.key = i.id::text)
    ORDER BY i.tenant_id, i.received_at LIMIT :most
    """
)
_TURNS = _sweep(
    """
    SELECT c.tenant_id, c.id FROM conversations c
    WHERE c.owner = 'ai' AND c.first_unanswered_at < platform_now() - interval '30 seconds'
      AND (c.lease_until IS NULL OR c.lease_until < platform_now())
      AND NOT EXISTS (SELECT FROM {tasks} q WHERE q.tenant_id = c.tenant_id
                      AND q.queue = 'crm_tasks' AND q.kind = 'conversation.turn'
                      AND q.key = c.id::text)
    ORDER BY c.tenant_id, c.first_unanswered_at LIMIT :most
    """
)
_SENDS = _sweep(
    """
    SELECT s.tenant_id, s.id, s.conversation_id, s.seq FROM sends s
    WHERE s.state IN ('pending', 'sending', 'unknown')
      AND s.created_at < platform_now() - interval '30 seconds'
      AND NOT EXISTS (SELECT FROM {tasks} q WHERE q.tenant_id = s.tenant_id
                      AND q.queue = 'wa_messages' AND q.kind = 'send' AND q.key = s.id::text)
    ORDER BY s.tenant_id, s.conversation_id, s.seq LIMIT :most
    """
)
_CALLBACKS = _sweep(
    """
    SELECT d.tenant_id, d.job_id, d.id FROM webhook_deliveries d
    WHERE d.state = 'pending' AND d.next_at < platform_now() - interval '30 seconds'
      AND NOT EXISTS (SELECT FROM {tasks} q WHERE q.tenant_id = d.tenant_id
                      AND q.queue = 'crm_tasks' AND q.kind = 'webhook.deliver'
                      AND q.key = coalesce('job:' || d.job_id, 'delivery:' || d.id))
    ORDER BY d.tenant_id, d.next_at LIMIT :most
    """
)
_EXPIRED_RESERVATIONS = _sweep(
    """
    SELECT o.tenant_id, o.id, o.expires_at FROM orders o
    WHERE o.status = 'confirmed' AND o.expires_at < platform_now() - interval '30 seconds'
      AND NOT EXISTS (SELECT FROM {tasks} q WHERE q.tenant_id = o.tenant_id
                      AND q.queue = 'crm_tasks' AND q.kind = 'order.expire'
                      AND q.key = o.id::text)
    ORDER BY o.tenant_id, o.expires_at LIMIT :most
    """
)
_PAYMENTS = _sweep(
    """
    SELECT p.tenant_id, p.id FROM payments p
    WHERE p.check_at < platform_now() - interval '30 seconds'
      AND NOT EXISTS (SELECT FROM {tasks} q WHERE q.tenant_id = p.tenant_id
                      AND q.queue = 'crm_tasks' AND q.kind = 'payment.check'
                      AND q.key = p.id::text)
    ORDER BY p.tenant_id, p.check_at LIMIT :most
    """
)
_SHIPMENTS = _sweep(
    """
    SELECT s.tenant_id, s.id FROM shipments s
    WHERE s.check_at < platform_now() - interval '30 seconds'
      AND NOT EXISTS (SELECT FROM {tasks} q WHERE q.tenant_id = s.tenant_id
                      AND q.queue = 'crm_tasks' AND q.kind = 'shipment.sync'
                      AND q.key = s.id::text)
    ORDER BY s.tenant_id, s.check_at LIMIT :most
    """
)
_TICKETS = _sweep(
    """
    SELECT t.tenant_id, t.id, t.next_at FROM tickets t
    WHERE t.next_at < platform_now() - interval '30 seconds'
      AND NOT EXISTS (SELECT FROM {tasks} q WHERE q.tenant_id = t.tenant_id
                      AND q.queue = 'crm_tasks' AND q.kind = 'ticket.clock'
                      AND q.key = t.id::text)
    ORDER BY t.tenant_id, t.next_at LIMIT :most
    """
)
_CONVERSATION_TIMERS = _sweep(
    """
    SELECT c.tenant_id, c.id FROM conversations c
    WHERE c.next_at <= platform_now()
      AND NOT EXISTS (SELECT FROM {tasks} q WHERE q.tenant_id = c.tenant_id
                      AND q.queue = 'crm_tasks' AND q.kind = 'conversation.clock'
                      AND q.key = c.id::text)
    ORDER BY c.tenant_id, c.next_at LIMIT :most
    """
)
_DUE_FOLLOW_UPS = _sweep(
    """
    SELECT f.tenant_id, f.id FROM (
        SELECT tenant_id, id, due_at FROM follow_ups
        WHERE state IN ('waiting', 'scheduled') AND due_at <= platform_now()
        UNION
        SELECT w.tenant_id, w.id, w.due_at FROM follow_ups w
        JOIN products p ON p.tenant_id = w.tenant_id AND p.id = w.product_id AND p.active
        JOIN variants v ON v.tenant_id = p.tenant_id AND v.product_id = p.id
        WHERE w.state = 'waiting' AND v.id = coalesce(w.variant_id, v.id)
          AND v.active AND (v.on_hand > v.reserved OR NOT v.track_stock)) f
    WHERE NOT EXISTS (SELECT FROM {tasks} q WHERE q.tenant_id = f.tenant_id
                      AND q.queue = 'crm_tasks' AND q.kind = 'follow_up.due'
                      AND q.key = f.id::text)
    ORDER BY f.due_at LIMIT :most
    """
)
_BROADCASTS = _sweep(
    """
    SELECT b.tenant_id, b.id FROM broadcasts b
    WHERE b.next_at < platform_now() - interval '30 seconds'
      AND NOT EXISTS (SELECT FROM {tasks} q WHERE q.tenant_id = b.tenant_id
                      AND q.queue = 'crm_tasks' AND q.kind = 'broadcast.advance'
                      AND q.key = b.id::text)
    ORDER BY b.tenant_id, b.next_at LIMIT :most
    """
)
_UNRECONCILED_DAYS = _sweep(
    """
    SELECT DISTINCT p.tenant_id, (p.created_at AT TIME ZONE t.timezone)::date AS day
    FROM payments p JOIN tenants t ON t.id = p.tenant_id
    WHERE p.created_at > platform_now() - interval '3 days'
      AND (p.created_at AT TIME ZONE t.timezone)::date
          < (platform_now() AT TIME ZONE t.timezone)::date
      AND NOT EXISTS (SELECT FROM reconciliations r WHERE r.tenant_id = p.tenant_id
                      AND r.day = (p.created_at AT TIME ZONE t.timezone)::date
                      AND r.done_at IS NOT NULL)
      AND NOT EXISTS (SELECT FROM {tasks} q WHERE q.tenant_id = p.tenant_id
                      AND q.queue = 'crm_tasks' AND q.kind = 'payments.reconcile'
                      AND q.key = ((p.created_at AT TIME ZONE t.timezone)::date)::text)
    ORDER BY 1, 2 LIMIT :most
    """
)
_ENDPOINTS_WITH_EVENTS = _sweep(
    """
    SELECT p.tenant_id, p.id FROM webhook_endpoints p
    WHERE p.active
      AND EXISTS (SELECT FROM domain_events e WHERE e.tenant_id = p.tenant_id
                  AND (e.tx, e.id) > (p.seen_tx, p.seen_id)
                  AND e.tx < pg_snapshot_xmin(pg_current_snapshot()))
      AND NOT EXISTS (SELECT FROM {tasks} q WHERE q.tenant_id = p.tenant_id
                      AND q.queue = 'crm_tasks' AND q.kind = 'webhook.news'
                      AND q.key = p.id::text)
    ORDER BY p.tenant_id, p.id LIMIT :most
    """
)
_SHOPS_WITH_CHANGED_PHOTOS = _sweep(
    """
    SELECT DISTINCT tenant_id
    FROM (SELECT tenant_id, jsonb_array_elements_text(images) AS path FROM products WHERE active) p
    FULL JOIN image_features f USING (tenant_id, path)
    WHERE p.path IS NULL OR f.path IS NULL OR f.retry_at < platform_now()
    EXCEPT SELECT tenant_id FROM {tasks} q WHERE q.kind = 'catalogue.index_images'
    """
)
# Retried at once after a dead letter, because an alert is dropped after an hour.
_ALERT_SENDERS_WITH_EVENTS = text(
    f"""
    SELECT s.tenant_id FROM alert_senders s
    WHERE (EXISTS (SELECT FROM domain_events e WHERE e.tenant_id = s.tenant_id
                   AND (e.tx, e.id) > (s.seen_tx, s.seen_id)
                   AND e.tx < pg_snapshot_xmin(pg_current_snapshot())) OR {BACKUP_ALERT_DUE_SQL})
      AND NOT EXISTS (SELECT FROM queue_messages q WHERE q.tenant_id = s.tenant_id
                      AND q.queue = 'crm_tasks' AND q.kind = 'alert.dispatch')
    ORDER BY s.tenant_id LIMIT :most
    """  # noqa: S608 - constants
)
_JOBS = text(
    """
    SELECT j.tenant_id, j.id FROM jobs j
    WHERE j.status IN ('QUEUED', 'PROCESSING', 'RETRYING')
      AND (j.deadline_at < platform_now() - interval '30 seconds'
           OR NOT EXISTS (SELECT FROM queue_messages q WHERE q.tenant_id = j.tenant_id
                          AND q.queue = 'ai_tasks' AND q.kind = 'job.run'
                          AND q.key = j.id::text))
    ORDER BY j.deadline_at LIMIT :most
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
    " WHERE c.kind = ANY(:kinds) AND c.active AND t.status = 'active' ORDER BY c.tenant_id, c.id"
).bindparams(kinds=kinds_with(lambda channel: channel.history))
_CHANNELS_WITH_TEMPLATES = _CHANNELS.bindparams(kinds=kinds_with(lambda each: each.templates))


class SqlSweeper:
    """Finds due work across tenants with the sweeper role, and enqueues it as each tenant."""

    def __init__(self, database: Database) -> None:
        self._database = database

    async def restore_lost_work(self) -> int:
        """Recreate lost tasks and return how many were found.

        Covers inbox events, turns, sends, webhook deliveries, stock reservations, payment checks,
        shipments, broadcasts, and ticket and conversation timers.
        """
        found = [
            *[
                (row.tenant_id, inbox_task(InboxId(row.id), row.source))
                for row in await self._find(_INBOX)
            ],
            *[
                (row.tenant_id, turn_task(ConversationId(row.id)))
                for row in await self._find(_TURNS)
            ],
            *[
                (row.tenant_id, send_task(SendId(row.id), row.conversation_id, row.seq))
                for row in await self._find(_SENDS)
            ],
            *[
                (row.tenant_id, webhook_delivery_task(row.job_id, row.id))
                for row in await self._find(_CALLBACKS)
            ],
            *[(row.tenant_id, expiry_task(row)) for row in await self._find(_EXPIRED_RESERVATIONS)],
            *[(row.tenant_id, check_task(row.id)) for row in await self._find(_PAYMENTS)],
            *[(row.tenant_id, shipment_task(row.id)) for row in await self._find(_SHIPMENTS)],
            *[(row.tenant_id, clock_task(row)) for row in await self._find(_TICKETS)],
            *[(row.tenant_id, broadcast_task(row.id)) for row in await self._find(_BROADCASTS)],
            *[
                (row.tenant_id, timer_task(row.id))
                for row in await self._find(_CONVERSATION_TIMERS)
            ],
        ]
        await self._enqueue_all(found)
        return len(found)

    async def enqueue_due_follow_ups(self) -> int:
        """Enqueue the follow-ups that are due or whose product is back in stock."""
        rows = await self._find(_DUE_FOLLOW_UPS)
        await self._enqueue_all([(row.tenant_id, due_follow_up_task(row.id)) for row in rows])
        return len(rows)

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
        """Enqueue a history backfill for every WAHA channel, to find missed messages."""
        found = [
            (row.tenant_id, repair_task(ChannelId(row.id))) for row in await self._find(_CHANNELS)
        ]
        await self._enqueue_all(found)
        return len(found)

    async def sync_templates(self) -> int:
        """Enqueue a template sync for every Cloud API number, in case a webhook was lost."""
        rows = await self._find(_CHANNELS_WITH_TEMPLATES)
        await self._enqueue_all([(row.tenant_id, template_sync_task(row.id)) for row in rows])
        return len(rows)

    async def check_numbers(self) -> int:
        """Enqueue a check of every Cloud API number's health and messaging limit."""
        rows = await self._find(_CHANNELS_WITH_TEMPLATES)
        await self._enqueue_all([(row.tenant_id, number_check_task(row.id)) for row in rows])
        return len(rows)

    async def index_images(self) -> int:
        """Enqueue an update of the image features of every shop whose photos have changed."""
        rows = await self._find(_SHOPS_WITH_CHANGED_PHOTOS)
        await self._enqueue_all([(row.tenant_id, index_images_task()) for row in rows])
        return len(rows)

    async def tell_of_news(self) -> int:
        """Enqueue an event dispatch for every webhook endpoint that has new events."""
        found = [
            (row.tenant_id, dispatch_events_task(row.id))
            for row in await self._find(_ENDPOINTS_WITH_EVENTS)
        ]
        await self._enqueue_all(found)
        return len(found)

    async def dispatch_alerts(self) -> int:
        """Enqueue an alert dispatch for every shop that uses alerts and has something to hear."""
        rows = await self._find(_ALERT_SENDERS_WITH_EVENTS)
        await self._enqueue_all([(row.tenant_id, dispatch_alerts_task()) for row in rows])
        return len(rows)

    async def reconcile_payments(self) -> int:
        """Enqueue a reconciliation for each completed day that has unreconciled payments."""
        found = [
            (row.tenant_id, reconcile_task(row.day)) for row in await self._find(_UNRECONCILED_DAYS)
        ]
        await self._enqueue_all(found)
        return len(found)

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
            return (await connection.execute(query, {"most": _BATCH_SIZE})).all()

    async def _enqueue_all(self, found: Sequence[tuple[UUID, Task]]) -> None:
        """Enqueue each task in its own transaction.

        Locking several queue rows at once could deadlock with the workers that finish them.
        """
        for tenant_id, task in found:
            async with Transaction(self._database, TenantId(tenant_id)) as tx:
                await tx.enqueue(task)
                await tx.commit()
