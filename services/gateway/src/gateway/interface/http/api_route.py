"""How every REST route is entered: the key first, then the body; a repeated POST once."""

import hashlib
import re
from collections.abc import Callable, Coroutine
from functools import partial
from typing import Annotated, Any, Final, TypeAlias

import structlog
from fastapi import Depends, Request
from fastapi.exceptions import RequestValidationError
from fastapi.routing import APIRoute
from starlette.exceptions import HTTPException
from starlette.responses import Response

from gateway.application.ports.idempotency import (
    IdempotencyStore,
    IdempotentRequest,
    OutcomeUnknown,
    StoredResponse,
)
from gateway.application.services.auth import bearer as authentication
from gateway.crm.dependencies import get_container
from gateway.domain.entities.api_key import Caller
from gateway.interface import errors
from gateway.interface.http.query_parameters import QueryParameters
from gateway.interface.http.stream_guard import set_caller
from shared.kernel.errors import DomainError, Unavailable
from shared.persistence.database import CommitUnclear

log = structlog.get_logger()

Handler: TypeAlias = Callable[[Request], Coroutine[Any, Any, Response]]

_QUOTED = re.compile(r'"((?:[^"\\]|\\["\\])*)"\Z')
_KEPT_HEADERS = ("content-type", "etag", "location")
_REPLAYED: Final = "idempotency-replayed"
_PATIENCE: Final = "wait="
"""The parameter that says how long the sender waits for the answer, not what is to be done."""


async def stored_response(request: Request) -> StoredResponse | None:
    earlier: StoredResponse | None = getattr(request.state, "earlier_answer", None)
    return earlier


PreviousResponse = Annotated[StoredResponse | None, Depends(stored_response)]
"""What was answered when this request came for the first time. A route that asks for it is entered
again, to tell how the thing that it made stands now; all others repeat the answer."""


class ApiRoute(APIRoute):
    """Authenticates before FastAPI reads the body, so that strangers cannot make it parse one."""

    def get_route_handler(self) -> Handler:
        answer = super().get_route_handler()
        template = self.path
        parameters = QueryParameters.of(self.dependant)
        tells_anew = any(each.call is stored_response for each in self.dependant.dependencies)

        async def handle(request: Request) -> Response:
            parameters.check(request)
            return await answer(request)

        async def enter(request: Request) -> Response:
            container = get_container(request)
            caller = await authenticate(request)
            if "refusal" in request.scope["state"]:  # a shortcut has tried
                raise request.scope["state"]["refusal"]
            given = request.headers.get("idempotency-key")
            if request.method != "POST" or given is None:
                return await handle(request)
            attempt = await _attempt(request, caller, f"POST {template}", _key(given))
            earlier = await container.idempotency.begin(attempt)
            if earlier is None:
                return await _once(container.idempotency, attempt, request, handle)
            if not tells_anew or earlier.status >= 400:
                return _replayed(earlier)
            request.state.earlier_answer = earlier
            response = await handle(request)
            response.headers[_REPLAYED] = "true"
            return response

        return enter


async def authenticate(request: Request) -> Caller:
    """Identify the caller by the bearer token, and store it for routes and log lines.

    Raises: as `Authentication.caller`.
    """
    authorization = request.headers.get("authorization")
    identify = partial(get_container(request).authentication.caller, authorization)
    caller = await identify()
    set_caller(request, caller, identify)
    if caller.tenant_id is not None:
        structlog.contextvars.bind_contextvars(tenant_id=str(caller.tenant_id))
    return caller


async def _attempt(request: Request, caller: Caller, route: str, key: str) -> IdempotentRequest:
    seen = hashlib.sha256()
    asked = "&".join(
        part for part in request.url.query.split("&") if not part.startswith(_PATIENCE)
    )
    for part in (request.url.path, asked, str(caller.member_id or "")):
        seen.update(part.encode() + b"\n")
    seen.update(await request.body())
    return IdempotentRequest(
        holder=caller.tenant_id or caller.key_id,
        tenant_id=caller.tenant_id,
        route=route,
        key=key,
        fingerprint=seen.digest(),
    )


async def _once(
    store: IdempotencyStore, attempt: IdempotentRequest, request: Request, handle: Handler
) -> Response:
    """Handle a request whose key was just taken, and keep what is answered."""
    try:
        response = await _settled(request, handle)
    except CommitUnclear as error:  # the key stays taken, or the next try might do it twice
        raise OutcomeUnknown from error
    except Exception:
        await store.forget(attempt)
        raise
    if response.status_code >= 500 or response.status_code == 429:
        await store.forget(attempt)
    else:
        try:
            await store.finish(attempt, _answer(response))
        except Unavailable:
            # it is done all the same; who asks again hears `OutcomeUnknown`
            log.warning("idempotent_answer_not_kept", route=attempt.route)
    return response


def _replayed(earlier: StoredResponse) -> Response:
    headers = {**earlier.headers, _REPLAYED: "true"}
    return Response(earlier.body, status_code=earlier.status, headers=headers)


async def _settled(request: Request, handle: Handler) -> Response:
    """A refusal is an answer like any other: the second request gets the same."""
    try:
        return await handle(request)
    except CommitUnclear:
        raise
    except (DomainError, HTTPException, RequestValidationError) as error:
        return errors.response(errors.error_response(error, request.scope), request.scope)


def _answer(response: Response) -> StoredResponse:
    headers = {name: response.headers[name] for name in _KEPT_HEADERS if name in response.headers}
    return StoredResponse(status=response.status_code, body=bytes(response.body), headers=headers)


def bearer(request: Request) -> str | None:
    """The token that came with the request."""
    return authentication.bearer(request.headers.get("authorization"))


def _key(given: str) -> str:
    """The draft's form is a quoted string; most clients send it bare."""
    quoted = _QUOTED.match(given.strip())
    key = re.sub(r"\\(.)", r"\1", quoted[1]) if quoted else given.strip()
    if not 1 <= len(key) <= 200 or not key.isascii() or not key.isprintable():
        raise HTTPException(400, "an Idempotency-Key has 1 to 200 printable ASCII characters")
    return key
