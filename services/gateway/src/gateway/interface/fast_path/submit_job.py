"""``POST /v1/jobs`` where it is plainly in order, answered past ASGI and FastAPI, whose way to the
route and back is a large part of the gateway's work for a job.

The shortcut refuses nobody. A request that is written otherwise, whose key is not in memory, that
the schema refuses or that has an ``Idempotency-Key`` goes to the route in `job_controller`.
"""

import asyncio
from collections.abc import Mapping, Reversible
from time import perf_counter

from pydantic import TypeAdapter
from structlog.contextvars import bind_contextvars

from gateway.container import Container
from gateway.domain.entities.api_key import Caller, Scope
from gateway.interface.controllers.job_controller import (
    MAX_WAIT_SECONDS,
    location,
    wait_for_submitted_job,
)
from gateway.interface.fast_path.protocol import FastPathReply
from gateway.interface.http.context import SAFE_HEADERS, record_request, resolve_request_id
from gateway.interface.schemas.jobs import JobCreate, JobResponse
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
    """A `Shortcut` that answers, counts and logs as the route does."""

    begins = f"POST {_ROUTE}".encode()

    def __init__(self, container: Container) -> None:
        self._container = container
        self._answering: dict[FastPathReply, asyncio.Task[None]] = {}

    def take(
        self,
        target: bytes,
        headers: Reversible[tuple[bytes, bytes]],
        body: bytes,
        reply: FastPathReply,
    ) -> bool:
        said = {name.lower(): value for name, value in reversed(headers)}  # the first counts
        if target not in _WAITS or not _is_plain(said):
            return False
        authorization = said.get(b"authorization", b"").decode("latin-1")
        caller = self._container.authentication.recognise(authorization)
        if caller is None or caller.tenant_id is None or not caller.may(Scope.JOBS_WRITE):
            return False
        try:
            job = JobCreate.model_validate(_read_json(body))
        except (ValueError, RecursionError):
            return False
        answering = self._answer(
            caller, job, _WAITS[target], resolve_request_id(said.items()), reply
        )
        self._answering[reply] = asyncio.create_task(answering)
        return True

    def abandon(self, reply: FastPathReply) -> None:
        """The job goes on, if it is on its way; nobody waits for it any more."""
        self._answering.pop(reply).cancel()

    async def _answer(
        self, caller: Caller, body: JobCreate, wait: int, request_id: str, reply: FastPathReply
    ) -> None:
        assert caller.tenant_id is not None
        began = perf_counter()
        REQUEST_ID.set(request_id)
        bind_contextvars(tenant_id=str(caller.tenant_id))
        try:
            job = await wait_for_submitted_job(self._container, caller.tenant_id, body, wait)
            answer = JobResponse.json_of(job)
            head = _ACCEPTED % (location(job).encode(), request_id.encode())
            # Jobs end in bursts. A write wakes the reader, who takes the core and leaves its caches
            # cold: so all answers are made first, and then written.
            await asyncio.sleep(0)
        except asyncio.CancelledError:
            record_request("POST", _ROUTE, 0, perf_counter() - began, caller)
            raise
        except Exception as error:  # noqa: BLE001 - the route tells those expected from others
            self._answering.pop(reply, None)
            reply(error)
        else:
            self._answering.pop(reply, None)
            record_request("POST", _ROUTE, 202, perf_counter() - began, caller)
            reply(answer, head)


def _is_plain(headers: Mapping[bytes, bytes]) -> bool:
    return (
        headers.get(b"content-type") == b"application/json"
        and b"content-length" in headers  # not in chunks, behind which more headers may stand
        and b"idempotency-key" not in headers
    )
