"""Jobs that nobody does: their work was lost, or no worker was there until their deadline."""

from datetime import timedelta
from uuid import UUID

from sqlalchemy import text

from llm_worker.infrastructure.persistence.jobs import INTERRUPTED, fail_unstarted
from shared.jobs import run_task
from shared.kernel.ids import new_id
from shared.persistence.unit_of_work import Transaction

_WORK = """
    q.tenant_id = j.tenant_id AND q.queue = 'ai_tasks' AND q.kind = 'job.run' AND q.key = j.id::text
"""
_NEGLECTED = text(
    f"""
    SELECT j.status, j.priority, j.deadline_at <= platform_now() AS is_late,
           coalesce(j.next_retry_at - platform_now(), interval '0') AS delay
    FROM jobs j
    WHERE j.id = :job AND j.status IN ('QUEUED', 'PROCESSING', 'RETRYING')
      AND NOT EXISTS (SELECT FROM queue_messages q WHERE {_WORK}
                      AND (q.lease_until > platform_now() OR j.deadline_at > platform_now()))
    FOR UPDATE OF j
    """  # noqa: S608 - constants
)
"""Whoever holds the work ends the job at its deadline."""
_FORGET = text(
    f"DELETE FROM queue_messages q USING jobs j WHERE j.id = :job AND {_WORK}"  # noqa: S608
)


async def sweep_overdue_jobs(tx: Transaction, job_id: UUID) -> None:
    """Fail a job that nobody has in hand at its deadline, with all that follows; plan its work
    again before that, if it has none. Leaves any other alone."""
    about = {"job": job_id}
    seen = (await tx.connection.execute(_NEGLECTED, about)).one_or_none()
    if seen is None:
        return
    if not seen.is_late:
        delay = max(seen.delay, timedelta(0))
        await tx.enqueue(run_task(job_id, priority=seen.priority, delay=delay))
        return
    if seen.status == "PROCESSING":
        await tx.connection.execute(INTERRUPTED, about | {"attempt": new_id()})
    await fail_unstarted(tx, job_id, "job_deadline_exceeded", "The deadline passed")
    await tx.connection.execute(_FORGET, about)
