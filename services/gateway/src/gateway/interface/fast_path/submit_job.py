"""Fast paths for valid requests that submit a job, bypassing ASGI and FastAPI.

They never reject a request. Those with an unusual format, an uncached key, a schema error or a used
``Idempotency-Key`` go to the route in the controller, and so do streams.
"""

import asyncio
from abc import ABC, abstractmethod
from collections.abc import Awaitable, Callable, Mapping, Reversible
from functools import partial
from time import perf_counter
from typing import ClassVar, TypeAlias

from pydantic import TypeAdapter
from starlette.exceptions import HTTPException
from structlog.contextvars import bind_contextvars

from gateway.application.ports.idempotency import IdempotentRequest, KeyRecordFactory, KeyTaken
from gateway.application.services.awaited_jobs import WaitingRequest
from gateway.domain.entities.api_key import Caller, Scope
from gateway.interface.controllers import chat_completion_controller as chat
from gateway.interface.controllers.job_controller import (
    MAX_WAIT_SECONDS,
    job_url,
    wait_for_submitted_job,
)
from gateway.interface.fast_path.protocol import FastPathReply
from gateway.interface.http.api_route import idempotent_request, parse_key
from gateway.interface.http.context import SAFE_HEADERS, record_request, resolve_request_id
from gateway.interface.schemas.llm.chat_completions import ChatCompletionCreate
from gateway.interface.schemas.llm.jobs import JobCreate, JobResponse
from gateway.wiring.container import Container
from shared.observability.logging import REQUEST_ID

_read_json = TypeAdapter(object).validate_json
_ROUTE = "/v1/jobs"
_WAITS = {_ROUTE.encode(): 0} | {
    f"{_ROUTE}?wait={seconds}".encode(): seconds for seconds in range(MAX_WAIT_SECONDS + 1)
}
_ACCEPTED = b"HTTP/1.1 202 Accepted\r\nlocation: %b\r\n"
_COMPLETED = b"HTTP/1.1 200 OK\r\n" + chat.JOB_HEADER.encode() + b": %b\r\n"
_COMMON_HEADERS = b"x-request-id: %b\r\n" + b"".join(
    b"%b: %b\r\n" % header for header in SAFE_HEADERS.items()
)

_Answer: TypeAlias = Callable[[], Awaitable[tuple[bytes, bytes]]]
"""Submits a job, and returns the response's body and the start of its head."""


class _SubmittingFastPath(ABC):
    """A `FastPath` with the same responses, metrics and logs as the normal route."""

    route: ClassVar[str]
    status: ClassVar[int]

    def __init__(self, container: Container) -> None:
        self._container = container
        self._tasks: dict[FastPathReply, asyncio.Task[None]] = {}

    def take(
        self,
        target: bytes,
        headers: Reversible[tuple[bytes, bytes]],
        body: bytes,
        reply: FastPathReply,
    ) -> bool:
        header_map = {
            name.lower(): value for name, value in reversed(headers)
        }  # the first one wins
        if not _is_plain(header_map):
            return False
        authorization = header_map.get(b"authorization", b"").decode("latin-1")
        caller = self._container.authentication.recognise(authorization)
        if caller is None or caller.tenant_id is None or not caller.may(Scope.JOBS_WRITE):
            return False
        try:
            answer = self._read(caller, target, header_map, body)
        except ValueError, RecursionError, HTTPException:
            return False
        if answer is None:
            return False
        coroutine = self._respond(caller, answer, resolve_request_id(header_map.items()), reply)
        self._tasks[reply] = asyncio.create_task(coroutine)
        return True

    def abandon(self, reply: FastPathReply) -> None:
        """Stop waiting for the job, as the route does when its client disconnects."""
        self._tasks.pop(reply).cancel()

    @abstractmethod
    def _read(
        self, caller: Caller, target: bytes, headers: Mapping[bytes, bytes], body: bytes
    ) -> _Answer | None:
        """Parse a request. ``None`` or a parsing error leaves it to the route."""

    async def _respond(
        self, caller: Caller, answer: _Answer, request_id: str, reply: FastPathReply
    ) -> None:
        started = perf_counter()
        REQUEST_ID.set(request_id)
        bind_contextvars(tenant_id=str(caller.tenant_id))
        try:
            response, head = await answer()
            head += _COMMON_HEADERS % request_id.encode()
            # Jobs finish in bursts, and each write wakes a reader that evicts the CPU caches.
            # Yield, so that all responses are built before any is written.
            await asyncio.sleep(0)
        except asyncio.CancelledError:
            record_request("POST", self.route, 0, perf_counter() - started, caller)
            raise
        except Exception as error:  # noqa: BLE001  # the route classifies the error
            self._tasks.pop(reply, None)
            reply(error)
        else:
            self._tasks.pop(reply, None)
            record_request("POST", self.route, self.status, perf_counter() - started, caller)
            reply(response, head)


class ChatCompletionFastPath(_SubmittingFastPath):
    route = chat.ROUTE
    begins = f"POST {route}".encode()
    status = 200

    def _read(
        self, caller: Caller, target: bytes, headers: Mapping[bytes, bytes], body: bytes
    ) -> _Answer | None:
        if target != self.route.encode() or b"idempotency-key" in headers:
            return None
        parsed = ChatCompletionCreate.model_validate(_read_json(body))
        if parsed.stream:
            return None
        count = headers.get(chat.RETRY_COUNT_HEADER.encode())
        retry_count = None if count is None else count.decode("latin-1")
        waiting = chat.waiting_request(
            self._container.awaited_jobs, caller, parsed, body, retry_count
        )
        return partial(self._answer, waiting)

    async def _answer(self, waiting: WaitingRequest) -> tuple[bytes, bytes]:
        job = await self._container.awaited_jobs.result(waiting)
        open_jobs = self._container.open_jobs
        completion = await chat.completion_of(open_jobs, waiting.tenant_id, job)
        return completion.body(), _COMPLETED % str(job.job_id).encode()


class JobFastPath(_SubmittingFastPath):
    route = _ROUTE
    begins = f"POST {route}".encode()
    status = 202

    def _read(
        self, caller: Caller, target: bytes, headers: Mapping[bytes, bytes], body: bytes
    ) -> _Answer | None:
        if target not in _WAITS:
            return None
        job = JobCreate.model_validate(_read_json(body))
        attempt = _keyed_request(caller, headers, body)
        return partial(self._answer, caller, job, attempt, _WAITS[target])

    async def _answer(
        self, caller: Caller, body: JobCreate, attempt: IdempotentRequest | None, wait: int
    ) -> tuple[bytes, bytes]:
        assert caller.tenant_id is not None
        key = await self._unused_key(attempt) if attempt else None
        job = await wait_for_submitted_job(self._container, caller.tenant_id, body, wait, key=key)
        return JobResponse.json_of(job), _ACCEPTED % job_url(job).encode()

    async def _unused_key(self, attempt: IdempotentRequest) -> KeyRecordFactory:
        store = self._container.idempotency
        if await store.find(attempt):
            raise KeyTaken
        return await store.record_factory(attempt)


def _keyed_request(
    caller: Caller, headers: Mapping[bytes, bytes], body: bytes
) -> IdempotentRequest | None:
    header = headers.get(b"idempotency-key")
    if header is None:
        return None
    key = parse_key(header.decode("latin-1"))
    return idempotent_request(caller, key, body, template=_ROUTE, path=_ROUTE)


def _is_plain(headers: Mapping[bytes, bytes]) -> bool:
    return (
        headers.get(b"content-type") == b"application/json"
        and b"content-length" in headers  # chunked bodies may carry trailer headers
    )
