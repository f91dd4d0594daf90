"""OpenAI's routes for chat completions and models. Each completion is a job."""

from collections.abc import AsyncGenerator, AsyncIterator
from contextlib import aclosing
from dataclasses import replace
from hashlib import blake2b
from typing import Final
from uuid import UUID

from fastapi import APIRouter, Request, Response
from fastapi.responses import StreamingResponse

from commerce_agent.application.queries.page import MAX_PAGE_SIZE
from gateway.application.dto.job_dto import JobStatusDTO
from gateway.application.ports.idempotency import StoredResponse
from gateway.application.services.awaited_jobs import (
    AwaitedJobs,
    TextPiece,
    WaitingRequest,
    rest_of,
)
from gateway.application.services.job_service import JobUnitOfWorkFactory
from gateway.application.services.jobs import UnknownModel
from gateway.application.services.llm.configs import LLMConfigs
from gateway.crm.dependencies import Service, current_caller, get_container
from gateway.domain.value_objects.job_status import JobStatus
from gateway.interface import errors
from gateway.interface.controllers.job_controller import Reader, Writer, job_key, keyed_job_id
from gateway.interface.http.api_route import ApiRoute, KeyOrResponse
from gateway.interface.http.disconnect import CLIENT_HAS_LEFT, while_connected
from gateway.interface.openai_errors import as_openai_error
from gateway.interface.problem import Problem
from gateway.interface.schemas.llm.chat_completions import (
    MULTI_PREFIX,
    ChatCompletion,
    ChatCompletionCreate,
    ChatCompletionResponse,
    ListedModel,
    ModelList,
    event_of,
)
from shared.kernel.clock import utc_now
from shared.kernel.errors import DomainError
from shared.kernel.ids import TenantId

router = APIRouter(tags=["jobs"], route_class=ApiRoute)

_RETRY_COUNT_HEADER: Final = "x-stainless-retry-count"
"""OpenAI's SDKs send it with every request, and count their retries in it."""
_JOB_HEADER: Final = "x-job-id"
_CUT_OFF: Final = "model_answer_truncated"
_STATUS_OF_FAILURE: Final = {
    "job_not_allowed": 400,
    "llm_prompt_too_large": 400,
    "model_cannot_see": 400,
    "model_context_too_long": 400,
    "model_refused": 400,
    "model_request_invalid": 400,
    "model_not_found": 404,
    "llm_budget_spent": 429,
    "llm_cap_reached": 429,
    "job_deadline_exceeded": 504,
}
"""Any other failure is the provider's or the model's, and a 502."""
_OPENING: Final = {"role": "assistant", "content": "", "refusal": None}
_STREAM_HEADERS: Final = {"cache-control": "no-cache", "x-accel-buffering": "no"}


@router.post(
    "/v1/chat/completions",
    response_model=ChatCompletionResponse,
    responses={
        200: {"content": {"text/event-stream": {"schema": {"type": "string"}}}},
        **errors.errors(429, 502, 504),
    },
)
async def create_chat_completion(
    body: ChatCompletionCreate, tenant: Writer, request: Request, key: KeyOrResponse = None
) -> Response:
    """Run a job and respond as OpenAI's chat completions do.

    The header `x-job-id` names the job. Errors have OpenAI's form, and a failed job's error has its
    code. An SDK's retry joins the job of its first try. The job is cancelled if the client leaves,
    unless the request has an `Idempotency-Key`.
    """
    container = get_container(request)  # each `Service` would add to the time of a request
    awaited = container.awaited_jobs
    dto = body.dto(awaited.new_id(), None if key else await _digest(request))
    is_repeat = not key and request.headers.get(_RETRY_COUNT_HEADER, "0") != "0"
    waiting = WaitingRequest(tenant_id=tenant, dto=dto, is_repeat=is_repeat)
    if isinstance(key, StoredResponse):
        waiting = replace(waiting, keyed_job=keyed_job_id(key))
    elif key is not None and waiting.dto.job_id:
        waiting = replace(waiting, key=job_key(key, waiting.dto.job_id))

    respond = _stream if body.stream else _respond
    response = respond(awaited, container.open_jobs, waiting, body)
    return await while_connected(request, response, Response(status_code=CLIENT_HAS_LEFT))


@router.get("/v1/models")
async def list_models(tenant: Reader, configs: Service[LLMConfigs]) -> ModelList:
    """List the names that a chat completion takes as its `model`, as OpenAI does."""
    return ModelList(data=await _models(configs, tenant))


@router.get("/v1/models/{model:path}")
async def get_model(model: str, tenant: Reader, configs: Service[LLMConfigs]) -> ListedModel:
    """Get one of the names that a chat completion takes as its `model`."""
    for each in await _models(configs, tenant):
        if each.id == model:
            return each
    raise UnknownModel


