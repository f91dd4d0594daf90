"""Routes to submit, watch, cancel and retry LLM jobs."""

from collections.abc import AsyncIterator
from datetime import datetime, timedelta
from functools import partial
from typing import Annotated, Any
from uuid import UUID

from fastapi import APIRouter, Depends, Header, Query, Request, Response
from fastapi.sse import EventSourceResponse, ServerSentEvent
from pydantic import BeforeValidator

from gateway.application.dto.job_dto import JobStatusDTO
from gateway.application.ports.idempotency import KeyRecord, KeyRecordFactory, StoredResponse
from gateway.application.services.job_service import JobUnitOfWorkFactory, cancel_batch
from gateway.application.services.jobs import (
    JobStatusReader,
    JobSubmissions,
    JobUpdate,
    JobWatcher,
    StatusUpdate,
    TextReset,
)
from gateway.crm.dependencies import CallerTenant, Service, get_container
from gateway.domain.entities.api_key import Scope
from gateway.domain.repositories.job_repository import JobBatch, JobFilter
from gateway.domain.value_objects.job_id import JobId
from gateway.domain.value_objects.job_status import JobStatus
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute, KeyOrResponse, PendingKey
from gateway.interface.http.disconnect import while_connected
from gateway.interface.schemas.common import Cursor, Limit, PageOf, page_of, require_digits
from gateway.interface.schemas.llm.jobs import (
    AttemptResponse,
    BatchAccepted,
    BatchCreate,
    BatchResponse,
    JobCreate,
    JobResponse,
)
from gateway.wiring.container import Container
from shared.kernel import limits
from shared.kernel.ids import TenantId
from shared.kernel.json_codec import decode_json, encode_json

router = APIRouter(tags=["jobs"], route_class=ApiRoute)

MAX_WAIT_SECONDS = 60

Reader = Annotated[TenantId, Depends(CallerTenant(Scope.JOBS_READ))]
Writer = Annotated[TenantId, Depends(CallerTenant(Scope.JOBS_WRITE))]
Wait = Annotated[
    int,
    Query(
        ge=0,
        le=MAX_WAIT_SECONDS,
        description="Seconds to wait for the job to finish before responding.",
    ),
    BeforeValidator(require_digits),
]

MAX_STREAM_DURATION = timedelta(minutes=10)
_METADATA = "metadata."


async def _job_id(job_id: UUID) -> JobId:
    return JobId.of(job_id)


PathJobId = Annotated[JobId, Depends(_job_id)]


class _MetadataFilter:
    """Dependency that reads ``metadata.<key>`` query parameters as JSON, or else as text."""

    reads = (_METADATA,)

    async def __call__(self, request: Request) -> dict[str, Any]:
        return {
            name.removeprefix(_METADATA): _json_or_text(value)
            for name, value in request.query_params.items()
            if name.startswith(_METADATA)
        }


async def _load_path_job(
    job_id: PathJobId, tenant: Reader, statuses: Service[JobStatusReader]
) -> JobStatusDTO:
    return await statuses.get(tenant, job_id)


PathJob = Annotated[JobStatusDTO, Depends(_load_path_job)]


@router.post("/v1/jobs", status_code=202, responses=errors(429))
async def submit_job(
    body: JobCreate,
    tenant: Writer,
    request: Request,
    response: Response,
    wait: Wait = 0,
    key: KeyOrResponse = None,
) -> JobResponse:
    """Submit an LLM job.

    With `wait`, the response comes when the job finishes, or after that many seconds with its
    current status; the job keeps running either way. Repeating the request with the same
    `Idempotency-Key` returns the job's current status. Returns 422 `unknown_llm_config`,
    `unknown_prompt_template` or `unknown_agent_config` for an unknown name and 429
    `llm_budget_spent` if the daily budget is used up.

    An inactive configuration is replaced by its `fallbacks`, or else by the cheapest active one.
    Input that the job cannot use returns 422 with the field's name, such as moderation with
    `single`. `metadata` holds at most 10,000 characters.
    """
    container = get_container(request)
    if isinstance(key, StoredResponse):
        job = await _original_job(container.job_looks, tenant, key)
        job = await _wait_until_finished(request, container.job_watch, tenant, job, wait)
    else:
        job = await _submit_and_wait(container, tenant, body, wait, request, key)
    response.headers["location"] = job_url(job)
    return JobResponse.of(job)


