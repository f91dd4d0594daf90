"""Accepting LLM jobs, and reading and waiting for their status.

Concurrent submissions of one tenant share a transaction, and concurrent reads share a query. The
cache's pub/sub wakes a waiter, and polling the row every two seconds covers a cache outage. No
database connection is held while waiting.
"""

import asyncio
import secrets
from collections.abc import AsyncGenerator, AsyncIterator, Awaitable, Callable, Mapping, Sequence
from contextlib import AbstractAsyncContextManager, asynccontextmanager, nullcontext
from dataclasses import KW_ONLY, dataclass, replace
from datetime import timedelta
from typing import Any, NamedTuple, Protocol, TypeAlias
from uuid import UUID

from gateway.application.dto.job_dto import JobDTO, JobStatusDTO
from gateway.application.ports.cache_client import CacheClient
from gateway.application.ports.idempotency import KeyRecord, KeyTaken
from gateway.application.services.job_files import JobFiles
from gateway.application.services.job_service import InvalidBatch, JobUnitOfWorkFactory
from gateway.domain.entities.job import DEFAULT_MAX_RETRIES, InvalidJob, Job, JobNotFound, Pipeline
from gateway.domain.repositories.job_repository import JobBatch
from gateway.domain.value_objects.job_id import JobId
from llm_worker.application.ports.llm_settings import LLMSettingNames
from llm_worker.domain.value_objects.job_options import NO_OPTIONS, NO_TEMPLATE
from shared.cache.port import Cache, SubscriptionBuffer
from shared.jobs import ENDED, STAFF_ASSISTANT_TEMPLATE, job_topic_pattern, progress_topic, topic
from shared.kernel.batcher import MAX_BATCH_SIZE, Batcher
from shared.kernel.clock import Clock, utc_now
from shared.kernel.errors import DomainError, Invalid, Unavailable
from shared.kernel.ids import TenantId, new_id
from shared.kernel.json_codec import decode_json
from shared.kernel.ttl_cache import TtlCache
from shared.persistence.database import CommitUnclear
from shared.security.addresses import AllowedHosts

_CACHE_TTL = timedelta(seconds=10)

LLMNamesLoader: TypeAlias = Callable[[TenantId], Awaitable[LLMSettingNames]]


class UnknownModel(Invalid):
    code = "unknown_llm_config"
    message = "There is no model of this name."


class UnknownTemplate(Invalid):
    code = "unknown_prompt_template"
    message = "There is no published template of this name."


class UnknownAgentConfig(Invalid):
    code = "unknown_agent_config"
    message = "There is no published agent configuration of this name."


class JobNameChecker:
    """Per-process name check with a cache.

    A miss reloads, so a new name works at once. A name that was deleted meanwhile is caught by the
    worker.
    """

    def __init__(self, read: LLMNamesLoader) -> None:
        self._names: TtlCache[TenantId, LLMSettingNames] = TtlCache(read, ttl=_CACHE_TTL)

    async def check(self, tenant_id: TenantId, dto: JobDTO) -> None:
        """Raise `UnknownModel`, `UnknownTemplate` or `UnknownAgentConfig`, with the ``field``."""
        if _unknown(dto, await self._names.get(tenant_id)) is None:
            return
        unknown = _unknown(dto, await self._names.get_newer(tenant_id, timedelta(0)))
        if unknown is not None:
            raise unknown


def _unknown(dto: JobDTO, names: LLMSettingNames) -> Invalid | None:
    if dto.config_name not in names.models:
        return UnknownModel(field="config_name")
    if dto.agent_config_name is not None and dto.agent_config_name not in names.agents:
        return UnknownAgentConfig(field="agent_config_name")
    # in the multi-agent pipeline each agent has its own template
    if dto.pipeline is Pipeline.MULTI or dto.template_name == NO_TEMPLATE:
        return None
    version = dto.options.template_version
    if version is None:
        is_known = dto.template_name in names.templates
        return None if is_known else UnknownTemplate(field="template_name")
    if (dto.template_name, version) not in names.template_versions:
        return UnknownTemplate("The template has no such version.", field="template_version")
    return None


class JobInserter(Protocol):
    async def __call__(self, tenant_id: TenantId, new: Sequence[Job], *keys: KeyRecord) -> bool:
        """Commit new jobs with their events, tasks and idempotency keys in one statement.

        Returns false, and writes nothing, if the tenant's budget has to be checked first.
        """
        ...


class _Submission(NamedTuple):
    dto: JobDTO
    key: KeyRecord | None


