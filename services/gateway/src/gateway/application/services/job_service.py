"""Job use cases: submit, list, cancel and retry LLM jobs."""

from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import AbstractAsyncContextManager
from dataclasses import KW_ONLY, dataclass, replace
from datetime import UTC, datetime, timedelta
from typing import Any, Protocol, TypeAlias
from uuid import UUID

from commerce_agent.application.queries.page import Page, Paging, parse_timestamp
from gateway.application.dto.job_dto import JobDTO, JobStatusDTO
from gateway.application.ports.cache_client import CacheClient
from gateway.application.ports.idempotency import KeyRecord
from gateway.application.ports.message_publisher import MessagePublisher
from gateway.domain.entities.job import DEFAULT_MAX_RETRIES, Job
from gateway.domain.repositories.job_repository import (
    JobAttempt,
    JobBatch,
    JobFilter,
    JobRepository,
)
from gateway.domain.repositories.job_retry_repository import JobRetryRepository
from gateway.domain.services.job_steps import with_decisions
from gateway.domain.value_objects.job_id import JobId
from gateway.domain.value_objects.job_status import JobStatus
from gateway.domain.value_objects.plain_json import validate_json_object
from llm_worker.domain.repositories.llm_budget_repository import LLMBudgetRepository
from llm_worker.domain.value_objects.job_options import Json
from shared.kernel.clock import Clock, utc_now
from shared.kernel.errors import DomainError, Invalid
from shared.kernel.ids import TenantId, new_id
from shared.persistence.contention import retry_on_contention

MAX_BATCH_SIZE = 1000
_MAX_METADATA_SIZE = 10_000
_CANCELLED_AT_ONCE = 200
_MAX_ATTEMPTS = 10_000


class InvalidBatch(Invalid):
    code = "invalid_job_batch"
    message = "A batch must have 1 to 1000 jobs, and all of them must be valid."

    @classmethod
    def by(cls, error: Invalid, index: int) -> InvalidBatch:
        """Build the error for a batch whose job at ``index`` is invalid."""
        return cls(f"job {index}: {error.detail}", index=index, reason=error.code)


class InvalidTimestamp(Invalid):
    """A timestamp filter is invalid. ``data['field']`` names it."""

    code = "invalid_moment"
    message = "The timestamp must have a time zone and a year from 1 to 9999."