@router.get("/v1/jobs")
async def list_jobs(
    tenant: Reader,
    open_jobs: Service[JobUnitOfWorkFactory],
    metadata: Annotated[dict[str, Any], Depends(_MetadataFilter())],
    limit: Limit = 50,
    cursor: Cursor = None,
    status: Annotated[
        list[JobStatus], Query(description="Any of these.", max_length=len(JobStatus))
    ] = [],  # noqa: B006
    config_name: Annotated[str | None, Query(max_length=limits.CONFIG_NAME)] = None,
    created_from: Annotated[
        datetime | None, Query(description="Only jobs created at or after this time.")
    ] = None,
    created_before: datetime | None = None,
    batch_id: UUID | None = None,
) -> PageOf[JobResponse]:
    """List jobs, newest first.

    Filter by metadata with `metadata.<key>=<value>`. A value that is valid JSON (`7`, `true`,
    `"7"`) is compared as JSON, any other as text.
    """
    filters = JobFilter(
        statuses=frozenset(status),
        config_name=config_name,
        created_from=created_from,
        created_before=created_before,
        metadata=metadata,
        batch_id=batch_id,
    )
    async with open_jobs(tenant) as work:
        page = await work.jobs.list_jobs(filters, limit=limit, cursor=cursor)
    return page_of(page, JobResponse.of)


@router.post("/v1/jobs/batch", status_code=202, responses=errors(429))
async def submit_batch(
    body: BatchCreate,
    tenant: Writer,
    submissions: Service[JobSubmissions],
    response: Response,
    key: PendingKey = None,
) -> BatchAccepted:
    """Submit a batch of up to 1000 jobs, or add that many to one.

    Either all jobs are accepted or none. Returns 422 `invalid_job_batch` with the invalid job and
    the reason, 409 `job_batch_cancelled`, and 429 `llm_budget_spent` if the daily budget is used
    up. A batch uses the prompt templates that were published when it began.
    """
    key_of = partial(_batch_key, key) if key else None
    batch = await submissions.submit_batch(
        tenant, body.dtos(), body.metadata, key_of, add_to=body.batch_id
    )
    response.headers["location"] = _batch_url(batch)
    return BatchAccepted.of(batch)


@router.get("/v1/batches/{batch_id}")
async def get_batch(
    batch_id: UUID, tenant: Reader, open_jobs: Service[JobUnitOfWorkFactory]
) -> BatchResponse:
    """Get a batch's progress and cost. `/v1/jobs?batch_id=` lists its jobs."""
    async with open_jobs(tenant) as work:
        return BatchResponse.of(await work.jobs.get_batch(batch_id))


@router.post("/v1/batches/{batch_id}/cancel")
async def cancel_job_batch(
    batch_id: UUID, tenant: Writer, open_jobs: Service[JobUnitOfWorkFactory]
) -> BatchResponse:
    """Cancel a batch's unfinished jobs and retries.

    Finished jobs keep their results, and the batch takes no more. Cancelling again is harmless.
    """
    return BatchResponse.of(await cancel_batch(open_jobs, tenant, batch_id))


@router.get("/v1/jobs/{job_id}")
async def get_job(
    job: PathJob, tenant: Reader, watch: Service[JobWatcher], request: Request, wait: Wait = 0
) -> JobResponse:
    """Get a job's status and result, optionally waiting for it to finish."""
    return JobResponse.of(await _wait_until_finished(request, watch, tenant, job, wait))


@router.post("/v1/jobs/{job_id}/cancel", responses=errors(409))
async def cancel_job(
    job_id: PathJobId, tenant: Writer, open_jobs: Service[JobUnitOfWorkFactory]
) -> JobResponse:
    """Cancel a job and abort any model call in progress.

    Cancelling again has no effect. Returns 409 `illegal_job_transition` if the job has completed or
    failed.
    """
    async with open_jobs(tenant) as work:
        job = await work.jobs.cancel_job(job_id)
        await work.commit()
    return JobResponse.of(job)


@router.post("/v1/jobs/{job_id}/retry", status_code=202, responses=errors(409, 429))
async def retry_job(
    job_id: PathJobId,
    tenant: Writer,
    open_jobs: Service[JobUnitOfWorkFactory],
    looks: Service[JobStatusReader],
    response: Response,
    key: KeyOrResponse = None,
) -> JobResponse:
    """Retry a finished job as a new job.

    The new job refers to the original in `retry_of`. Returns 409 `job_not_finished` if the job has
    not finished and 429 `llm_budget_spent` if the daily budget is used up.
    """
    if isinstance(key, StoredResponse):
        job = await _original_job(looks, tenant, key)
    else:
        async with open_jobs(tenant) as work:
            job = await work.jobs.retry_job(job_id)
            if key:
                await work.add_keys(job_key(key, job.job_id))
            await work.commit()
    response.headers["location"] = job_url(job)
    return JobResponse.of(job)