@dataclass(eq=False)
class JobSubmissions:
    """Per-process entry point for new jobs. Each job is accepted or rejected on its own.

    A job that arrives alone goes through `JobService.submit_job`. Jobs that arrive together are
    inserted by one statement, or by `JobService.submit_jobs` if one is invalid or a budget applies.
    """

    open_work: JobUnitOfWorkFactory
    names: JobNameChecker
    insert_jobs: JobInserter
    _: KW_ONLY
    default_max_retries: int = DEFAULT_MAX_RETRIES
    default_needs_moderation: bool = False
    now: Clock = utc_now
    callback_hosts: AllowedHosts | None = None
    files: JobFiles | None = None

    def __post_init__(self) -> None:
        self._batcher: Batcher[TenantId, _Submission, JobStatusDTO] = Batcher(self._submit)

    async def submit(
        self, tenant_id: TenantId, dto: JobDTO, key: KeyRecord | None = None
    ) -> JobStatusDTO:
        """Submit a job. It is committed, together with its idempotency key, when this returns.

        Raises: `KeyTaken`, and as `JobNameChecker.check` and `JobService.submit_job`.
        """
        dto = self._with_default_moderation(dto)
        await self._check(tenant_id, dto)
        if not _has_files(dto):
            return await self._batcher.submit(tenant_id, _Submission(dto, key))
        async with self._with_stored_files(tenant_id, [dto]) as [stored]:
            return await self._batcher.submit(tenant_id, _Submission(stored, key))

    async def submit_batch(
        self,
        tenant_id: TenantId,
        dtos: Sequence[JobDTO],
        metadata: Mapping[str, Any],
        key_of: Callable[[JobBatch], KeyRecord] | None = None,
        *,
        add_to: UUID | None = None,
    ) -> JobBatch:
        """Submit jobs atomically. They are committed when this returns.

        ``key_of`` builds the idempotency key to commit with them, which may raise `KeyTaken`.

        Raises: as `JobService.submit_batch`; an unknown model or template is an `InvalidBatch`.
        """
        dtos = [self._with_default_moderation(dto) for dto in dtos]
        for index, dto in enumerate(dtos):
            try:
                await self._check(tenant_id, dto)
            except Invalid as error:
                raise InvalidBatch.by(error, index) from error
        async with (
            self._with_stored_files(tenant_id, dtos, is_batch=True) as stored,
            self.open_work(tenant_id) as work,
        ):
            batch = await work.jobs.submit_batch(stored, metadata, add_to=add_to)
            if key_of:
                await work.add_keys(key_of(batch))
            await work.commit()
        return batch

    @asynccontextmanager
    async def _with_stored_files(
        self, tenant_id: TenantId, dtos: Sequence[JobDTO], *, is_batch: bool = False
    ) -> AsyncIterator[Sequence[JobDTO]]:
        """Store the jobs' files, and delete them again if the jobs are surely not stored."""
        files = self.files
        if files is None:
            yield dtos
            return
        stored: list[JobDTO] = []
        paths: list[str] = []
        try:
            for dto in dtos:
                if _has_files(dto):
                    stored.append(
                        replace(dto, options=await files.keep(tenant_id, dto.options, paths))
                    )
                else:
                    stored.append(dto)
        except BaseException as error:
            await files.discard(tenant_id, paths)
            if is_batch and isinstance(error, Invalid):
                raise InvalidBatch.by(error, len(stored)) from error
            raise

        try:
            yield stored
        except (DomainError, KeyTaken) as error:
            if not isinstance(error, CommitUnclear):
                await files.discard(tenant_id, paths)
            raise

    def _with_default_moderation(self, dto: JobDTO) -> JobDTO:
        if dto.pipeline is Pipeline.MULTI and dto.needs_moderation is None:
            return replace(dto, needs_moderation=self.default_needs_moderation)
        return dto

    async def _check(self, tenant_id: TenantId, dto: JobDTO) -> None:
        hosts = self.callback_hosts
        if dto.callback_url and hosts and (reason := hosts.rejection_reason(dto.callback_url)):
            raise InvalidJob(reason, field="callback_url")
        await self.names.check(tenant_id, dto)

    async def _submit(
        self, tenant_id: TenantId, submissions: Sequence[_Submission]
    ) -> Sequence[JobStatusDTO | Exception]:
        if len(submissions) > 1:
            try:
                inserted = await self._insert_directly(tenant_id, submissions)
                return inserted or await self._submit_many(tenant_id, submissions)
            except DomainError:  # the tenant's budget or the database: it applies to all of them
                raise
            except Exception:  # noqa: BLE001, S110 - submitting them one by one finds the cause
                pass
        return [await self._submit_one(tenant_id, dto, key) for dto, key in submissions]

    async def _insert_directly(
        self, tenant_id: TenantId, submissions: Sequence[_Submission]
    ) -> Sequence[JobStatusDTO]:
        """Insert all jobs in one statement, or none if one is invalid or a budget applies."""
        at = self.now()
        retries = self.default_max_retries
        try:
            jobs = [
                dto.job(tenant_id, at=at, default_max_retries=retries) for dto, _ in submissions
            ]
        except Invalid:
            return ()

        keys = [key for _, key in submissions if key]
        accepted = await self.insert_jobs(tenant_id, jobs, *keys)
        return [JobStatusDTO.of(job) for job in jobs] if accepted else ()

    async def _submit_many(
        self, tenant_id: TenantId, submissions: Sequence[_Submission]
    ) -> Sequence[JobStatusDTO | Exception]:
        async with self.open_work(tenant_id) as work:
            results = await work.jobs.submit_jobs([dto for dto, _ in submissions])
            keys = [
                key
                for (_, key), result in zip(submissions, results, strict=True)
                if key and isinstance(result, JobStatusDTO)
            ]
            if keys:
                await work.add_keys(*keys)
            await work.commit()
        return results

    async def _submit_one(
        self, tenant_id: TenantId, dto: JobDTO, key: KeyRecord | None
    ) -> JobStatusDTO | Exception:
        try:
            async with self.open_work(tenant_id) as work:
                status = await work.jobs.submit_job(dto)
                if key:
                    await work.add_keys(key)
                await work.commit()
        except Exception as error:  # noqa: BLE001 - the batcher raises it in the submitter's task
            return error
        return status