@dataclass(eq=False)
class JobService:
    """Job use cases in one unit of work. Nothing takes effect until the caller commits it."""

    job_repository: JobRepository
    message_publisher: MessagePublisher
    cache_client: CacheClient
    budget: LLMBudgetRepository
    _: KW_ONLY
    default_max_retries: int = DEFAULT_MAX_RETRIES
    now: Clock = utc_now

    async def submit_job(self, dto: JobDTO) -> JobStatusDTO:
        """Create a job and enqueue it for the workers.

        Raises:
            InvalidPrompt, InvalidJob, InvalidData: the request is invalid.
            LLMBudgetSpent: the daily budget is spent and is set to reject jobs.
        """
        job = self._build_job(dto, await self.budget.check())
        return await self._enqueue(job)

    async def submit_jobs(self, dtos: Sequence[JobDTO]) -> Sequence[JobStatusDTO | DomainError]:
        """Submit the valid jobs. Return each job's status, or its own error.

        Raises:
            LLMBudgetSpent: as `submit_job`.
        """
        deadline_extension = await self.budget.check()
        results = [self._build_job_or_error(dto, deadline_extension) for dto in dtos]
        await self._enqueue_all([each for each in results if isinstance(each, Job)])
        return [JobStatusDTO.of(each) if isinstance(each, Job) else each for each in results]

    async def find_jobs(self, job_ids: Collection[JobId]) -> Mapping[JobId, JobStatusDTO]:
        """Return the status of each of these jobs that exists."""
        jobs = await self.job_repository.find_all(job_ids, with_options=False)
        return {job.id: JobStatusDTO.of(job) for job in jobs}

    async def list_jobs(
        self, which: JobFilter, *, limit: int = 50, cursor: str | None = None
    ) -> Page[JobStatusDTO]:
        """List jobs, newest first.

        Raises:
            BadLimit, BadCursor, InvalidData, InvalidTimestamp: a parameter is invalid.
        """
        validate_json_object(which.metadata, field="metadata", max_length=_MAX_METADATA_SIZE)
        validate_timestamps(created_from=which.created_from, created_before=which.created_before)
        paging = Paging(limit, cursor, at=parse_timestamp, id=JobId)
        after = (paging.after["at"], paging.after["id"]) if paging.after else None
        jobs = await self.job_repository.list(which, limit=paging.fetch_limit, after=after)
        found = [JobStatusDTO.of(job) for job in jobs]
        return paging.page(found, lambda job: [job.created_at.isoformat(), job.job_id])

    async def cancel_job(self, job_id: JobId) -> JobStatusDTO:
        """Cancel an unfinished job. If it is running, the result is discarded. Idempotent.

        Raises:
            JobNotFound: the job does not exist.
            IllegalJobTransition: the job has completed or failed.
        """
        job = await self.job_repository.get_for_change(job_id)
        if job.status is JobStatus.CANCELLED:
            return JobStatusDTO.of(job)
        return await self._cancel(job)

    async def cancel_batch_part(self, batch_id: UUID) -> bool:
        """Close a batch, and cancel some of its jobs and retries. Return whether there were any."""
        await self.job_repository.close_batch(batch_id)
        jobs = await self.job_repository.unfinished_in_batch(batch_id, limit=_CANCELLED_AT_ONCE)
        for job in jobs:
            await self._cancel(job)
        return bool(jobs)

    async def join_job(self, request_digest: UUID, within: timedelta) -> JobStatusDTO | None:
        """Wait for the job of an equal request, unless it finished longer ago than ``within``."""
        job = await self.job_repository.add_waiter(request_digest, finished_within=within)
        return JobStatusDTO.of(job) if job else None

    async def leave_job(self, job_id: JobId) -> None:
        """Stop waiting for a job, and cancel it if it is unfinished and nobody else waits."""
        if await self.job_repository.remove_waiter(job_id) <= 0:
            job = await self.job_repository.get(job_id)
            if not job.status.is_final:
                await self._cancel(job)

    async def _cancel(self, job: Job) -> JobStatusDTO:
        job.cancel(at=self.now())
        await self.job_repository.save(job)
        if job.callback_url is not None:
            await self.message_publisher.publish_callback(job.id)
        status = JobStatusDTO.of(job)
        await self.cache_client.publish(status)
        return status

    async def erase_texts(self, job_id: JobId) -> None:
        """Erase a finished job's prompt and result. Its status and usage remain."""
        await self.job_repository.erase_texts(job_id)

    async def get_prompt(self, job_id: JobId) -> str:
        """Raises `JobNotFound`."""
        return (await self.job_repository.get(job_id)).prompt.content

    async def get_messages(self, job_id: JobId) -> Sequence[Json]:
        """Return the messages of a job that has more than a prompt. Raises `JobNotFound`."""
        return (await self.job_repository.get(job_id)).options.messages

    async def list_attempts(
        self, job_id: JobId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[JobAttempt]:
        """List a job's model calls, oldest first.

        Raises:
            JobNotFound: the job does not exist.
            BadLimit, BadCursor: the paging parameters are invalid.
        """
        paging = Paging(limit, cursor, number=_parse_attempt_number)
        await self.job_repository.get(job_id)
        found = await self.job_repository.list_attempts(
            job_id, limit=paging.fetch_limit, after=paging.after.get("number", 0)
        )
        return paging.page(found, lambda attempt: [attempt.number])

    async def get_last_attempt(self, job_id: JobId) -> JobAttempt:
        """Return the last attempt of a job that has called a model."""
        attempts = await self.job_repository.list_attempts(job_id, limit=_MAX_ATTEMPTS)
        return attempts[-1]

    async def list_steps(
        self, job_id: JobId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[JobAttempt]:
        """List a page of `list_attempts`, with the router's decisions that needed no model."""
        page = await self.list_attempts(job_id, limit=limit, cursor=cursor)
        return Page(tuple(with_decisions(page.data)), page.next_cursor)

    async def retry_job(self, job_id: JobId) -> JobStatusDTO:
        """Submit a copy of a finished job. The copy's ``retry_of`` is the original's id.

        Raises:
            JobNotFound: the job does not exist.
            JobNotFinished: the job has not finished.
            LLMBudgetSpent: as `submit_job`.
        """
        job = (await self.job_repository.get(job_id)).copy_for_retry(at=self.now())
        await self.budget.check()
        return await self._enqueue(job)

    async def retry_jobs(self, job_ids: Collection[JobId]) -> None:
        """Submit a copy of each of these jobs that exists. Otherwise as `retry_job`."""
        await self.budget.check()
        jobs = await self.job_repository.find_all(job_ids)
        await self._enqueue_all([job.copy_for_retry(at=self.now()) for job in jobs])

    async def submit_batch(
        self,
        dtos: Sequence[JobDTO],
        metadata: Mapping[str, Any] | None = None,
        *,
        add_to: UUID | None = None,
    ) -> JobBatch:
        """Submit up to 1000 jobs atomically, as a new batch or as more jobs of ``add_to``.

        Raises:
            InvalidBatch: the size is wrong, or a job is invalid; then ``data`` has its
                ``index`` and its error code as ``reason``.
            InvalidData: the batch's metadata is too large or not plain JSON.
            BatchNotFound, BatchCancelled: ``add_to`` takes no jobs.
            LLMBudgetSpent: as `submit_job`.
        """
        if not 1 <= len(dtos) <= MAX_BATCH_SIZE:
            raise InvalidBatch
        batch_metadata = validate_json_object(
            metadata or {}, field="metadata", max_length=_MAX_METADATA_SIZE
        )
        batch_id = add_to or new_id()
        deadline_extension = await self.budget.check()
        jobs = [
            self._build_batch_job(dto, index, batch_id, deadline_extension)
            for index, dto in enumerate(dtos)
        ]
        if add_to is None:
            await self.job_repository.create_batch(
                batch_id, total=len(jobs), metadata=batch_metadata
            )
        else:
            await self.job_repository.extend_batch(batch_id, added=len(jobs))
        await self._enqueue_all(jobs)
        return replace(await self.get_batch(batch_id), job_ids=tuple(job.id for job in jobs))

    async def get_batch(self, batch_id: UUID) -> JobBatch:
        """Return a batch's progress. Raises `BatchNotFound`."""
        return await self.job_repository.get_batch(batch_id)

    async def _enqueue(self, job: Job) -> JobStatusDTO:
        await self._enqueue_all([job])
        return JobStatusDTO.of(job)

    async def _enqueue_all(self, jobs: Sequence[Job]) -> None:
        if not jobs:
            return
        await self.job_repository.create(*jobs)
        for job in jobs:
            await self.message_publisher.publish_task(job.id, priority=job.priority)

    def _build_job_or_error(self, dto: JobDTO, extension: timedelta) -> Job | DomainError:
        try:
            return self._build_job(dto, extension)
        except DomainError as error:
            return error

    def _build_batch_job(
        self, dto: JobDTO, index: int, batch_id: UUID, extension: timedelta
    ) -> Job:
        try:
            return self._build_job(dto, extension, batch_id)
        except Invalid as error:
            raise InvalidBatch.by(error, index) from error

    def _build_job(self, dto: JobDTO, extension: timedelta, batch_id: UUID | None = None) -> Job:
        return dto.job(
            self.job_repository.tenant_id,
            at=self.now(),
            default_max_retries=self.default_max_retries,
            timeout=extension,
            batch_id=batch_id,
        )


class JobUnitOfWork(Protocol):
    """An open unit of work and its `JobService`."""

    @property
    def retries(self) -> JobRetryRepository: ...

    @property
    def jobs(self) -> JobService: ...

    async def add_keys(self, *keys: KeyRecord) -> None:
        """Store idempotency keys with the jobs. Raises `KeyTaken`."""
        ...

    async def commit(self) -> None: ...


JobUnitOfWorkFactory: TypeAlias = Callable[[TenantId], AbstractAsyncContextManager[JobUnitOfWork]]


async def cancel_batch(
    open_work: JobUnitOfWorkFactory, tenant_id: TenantId, batch_id: UUID
) -> JobBatch:
    """Cancel a batch in short transactions, beside its workers. Raises `BatchNotFound`."""

    async def cancel_part() -> JobBatch | None:
        async with open_work(tenant_id) as work:
            has_more = await work.jobs.cancel_batch_part(batch_id)
            batch = None if has_more else await work.jobs.get_batch(batch_id)
            await work.commit()
        return batch

    while (batch := await retry_on_contention(cancel_part)) is None:
        pass
    return batch


def _parse_attempt_number(text: str) -> int:
    number = int(text)
    if not 0 <= number < 2**31:
        raise ValueError("attempt number out of range")
    return number


def validate_timestamps(**timestamps: datetime | None) -> None:
    """Raise `InvalidTimestamp` for the first field that the database cannot compare."""
    for field, timestamp in timestamps.items():
        if timestamp is not None and not _is_storable(timestamp):
            raise InvalidTimestamp(field=field)


def _is_storable(timestamp: datetime) -> bool:
    """Return whether the timestamp has a time zone and is in range when converted to UTC."""
    try:
        return timestamp.tzinfo is not None and timestamp.astimezone(UTC) == timestamp
    except OverflowError:
        return False
