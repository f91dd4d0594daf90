"""The handler of ``job.run`` tasks: start a job, process it, then complete, fail or retry it."""

import asyncio
import random
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from contextlib import AbstractAsyncContextManager, asynccontextmanager, suppress
from dataclasses import dataclass, field
from datetime import timedelta
from functools import cache, partial
from typing import Any, TypeAlias
from uuid import UUID

from prometheus_client import Counter

from llm_worker.application.dto.processing_dto import ProcessingRequest, ProcessingResult, RunRecord
from llm_worker.application.ports.jobs import JobNotifier, Run, RunningJob
from llm_worker.application.services.processing_service import ProcessingService, TextStream
from llm_worker.domain.services.job_retry import FALLBACK_TIME, GiveUp, TryAgain, decide_retry
from llm_worker.infrastructure.persistence.jobs import SqlJobStore
from shared.kernel.errors import DomainError, Invalid
from shared.kernel.tasks import Claim, ClaimLost
from shared.messaging.cancellation import cancel_and_wait
from shared.persistence.contention import retry_on_contention
from shared.persistence.database import Contended, DatabaseUnavailable

RUN_LIMIT = timedelta(minutes=20)
"""The maximum duration of one run. The job's deadline may be earlier."""
_CANCEL_CHECK_SECONDS = 1.0
"""Seconds between checks for cancelled jobs."""

_SAVE_RETRY_DELAYS = (0.2, 0.5, 1.0, 2.0, 4.0, 8.0, 15.0)
"""Seconds between attempts to save a run's outcome."""
_DATABASE_ERRORS = (DatabaseUnavailable, Contended)
_STOPPED = "STOPPED"
"""An outcome, not a job status: the job was cancelled or taken over."""

JOBS = Counter("llm_jobs", "Job runs by outcome", ["outcome"])
_outcome_counter = cache(JOBS.labels)

Ended: TypeAlias = Mapping[str, Any] | None
End = Callable[[], Awaitable[Ended]]
"""An idempotent function that saves a run's outcome."""
Sleep = Callable[[float], Awaitable[None]]
Streams = Callable[[RunningJob], AbstractAsyncContextManager[TextStream | None]]


class UnreadableJobTask(Invalid):
    code = "unreadable_job_task"
    message = "The task has no valid job_id."


@dataclass(slots=True)
class RunningJobs:
    """Tracks this process's running jobs and stops those that were cancelled or taken over."""

    store: SqlJobStore
    _running: dict[asyncio.Timeout, Run] = field(default_factory=dict)
    """Keyed by timeout, since a worker that lost a lease may have two runs of the same job."""

    async def run(
        self, job: RunningJob, work: Awaitable[ProcessingResult]
    ) -> ProcessingResult | None:
        """Await ``work`` and return its result, or ``None`` if the run was stopped."""
        stop = asyncio.timeout(None)
        self._running[stop] = Run(job.id, job.run)
        try:
            async with stop:
                return await work
        except Exception:
            if stop.expired():  # the work may have turned the cancellation into another error
                return None
            raise
        finally:
            del self._running[stop]

    async def watch(self) -> None:
        """Stop outdated runs periodically, until cancelled."""
        while True:
            await asyncio.sleep(_CANCEL_CHECK_SECONDS)
            if self._running:
                with suppress(DatabaseUnavailable):  # fencing still protects the job
                    await self.stop_outdated()

    async def stop_outdated(self) -> None:
        """Stop outdated runs now."""
        outdated = await self.store.outdated(set(self._running.values()))
        for stop, run in self._running.items():
            if run in outdated and not stop.expired():
                stop.reschedule(0)

    @asynccontextmanager
    async def watched(self) -> AsyncIterator[RunningJobs]:
        watching = asyncio.create_task(self.watch(), name="cancelled jobs")
        try:
            yield self
        finally:
            await cancel_and_wait([watching])


