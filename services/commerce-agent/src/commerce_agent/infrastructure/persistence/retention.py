"""Removal of expired data, shop by shop and in short transactions.

Every statement may use ``:tenant`` and ``:before``. The conditions repeat the predicates of the
partial indexes ``ix_*_retention``, so that the planner can use them.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Final

import structlog
from sqlalchemy import text
from sqlalchemy.exc import DBAPIError

from commerce_agent.application.tasks import removal_task
from commerce_agent.infrastructure.persistence.bank_lines.tables import ERASE_TEXT
from commerce_agent.infrastructure.persistence.tables import IS_EMPTY_SEARCH
from shared.config.settings import RetentionSettings
from shared.kernel.ids import TenantId
from shared.persistence.database import (
    Contended,
    Database,
    SystemRole,
    database_now,
    system_transaction,
)
from shared.persistence.unit_of_work import Transaction

# ruff: noqa: S608 - the statements are built from constants


@dataclass(frozen=True, slots=True, kw_only=True)
class Removal:
    """The removal of one table's expired rows."""

    table: str
    expired: str
    """The condition on the table's row ``r``."""
    age: str
    """The indexed column by which the oldest rows are found."""
    remove: str
    """The statement that removes the rows ``:ids``. It may return a ``path`` to delete."""


# The row and its digest stay: they make a redelivered webhook a duplicate.
_RAW_EVENTS: Final = Removal(
    table="inbox_events",
    expired="r.state IN ('stored', 'ignored') AND r.body <> '' AND r.processed_at < :before",
    age="processed_at",
    remove="UPDATE inbox_events SET body = '', headers = '{}'"
    " WHERE tenant_id = :tenant AND id = ANY(:ids)",
)

# Reports are recomputed from the journal after a merge or a change of time zone, and the audit
# reads it. What they need stays: message ids, model, tokens, cost and empty searches.
_IS_KEPT_STEP: Final = f"(kind IN ('read', 'model') OR kind = 'tool' AND {IS_EMPTY_SEARCH})"
_JOURNALS: Final = Removal(
    table="turns",
    # a reply that has not left yet can be taken back, which reopens its turn
    expired="""
        r.ended_at < :before AND r.journal_removed_at IS NULL AND r.state = 'ended'
        AND NOT EXISTS (SELECT FROM sends s WHERE s.tenant_id = :tenant
                        AND s.conversation_id = r.conversation_id
                        AND s.state IN ('pending', 'sending', 'unknown'))
    """,
    age="ended_at",
    remove=f"""
        WITH deleted AS (
            DELETE FROM turn_steps
            WHERE tenant_id = :tenant AND turn_id = ANY(:ids) AND {_IS_KEPT_STEP} IS NOT TRUE
        ), reduced AS (
            UPDATE turn_steps
            SET result = NULL,
                body = jsonb_strip_nulls(CASE kind
                    WHEN 'read' THEN jsonb_build_object('message_id', body -> 'message_id')
                    WHEN 'model' THEN jsonb_build_object(
                        'tokens_in', body -> 'tokens_in', 'tokens_out', body -> 'tokens_out',
                        'cost_nanos', body -> 'cost_nanos', 'model', body -> 'model',
                        'tool_calls', ARRAY(SELECT jsonb_build_object('name', c -> 'name')
                                            FROM jsonb_array_elements(body -> 'tool_calls') c))
                    ELSE jsonb_build_object('request', jsonb_build_object(
                        'args', jsonb_build_object('query', body #> '{{request,args,query}}')),
                        'action', body -> 'action', 'outcome', body -> 'outcome',
                        'details', body -> 'details')
                    END)
            WHERE tenant_id = :tenant AND turn_id = ANY(:ids) AND {_IS_KEPT_STEP}
        )
        UPDATE turns SET journal_removed_at = platform_now(), summary = NULL
        WHERE tenant_id = :tenant AND id = ANY(:ids)
    """,
)

