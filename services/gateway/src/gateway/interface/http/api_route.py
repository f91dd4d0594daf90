"""The route class of the REST API: authentication, tenant and query checks, idempotency keys."""

import hashlib
import re
from collections.abc import Callable, Coroutine
from functools import partial
from typing import Annotated, Any, Final, TypeAlias

import structlog
from fastapi import APIRouter, Depends, Request
from fastapi.exceptions import RequestValidationError
from starlette.exceptions import HTTPException
from starlette.responses import Response

from gateway.application.ports.idempotency import (
    IdempotentRequest,
    KeyRecordFactory,
    KeyTaken,
    OutcomeUnknown,
    RequestInProgress,
    StoredResponse,
)
from gateway.application.services.auth import bearer as authentication
from gateway.crm.dependencies import current_caller, get_container
from gateway.domain.entities.api_key import Caller, ConfirmationRequired
from gateway.domain.entities.second_factor import TwoFactorRequired
from gateway.infrastructure.persistence.idempotency import SqlIdempotencyStore
from gateway.interface import errors
from gateway.interface.currency import amounts_in, takes_money
from gateway.interface.http.disconnect import CLIENT_HAS_LEFT
from gateway.interface.http.fresh_caller import refresh_caller
from gateway.interface.http.query_parameters import QueryParameters
from gateway.interface.http.route_matching import PrefilteredRoute
from gateway.interface.http.stream_guard import set_caller
from gateway.interface.http.tenant_check import check_path_tenant
from shared.kernel import limits
from shared.kernel.errors import DomainError, Unavailable
from shared.persistence.database import CommitUnclear

log = structlog.get_logger()

Handler: TypeAlias = Callable[[Request], Coroutine[Any, Any, Response]]

_QUOTED = re.compile(r'"((?:[^"\\]|\\["\\])*)"\Z')
_STORED_HEADERS = ("content-type", "etag", "location")
_OWN_SESSION: Final = "/v1/sessions/current"
_REPLAYED: Final = "idempotency-replayed"
_WAIT_PARAMETER: Final = "wait="
"""Excluded from the fingerprint: it sets how long the client waits, not what the request does."""


async def _pending_key(request: Request) -> KeyRecordFactory | None:
    key: KeyRecordFactory | None = request.scope["state"].get("pending_key")
    return key


PendingKey = Annotated[KeyRecordFactory | None, Depends(_pending_key)]
"""The request's idempotency key, if it has a new one.

A route that depends on this must store the key in the transaction of its work. Its requests can
then be repeated after any crash, and never end in `OutcomeUnknown`.
"""


async def _key_or_response(request: Request) -> KeyRecordFactory | StoredResponse | None:
    return request.scope["state"].get("earlier_answer") or await _pending_key(request)


KeyOrResponse = Annotated[KeyRecordFactory | StoredResponse | None, Depends(_key_or_response)]
"""As `PendingKey`, or the stored response when a request repeats an idempotency key.

A route that depends on this runs again to report its resource's current state. All other routes
replay the stored response.
"""


class ApiRoute(PrefilteredRoute):
    """A route that authenticates before reading the body, so anonymous bodies are never parsed."""

    def get_route_handler(self) -> Handler:
        route_handler = super().get_route_handler()
        template = self.path
        parameters = QueryParameters.of(self.dependant)
        dependencies = [dependency.call for dependency in self.dependant.dependencies]
        reruns_on_replay = _key_or_response in dependencies
        grants_access = refresh_caller in dependencies
        stores_key = reruns_on_replay or _pending_key in dependencies
        handle_once = _handle_with_pending_key if stores_key else _handle_with_claim
        has_money = self.body_field is not None and takes_money(
            self.body_field.field_info.annotation
        )

        async def handle(request: Request) -> Response:
            parameters.check(request)
            tenant_id = (await current_caller(request)).tenant_id if has_money else None
            if tenant_id is None:
                return await route_handler(request)
            shop = await get_container(request).tenant_queries.get(tenant_id)
            with amounts_in(shop.currency):
                return await route_handler(request)

        async def enter(request: Request) -> Response:
            container = get_container(request)
            caller = await authenticate(request)
            check_path_tenant(request, caller, self.dependant)
            header = request.headers.get("idempotency-key")
            if request.method != "POST" or header is None:
                return await handle(request)

            attempt = _idempotent_request(
                caller,
                _parse_key(header),
                await request.body(),
                template=template,
                path=request.url.path,
                query=request.url.query,
                private=grants_access,
            )
            outcome = await handle_once(container.idempotency, attempt, request, handle)
            if isinstance(outcome, Response):
                return outcome
            if not reruns_on_replay or outcome.status >= 400:
                return _replayed(outcome)
            request.state.earlier_answer = outcome
            response = await handle(request)
            response.headers[_REPLAYED] = "true"
            return response

        return enter


