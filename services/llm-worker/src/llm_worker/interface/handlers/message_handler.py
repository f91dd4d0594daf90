"""Work of the kind ``job.run``: one job, taken under its fence, answered, and ended for good or
planned again."""

import asyncio
import random
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from contextlib import AbstractAsyncContextManager, asynccontextmanager, suppress
from dataclasses import dataclass, field
from datetime import timedelta
from functools import cache, partial
from typing import Any, TypeAlias
from uuid import UUID

from llm_worker.application.dto.processing_dto import (
    ProcessingRequest,
    ProcessingResult,
    RunRecord,
)
from llm_worker.application.ports.jobs import JobNotifier, JobStore, Run, RunningJob
from llm_worker.application.services.processing_service import ProcessingService, TextStream
from llm_worker.domain.services.job_retry import GiveUp, decide_retry
from shared.kernel.errors import DomainError, Invalid
from shared.messaging.cancellation import cancel_and_wait
from shared.messaging.port import Claim, ClaimLost
from shared.observability.meters import Counter
from shared.persistence.contention import retry_on_contention
from shared.persistence.database import Contended, DatabaseUnavailable

RUN_LIMIT = timedelta(minutes=20)
"""Longest single run of a job; its deadline may come earlier."""
_LOOK = 1.0
"""Seconds between two looks at which running jobs were cancelled."""

_PAUSES = (0.2, 0.5, 1.0, 2.0, 4.0, 8.0, 15.0)
"""Seconds between the tries to write down how a run ended."""
_NOT_THE_MODELS = (DatabaseUnavailable, Contended)
_STOPPED = "STOPPED"
"""No status of a job: somebody else has given it its own."""

JOBS = Counter("llm_jobs", "Runs of jobs by how they ended", ["outcome"])
_jobs_that_are = cache(JOBS.labels)

Ended: TypeAlias = Mapping[str, Any] | None
End = Callable[[], Awaitable[Ended]]
"""Writes down how a run ended; doing it again is harmless."""
Sleep = Callable[[float], Awaitable[None]]
Streams = Callable[[RunningJob], AbstractAsyncContextManager[TextStream | None]]


class UnreadableJobTask(Invalid):
    """The work names no job."""

    code = "unreadable_job_task"
    message = "The work names no job."


@dataclass(slots=True)
class RunningJobs:
    """The jobs of this process. Those that somebody cancelled or took over are stopped."""

    desk: JobStore
    _running: dict[asyncio.Timeout, Run] = field(default_factory=dict)
    """A worker that slept may have two runs of one job: the one that it lost, and its next."""

    async def run(
        self, job: RunningJob, work: Awaitable[ProcessingResult]
    ) -> ProcessingResult | None:
        """What the work returns or raises; ``None``: it was stopped."""
        stop = asyncio.timeout(None)
        self._running[stop] = Run(job.id, job.run)
        try:
            async with stop:
                return await work
        except Exception:
            if stop.expired():  # whatever the work has made of being cancelled
                return None
            raise
        finally:
            del self._running[stop]

    async def watch(self) -> None:
        """Stop what is outdated, until cancelled."""
        while True:
            await asyncio.sleep(_LOOK)
            if self._running:
                with suppress(DatabaseUnavailable):  # the fence holds without us
                    await self.look()

    async def look(self) -> None:
        """Stop what is outdated now."""
        outdated = await self.desk.outdated(set(self._running.values()))
        for stop, run in self._running.items():
            if run in outdated and not stop.expired():
                stop.reschedule(0)

    @asynccontextmanager
    async def watched(self) -> AsyncIterator["RunningJobs"]:
        watching = asyncio.create_task(self.watch(), name="cancelled jobs")
        try:
            yield self
        finally:
            await cancel_and_wait([watching])