@router.get("/v1/jobs/{job_id}/attempts")
async def list_job_attempts(
    job_id: PathJobId,
    tenant: Reader,
    open_jobs: Service[JobUnitOfWorkFactory],
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[AttemptResponse]:
    """List the model calls made for a job, in order."""
    async with open_jobs(tenant) as work:
        page = await work.jobs.list_attempts(job_id, limit=limit, cursor=cursor)
    return page_of(page, AttemptResponse.of)


@router.get("/v1/jobs/{job_id}/steps")
async def list_job_steps(
    job_id: PathJobId,
    tenant: Reader,
    open_jobs: Service[JobUnitOfWorkFactory],
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[AttemptResponse]:
    """List what each agent did for a job, in order.

    These are its attempts, and the router's decisions that needed no model. Such a decision has an
    empty `model` and the `number` of the next call, and does not count towards `limit`. A run's
    steps appear when it ends.
    """
    async with open_jobs(tenant) as work:
        page = await work.jobs.list_steps(job_id, limit=limit, cursor=cursor)
    return page_of(page, AttemptResponse.of)


@router.get("/v1/jobs/{job_id}/events", response_class=EventSourceResponse)
async def job_events(
    job: PathJob,
    tenant: Reader,
    watch: Service[JobWatcher],
    last_event_id: Annotated[str | None, Header(max_length=limits.HEADER)] = None,
) -> AsyncIterator[ServerSentEvent]:
    """Stream a job's progress as server-sent events.

    `status` carries the job: at once, on each change, and last when it finishes. Send its id as
    `Last-Event-ID` to resume. For a job submitted with `stream`, `delta` carries more text and
    `reset` means that the text so far must be discarded. The stream ends with the job, or after ten
    minutes.

    `delta` has `run`, `attempt` and `text`, and `reset` has the first two. Short-lived statuses may
    be skipped. A client that connects late gets only the text from then on, so `result` is
    authoritative. On resuming, the last status is not repeated unless it is final.
    """
    updates = watch.stream_updates(
        tenant, job, last_event_id=last_event_id, lasting=MAX_STREAM_DURATION
    )
    async for update in updates:
        yield _event(update)


async def _submit_and_wait(
    container: Container,
    tenant: TenantId,
    body: JobCreate,
    wait: int,
    request: Request,
    key: KeyRecordFactory | None,
) -> JobStatusDTO:
    """Submit a job and return its status once it finishes.

    Returns early after ``wait`` seconds or when the client of ``request`` disconnects. Raises the
    errors of `JobSubmissions.submit`.
    """
    submissions = container.job_submissions
    watch = container.job_watch
    job_id = watch.new_id() if wait else JobId.new()
    record = job_key(key, job_id) if key else None
    if wait == 0:
        return await submissions.submit(tenant, body.dto(job_id), record)

    async with watch.subscribe(tenant, job_id) as subscription:  # subscribe first to miss no update
        job = await submissions.submit(tenant, body.dto(job_id), record)
        finished = watch.until_ended(tenant, job, timedelta(seconds=wait), subscription)
        return await while_connected(request, finished, otherwise=job)


def job_key(key: KeyRecordFactory, job_id: JobId) -> KeyRecord:
    """Build a job's key. It holds only the id, because a repeat reports the current state."""
    return key(StoredResponse(status=202, body=encode_json({"job_id": str(job_id)})))


def _batch_key(key: KeyRecordFactory, batch: JobBatch) -> KeyRecord:
    body = BatchAccepted.of(batch).model_dump_json().encode()
    headers = {"content-type": "application/json", "location": _batch_url(batch)}
    return key(StoredResponse(status=202, body=body, headers=headers))


async def _original_job(
    statuses: JobStatusReader, tenant: TenantId, stored: StoredResponse
) -> JobStatusDTO:
    """Load the job that the first request with this idempotency key created."""
    return await statuses.get(tenant, keyed_job_id(stored))


def keyed_job_id(stored: StoredResponse) -> JobId:
    return JobId.parse(decode_json(stored.body)["job_id"])


async def _wait_until_finished(
    request: Request, watch: JobWatcher, tenant: TenantId, job: JobStatusDTO, wait: int
) -> JobStatusDTO:
    if wait == 0 or job.status.is_final:
        return job
    finished = watch.until_ended(tenant, job, timedelta(seconds=wait))
    return await while_connected(request, finished, otherwise=job)


def _event(update: JobUpdate) -> ServerSentEvent:
    if isinstance(update, StatusUpdate):
        return ServerSentEvent(event="status", id=update.stamp, data=JobResponse.of(update.job))
    fields = {"run": update.run, "attempt": update.attempt}
    if isinstance(update, TextReset):
        return ServerSentEvent(event="reset", data=fields)
    return ServerSentEvent(event="delta", data={**fields, "text": update.text})


def job_url(job: JobStatusDTO) -> str:
    return f"/v1/jobs/{job.job_id}"


def _batch_url(batch: JobBatch) -> str:
    return f"/v1/batches/{batch.batch_id}"


def _json_or_text(raw: str) -> Any:
    try:
        return decode_json(raw)
    except ValueError:
        return raw
