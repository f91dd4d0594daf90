"""Jobs for the LLM workers: accepted, looked at, cancelled and done again."""

from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import AbstractAsyncContextManager
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any, Protocol, TypeAlias
from uuid import UUID

from commerce_agent.application.queries.page import (
    Page,
    decode_cursor,
    encode_cursor,
    page_of,
    validate_limit,
)
from gateway.application.dto.job_dto import BatchDTO, JobDTO, JobStatusDTO
from gateway.application.ports.cache_client import CacheClient
from gateway.application.ports.message_publisher import MessagePublisher
from gateway.domain.entities.job import DEFAULT_MAX_RETRIES, Job
from gateway.domain.repositories.job_repository import JobAttempt, JobFilter, JobRepository
from gateway.domain.value_objects.job_id import JobId
from gateway.domain.value_objects.job_status import JobStatus
from gateway.domain.value_objects.plain_json import validate_json_object
from llm_worker.domain.repositories.llm_budget_repository import LLMBudgetRepository
from shared.kernel.clock import Clock, utc_now
from shared.kernel.errors import Invalid
from shared.kernel.ids import TenantId, new_id

MAX_BATCH_SIZE = 1000
_METADATA_SIZE = 10_000


class InvalidBatch(Invalid):
    """A batch has 1 to 1000 jobs, and every one of them can be accepted."""

    code = "invalid_job_batch"
    message = "A batch has 1 to 1000 jobs, and every one of them can be accepted."

    @classmethod
    def by(cls, error: Invalid, index: int) -> "InvalidBatch":
        """The batch cannot be accepted because this one of its jobs cannot."""
        return cls(f"job {index}: {error.detail}", index=index, reason=error.code)


class InvalidTimestamp(Invalid):
    """A moment has a zone and lies in the years 1 to 9999. ``data['field']`` names it."""

    code = "invalid_moment"
    message = "A moment has a zone and lies in the years 1 to 9999. ``data['field']`` names it."