@dataclass(frozen=True, slots=True)
class MessageHandler:
    """Payload: ``{"job_id": …}``. A failure of the model is the job's business and never raised:
    it ends the job or plans its next try."""

    desk: JobStore
    news: JobNotifier
    processing: ProcessingService
    running: RunningJobs
    streams: Streams
    rng: random.Random
    sleep: Sleep = asyncio.sleep

    async def __call__(self, claim: Claim) -> None:
        job = await self.desk.start(claim, _job_id(claim))
        if job is None:
            return
        record = RunRecord()
        try:
            status, ended = await self._run(claim, job, record)
        except (ClaimLost, DatabaseUnavailable, Contended):
            raise  # it is another's, or nothing can be written
        except BaseException:  # the worker ends, or we have a bug
            with suppress(DatabaseUnavailable, Contended):
                await self.desk.release(job, record)
            raise
        _jobs_that_are(status.lower()).inc()
        if status != _STOPPED:
            await self.news.status(job.tenant_id, job.id, status, job.run, ended)

    async def _run(self, claim: Claim, job: RunningJob, record: RunRecord) -> tuple[str, Ended]:
        """Answer the job and end it; its new status, and its row if it has completed."""
        loop = asyncio.get_running_loop()
        ends = loop.time() + job.left.total_seconds()
        await self.news.status(job.tenant_id, job.id, "PROCESSING", job.run)
        try:
            async with self.streams(job) as stream:
                answer = await self.running.run(job, self._process(job, record, stream))
        except _NOT_THE_MODELS:
            raise
        except DomainError as error:
            left = timedelta(seconds=ends - loop.time())
            ending, status = self._failure(claim, job, record, error, left)
        else:
            if answer is None:
                return await self._stopped(claim, job, record), None
            status = "COMPLETED"
            ending = partial(
                self.desk.complete,
                claim,
                job,
                record,
                text=answer.text,
                agent_type=answer.agent_type,
            )
        try:
            return status, await self._written(ending)
        except ClaimLost:  # cancelled in the last moment, or another's
            return await self._stopped(claim, job, record), None

    async def _process(
        self, job: RunningJob, record: RunRecord, stream: TextStream | None
    ) -> ProcessingResult:
        request = ProcessingRequest(
            tenant_id=job.tenant_id,
            prompt=job.prompt,
            config_name=job.config_name,
            template_name=job.template_name,
            variables=job.variables,
            retry_count=job.retry_count,
            deadline=min(job.left, RUN_LIMIT),
        )
        if not job.is_multi:
            return await self.processing.process(request, record=record, stream=stream)
        return await self.processing.process_multi_agent(
            request, job.context, job.needs_moderation, record=record, stream=stream
        )

    def _failure(
        self,
        claim: Claim,
        job: RunningJob,
        record: RunRecord,
        error: DomainError,
        left: timedelta,
    ) -> tuple[End, str]:
        what = decide_retry(
            error,
            called=bool(record.attempts),
            retry_count=job.retry_count,
            max_retries=job.max_retries,
            left=left,
            rng=self.rng,
        )
        if isinstance(what, GiveUp):
            failed = partial(self.desk.fail, claim, job, record, code=what.code, error=what.error)
            return failed, "FAILED"
        planned = partial(
            self.desk.retry,
            claim,
            job,
            record,
            delay=what.delay,
            counted=what.counted,
            error=error.detail,
        )
        return planned, "RETRYING"

    async def _stopped(self, claim: Claim, job: RunningJob, record: RunRecord) -> str:
        await self._written(partial(self.desk.stopped, claim, job, record))
        return _STOPPED

    async def _written(self, ending: End) -> Ended:
        """An answer that was paid for is not thrown away because the database is away for half a
        minute: longer than a lease, nobody keeps it."""
        for pause in _PAUSES:
            try:
                return await retry_on_contention(ending, self.rng)
            except DatabaseUnavailable:
                await self.sleep(pause * self.rng.uniform(0.5, 1.5))
        return await retry_on_contention(ending, self.rng)


def _job_id(claim: Claim) -> UUID:
    try:
        return UUID(str(claim.payload["job_id"]))
    except (KeyError, TypeError, ValueError) as error:
        raise UnreadableJobTask from error
