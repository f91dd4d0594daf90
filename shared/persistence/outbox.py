"""Transactional outbox: SQL that writes events and tasks together with the data they describe."""

from collections.abc import Sequence
from typing import Any

from shared.kernel.events import DomainEvent
from shared.kernel.ids import new_id
from shared.kernel.tasks import Task
from shared.observability.tracing import TRACEPARENT


def insert_events_sql(only_if: str = "true", *, at: str = "e.occurred_at") -> str:
    """Return a CTE that inserts ``:events``, the JSON from `event_rows`, dated ``at``."""
    return f"""
    told AS (
        INSERT INTO domain_events (id, tenant_id, name, version, body, occurred_at)
        SELECT e.id, e.tenant_id, e.name, e.version, e.body, {at}
        FROM jsonb_to_recordset(:events) AS e (
            id uuid, tenant_id uuid, name text, version smallint, body jsonb,
            occurred_at timestamptz)
        WHERE {only_if}
    )
    """  # noqa: S608 - constants of its callers


def enqueue_tasks_sql(only_if: str = "true") -> str:
    """Return CTEs that enqueue ``:tasks``, the JSON from `task_rows`, for ``:tenant``.

    ``only_if`` can refer to a task as ``t``. New tasks are inserted in bulk. Existing ones go
    through the slower ``enqueue_task`` in the CTE ``renewed``, which the statement must read in
    full.
    """
    return f"""
    tasks AS MATERIALIZED (
        SELECT t.*, platform_now() AS now FROM jsonb_to_recordset(:tasks) AS t (
            id uuid, queue text, kind text, key text, payload jsonb, available_at timestamptz,
            delay double precision, priority integer, ordering_key text, position bigint)
        WHERE {only_if}
    ), enqueued AS (
        INSERT INTO queue_messages (id, tenant_id, queue, kind, key, payload, available_at,
                                    priority, ordering_key, position, created_at)
        SELECT id, :tenant, queue, kind, key, payload,
               coalesce(available_at, now + make_interval(secs => delay)),
               priority, ordering_key, position, now
        FROM tasks ON CONFLICT (tenant_id, queue, kind, key) DO NOTHING RETURNING id
    ), renewed AS MATERIALIZED (
        SELECT enqueue_task(
            id, :tenant, queue, kind, key, payload, available_at, make_interval(secs => delay),
            priority, ordering_key, position) AS id
        FROM tasks WHERE id NOT IN (SELECT id FROM enqueued)
    )
    """  # noqa: S608 - constants of its callers


def task_rows(tasks: Sequence[Task], traceparent: str | None = None) -> list[dict[str, Any]]:
    trace = {TRACEPARENT: traceparent} if traceparent else {}
    return [
        {
            "id": new_id(),
            "queue": task.queue,
            "kind": task.kind,
            "key": task.key,
            "payload": {**task.payload, **trace},
            "available_at": task.available_at,
            "delay": task.delay.total_seconds(),
            "priority": task.priority,
            "ordering_key": task.ordering_key,
            "position": task.position,
        }
        for task in tasks
    ]


def event_rows(events: Sequence[DomainEvent]) -> list[dict[str, Any]]:
    return [
        {
            "id": new_id(),
            "tenant_id": event.tenant_id,
            "name": event.name,
            "version": event.version,
            "body": event.body(),
            "occurred_at": event.occurred_at,
        }
        for event in events
    ]
