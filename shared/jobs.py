"""What the gateway, which accepts LLM jobs, and the workers, which do them, have agreed on."""

from collections.abc import Mapping
from datetime import timedelta
from typing import Any, Final
from uuid import UUID

import orjson

from shared.kernel.ids import TenantId
from shared.messaging.port import Queue, Task

RUN: Final = "job.run"
"""The kind of work on ``ai_tasks`` whose key is the job's id."""
CALLBACK: Final = "webhook.deliver"
"""The kind of work on ``crm_tasks`` that tells an address of ours' users what happened."""

DISPATCH_EVENTS: Final = "webhook.news"
"""The kind of work on ``crm_tasks`` that finds out what an endpoint, its key, was not told yet."""


def run_task(
    job_id: UUID,
    *,
    priority: int = 0,
    delay: timedelta = timedelta(0),
    payload: dict[str, Any] | None = None,
) -> Task:
    """The work of doing this job. Its row is kept until the job has ended."""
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
    """Where the cache tells how a job's runs end, and that it is cancelled."""
    return f"job:{tenant_id}:{job_id}"


def progress_topic(tenant_id: TenantId, job_id: UUID) -> str:
    """Where it tells that a run has begun, and the text that it writes: nothing that who only waits
    for the end has to hear."""
    return f"job-progress:{tenant_id}:{job_id}"


def topics_of_ids(ending: str) -> str:
    """The topics of all jobs whose id ends so, as a cache can listen to them `always`."""
    return f"job:*{ending}"


def callback_task(job_id: UUID, *, delay: timedelta = timedelta(0)) -> Task:
    """The work of telling the job's ``callback_url`` that it has ended. The same tenant's
    conversations go first: there somebody waits."""
    return Task(
        queue=Queue.CRM_TASKS,
        kind=CALLBACK,
        key=f"job:{job_id}",
        payload={"job_id": str(job_id)},
        priority=-1,
        delay=delay,
    )


def delivery_task(delivery_id: UUID, *, delay: timedelta = timedelta(0)) -> Task:
    """The same work for a delivery of an endpoint: telling it of one event."""
    return Task(
        queue=Queue.CRM_TASKS,
        kind=CALLBACK,
        key=f"delivery:{delivery_id}",
        payload={"delivery_id": str(delivery_id)},
        priority=-1,
        delay=delay,
    )


def dispatch_events_task(endpoint_id: UUID) -> Task:
    """The work of finding out what an endpoint has not been told of."""
    return Task(queue=Queue.CRM_TASKS, kind=DISPATCH_EVENTS, key=str(endpoint_id), priority=-1)


ENDED: Final = frozenset(
    {
        "result",
        "agent_type",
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
    """The job has changed its state; whoever hears it reads the row, unless ``ended`` says what
    stands there: the columns `ENDED`."""
    told = {"type": "status", "status": status, "run": run}
    return orjson.dumps(told if ended is None else told | {"ended": ended})


def reset_notification(run: int, attempt: int) -> bytes:
    """A new call begins; text that was told before is void."""
    return orjson.dumps({"type": "reset", "run": run, "attempt": attempt})


def delta_notification(run: int, attempt: int, text: str) -> bytes:
    """More of the text that call is writing."""
    return orjson.dumps({"type": "delta", "run": run, "attempt": attempt, "text": text})
