"""LLM jobs: submitted, watched, cancelled and done again."""

from collections.abc import AsyncIterator
from datetime import datetime, timedelta
from typing import Annotated, Any
from uuid import UUID

import orjson
from fastapi import APIRouter, Depends, Header, Query, Request, Response
from fastapi.sse import EventSourceResponse, ServerSentEvent
from pydantic import BeforeValidator

from gateway.application.dto.job_dto import BatchDTO, JobStatusDTO
from gateway.application.ports.idempotency import StoredResponse
from gateway.application.services.jobs.status_reader import JobStatusReader
from gateway.application.services.jobs.watcher import (
    JobUpdate,
    JobWatcher,
    StatusUpdate,
    TextReset,
)
from gateway.container import Container
from gateway.crm.dependencies import (
    CallerTenant,
    JobStatuses,
    JobUnitOfWorkDep,
    JobWatcherDep,
    Submissions,
    get_container,
)
from gateway.domain.entities.api_key import Scope
from gateway.domain.repositories.job_repository import JobFilter
from gateway.domain.value_objects.job_id import JobId
from gateway.domain.value_objects.job_status import JobStatus
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute, PreviousResponse
from gateway.interface.http.disconnect import while_connected
from gateway.interface.schemas.common import Cursor, Limit, PageOf, page_of, require_digits
from gateway.interface.schemas.jobs import (
    AttemptResponse,
    BatchAccepted,
    BatchCreate,
    BatchResponse,
    JobCreate,
    JobResponse,
)
from shared.kernel.ids import TenantId

router = APIRouter(tags=["jobs"], route_class=ApiRoute)

MAX_WAIT_SECONDS = 60
"""Seconds."""

Reader = Annotated[TenantId, Depends(CallerTenant(Scope.JOBS_READ))]
Writer = Annotated[TenantId, Depends(CallerTenant(Scope.JOBS_WRITE))]
Wait = Annotated[
    int,
    BeforeValidator(require_digits),
    Query(
        ge=0, le=MAX_WAIT_SECONDS, description="Seconds to wait for the job's end before answering."
    ),
]

MAX_STREAM_DURATION = timedelta(minutes=10)
_METADATA = "metadata."


async def _job_id(job_id: UUID) -> JobId:
    return JobId.of(job_id)


PathJobId = Annotated[JobId, Depends(_job_id)]


class _MetadataFilter:
    """Parameters named ``metadata.<key>``: a JSON value where it reads as one, else a text."""

    reads = (_METADATA,)

    async def __call__(self, request: Request) -> dict[str, Any]:
        return {
            name.removeprefix(_METADATA): _json_or_text(value)
            for name, value in request.query_params.items()
            if name.startswith(_METADATA)
        }


async def _seen_job(job_id: PathJobId, tenant: Reader, looks: JobStatuses) -> JobStatusDTO:
    return await looks.get(tenant, job_id)


PathJob = Annotated[JobStatusDTO, Depends(_seen_job)]


@router.post("/v1/jobs", status_code=202, responses=errors(429))
async def submit_job(
    body: JobCreate,
    tenant: Writer,
    earlier: PreviousResponse,
    request: Request,
    response: Response,
    wait: Wait = 0,
) -> JobResponse:
    """Accept a prompt for the workers. With `wait` the answer comes when the job has ended, or
    after so many seconds with how it stands then; either way the job goes on. The same request
    again, by its `Idempotency-Key`, tells how its job stands by then."""
    container = get_container(request)
    if earlier is None:
        job = await wait_for_submitted_job(container, tenant, body, wait, request)
    else:
        job = await _made(container.job_looks, tenant, earlier)
        job = await _until_ended(request, container.job_watch, tenant, job, wait)
    response.headers["location"] = location(job)
    return JobResponse.of(job)


@router.get("/v1/jobs")
async def list_jobs(
    tenant: Reader,
    open_jobs: JobUnitOfWorkDep,
    metadata: Annotated[dict[str, Any], Depends(_MetadataFilter())],
    limit: Limit = 50,
    cursor: Cursor = None,
    status: Annotated[list[JobStatus], Query(description="Any of these.", max_length=6)] = [],  # noqa: B006
    config_name: Annotated[str | None, Query(max_length=100)] = None,
    created_from: Annotated[datetime | None, Query(description="This moment or later.")] = None,
    created_before: datetime | None = None,
    batch_id: UUID | None = None,
) -> PageOf[JobResponse]:
    """The jobs, newest first. `metadata.<key>=<value>` keeps those whose metadata have it; a value
    that is written as JSON (`7`, `true`, `"7"`) is that value, anything else a text."""
    which = JobFilter(
        statuses=frozenset(status),
        config_name=config_name,
        created_from=created_from,
        created_before=created_before,
        metadata=metadata,
        batch_id=batch_id,
    )
    async with open_jobs(tenant) as work:
        page = await work.jobs.list_jobs(which, limit=limit, cursor=cursor)
    return page_of(page, JobResponse.of)


@router.post("/v1/jobs/batch", status_code=202, responses=errors(429))
async def submit_batch(
    body: BatchCreate, tenant: Writer, submissions: Submissions, response: Response
) -> BatchAccepted:
    """Accept up to 1000 jobs, all or none: `422 invalid_job_batch` says which one cannot be
    accepted, and why."""
    batch = await submissions.submit_batch(tenant, body.dtos(), body.metadata)
    response.headers["location"] = f"/v1/batches/{batch.batch_id}"
    return BatchAccepted.model_validate(batch)


