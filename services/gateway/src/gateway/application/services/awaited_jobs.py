"""Jobs that exist for one waiting HTTP request, as a chat completion does.

OpenAI's clients repeat a request after a timeout or a lost connection, without an idempotency key.
A repeat therefore joins the job of the equal request before it. Each job counts the requests that
wait for it, and is cancelled when the last one has left.
"""

import asyncio
from collections.abc import AsyncGenerator, Callable
from contextlib import aclosing, suppress
from dataclasses import dataclass
from datetime import timedelta
from typing import Final, NamedTuple

from gateway.application.dto.job_dto import JobDTO, JobStatusDTO
from gateway.application.ports.idempotency import KeyRecord
from gateway.application.services.job_service import JobUnitOfWorkFactory
from gateway.application.services.jobs import (
    JobStatusReader,
    JobSubmissions,
    JobWatcher,
    StatusUpdate,
    TextReset,
)
from gateway.domain.value_objects.job_id import JobId
from shared.kernel.errors import DomainError, Unavailable
from shared.kernel.ids import TenantId

REPEAT_TIME: Final = timedelta(seconds=10)
"""How long a job waits for its request to be repeated. The clients pause for at most 8 seconds."""
_RESULT_TIME: Final = timedelta(seconds=60)
"""How long a finished job answers a repeat, whose client may have waited for a restart."""
_MARGIN: Final = timedelta(seconds=3)
"""Time after the job's deadline in which its worker reports the cause."""


class TextWithdrawn(Unavailable):
    code = "stream_interrupted"
    message = "The answer broke off, and the text so far is not valid. Send the request again."


@dataclass(frozen=True, slots=True, kw_only=True)
class WaitingRequest:
    tenant_id: TenantId
    dto: JobDTO
    """Its ``job_id`` is from `JobWatcher.new_id`, and its ``deadline_seconds`` is set."""
    is_repeat: bool = False
    """True if the client says that it has sent this request before."""
    key: KeyRecord | None = None
    keyed_job: JobId | None = None
    """The job that an earlier request with the same idempotency key has created."""

    @property
    def time_limit(self) -> timedelta:
        return timedelta(seconds=self.dto.deadline_seconds or 0) + _MARGIN


class TextPiece(NamedTuple):
    text: str
    config_name: str | None
    """The model that wrote it."""


@dataclass(eq=False)
class AwaitedJobs:
    """Per-process entry point for such jobs. Its methods raise as `JobSubmissions.submit`."""

    open_work: JobUnitOfWorkFactory
    submissions: JobSubmissions
    statuses: JobStatusReader
    watcher: JobWatcher
    stopping: asyncio.Event

    def __post_init__(self) -> None:
        self._leaving: set[asyncio.Task[None]] = set()
        self.new_id: Callable[[], JobId] = self.watcher.new_id

    async def result(self, request: WaitingRequest) -> JobStatusDTO:
        """Return the finished job. It is unfinished after its deadline, or if the gateway stops."""
        tenant_id = request.tenant_id
        job = await self._earlier_job(request)
        try:
            if job is not None:
                return await self.watcher.until_ended(tenant_id, job, request.time_limit)
            async with self.watcher.subscribe(tenant_id, _new_id(request)) as subscription:
                job = await self.submissions.submit(tenant_id, request.dto, request.key)
                return await self.watcher.until_ended(
                    tenant_id, job, request.time_limit, subscription
                )
        except asyncio.CancelledError:
            self._leave(request, job.job_id if job else _new_id(request), may_repeat=True)
            raise

    async def stream(self, request: WaitingRequest) -> AsyncGenerator[TextPiece | JobStatusDTO]:
        """Yield the job, then pieces of its text as they are written, and last the job's end.

        Raises:
            TextWithdrawn: another attempt writes a text that does not continue the pieces.
        """
        tenant_id = request.tenant_id
        job = await self._earlier_job(request)
        job_id = job.job_id if job else _new_id(request)
        text = _ContinuedText()
        config_name = None
        try:
            async with self.watcher.subscribe_to_text(tenant_id, job_id) as subscription:
                if job is None:
                    job = await self.submissions.submit(tenant_id, request.dto, request.key)
                yield job
                updates = self.watcher.stream_updates(
                    tenant_id,
                    job,
                    last_event_id=None,
                    lasting=request.time_limit,
                    updates=subscription,
                )
                async with aclosing(updates):
                    async for update in updates:
                        if isinstance(update, StatusUpdate):
                            job = update.job
                        elif isinstance(update, TextReset):
                            text.begin()
                            config_name = update.config_name
                        elif piece := text.add(update.text):
                            yield TextPiece(piece, config_name)
            yield job
        finally:  # also without a job, since the insert may outlive a cancelled request
            if not (job and job.status.is_final):
                self._leave(request, job_id, may_repeat=not text.sent)

    async def _earlier_job(self, request: WaitingRequest) -> JobStatusDTO | None:
        if request.keyed_job is not None:
            return await self.statuses.get(request.tenant_id, request.keyed_job)
        digest = request.dto.request_digest
        if digest is None or not request.is_repeat:
            return None
        async with self.open_work(request.tenant_id) as work:
            job = await work.jobs.join_job(digest, _RESULT_TIME)
            await work.commit()
        return job

    def _leave(self, request: WaitingRequest, job_id: JobId, *, may_repeat: bool) -> None:
        """Stop waiting for a job. One with an idempotency key runs on, since it can be fetched."""
        if request.key is None and request.keyed_job is None:
            delay = REPEAT_TIME if may_repeat and request.dto.request_digest else timedelta(0)
            task = asyncio.create_task(self._leave_after(delay, request.tenant_id, job_id))
            self._leaving.add(task)
            task.add_done_callback(self._leaving.discard)

    async def _leave_after(self, delay: timedelta, tenant_id: TenantId, job_id: JobId) -> None:
        with suppress(TimeoutError):
            await asyncio.wait_for(self.stopping.wait(), delay.total_seconds())
        if self.stopping.is_set():  # the client will repeat its request at another gateway
            return
        with suppress(DomainError):  # the job then runs to its end, which its deadline limits
            async with self.open_work(tenant_id) as work:
                await work.jobs.leave_job(job_id)
                await work.commit()


class _ContinuedText:
    """The text that a client has received, which each attempt must continue."""

    def __init__(self) -> None:
        self.sent = ""
        self._written: str | None = None
        """``None`` while the start of the attempt's text was missed."""

    def begin(self) -> None:
        self._written = ""

    def add(self, text: str) -> str:
        """Return what is new for the client. Raises `TextWithdrawn`."""
        if self._written is None:
            return ""
        self._written += text
        if self.sent.startswith(self._written):
            return ""
        piece = rest_of(self._written, self.sent)
        self.sent = self._written
        return piece


def rest_of(text: str, sent: str) -> str:
    """Return what follows the part that a client has received. Raises `TextWithdrawn`."""
    if not text.startswith(sent):
        raise TextWithdrawn
    return text[len(sent) :]


def _new_id(request: WaitingRequest) -> JobId:
    assert request.dto.job_id is not None
    return request.dto.job_id
