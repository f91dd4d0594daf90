"""Middleware for request ids, access logs, metrics, security headers and unhandled errors."""

import logging
import os
import re
from collections.abc import Awaitable, Callable, Iterable, Iterator
from dataclasses import dataclass
from functools import cache
from itertools import count
from time import perf_counter
from typing import TypeAlias

import structlog
from prometheus_client import Counter, Histogram
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from gateway.domain.entities.api_key import Caller
from gateway.interface import errors
from shared.kernel.audit_actor import AUDIT_ACTOR
from shared.observability.logging import REQUEST_ID

log = structlog.get_logger()

Header: TypeAlias = tuple[bytes, bytes]

REQUESTS = Counter("http_requests_total", "HTTP requests handled", ["method", "route", "status"])
SECONDS = Histogram(
    "http_request_seconds",
    "Time from request to end of response",
    ["route"],
    buckets=(0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10),
)

_VALID_ID = re.compile(r"[A-Za-z0-9._-]{8,64}\Z")
_METHODS = frozenset({"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"})
_QUIET_ROUTES = frozenset({"/health", "/ready", "/metrics", "/static"})
_SAFE_HEADERS = {
    b"x-content-type-options": b"nosniff",
    b"x-frame-options": b"DENY",
    b"referrer-policy": b"no-referrer",
    b"cross-origin-opener-policy": b"same-origin",
    b"cross-origin-resource-policy": b"same-origin",
    b"content-security-policy": b"default-src 'none'; frame-ancestors 'none'",
    b"cache-control": b"no-store",
}
"""Default security headers. A route overrides one by setting it."""


class RequestContext:
    """The outermost ASGI middleware.

    It is the only place that turns an unexpected exception into a 500 response and logs its
    traceback.
    """

    def __init__(self, app: ASGIApp, *, now: Callable[[], float] = perf_counter) -> None:
        self._app = app
        self._now = now

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        request_id = _request_id(scope["headers"])
        # Copy the state, so that one request's data (such as its caller) cannot leak to another.
        scope["state"] = {**scope.get("state", {}), "request_id": request_id}
        started = self._now()
        status = 0
        complete = False

        def send_dressed(message: Message) -> Awaitable[None]:
            nonlocal status, complete
            if message["type"] == "http.response.start":
                status = message["status"]
                headers = [*message.get("headers", ()), (b"x-request-id", request_id.encode())]
                message = {**message, "headers": [*headers, *_safe_headers(headers)]}
            else:
                complete = message["type"] == "http.response.body" and not message.get("more_body")
            return send(message)

        token = REQUEST_ID.set(request_id)
        actor_token = AUDIT_ACTOR.set(None)  # a connection's requests can share a context
        try:
            await self._app(scope, receive, send_dressed)
        except Exception as error:
            log.error("http_request_failed", route=_route(scope), exc_info=error)
            if status and not complete:
                raise  # the response has started, so the only option is to close the connection
            if not status:
                await errors.response(errors.internal_error(), scope)(scope, receive, send_dressed)
        finally:
            caller = scope["state"].get("caller")
            _record(scope["method"], _route(scope), status, self._now() - started, caller)
            REQUEST_ID.reset(token)
            AUDIT_ACTOR.reset(actor_token)


def _record(method: str, route: str, status: int, seconds: float, caller: Caller | None) -> None:
    """Record a request's metrics and log line. Status 0 means that no response was sent."""
    meters = _meters(method if method in _METHODS else "OTHER", route, status)
    meters.requests.inc()
    meters.seconds.observe(seconds)
    if meters.silent:
        return
    write_log = log.debug if meters.routine else log.info
    write_log(
        "http_request",
        method=meters.method,
        route=route,
        status=status,
        milliseconds=round(seconds * 1000, 1),
        key_id=str(caller.key_id) if caller else None,
    )


@dataclass(frozen=True, slots=True)
class _Meters:
    """The metrics of one method, route and status, cached because the label lookup is slow."""

    method: str
    requests: Counter
    seconds: Histogram
    routine: bool
    silent: bool


@cache  # no larger than the metrics registry itself
def _meters(method: str, route: str, status: int) -> _Meters:
    routine = route in _QUIET_ROUTES
    return _Meters(
        method=method,
        requests=REQUESTS.labels(method, route, status),
        seconds=SECONDS.labels(route),
        routine=routine,
        silent=routine and not log.is_enabled_for(logging.DEBUG),
    )


def _safe_headers(given: Iterable[Header]) -> Iterable[Header]:
    """Return the security headers that the response has not set itself."""
    names = {name for name, _ in given}
    return [header for header in _SAFE_HEADERS.items() if header[0] not in names]


def _request_id(headers: Iterable[Header]) -> str:
    """Return the client's ``X-Request-Id`` if it is well formed, or else a new id."""
    for name, value in headers:
        if name == b"x-request-id" and _VALID_ID.match(given := str(value, "latin-1")):
            return given
    return next(_IDS)


def _new_ids() -> Iterator[str]:
    """Generate request ids from a random per-process prefix and a counter. They are not secret."""
    prefix = os.urandom(10).hex()
    for number in count(1):
        yield f"{prefix}{number:012x}"


_IDS = _new_ids()


def _route(scope: Scope) -> str:
    """Return the route template. Never the path, which can contain phone numbers."""
    route = scope["state"].get("route")
    if route:
        return str(route)
    return str(getattr(scope.get("route"), "path", "unmatched"))
