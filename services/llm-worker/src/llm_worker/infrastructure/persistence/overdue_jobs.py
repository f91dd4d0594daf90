"""Recovery of jobs whose queue task was lost or whose deadline passed without a worker."""

from datetime import timedelta
from uuid import UUID

from sqlalchemy import text

from llm_worker.infrastructure.persistence.jobs import INTERRUPTED, fail_unstarted
from shared.jobs import run_task
from shared.kernel.ids import new_id
from shared.persistence.unit_of_work import Transaction

_IS_JOB_TASK = """
    q.tenant_id = j.tenant_id AND q.queue = 'ai_tasks' AND q.kind = 'job.run' AND q.key = j.id::text
"""
_LOCK_ABANDONED_JOB = text(
    f"""
    SELECT j.status, j.priority, j.deadline_at <= platform_now() AS is_late,
           coalesce(j.next_retry_at - platform_now(), interval '0') AS delay
    FROM jobs j
    WHERE j.id = :job AND j.status IN ('QUEUED', 'PROCESSING', 'RETRYING')
      AND NOT EXISTS (SELECT FROM queue_messages q WHERE {_IS_JOB_TASK}
                      AND (q.lease_until > platform_now() OR j.deadline_at > platform_now()))
    FOR UPDATE OF j
    """  # noqa: S608 - constants
)
"""Skips jobs with a leased task: the worker that holds the lease enforces the deadline."""
_DELETE_TASK = text(
    f"DELETE FROM queue_messages q USING jobs j WHERE j.id = :job AND {_IS_JOB_TASK}"  # noqa: S608
)


async def recover_overdue_job(tx: Transaction, job_id: UUID) -> None:
    """Fail an unclaimed job that is past its deadline, or re-enqueue one that lost its task."""
    params = {"job": job_id}
    row = (await tx.connection.execute(_LOCK_ABANDONED_JOB, params)).one_or_none()
    if row is None:
        return
    if not row.is_late:
        delay = max(row.delay, timedelta(0))
        await tx.enqueue(run_task(job_id, priority=row.priority, delay=delay))
        return
    if row.status == "PROCESSING":
        await tx.connection.execute(INTERRUPTED, params | {"attempt": new_id()})
    await fail_unstarted(tx, job_id, "job_deadline_exceeded", "The deadline passed")
    await tx.connection.execute(_DELETE_TASK, params)
