"""Events and work as parts of a statement, so that they are written with what they speak of."""

from collections.abc import Sequence
from typing import Any

from shared.kernel.events import DomainEvent
from shared.kernel.ids import new_id_texts
from shared.messaging.port import Task


def insert_events_sql(only_if: str = "true") -> str:
    """A part of a ``WITH`` that writes ``:events``, which is the JSON of `event_rows`."""
    return f"""
    told AS (
        INSERT INTO domain_events (id, tenant_id, name, version, body, occurred_at)
        SELECT e.id, e.tenant_id, e.name, e.version, e.body, e.occurred_at
        FROM jsonb_to_recordset(:events) AS e (
            id uuid, tenant_id uuid, name text, version smallint, body jsonb,
            occurred_at timestamptz)
        WHERE {only_if}
    )
    """  # noqa: S608 - constants of its callers


def enqueue_tasks_sql(only_if: str = "true") -> str:
    """Parts of a ``WITH`` that give ``:tenant`` the work ``:tasks``, the JSON of `task_rows`, over
    the alias ``t``. The statement has to read all of ``renewed``: the work that was there already.

    Work that is new goes in at once, for a third of what ``enqueue_task`` takes row by row.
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


def task_rows(tasks: Sequence[Task]) -> list[dict[str, Any]]:
    return [
        {
            "id": row_id,
            "queue": task.queue,
            "kind": task.kind,
            "key": task.key,
            "payload": dict(task.payload),
            "available_at": task.available_at,
            "delay": task.delay.total_seconds(),
            "priority": task.priority,
            "ordering_key": task.ordering_key,
            "position": task.position,
        }
        for row_id, task in zip(new_id_texts(len(tasks)), tasks, strict=True)
    ]


def event_rows(events: Sequence[DomainEvent]) -> list[dict[str, Any]]:
    return [
        {
            "id": row_id,
            "tenant_id": event.tenant_id,
            "name": event.name,
            "version": event.version,
            "body": event.body(),
            "occurred_at": event.occurred_at,
        }
        for row_id, event in zip(new_id_texts(len(events)), events, strict=True)
    ]
