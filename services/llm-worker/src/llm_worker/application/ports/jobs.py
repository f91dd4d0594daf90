"""Ports for starting and finishing jobs and for publishing their status."""

from collections.abc import Collection, Mapping
from dataclasses import field
from datetime import timedelta
from typing import Any, NamedTuple, Protocol
from uuid import UUID

from llm_worker.application.dto.processing_dto import RunRecord
from llm_worker.domain.value_objects.job_options import NO_OPTIONS, JobOptions
from shared.kernel.ids import TenantId
from shared.kernel.record import record
from shared.kernel.tasks import Claim


@record
class RunningJob:
    """A job that this worker is processing. ``run`` is its fencing token."""

    id: UUID
    tenant_id: TenantId
    run: int
    prompt: str = field(repr=False)
    config_name: str
    template_name: str
    is_multi: bool
    context: Mapping[str, Any] = field(repr=False)
    variables: Mapping[str, Any] = field(repr=False)
    needs_moderation: bool
    agent_config_name: str | None = None
    fallback_on_error: bool = False
    stream: bool
    priority: int
    retry_count: int
    max_retries: int
    has_callback: bool = False
    left: timedelta
    """Time until the job's deadline, measured when the run started."""
    reserve: timedelta = timedelta(0)
    """The `TryAgain.reserve` that the previous run left."""
    options: JobOptions = NO_OPTIONS
    batch_id: UUID | None = None


class Run(NamedTuple):
    """The identity of one run of a job."""

    job_id: UUID
    number: int


class JobStore(Protocol):
    """Job state transitions.

    Each method is one transaction. A method that ends a job finishes its queue claim in the same
    transaction.

    Raises:
        ClaimLost: another worker holds the claim; nothing was changed.
        DatabaseUnavailable: the outcome is unknown; the call is safe to repeat.
    """

    async def start(self, claim: Claim, job_id: UUID) -> RunningJob | None:
        """Mark the job PROCESSING and increment its run number.

        Returns ``None``, and finishes the claim, if the job no longer needs to run.

        Raises:
            Postpone: a tenant limit is reached; this does not count as a retry.
        """
        ...

    async def complete(
        self, claim: Claim, job: RunningJob, record: RunRecord, *, text: str, agent_type: str
    ) -> Mapping[str, Any]:
        """Mark the job COMPLETED and return its `shared.jobs.ENDED` columns."""
        ...

    async def fail(
        self, claim: Claim, job: RunningJob, record: RunRecord, *, code: str, error: str
    ) -> None: ...

    async def retry(
        self,
        claim: Claim,
        job: RunningJob,
        record: RunRecord,
        *,
        delay: timedelta,
        counted: bool,
        error: str,
        reserve: timedelta = timedelta(0),
    ) -> None:
        """Schedule the next attempt. The job is RETRYING until then."""
        ...

    async def stopped(self, claim: Claim, job: RunningJob, record: RunRecord) -> None:
        """Record the usage of a run whose job was cancelled.

        Raises:
            ClaimLost: another run is processing the job; its queue task is left in place.
        """
        ...

    async def release(self, job: RunningJob, record: RunRecord) -> None:
        """Requeue the job when its worker shuts down, and record the run's usage.

        No retry is counted and the claim is left unchanged. Does nothing if the run is outdated.
        """
        ...

    async def outdated(self, runs: Collection[Run]) -> set[Run]:
        """Return the runs whose jobs were cancelled or taken over by another run."""
        ...


class JobNotifier(Protocol):
    """Best-effort job status notifications. Publishing does not wait for subscribers."""

    async def status(
        self,
        tenant_id: TenantId,
        job_id: UUID,
        status: str,
        run: int,
        ended: Mapping[str, Any] | None = None,
    ) -> None:
        """Publish a status. ``ended`` holds a completed job's row, which saves readers a query."""
        ...