_PROPOSALS: Final = Removal(
    table="proposals",
    # an open payment finds its order through the chat's closed proposals
    expired="""
        r.decided_at < :before AND NOT EXISTS (
            SELECT FROM proposals o WHERE o.conversation_id = r.conversation_id
            AND o.status = 'open' AND o.kind <> 'reply')
    """,
    age="decided_at",
    # a chat that has led to a proposal is never forgotten
    remove="""
        WITH deleted AS (
            DELETE FROM proposals WHERE tenant_id = :tenant AND id = ANY(:ids)
            RETURNING conversation_id, kind
        )
        UPDATE conversations SET forget_check_at = NULL
        WHERE tenant_id = :tenant AND forget_check_at IS NOT NULL
          AND id = ANY(ARRAY(SELECT conversation_id FROM deleted WHERE kind <> 'reply'))
    """,
)

_DELIVERY_WORK: Final = """
    (SELECT key FROM queue_messages
     WHERE tenant_id = :tenant AND queue = 'crm_tasks' AND kind = 'webhook.deliver'
     UNION ALL
     SELECT key FROM dead_letters
     WHERE tenant_id = :tenant AND kind = 'webhook.deliver' AND redriven_at IS NULL)
"""
"""The keys of the deliveries that are queued or can be redriven."""


def _job_is_done(job: str) -> str:
    return f"""
        ({job}.finished_at < :before AND ({job}.callback_url IS NULL OR (
            'job:' || {job}.id NOT IN {_DELIVERY_WORK}
            AND NOT EXISTS (SELECT FROM webhook_deliveries d WHERE d.tenant_id = :tenant
                            AND d.job_id = {job}.id AND d.state = 'pending'))))
    """


# A batch goes as a whole: with some of its jobs missing it would look unfinished.
# A file stays while a retry of its job has it.
_JOBS: Final = Removal(
    table="jobs",
    expired=f"""
        r.created_at < :before AND {_job_is_done("r")}
        AND (r.batch_id IS NULL OR NOT EXISTS (
            SELECT FROM jobs o WHERE o.batch_id = r.batch_id AND {_job_is_done("o")} IS NOT TRUE))
    """,
    age="created_at",
    remove="""
        WITH batches AS (
            DELETE FROM job_batches WHERE tenant_id = :tenant AND id = ANY(ARRAY(
                SELECT batch_id FROM jobs WHERE tenant_id = :tenant AND id = ANY(:ids)))
            RETURNING id
        ), deleted AS (
            DELETE FROM jobs WHERE tenant_id = :tenant AND id = ANY(
                CAST(:ids AS uuid[])
                || ARRAY(SELECT id FROM jobs WHERE batch_id = ANY(ARRAY(TABLE batches))))
            RETURNING id, tokens_in + tokens_out AS tokens, cost_nanos, file_paths
        ), counted AS (
            INSERT INTO removed_job_usage AS u (tenant_id, tokens, cost_nanos)
            SELECT :tenant, sum(tokens), sum(cost_nanos) FROM deleted
            ON CONFLICT (tenant_id) DO UPDATE
            SET tokens = u.tokens + excluded.tokens, cost_nanos = u.cost_nanos + excluded.cost_nanos
        )
        SELECT unnest(file_paths) FROM deleted
        EXCEPT SELECT unnest(file_paths) FROM jobs
        WHERE tenant_id = :tenant AND file_paths IS NOT NULL AND id NOT IN (SELECT id FROM deleted)
          AND EXISTS (SELECT FROM deleted WHERE file_paths IS NOT NULL)
    """,
)

# The endpoint remembers how far its deliveries are gone, so that those events never count as
# missed and are not sent again. A job's callback goes with its job.
_DELIVERIES: Final = Removal(
    table="webhook_deliveries",
    expired="r.finished_at < :before AND r.job_id IS NULL"
    f" AND 'delivery:' || r.id NOT IN {_DELIVERY_WORK}",
    age="finished_at",
    remove="""
        WITH deleted AS (
            DELETE FROM webhook_deliveries WHERE tenant_id = :tenant AND id = ANY(:ids)
            RETURNING endpoint_id, event_id
        )
        UPDATE webhook_endpoints p SET removed_event_id = greatest(p.removed_event_id, d.event_id)
        FROM (SELECT DISTINCT ON (endpoint_id) * FROM deleted WHERE event_id IS NOT NULL
              ORDER BY endpoint_id, event_id DESC) d
        WHERE p.tenant_id = :tenant AND p.id = d.endpoint_id
    """,
)