class JobService:
    """Works over one open unit of work, which whoever opened it commits: nothing that a method
    did is there before, and all of it is there together."""

    def __init__(
        self,
        job_repository: JobRepository,
        message_publisher: MessagePublisher,
        cache_client: CacheClient,
        budget: LLMBudgetRepository,
        *,
        default_max_retries: int = DEFAULT_MAX_RETRIES,
        now: Clock = utc_now,
    ) -> None:
        self._job_repository = job_repository
        self._message_publisher = message_publisher
        self._cache_client = cache_client
        self._budget = budget
        self._default_max_retries = default_max_retries
        self._now = now

    async def submit_job(self, dto: JobDTO) -> JobStatusDTO:
        """Accept a job and give it to the workers.

        Raises:
            InvalidPrompt, InvalidJob, InvalidData: it cannot be accepted as it stands.
            LLMBudgetSpent: the tenant has spent its day's budget, and wants to be refused then.
        """
        job = self._job(dto, await self._budget.check())
        return await self._enter(job)

    async def submit_jobs(self, dtos: Sequence[JobDTO]) -> Sequence[JobStatusDTO | Invalid]:
        """Accept those that can be accepted; of each how it stands, or why it is refused.

        Raises:
            LLMBudgetSpent: as `submit_job`.
        """
        patience = await self._budget.check()
        made = [self._job_or_refusal(dto, patience) for dto in dtos]
        await self._enter_all([each for each in made if isinstance(each, Job)])
        return [JobStatusDTO.of(each) if isinstance(each, Job) else each for each in made]

    async def find_jobs(self, job_ids: Collection[JobId]) -> Mapping[JobId, JobStatusDTO]:
        """How those of them stand that there are."""
        jobs = await self._job_repository.find_all(job_ids)
        return {job.id: JobStatusDTO.of(job) for job in jobs}

    async def list_jobs(
        self, which: JobFilter, *, limit: int = 50, cursor: str | None = None
    ) -> Page[JobStatusDTO]:
        """The newest first. Raises `BadLimit`, `BadCursor`, `InvalidData`, `InvalidTimestamp`."""
        limit = validate_limit(limit)
        validate_json_object(which.metadata, field="metadata", longest=_METADATA_SIZE)
        for field, moment in (
            ("created_from", which.created_from),
            ("created_before", which.created_before),
        ):
            if moment is not None and not _is_storable(moment):
                raise InvalidTimestamp(field=field)
        after = None if cursor is None else _place(cursor)
        jobs = await self._job_repository.list(which, limit=limit + 1, after=after)
        return page_of([JobStatusDTO.of(job) for job in jobs], limit, _cursor_of)

    async def cancel_job(self, job_id: JobId) -> JobStatusDTO:
        """Stop a job that has not ended, also one that a worker is doing: its run becomes void.

        Cancelling what is cancelled changes nothing.

        Raises:
            JobNotFound: there is none.
            IllegalJobTransition: it has completed or failed.
        """
        job = await self._job_repository.get_for_change(job_id)
        if job.status is JobStatus.CANCELLED:
            return JobStatusDTO.of(job)
        job.cancel(at=self._now())
        await self._job_repository.save(job)
        if job.callback_url is not None:
            await self._message_publisher.publish_callback(job.id)
        status = JobStatusDTO.of(job)
        await self._cache_client.publish(status)
        return status

    async def list_attempts(
        self, job_id: JobId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[JobAttempt]:
        """The calls of models for a job, the first first.

        Raises:
            JobNotFound: there is none.
            BadLimit, BadCursor: there is no such page.
        """
        limit = validate_limit(limit)
        after = 0 if cursor is None else decode_cursor(cursor, number=_number)["number"]
        await self._job_repository.get(job_id)
        found = await self._job_repository.list_attempts(job_id, limit=limit + 1, after=after)
        return page_of(found, limit, lambda attempt: encode_cursor(number=attempt.number))

    async def retry_job(self, job_id: JobId) -> JobStatusDTO:
        """Do a job that has ended again, as a new one that names it in ``retry_of``.

        Raises:
            JobNotFound: there is none.
            JobNotFinished: it is still going on.
            LLMBudgetSpent: as `submit_job`.
        """
        job = (await self._job_repository.get(job_id)).again(at=self._now())
        await self._budget.check()
        return await self._enter(job)

    async def submit_batch(
        self, dtos: Sequence[JobDTO], metadata: Mapping[str, Any] | None = None
    ) -> BatchDTO:
        """Accept up to 1000 jobs, all or none.

        Raises:
            InvalidBatch: too many or none, or one cannot be accepted: ``data`` has its ``index``
                and the ``reason``, the code of its own error.
            InvalidData: the batch's metadata are too large or no plain JSON.
            LLMBudgetSpent: as `submit_job`.
        """
        if not 1 <= len(dtos) <= MAX_BATCH_SIZE:
            raise InvalidBatch
        about = validate_json_object(metadata or {}, field="metadata", longest=_METADATA_SIZE)
        batch_id = new_id()
        patience = await self._budget.check()
        jobs = [
            self._job_of_batch(dto, index, batch_id, patience) for index, dto in enumerate(dtos)
        ]
        await self._job_repository.create_batch(batch_id, total=len(jobs), metadata=about)
        await self._enter_all(jobs)
        return replace(await self.get_batch(batch_id), job_ids=tuple(job.id for job in jobs))

    async def get_batch(self, batch_id: UUID) -> BatchDTO:
        """How far its jobs are. Raises `BatchNotFound`."""
        batch = await self._job_repository.get_batch(batch_id)
        return BatchDTO(
            batch_id=batch.id,
            total=batch.total,
            finished=batch.finished,
            counts=batch.counts,
            metadata=batch.metadata,
            created_at=batch.created_at,
        )

    async def _enter(self, job: Job) -> JobStatusDTO:
        await self._enter_all([job])
        return JobStatusDTO.of(job)

    async def _enter_all(self, jobs: Sequence[Job]) -> None:
        if not jobs:
            return
        await self._job_repository.create(*jobs)
        for job in jobs:
            await self._message_publisher.publish_task(job.id, priority=job.priority)

    def _job_or_refusal(self, dto: JobDTO, patience: timedelta) -> Job | Invalid:
        try:
            return self._job(dto, patience)
        except Invalid as error:
            return error

    def _job_of_batch(self, dto: JobDTO, index: int, batch_id: UUID, patience: timedelta) -> Job:
        try:
            return self._job(dto, patience, batch_id)
        except Invalid as error:
            raise InvalidBatch.by(error, index) from error

    def _job(self, dto: JobDTO, patience: timedelta, batch_id: UUID | None = None) -> Job:
        return dto.job(
            self._job_repository.tenant_id,
            at=self._now(),
            default_max_retries=self._default_max_retries,
            patience=patience,
            batch_id=batch_id,
        )


class JobUnitOfWork(Protocol):
    """One open unit of work, with the service over it."""

    @property
    def jobs(self) -> JobService: ...

    async def commit(self) -> None: ...


JobUnitOfWorkFactory: TypeAlias = Callable[[TenantId], AbstractAsyncContextManager[JobUnitOfWork]]


def _number(written: str) -> int:
    number = int(written)
    if not 0 <= number < 2**31:
        raise ValueError("no number of ours")
    return number


def _cursor_of(job: JobStatusDTO) -> str:
    return encode_cursor(at=job.created_at.isoformat(), id=job.job_id)


def _place(cursor: str) -> tuple[datetime, JobId]:
    place = decode_cursor(cursor, at=_moment, id=JobId)
    return place["at"], place["id"]


def _moment(written: str) -> datetime:
    moment = datetime.fromisoformat(written)
    if not _is_storable(moment):
        raise ValueError("no moment of ours")
    return moment


def _is_storable(moment: datetime) -> bool:
    """Whether it has a zone and the database a year for it."""
    try:
        return moment.tzinfo is not None and moment.astimezone(UTC) == moment
    except OverflowError:
        return False
