"""Fast path for valid ``POST /v1/jobs`` requests, bypassing ASGI and FastAPI.

It never rejects a request. Those with an unusual format, an uncached key, a schema error or a used
``Idempotency-Key`` go to the route in `job_controller`.
"""

import asyncio
from collections.abc import Mapping, Reversible
from time import perf_counter

from pydantic import TypeAdapter
from starlette.exceptions import HTTPException
from structlog.contextvars import bind_contextvars

from gateway.application.ports.idempotency import IdempotentRequest, KeyRecordFactory, KeyTaken
from gateway.domain.entities.api_key import Caller, Scope
from gateway.interface.controllers.job_controller import (
    MAX_WAIT_SECONDS,
    job_url,
    wait_for_submitted_job,
)
from gateway.interface.fast_path.protocol import FastPathReply
from gateway.interface.http.api_route import idempotent_request, parse_key
from gateway.interface.http.context import SAFE_HEADERS, record_request, resolve_request_id
from gateway.interface.schemas.llm.jobs import JobCreate, JobResponse
from gateway.wiring.container import Container
from shared.observability.logging import REQUEST_ID

_read_json = TypeAdapter(object).validate_json
_ROUTE = "/v1/jobs"
_WAITS = {_ROUTE.encode(): 0} | {
    f"{_ROUTE}?wait={seconds}".encode(): seconds for seconds in range(MAX_WAIT_SECONDS + 1)
}
_ACCEPTED = b"HTTP/1.1 202 Accepted\r\nlocation: %b\r\nx-request-id: %b\r\n" + b"".join(
    b"%b: %b\r\n" % header for header in SAFE_HEADERS.items()
)


class JobFastPath:
    """A `FastPath` with the same responses, metrics and logs as the normal route."""

    begins = f"POST {_ROUTE}".encode()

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
        if target not in _WAITS or not _is_plain(header_map):
            return False
        authorization = header_map.get(b"authorization", b"").decode("latin-1")
        caller = self._container.authentication.recognise(authorization)
        if caller is None or caller.tenant_id is None or not caller.may(Scope.JOBS_WRITE):
            return False
        try:
            job = JobCreate.model_validate(_read_json(body))
            attempt = _keyed_request(caller, header_map, body)
        except (ValueError, RecursionError, HTTPException):
            return False
        coroutine = self._respond(
            caller, job, attempt, _WAITS[target], resolve_request_id(header_map.items()), reply
        )
        self._tasks[reply] = asyncio.create_task(coroutine)
        return True

    def abandon(self, reply: FastPathReply) -> None:
        """Stop waiting for the job. A job that was already submitted still runs."""
        self._tasks.pop(reply).cancel()

    async def _respond(
        self,
        caller: Caller,
        body: JobCreate,
        attempt: IdempotentRequest | None,
        wait: int,
        request_id: str,
        reply: FastPathReply,
    ) -> None:
        assert caller.tenant_id is not None
        started = perf_counter()
        REQUEST_ID.set(request_id)
        bind_contextvars(tenant_id=str(caller.tenant_id))
        try:
            key = await self._unused_key(attempt) if attempt else None
            job = await wait_for_submitted_job(
                self._container, caller.tenant_id, body, wait, key=key
            )
            response = JobResponse.json_of(job)
            head = _ACCEPTED % (job_url(job).encode(), request_id.encode())
            # Jobs finish in bursts, and each write wakes a reader that evicts the CPU caches.
            # Yield, so that all responses are built before any is written.
            await asyncio.sleep(0)
        except asyncio.CancelledError:
            record_request("POST", _ROUTE, 0, perf_counter() - started, caller)
            raise
        except Exception as error:  # noqa: BLE001  # the route classifies the error
            self._tasks.pop(reply, None)
            reply(error)
        else:
            self._tasks.pop(reply, None)
            record_request("POST", _ROUTE, 202, perf_counter() - started, caller)
            reply(response, head)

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