def tenant_router(path: str, *, tag: str, **options: Any) -> APIRouter:
    """Create the router of a shop's REST routes below ``path``, with `APIRouter`'s options."""
    prefix = "/v1/crm/tenants/{tenant_id}" + path
    return APIRouter(prefix=prefix, tags=[tag], route_class=ApiRoute, **options)


async def authenticate(request: Request) -> Caller:
    """Identify the caller by the bearer token, and store it for routes and log lines.

    Raises `TwoFactorRequired`, and the errors of `Authentication.caller`.
    """
    authorization = request.headers.get("authorization")
    identify = partial(get_container(request).authentication.caller, authorization)
    caller = await identify()
    if caller.must_set_up_two_factor and not request.scope["path"].startswith(_OWN_SESSION):
        raise TwoFactorRequired
    set_caller(request, caller, identify)
    if caller.tenant_id is not None:
        structlog.contextvars.bind_contextvars(tenant_id=str(caller.tenant_id))
    return caller


def _idempotent_request(
    caller: Caller,
    key: str,
    body: bytes,
    *,
    template: str,
    path: str,
    query: str = "",
    private: bool = False,
) -> IdempotentRequest:
    """``private``: the response may hold a key or a link, so no other key gets it replayed."""
    digest = hashlib.sha256()
    query = "&".join(part for part in query.split("&") if not part.startswith(_WAIT_PARAMETER))
    for part in (path, query, str(caller.key_id if private else caller.member_id or "")):
        digest.update(part.encode() + b"\n")
    digest.update(body)
    return IdempotentRequest(
        holder=caller.tenant_id or caller.key_id,
        tenant_id=caller.tenant_id,
        route=f"POST {template}",
        key=key,
        fingerprint=digest.digest(),
    )


async def _handle_with_pending_key(
    store: SqlIdempotencyStore, attempt: IdempotentRequest, request: Request, handle: Handler
) -> Response | StoredResponse:
    """Return an earlier response, or run a route that stores the key with its work."""
    if stored := await store.find(attempt):
        return stored

    to_record = await store.record_factory(attempt)
    request.state.pending_key = to_record
    try:
        response = await _handle_or_problem(request, handle)
        if response.status_code >= 400 and not _is_temporary(response):
            await store.add(to_record(_to_stored(response)))
    except KeyTaken as error:
        if stored := await store.find(attempt):
            return stored
        raise RequestInProgress from error
    return response


async def _handle_with_claim(
    store: SqlIdempotencyStore, attempt: IdempotentRequest, request: Request, handle: Handler
) -> Response | StoredResponse:
    """Return an earlier response, or claim the key, run the route and store its response."""
    if stored := await store.begin(attempt):
        return stored

    try:
        response = await _handle_or_problem(request, handle)
    except CommitUnclear as error:  # keep the key locked, or a retry might repeat the work
        raise OutcomeUnknown from error
    except Exception:
        await store.forget(attempt)
        raise
    if _is_temporary(response):
        await store.forget(attempt)
    else:
        try:
            await store.finish(attempt, _to_stored(response))
        except Unavailable:
            # The work is done regardless. A retry gets `OutcomeUnknown`.
            log.warning("idempotent_answer_not_kept", route=attempt.route)
    return response


def _is_temporary(response: Response) -> bool:
    return response.status_code >= 500 or response.status_code in (429, CLIENT_HAS_LEFT)


def _replayed(stored: StoredResponse) -> Response:
    headers = {**stored.headers, _REPLAYED: "true"}
    return Response(stored.body, status_code=stored.status, headers=headers)


async def _handle_or_problem(request: Request, handle: Handler) -> Response:
    """Turn expected errors into responses, so that they are stored and replayed too."""
    try:
        return await handle(request)
    except CommitUnclear, ConfirmationRequired:  # the caller is told to repeat the latter
        raise
    except (DomainError, HTTPException, RequestValidationError) as error:
        return errors.response(errors.error_response(error, request.scope), request.scope)


def _to_stored(response: Response) -> StoredResponse:
    headers = {name: response.headers[name] for name in _STORED_HEADERS if name in response.headers}
    return StoredResponse(status=response.status_code, body=bytes(response.body), headers=headers)


def bearer(request: Request) -> str | None:
    """Return the request's bearer token, if any."""
    return authentication.bearer(request.headers.get("authorization"))


def _parse_key(header: str) -> str:
    """Parse an Idempotency-Key: a quoted string in the IETF draft, but usually sent bare."""
    quoted = _QUOTED.match(header.strip())
    key = re.sub(r"\\(.)", r"\1", quoted[1]) if quoted else header.strip()
    if not 1 <= len(key) <= limits.IDEMPOTENCY_KEY or not key.isascii() or not key.isprintable():
        raise HTTPException(400, "Idempotency-Key must be 1 to 200 printable ASCII characters.")
    return key