@router.get("/v1/batches/{batch_id}", response_model=BatchResponse)
async def get_batch(batch_id: UUID, tenant: Reader, open_jobs: JobUnitOfWorkDep) -> BatchDTO:
    """How far a batch is. `/v1/jobs?batch_id=` lists its jobs."""
    async with open_jobs(tenant) as work:
        return await work.jobs.get_batch(batch_id)


@router.get("/v1/jobs/{job_id}")
async def get_job(
    job: PathJob, tenant: Reader, watch: JobWatcherDep, request: Request, wait: Wait = 0
) -> JobResponse:
    """How a job stands, at once or when it has ended."""
    return JobResponse.of(await _until_ended(request, watch, tenant, job, wait))


@router.post("/v1/jobs/{job_id}/cancel", responses=errors(409))
async def cancel_job(job_id: PathJobId, tenant: Writer, open_jobs: JobUnitOfWorkDep) -> JobResponse:
    """Stop a job that has not ended; the call of a model under way is aborted. Again changes
    nothing."""
    async with open_jobs(tenant) as work:
        job = await work.jobs.cancel_job(job_id)
        await work.commit()
    return JobResponse.of(job)


@router.post("/v1/jobs/{job_id}/retry", status_code=202, responses=errors(409, 429))
async def retry_job(
    job_id: PathJobId,
    tenant: Writer,
    open_jobs: JobUnitOfWorkDep,
    looks: JobStatuses,
    earlier: PreviousResponse,
    response: Response,
) -> JobResponse:
    """Do a job that has ended again, as a new job that names it in `retry_of`."""
    if earlier is not None:
        job = await _made(looks, tenant, earlier)
    else:
        async with open_jobs(tenant) as work:
            job = await work.jobs.retry_job(job_id)
            await work.commit()
    response.headers["location"] = location(job)
    return JobResponse.of(job)


@router.get("/v1/jobs/{job_id}/attempts")
async def list_job_attempts(
    job_id: PathJobId,
    tenant: Reader,
    open_jobs: JobUnitOfWorkDep,
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[AttemptResponse]:
    """Every call of a model that was made for the job, in order."""
    async with open_jobs(tenant) as work:
        page = await work.jobs.list_attempts(job_id, limit=limit, cursor=cursor)
    return page_of(page, AttemptResponse.of)


@router.get("/v1/jobs/{job_id}/events", response_class=EventSourceResponse)
async def job_events(
    job: PathJob,
    tenant: Reader,
    watch: JobWatcherDep,
    last_event_id: Annotated[str | None, Header(max_length=100)] = None,
) -> AsyncIterator[ServerSentEvent]:
    """`status`: the job as it stands, at once and with each change, the last time when it has
    ended; its id may come back as `Last-Event-ID`. With `stream`, between them `delta`: more text;
    and `reset`: what was told is void. Ends with the job, or after ten minutes."""
    news = watch.news(tenant, job, seen=last_event_id, lasting=MAX_STREAM_DURATION)
    async for each in news:
        yield _event(each)


async def wait_for_submitted_job(
    container: Container,
    tenant: TenantId,
    body: JobCreate,
    wait: int,
    request: Request | None = None,
) -> JobStatusDTO:
    """A new job when it has ended, after ``wait`` seconds, or when the sender of ``request`` has
    hung up. Raises as `JobSubmissions.submit`."""
    submissions, watch = container.job_submissions, container.job_watch
    if wait == 0:
        return await submissions.submit(tenant, body.dto())
    new = watch.new_id()
    async with watch.hearing(tenant, new) as heard:  # who listens beforehand misses nothing
        job = await submissions.submit(tenant, body.dto(new))
        end = watch.until_ended(tenant, job, timedelta(seconds=wait), heard)
        return await (end if request is None else while_connected(request, end, otherwise=job))


async def _made(looks: JobStatusReader, tenant: TenantId, earlier: StoredResponse) -> JobStatusDTO:
    """The job that was made when the request came for the first time."""
    return await looks.get(tenant, JobId.parse(orjson.loads(earlier.body)["job_id"]))


async def _until_ended(
    request: Request, watch: JobWatcher, tenant: TenantId, job: JobStatusDTO, wait: int
) -> JobStatusDTO:
    if wait == 0 or job.status.is_final:
        return job
    end = watch.until_ended(tenant, job, timedelta(seconds=wait))
    return await while_connected(request, end, otherwise=job)


def _event(news: JobUpdate) -> ServerSentEvent:
    if isinstance(news, StatusUpdate):
        return ServerSentEvent(event="status", id=news.stamp, data=JobResponse.of(news.job))
    told = {"run": news.run, "attempt": news.attempt}
    if isinstance(news, TextReset):
        return ServerSentEvent(event="reset", data=told)
    return ServerSentEvent(event="delta", data={**told, "text": news.text})


def location(job: JobStatusDTO) -> str:
    return f"/v1/jobs/{job.job_id}"


def _json_or_text(written: str) -> Any:
    try:
        return orjson.loads(written)
    except ValueError:
        return written
