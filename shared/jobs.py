"""Task kinds, topics and notifications that the gateway and the workers share for LLM jobs."""

from collections.abc import Mapping
from datetime import timedelta
from enum import StrEnum
from typing import Any, Final
from uuid import UUID

from shared.kernel.ids import TenantId
from shared.kernel.json_codec import encode_json
from shared.kernel.tasks import Queue, Task

STAFF_ASSISTANT_TEMPLATE = "staff-assistant"
"""The template of jobs that hold a chat, named by ``conversation_id`` in their metadata."""
ERASED_TEXT = "(erased)"
"""Replaces an erased prompt or result."""

RUN: Final = "job.run"
"""Task kind on ``ai_tasks`` that runs a job. Its key is the job id."""
CALLBACK: Final = "webhook.deliver"
"""Task kind on ``crm_tasks`` that delivers one outgoing webhook."""

DISPATCH_EVENTS: Final = "webhook.news"
"""Task kind on ``crm_tasks`` that turns new events into deliveries. Its key is the endpoint id."""


class RouteReason(StrEnum):
    """Why the router chose an agent without calling a model."""

    MODERATION = "moderation"
    NO_VERDICT = "no_verdict"
    IS_FOLLOWUP = "is_followup"
    NO_HISTORY = "no_history"


def run_task(
    job_id: UUID,
    *,
    priority: int = 0,
    delay: timedelta = timedelta(0),
    payload: dict[str, Any] | None = None,
) -> Task:
    """Build the task that runs a job. Its queue row remains until the job has ended."""
    key = str(job_id)
    return Task(
        queue=Queue.AI_TASKS,
        kind=RUN,
        key=key,
        payload={"job_id": key, **(payload or {})},
        priority=priority,
        delay=delay,
    )


def topic(tenant_id: TenantId, job_id: UUID) -> str:
    """Return the topic that announces the end of a job's runs and its cancellation."""
    return f"job:{tenant_id}:{job_id}"


def progress_topic(tenant_id: TenantId, job_id: UUID) -> str:
    """Return the topic for run starts and streamed text.

    It is separate from `topic`, so callers that only wait for the result do not receive them.
    """
    return f"job-progress:{tenant_id}:{job_id}"


def job_topic_pattern(ending: str) -> str:
    """Return a pattern for the topics of all jobs whose id has this suffix."""
    return f"job:*{ending}"


def callback_task(job_id: UUID, *, delay: timedelta = timedelta(0)) -> Task:
    """Build the task that posts a finished job to its ``callback_url``.

    It has low priority, because customers are waiting in the tenant's conversations.
    """
    return Task(
        queue=Queue.CRM_TASKS,
        kind=CALLBACK,
        key=f"job:{job_id}",
        payload={"job_id": str(job_id)},
        priority=-1,
        delay=delay,
    )


def delivery_task(delivery_id: UUID, *, delay: timedelta = timedelta(0)) -> Task:
    """Build the task that delivers one event to a webhook endpoint."""
    return Task(
        queue=Queue.CRM_TASKS,
        kind=CALLBACK,
        key=f"delivery:{delivery_id}",
        payload={"delivery_id": str(delivery_id)},
        priority=-1,
        delay=delay,
    )


def dispatch_events_task(endpoint_id: UUID) -> Task:
    """Build the task that creates deliveries for an endpoint's new events."""
    return Task(queue=Queue.CRM_TASKS, kind=DISPATCH_EVENTS, key=str(endpoint_id), priority=-1)


ENDED: Final = frozenset(
    {
        "result",
        "tool_calls",
        "reasoning",
        "agent_type",
        "answered_by",
        "moderation",
        "template_name",
        "template_version",
        "tokens_in",
        "tokens_out",
        "cost_nanos",
        "retry_count",
        "started_at",
        "finished_at",
        "updated_at",
    }
)
"""The columns in which a job that has completed differs from one that was just accepted."""


def status_notification(status: str, run: int, ended: Mapping[str, Any] | None = None) -> bytes:
    """Encode a status change.

    ``ended`` holds the `ENDED` columns. Without it, subscribers read the job's row.
    """
    body = {"type": "status", "status": status, "run": run}
    return encode_json(body if ended is None else body | {"ended": ended})


def reset_notification(run: int, attempt: int, config_name: str) -> bytes:
    """Encode the start of a new model call, which discards the text streamed so far."""
    return encode_json(
        {"type": "reset", "run": run, "attempt": attempt, "config_name": config_name}
    )


def delta_notification(run: int, attempt: int, text: str) -> bytes:
    """Encode the next chunk of streamed text."""
    return encode_json({"type": "delta", "run": run, "attempt": attempt, "text": text})
