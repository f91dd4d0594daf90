"""``POST /v1/jobs`` where it is plainly in order, answered before FastAPI, whose way to the route
and its arguments was a quarter of the gateway's work for a job.

The door judges no form. A request that is written otherwise, that the schema refuses or that has an
``Idempotency-Key`` goes on to the route in `job_controller`, as if there were no door.
"""

import json

from starlette.exceptions import HTTPException
from starlette.requests import ClientDisconnect, Request
from starlette.responses import Response
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from gateway.interface import errors
from gateway.interface.controllers.job_controller import LONGEST_WAIT, location, submitted, writer
from gateway.interface.http.api_route import let_in
from gateway.interface.schemas.jobs import JobAnswer, JobCreate
from shared.kernel.errors import DomainError

_PATH = "/v1/jobs"
_JSON = "application/json"
_WAITS = {b"": 0} | {b"wait=%d" % seconds: seconds for seconds in range(LONGEST_WAIT + 1)}


class JobDoor:
    """Stands inside of `RequestContext` and `RequestLimits`, like the ``api`` behind it."""

    def __init__(self, api: ASGIApp) -> None:
        self._api = api

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope.get("path") != _PATH or not _is_plain(request := Request(scope, receive)):
            await self._api(scope, receive, send)
            return
        scope["state"]["route"] = _PATH
        try:
            answer = await _answer(request)
        except (DomainError, HTTPException) as refusal:
            answer = errors.response(errors.of_any(refusal, scope), scope)
        except ClientDisconnect:  # nobody is there to answer
            return
        if answer is None:
            await self._api(scope, _once_more(await request.body(), receive), send)
        else:
            await answer(scope, receive, send)


def _is_plain(request: Request) -> bool:
    return (
        request.method == "POST"
        and request.scope["query_string"] in _WAITS
        and request.headers.get("content-type") == _JSON
        and "idempotency-key" not in request.headers
    )


async def _answer(request: Request) -> Response | None:
    """``None``: the body is no job."""
    await let_in(request)
    written = await request.body()
    try:
        body = JobCreate.model_validate(json.loads(written))
    except (ValueError, RecursionError):
        return None
    wait = _WAITS[request.scope["query_string"]]
    job = await submitted(request, await writer(request), body, wait)
    return Response(JobAnswer.of(job).model_dump_json(), 202, {"location": location(job)}, _JSON)


def _once_more(body: bytes, receive: Receive) -> Receive:
    """A ``receive`` that begins with the body that was read from this one."""
    unread: list[Message] = [{"type": "http.request", "body": body}]

    async def received() -> Message:
        return unread.pop() if unread else await receive()

    return received