def _has_files(dto: JobDTO) -> bool:
    return dto.options is not NO_OPTIONS and any("data" in part for part in dto.options.parts())


class JobStatusReader:
    """Per-process status reader. It never holds a database connection while it calls the cache."""

    def __init__(
        self, open_work: JobUnitOfWorkFactory, cache_of: Callable[[TenantId], CacheClient]
    ) -> None:
        self._open_work = open_work
        self._cache_of = cache_of
        # reading a hundred jobs costs little more than reading one
        self._batcher: Batcher[TenantId, JobId, JobStatusDTO] = Batcher(
            self._read_batch, small=MAX_BATCH_SIZE
        )

    async def get(self, tenant_id: TenantId, job_id: JobId) -> JobStatusDTO:
        """Return the job's status, from the cache if it has finished. Raises `JobNotFound`."""
        cache = self._cache_of(tenant_id)
        job = await cache.get(job_id)
        if job is None:
            job = await self.get_uncached(tenant_id, job_id)
            # The assistant's result is about a chat, and is erased with its customer.
            if job.status.is_final and job.template_name != STAFF_ASSISTANT_TEMPLATE:
                await cache.set(job)
        return job

    async def get_uncached(self, tenant_id: TenantId, job_id: JobId) -> JobStatusDTO:
        """Return the status from the database, for a job that was unfinished a moment ago."""
        return await self._batcher.submit(tenant_id, job_id)

    async def _read_batch(
        self, tenant_id: TenantId, job_ids: Sequence[JobId]
    ) -> Sequence[JobStatusDTO | Exception]:
        async with self._open_work(tenant_id) as work:
            found = await work.jobs.find_jobs(job_ids)
        return [found.get(job_id) or JobNotFound() for job_id in job_ids]


POLL_INTERVAL = timedelta(seconds=2)
_ID_SUFFIX_BITS = 16
_ID_SUFFIX = secrets.randbits(_ID_SUFFIX_BITS)
"""Suffix of the ids of jobs that this process waits for from submission.

If another process picks the same suffix, both only receive some extra messages.
"""
AWAITED_JOB_TOPICS = job_topic_pattern(f"{_ID_SUFFIX:04x}")
"""Topic pattern that stays subscribed, because subscribing per job is expensive."""


@dataclass(frozen=True, slots=True)
class StatusUpdate:
    """The job's current status. Short-lived statuses may be skipped."""

    job: JobStatusDTO

    @property
    def stamp(self) -> str:
        return status_event_id(self.job)


@dataclass(frozen=True, slots=True)
class TextReset:
    """Signal to discard the text streamed so far, because another attempt has started."""

    run: int
    attempt: int
    config_name: str | None = None
    """The model that writes the following text; ``None`` if that text has a gap and is not sent."""


@dataclass(frozen=True, slots=True)
class TextDelta:
    """The next piece of an attempt's streamed text."""

    run: int
    attempt: int
    text: str


JobUpdate: TypeAlias = StatusUpdate | TextReset | TextDelta


def status_event_id(job: JobStatusDTO) -> str:
    """Return an id for the job's state. A job has each status at most once per run."""
    return f"{job.run}-{job.status}"