_REMOVED: Final = "jsonb_build_object('problem', 'removed')"
# "Send again" shares a file within its conversation: the last message that has it deletes it.
_UNUSED_FILES: Final = """
    SELECT DISTINCT path FROM removed f
    WHERE NOT EXISTS (SELECT FROM sends s WHERE s.tenant_id = :tenant
                      AND s.conversation_id = f.conversation_id AND s.id <> ALL(:ids)
                      AND s.media ->> 'path' = f.path)
      AND NOT EXISTS (SELECT FROM messages m WHERE m.tenant_id = :tenant
                      AND m.conversation_id = f.conversation_id AND m.id <> ALL(:ids)
                      AND m.content #>> '{file,path}' = f.path)
"""
_RECEIVED_FILES: Final = Removal(
    table="messages",
    expired="""
        r.content #>> '{file,path}' IS NOT NULL AND r.content #> '{file,payment_proof}' IS NULL
        AND r.received_at < :before AND r.content #> '{transcript,pending}' IS NULL
        AND r.id NOT IN (SELECT unnest(photo_ids) FROM returns WHERE tenant_id = :tenant)
        AND NOT EXISTS (SELECT FROM conversations c
                        WHERE c.tenant_id = :tenant AND c.id = r.conversation_id
                          AND c.owner = 'ai' AND r.direction = 'in' AND r.answered_how IS NULL)
    """,
    age="received_at",
    remove=f"""
        WITH removed AS (
            UPDATE messages m
            SET content = jsonb_set(
                m.content, '{{file}}', ((m.content -> 'file') - 'path') || {_REMOVED})
            FROM messages was
            WHERE m.tenant_id = :tenant AND m.id = ANY(:ids)
              AND was.tenant_id = :tenant AND was.id = ANY(:ids) AND was.id = m.id
            RETURNING m.conversation_id, was.content #>> '{{file,path}}' AS path
        ) {_UNUSED_FILES}
    """,
)
_SENT_FILES: Final = Removal(
    table="sends",
    # a QRIS code is drawn once, and sent again for as long as its payment is open
    expired="""
        r.media ->> 'path' LIKE '%/chats/%' AND r.ended_at < :before
        AND NOT EXISTS (
            SELECT FROM conversations c
            JOIN orders o ON o.tenant_id = :tenant AND o.customer_id = c.customer_id
            JOIN payments p ON p.tenant_id = :tenant AND p.order_id = o.id
            WHERE c.tenant_id = :tenant AND c.id = r.conversation_id AND p.status = 'open'
              AND p.account_id IS NOT NULL AND p.code_method = 'dynamic_qris')
    """,
    age="ended_at",
    remove=f"""
        WITH removed AS (
            UPDATE sends s SET media = (s.media - 'path') || {_REMOVED}
            FROM sends was
            WHERE s.tenant_id = :tenant AND s.id = ANY(:ids)
              AND was.tenant_id = :tenant AND was.id = ANY(:ids) AND was.id = s.id
            RETURNING s.conversation_id, was.media ->> 'path' AS path
        ) {_UNUSED_FILES}
    """,
)

# The line stays, so that a statement which is uploaded again adds nothing.
_BANK_TEXTS: Final = Removal(
    table="bank_lines",
    expired="r.text <> '' AND r.created_at < :before",
    age="created_at",
    remove=f"UPDATE bank_lines SET {ERASE_TEXT} WHERE tenant_id = :tenant AND id = ANY(:ids)",
)

KINDS: Final = {
    "raw_events": (_RAW_EVENTS,),
    "journals": (_JOURNALS, _PROPOSALS),
    "jobs": (_JOBS,),
    "deliveries": (_DELIVERIES,),
    "chat_files": (_RECEIVED_FILES, _SENT_FILES),
    "bank_texts": (_BANK_TEXTS,),
}
"""The removals of each kind. Its period is the setting ``RETENTION_<KIND>_DAYS``."""


log = structlog.get_logger()