@dataclass(frozen=True, slots=True)
class MessageHandler:
    """Runs one job. Payload: ``{"job_id": …}``.

    Model errors are never raised: they fail the job or schedule a retry.
    """

    store: SqlJobStore
    news: JobNotifier
    processing: ProcessingService
    running: RunningJobs
    streams: Streams
    rng: random.Random
    sleep: Sleep = asyncio.sleep

    async def __call__(self, claim: Claim) -> None:
        job = await self.store.start(claim, _job_id(claim))
        if job is None:
            return
        record = RunRecord()
        try:
            status, ended = await self._run(claim, job, record)
        except ClaimLost, DatabaseUnavailable, Contended:
            raise  # another worker has the job, or nothing can be saved
        except BaseException:  # shutdown or a bug
            with suppress(DatabaseUnavailable, Contended):
                await self.store.release(job, record)
            raise
        _outcome_counter(status.lower()).inc()
        if status != _STOPPED:
            await self.news.status(job.tenant_id, job.id, status, job.run, ended)

    async def _run(self, claim: Claim, job: RunningJob, record: RunRecord) -> tuple[str, Ended]:
        """Process the job and save the outcome. Return its status and, if completed, its row."""
        loop = asyncio.get_running_loop()
        deadline = loop.time() + job.left.total_seconds()
        await self.news.status(job.tenant_id, job.id, "PROCESSING", job.run)
        try:
            async with self.streams(job) as stream:
                result = await self.running.run(job, self._process(job, record, stream, deadline))
        except _DATABASE_ERRORS:
            raise
        except DomainError as error:
            left = timedelta(seconds=deadline - loop.time())
            save, status = self._failure(claim, job, record, error, left)
        else:
            if result is None:
                return await self._stopped(claim, job, record), None
            status = "COMPLETED"
            save = partial(
                self.store.complete,
                claim,
                job,
                record,
                text=result.text,
                agent_type=result.agent_type,
            )
        try:
            return status, await self._save_with_retries(save)
        except ClaimLost:  # cancelled or taken over just before the write
            return await self._stopped(claim, job, record), None

    async def _process(
        self, job: RunningJob, record: RunRecord, stream: TextStream | None, deadline: float
    ) -> ProcessingResult:
        is_final = partial(self._is_final, job, record, deadline)
        request = ProcessingRequest(
            tenant_id=job.tenant_id,
            prompt=job.prompt,
            config_name=job.config_name,
            template_name=job.template_name,
            variables=job.variables,
            retry_count=job.retry_count,
            deadline=min(job.left, RUN_LIMIT),
            agent_config_name=job.agent_config_name,
            fallback_on=is_final if job.fallback_on_error else None,
            options=job.options,
            context=job.context,
            batch_id=job.batch_id,
        )
        if not job.is_multi:
            return await self.processing.process(request, record=record, stream=stream)
        return await self.processing.process_multi_agent(
            request, job.context, job.needs_moderation, record=record, stream=stream
        )

    def _is_final(
        self, job: RunningJob, record: RunRecord, deadline: float, error: DomainError
    ) -> bool:
        """Return whether no retry is left that would also leave time for the fallback agent."""
        left = timedelta(seconds=deadline - asyncio.get_running_loop().time())
        return isinstance(self._decide(job, record, error, left - FALLBACK_TIME), GiveUp)

    def _decide(
        self, job: RunningJob, record: RunRecord, error: DomainError, left: timedelta
    ) -> TryAgain | GiveUp:
        return decide_retry(
            error,
            called=bool(record.attempts),
            retry_count=job.retry_count,
            max_retries=job.max_retries,
            left=left,
            rng=self.rng,
            run=job.run,
            reserve=job.reserve,
        )

    def _failure(
        self, claim: Claim, job: RunningJob, record: RunRecord, error: DomainError, left: timedelta
    ) -> tuple[End, str]:
        decision = self._decide(job, record, error, left)
        if job.fallback_on_error:
            sooner = self._decide(job, record, error, left - FALLBACK_TIME)
            if isinstance(sooner, TryAgain):
                decision = sooner

        if isinstance(decision, GiveUp):
            failed = partial(
                self.store.fail, claim, job, record, code=decision.code, error=decision.error
            )
            return failed, "FAILED"
        planned = partial(
            self.store.retry,
            claim,
            job,
            record,
            delay=decision.delay,
            counted=decision.counted,
            error=error.detail,
            reserve=decision.reserve,
        )
        return planned, "RETRYING"

    async def _stopped(self, claim: Claim, job: RunningJob, record: RunRecord) -> str:
        await self._save_with_retries(partial(self.store.stopped, claim, job, record))
        return _STOPPED

    async def _save_with_retries(self, save: End) -> Ended:
        """Save the outcome, retrying through a database outage of about 30 seconds.

        This preserves a completion that was already paid for. After that the lease has expired.
        """
        for pause in _SAVE_RETRY_DELAYS:
            try:
                return await retry_on_contention(save, self.rng)
            except DatabaseUnavailable:
                await self.sleep(pause * self.rng.uniform(0.5, 1.5))
        return await retry_on_contention(save, self.rng)


def _job_id(claim: Claim) -> UUID:
    try:
        return UUID(str(claim.payload["job_id"]))
    except (KeyError, TypeError, ValueError) as error:
        raise UnreadableJobTask from error