async def _models(configs: LLMConfigs, tenant: TenantId) -> list[ListedModel]:
    page = await configs.list(tenant, inactive=False, limit=MAX_PAGE_SIZE, cursor=None)
    found = list(page.data)
    while cursor := page.next_cursor:
        page = await configs.list(tenant, inactive=False, limit=MAX_PAGE_SIZE, cursor=cursor)
        found += page.data
    return [
        ListedModel(id=prefix + config.name, owned_by=config.provider)
        for prefix in ("", MULTI_PREFIX)
        for config in found
    ]


async def _digest(request: Request) -> UUID | None:
    """Return what a retry finds its job by, if the client counts its retries."""
    if _RETRY_COUNT_HEADER not in request.headers:
        return None
    key = (await current_caller(request)).key_id.bytes
    return UUID(bytes=blake2b(await request.body(), digest_size=16, key=key).digest())


async def _completion_of(
    open_jobs: JobUnitOfWorkFactory, tenant: TenantId, job: JobStatusDTO
) -> ChatCompletion:
    """Return the job's answer. Raises `ProblemRaised` if it has none."""
    if job.status is JobStatus.COMPLETED:
        return ChatCompletion(job, job.answered_by)
    if job.error_code != _CUT_OFF:
        raise errors.ProblemRaised(_problem_of(job))
    async with open_jobs(tenant) as work:
        last = await work.jobs.get_last_attempt(job.job_id)
    return ChatCompletion(job, last.config_name, last.output or "")


async def _respond(
    awaited: AwaitedJobs,
    open_jobs: JobUnitOfWorkFactory,
    waiting: WaitingRequest,
    body: ChatCompletionCreate,
) -> Response:
    job = await awaited.result(waiting)
    completion = await _completion_of(open_jobs, waiting.tenant_id, job)
    headers = {_JOB_HEADER: str(job.job_id)}
    return Response(completion.body(), media_type="application/json", headers=headers)


async def _stream(
    awaited: AwaitedJobs,
    open_jobs: JobUnitOfWorkFactory,
    waiting: WaitingRequest,
    body: ChatCompletionCreate,
) -> Response:
    """Wait for the first text, so that a failure before it gets its HTTP status."""
    updates = awaited.stream(waiting)
    job = await anext(updates)
    assert isinstance(job, JobStatusDTO)
    events = _events(updates, job, open_jobs, waiting.tenant_id, body)
    first = await anext(events)
    headers = _STREAM_HEADERS | {_JOB_HEADER: str(job.job_id)}
    return StreamingResponse(
        _with_errors(first, events), media_type="text/event-stream", headers=headers
    )


async def _events(
    updates: AsyncGenerator[TextPiece | JobStatusDTO],
    job: JobStatusDTO,
    open_jobs: JobUnitOfWorkFactory,
    tenant: TenantId,
    body: ChatCompletionCreate,
) -> AsyncGenerator[bytes]:
    with_usage = bool(body.stream_options and body.stream_options.include_usage)
    sent = ""
    async with aclosing(updates):
        async for update in updates:
            is_first = not sent
            if isinstance(update, TextPiece):
                sent += update.text
                completion = ChatCompletion(job, update.config_name)
                events = completion.event({"content": update.text})
            else:
                completion = await _completion_of(open_jobs, tenant, update)
                rest = rest_of(completion.text, sent)
                events = completion.last_events(rest, with_usage=with_usage)
            yield completion.event(_OPENING) + events if is_first else events


async def _with_errors(first: bytes, events: AsyncGenerator[bytes]) -> AsyncIterator[bytes]:
    """Send an error as an event, because a client takes a stream that just stops as complete."""
    async with aclosing(events):
        yield first
        try:
            async for event in events:
                yield event
        except (DomainError, errors.ProblemRaised) as error:
            _, content = as_openai_error(errors.error_response(error, {"headers": ()}))
            yield event_of(content)


def _problem_of(job: JobStatusDTO) -> Problem:
    may_retry = False
    if job.error_code is not None:
        code, detail = job.error_code, job.error or ""
        status = _STATUS_OF_FAILURE.get(code, 502)
    elif job.status is JobStatus.CANCELLED:
        status, code, detail = 409, "job_cancelled", "The job was cancelled."
    elif job.deadline_at <= utc_now():
        status, code = 504, "job_deadline_exceeded"
        detail = f"The deadline passed. {job.error or 'No worker has finished the job.'}"
    else:
        status, code, detail = 503, "gateway_stopping", "The server is restarting. Try again."
        may_retry = True
    # The job has had its retries. A client's would repeat them all.
    headers = {_JOB_HEADER: str(job.job_id), "x-should-retry": str(may_retry).lower()}
    return Problem(status=status, code=code, detail=detail, headers=headers)