_BATCH_SIZE: Final = 200
_SHOPS: Final = text("SELECT id FROM tenants WHERE deleting_since IS NULL ORDER BY id")
# One process at a time works on a shop. The lock timeout is below PostgreSQL's deadlock timeout,
# so that retention gives way in a conflict.
_BEGIN: Final = text(
    "SELECT pg_try_advisory_xact_lock(hashtextextended(:name, 0)),"
    " set_config('lock_timeout', '300ms', true)"
)


def retention_days(settings: RetentionSettings) -> dict[str, int]:
    """Return the period of each kind in `KINDS` that has one."""
    periods = {kind: getattr(settings, f"retention_{kind}_days") for kind in KINDS}
    return {kind: days for kind, days in periods.items() if days is not None}


@dataclass(frozen=True, slots=True)
class SqlRetention:
    """Counts and removes the data that is older than its kind's number of ``days``."""

    database: Database
    days: Mapping[str, int]
    batch_size: int = field(default=_BATCH_SIZE, kw_only=True)

    async def count_expired(self) -> dict[str, int]:
        """Return how many items of each kind `remove_expired` would remove now."""
        counts = dict.fromkeys(self.days, 0)
        for tenant_id, kind, removal, before in await self._plan():
            query = text(f"SELECT count(*) {_expired_rows(removal)}")
            async with Transaction(self.database, tenant_id) as tx:
                values = {"tenant": tenant_id, "before": before}
                counts[kind] += (await tx.connection.execute(query, values)).scalar_one()
        return counts

    async def remove_expired(self, *, is_stopping: Callable[[], bool] = lambda: False) -> int:
        """Remove all that has expired, and return the number of batches that removed something.

        Shops take turns, one batch each. A shop that another process is working on is left to it,
        and a batch that fails is left for the next run.
        """
        batches = 0
        remaining = await self._plan()
        # whole shops: if two processes each skipped single batches, both could skip the same one
        left_to_others: set[TenantId] = set()
        while remaining:
            current = remaining
            remaining = []
            for tenant_id, kind, removal, before in current:
                if is_stopping():
                    return batches
                if tenant_id in left_to_others:
                    continue
                try:
                    found = await self._remove_batch(tenant_id, removal, before)
                except (Contended, DBAPIError) as error:
                    name = type(error).__name__
                    log.warning("retention_deferred", tenant=str(tenant_id), kind=kind, error=name)
                    continue
                if found is None:
                    left_to_others.add(tenant_id)
                batches += bool(found)
                if found == self.batch_size:
                    remaining.append((tenant_id, kind, removal, before))
        return batches

    async def _plan(self) -> list[tuple[TenantId, str, Removal, datetime]]:
        if not self.days:
            return []
        async with system_transaction(self.database, SystemRole.OPERATOR) as connection:
            now = await database_now(connection)
            shops = (await connection.scalars(_SHOPS)).all()
        return [
            (TenantId(shop), kind, removal, now - timedelta(days=days))
            for shop in shops
            for kind, days in self.days.items()
            for removal in KINDS[kind]
        ]

    async def _remove_batch(
        self, tenant_id: TenantId, removal: Removal, before: datetime
    ) -> int | None:
        """Return the number of items removed, or ``None`` if another process has the shop."""
        oldest = text(
            f"SELECT r.id {_expired_rows(removal)}"
            f" ORDER BY r.{removal.age} LIMIT :max_rows FOR NO KEY UPDATE OF r SKIP LOCKED"
        )
        values = {"tenant": tenant_id, "before": before, "max_rows": self.batch_size}
        async with Transaction(self.database, tenant_id) as tx:
            if not await tx.connection.scalar(_BEGIN, {"name": f"retention {tenant_id}"}):
                return None
            ids = (await tx.connection.scalars(oldest, values)).all()
            if not ids:
                return 0
            result = await tx.connection.execute(text(removal.remove), values | {"ids": ids})
            if result.returns_rows:
                for path in result.scalars():
                    await tx.enqueue(removal_task(path))
            await tx.commit()
        return len(ids)


def _expired_rows(removal: Removal) -> str:
    return f"FROM {removal.table} r WHERE r.tenant_id = :tenant AND {removal.expired}"
