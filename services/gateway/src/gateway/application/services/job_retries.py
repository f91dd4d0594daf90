"""Retries the failed jobs of a batch or a period, and reports their progress and results."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import datetime

from commerce_agent.application.queries.page import Page, Paging, parse_timestamp
from gateway.application.dto.job_dto import JobStatusDTO
from gateway.application.ports.idempotency import KeyRecord
from gateway.application.services.job_service import (
    MAX_BATCH_SIZE,
    JobUnitOfWork,
    JobUnitOfWorkFactory,
    validate_timestamps,
)
from gateway.domain.repositories.job_retry_repository import JobSelection
from gateway.domain.value_objects.job_id import JobId
from gateway.domain.value_objects.job_status import JobStatus
from shared.kernel.ids import TenantId

_JOBS_IN_MEMORY = 100


@dataclass(frozen=True, slots=True)
class RetriedJobs:
    retried: int
    remaining: int
    failed_before: datetime


@dataclass(frozen=True, slots=True)
class JobProgress:
    counts: Mapping[JobStatus, int]
    as_of: datetime

    @property
    def total(self) -> int:
        return sum(self.counts.values())

    @property
    def finished(self) -> int:
        return sum(count for status, count in self.counts.items() if status.is_final)


@dataclass(frozen=True, slots=True)
class JobResult:
    original_job_id: JobId
    job: JobStatusDTO


@dataclass(frozen=True, slots=True)
class JobRetries:
    """Use cases in which each selected job is represented by its newest retry.

    All raise `BatchNotFound` and `InvalidTimestamp`.
    """

    open_work: JobUnitOfWorkFactory

    async def retry_failed(
        self,
        tenant_id: TenantId,
        which: JobSelection,
        *,
        failed_before: datetime | None = None,
        error_code: str | None = None,
        key_of: Callable[[RetriedJobs], KeyRecord] | None = None,
    ) -> RetriedJobs:
        """Retry as many failed jobs as a batch holds, all or none. Raises `LLMBudgetSpent`.

        Calls that share ``failed_before`` skip each other's retries, even if those have failed.
        """
        validate_timestamps(failed_before=failed_before)
        async with self.open_work(tenant_id) as work:
            await _validate(work, which)
            now = await work.retries.now()
            failed_before = min(failed_before or now, now)

            failed, remaining = await work.retries.claim_failed(
                which, failed_before=failed_before, error_code=error_code, limit=MAX_BATCH_SIZE
            )
            for start in range(0, len(failed), _JOBS_IN_MEMORY):
                await work.jobs.retry_jobs(failed[start : start + _JOBS_IN_MEMORY])

            outcome = RetriedJobs(len(failed), remaining, failed_before)
            if key_of:
                await work.add_keys(key_of(outcome))
            await work.commit()
        return outcome

    async def progress(self, tenant_id: TenantId, which: JobSelection) -> JobProgress:
        async with self.open_work(tenant_id) as work:
            await _validate(work, which)
            return JobProgress(await work.retries.count_latest(which), await work.retries.now())

    async def results(
        self, tenant_id: TenantId, which: JobSelection, *, limit: int, cursor: str | None
    ) -> Page[JobResult]:
        """List one result per original job, oldest first. Raises `BadLimit`, `BadCursor`."""
        paging = Paging(limit, cursor, at=parse_timestamp, original=JobId)
        after = (paging.after["at"], paging.after["original"]) if paging.after else None

        async with self.open_work(tenant_id) as work:
            await _validate(work, which)
            rows = await work.retries.list_latest(which, limit=paging.fetch_limit, after=after)
            jobs = await work.jobs.find_jobs([row.id for row in rows])

        page = paging.page(rows, lambda row: [row.original_created_at.isoformat(), row.original_id])
        kept = [row for row in page.data if row.id in jobs]  # retention may have removed one
        results = tuple(JobResult(row.original_id, jobs[row.id]) for row in kept)
        return Page(results, page.next_cursor)


async def _validate(work: JobUnitOfWork, which: JobSelection) -> None:
    validate_timestamps(created_from=which.created_from, created_before=which.created_before)
    if which.batch_id is not None:
        await work.jobs.get_batch(which.batch_id)