@dataclass(eq=False)
class JobWatcher:
    """Watcher of job progress. Setting ``stopping`` at shutdown ends the waits early."""

    status_reader: JobStatusReader
    cache: Cache
    stopping: asyncio.Event
    poll: timedelta = POLL_INTERVAL

    def new_id(self) -> JobId:
        """Return an id for a job that will be awaited. It matches `AWAITED_JOB_TOPICS`."""
        number = new_id().int
        return JobId(int=number >> _ID_SUFFIX_BITS << _ID_SUFFIX_BITS | _ID_SUFFIX)

    def subscribe(
        self, tenant_id: TenantId, job_id: JobId
    ) -> AbstractAsyncContextManager[SubscriptionBuffer]:
        """Subscribe to a job's notifications, for `until_ended`."""
        return self.cache.subscribe(topic(tenant_id, job_id))

    def subscribe_to_text(
        self, tenant_id: TenantId, job_id: JobId
    ) -> AbstractAsyncContextManager[SubscriptionBuffer]:
        """Subscribe to a job's notifications and its text, for `stream_updates`."""
        return self.cache.subscribe(topic(tenant_id, job_id), progress_topic(tenant_id, job_id))

    async def until_ended(
        self,
        tenant_id: TenantId,
        job: JobStatusDTO,
        within: timedelta,
        updates: SubscriptionBuffer | None = None,
    ) -> JobStatusDTO:
        """Wait until the job finishes or ``within`` has passed, and return its status.

        An outage does not raise, because the job was already accepted. Pass ``updates``, a
        subscription opened before ``job`` was read, to save one query.
        """
        if job.status.is_final or within <= timedelta(0):
            return job
        deadline = asyncio.get_running_loop().time() + within.total_seconds()
        if updates is not None:
            return await self._until_ended(tenant_id, job, deadline, updates)
        async with self.subscribe(tenant_id, job.job_id) as updates:
            job = await self._refresh(tenant_id, job)
            return await self._until_ended(tenant_id, job, deadline, updates)

    async def _until_ended(
        self,
        tenant_id: TenantId,
        job: JobStatusDTO,
        deadline: float,
        subscription: SubscriptionBuffer,
    ) -> JobStatusDTO:
        loop = asyncio.get_running_loop()
        while (
            not (job.status.is_final or self.stopping.is_set()) and (now := loop.time()) < deadline
        ):
            message = await subscription.next(min(timedelta(seconds=deadline - now), self.poll))
            job = _completed(job, message) or await self._refresh(tenant_id, job)
        return job

    async def stream_updates(
        self,
        tenant_id: TenantId,
        job: JobStatusDTO,
        *,
        last_event_id: str | None,
        lasting: timedelta,
        updates: SubscriptionBuffer | None = None,
    ) -> AsyncGenerator[JobUpdate]:
        """Stream a job's status changes and text until it finishes or ``lasting`` has passed.

        The current status comes first, unless its id equals ``last_event_id``. The final status is
        always sent. ``updates`` is a subscription that was opened before ``job`` was read. It
        misses no text, and the start of a run is then not reported.
        """
        loop = asyncio.get_running_loop()
        deadline = loop.time() + lasting.total_seconds()
        discarded: tuple[int, int] | None = None
        opened = nullcontext(updates) if updates else self.subscribe_to_text(tenant_id, job.job_id)
        async with opened as subscription:
            if updates is None:
                job = await self._refresh(tenant_id, job)
            while True:
                if status_event_id(job) != last_event_id or job.status.is_final:
                    last_event_id = status_event_id(job)
                    yield StatusUpdate(job)
                while True:
                    if job.status.is_final or loop.time() >= deadline or self.stopping.is_set():
                        return
                    message = await subscription.next(self.poll)
                    text = None if message is None else _parse_text_update(message)
                    if text is None and updates and _is_start(message):
                        continue
                    if text is None:
                        job = _completed(job, message) or await self._refresh(tenant_id, job)
                        break
                    if text.run < job.run or (text.run, text.attempt) == discarded:
                        continue
                    if subscription.missed:  # messages were dropped, so the text has a gap
                        subscription.missed = False
                        discarded = (text.run, text.attempt)
                        text = TextReset(*discarded)
                    yield text

    async def _refresh(self, tenant_id: TenantId, known: JobStatusDTO) -> JobStatusDTO:
        try:
            return await self.status_reader.get_uncached(tenant_id, known.job_id)
        except Unavailable:  # keep watching through a database restart
            return known


def _completed(job: JobStatusDTO, message: bytes | None) -> JobStatusDTO | None:
    """Return the completed job if a notification holds all that has changed."""
    notification = {} if message is None else decode_json(message)
    is_whole = notification.get("ended", {}).keys() == ENDED
    return job.completed(notification["run"], notification["ended"]) if is_whole else None


def _is_start(message: bytes | None) -> bool:
    return message is not None and decode_json(message).get("status") == "PROCESSING"


def _parse_text_update(message: bytes) -> TextReset | TextDelta | None:
    notification = decode_json(message)
    if notification["type"] == "delta":
        return TextDelta(notification["run"], notification["attempt"], notification["text"])
    if notification["type"] == "reset":
        return TextReset(
            notification["run"], notification["attempt"], notification.get("config_name")
        )
    return None
