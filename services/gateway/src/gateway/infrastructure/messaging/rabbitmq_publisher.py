"""Publisher of job tasks, through the transactional outbox."""

from dataclasses import dataclass

from gateway.domain.value_objects.job_id import JobId
from shared.jobs import callback_task, run_task
from shared.persistence.unit_of_work import Transaction


@dataclass(frozen=True, slots=True)
class RabbitMQPublisher:
    """`MessagePublisher` that enqueues in the caller's transaction.

    The relay announces the task through RabbitMQ after the commit, so accepting a job needs no
    broker.
    """

    tx: Transaction

    async def publish_task(self, job_id: JobId, *, priority: int = 0) -> None:
        await self.tx.enqueue(run_task(job_id, priority=priority))

    async def publish_callback(self, job_id: JobId) -> None:
        await self.tx.enqueue(callback_task(job_id))
