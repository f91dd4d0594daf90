"""Domain events of jobs. Prompts and results are stored only in the job's row."""

from datetime import datetime
from uuid import UUID

from gateway.domain.value_objects.job_id import JobId
from shared.kernel.events import DomainEvent


class JobCreated(DomainEvent):
    name = "job.created"

    job_id: JobId
    config_name: str
    retry_of: UUID | None = None
    batch_id: UUID | None = None


class JobCompleted(DomainEvent):
    name = "job.completed"

    job_id: JobId
    agent_type: str


class JobFailed(DomainEvent):
    name = "job.failed"

    job_id: JobId
    error_code: str


class JobRetrying(DomainEvent):
    name = "job.retrying"

    job_id: JobId
    retry_count: int
    next_retry_at: datetime


class JobCancelled(DomainEvent):
    name = "job.cancelled"

    job_id: JobId
