"""Repository interface for jobs, batches and attempts."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any, Protocol
from uuid import UUID

from gateway.domain.entities.job import Job
from gateway.domain.value_objects.job_id import JobId
from gateway.domain.value_objects.job_status import JobStatus
from shared.jobs import RouteReason
from shared.kernel.errors import Conflict, NotFound
from shared.kernel.ids import TenantId


class JobVersionConflict(Conflict):
    code = "job_changed_meanwhile"
    message = "The job changed in the meantime. Reload it and try again."


class BatchNotFound(NotFound):
    code = "job_batch_not_found"
    message = "There is no such batch."


class BatchCancelled(Conflict):
    code = "job_batch_cancelled"
    message = "The batch is cancelled, so it takes no more jobs."


@dataclass(frozen=True, slots=True, kw_only=True)
class JobFilter:
    """Filters for listing jobs. Empty fields do not filter."""

    statuses: frozenset[JobStatus] = frozenset()
    config_name: str | None = None
    created_from: datetime | None = None
    created_before: datetime | None = None
    metadata: Mapping[str, Any] = field(default_factory=dict)
    """Jobs whose metadata has all of these."""
    batch_id: UUID | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class JobBatch:
    """Jobs that were submitted together, with counts by status."""

    batch_id: UUID
    total: int
    metadata: Mapping[str, Any]
    created_at: datetime
    counts: Mapping[JobStatus, int]
    """Statuses without jobs are omitted."""
    cost_nanos: int = 0
    """Of its jobs and their retries."""
    cancelled_at: datetime | None = None
    job_ids: tuple[JobId, ...] = ()
    """In submission order. Set only in the response to the submission."""

    @property
    def finished(self) -> int:
        return sum(count for status, count in self.counts.items() if status.is_final)


@dataclass(frozen=True, slots=True, kw_only=True)
class JobAttempt:
    """One model call, or one interrupted run whose calls are unknown."""

    number: int
    """Counts from 1 within the job."""
    run: int
    agent: str
    config_name: str
    model: str
    started_at: datetime
    milliseconds: int
    tokens_in: int
    tokens_out: int
    cost_nanos: int
    outcome: str
    """``ok``, the code of an error, or ``interrupted``."""
    error: str | None
    output: str | None = None
    verdict: str | None = None
    route_reason: RouteReason | None = None
    """Why the router chose the agent, if it called no model."""


class JobRepository(Protocol):
    """The jobs of one tenant, inside its transaction."""

    @property
    def tenant_id(self) -> TenantId: ...

    async def create(self, *jobs: Job) -> None:
        """Insert new jobs and their events atomically.

        ``created_at``, ``updated_at`` and ``deadline_at`` are reset from the database's clock,
        keeping the intervals between them.
        """
        ...

    async def create_batch(
        self, batch_id: UUID, *, total: int, metadata: Mapping[str, Any]
    ) -> None:
        """Insert the batch that jobs created afterwards may belong to.

        It keeps the prompt templates that are published now.
        """
        ...

    async def extend_batch(self, batch_id: UUID, *, added: int) -> None:
        """Raise a batch's total, and lock it. Raises `BatchNotFound` and `BatchCancelled`."""
        ...

    async def close_batch(self, batch_id: UUID) -> None:
        """Mark a batch as cancelled, if it exists and is not yet."""
        ...

    async def unfinished_in_batch(self, batch_id: UUID, *, limit: int) -> Sequence[Job]:
        """Lock unfinished jobs and retries of a batch, and load them without their options."""
        ...

    async def add_waiter(self, request_digest: UUID, *, finished_within: timedelta) -> Job | None:
        """Count one more waiter of a request's job that is unfinished or has just finished."""
        ...

    async def remove_waiter(self, job_id: JobId) -> int:
        """Return how many waiters are left, and lock the job."""
        ...

    async def find(self, job_id: JobId) -> Job | None: ...

    async def get_by_id(self, job_id: JobId) -> Job | None:
        """An alias of `find`."""
        ...

    async def find_all(
        self, job_ids: Collection[JobId], *, with_options: bool = True
    ) -> Sequence[Job]:
        """Return the jobs that exist, in no particular order. A status needs no options."""
        ...

    async def get(self, job_id: JobId) -> Job:
        """Raises `JobNotFound`."""
        ...

    async def get_for_change(self, job_id: JobId) -> Job:
        """Load a job and lock it until the transaction ends. Raises `JobNotFound`."""
        ...

    async def list(
        self, which: JobFilter, *, limit: int, after: tuple[datetime, JobId] | None = None
    ) -> Sequence[Job]:
        """List jobs without their options, newest first, ``after`` a creation time and id."""
        ...

    async def list_attempts(
        self, job_id: JobId, *, limit: int, after: int = 0
    ) -> Sequence[JobAttempt]:
        """List the job's attempts with numbers greater than ``after``, in order."""
        ...

    async def save(self, job: Job) -> None:
        """Save a job that this repository loaded, with its events.

        Raises:
            JobVersionConflict: its status or run changed since it was loaded; nothing is written.
        """
        ...

    async def erase_texts(self, job_id: JobId) -> None:
        """Replace the job's prompt, and its result if it has one, with `ERASED_TEXT`."""
        ...

    async def get_batch(self, batch_id: UUID) -> JobBatch:
        """Raises `BatchNotFound`."""
        ...
