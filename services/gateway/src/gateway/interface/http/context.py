"""What surrounds every request: an id, one log line, metrics, safe headers, no naked failure."""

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
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from gateway.domain.entities.api_key import Caller
from gateway.interface import errors
from shared.observability.logging import REQUEST_ID
from shared.observability.meters import Counter, Histogram

log = structlog.get_logger()

Header: TypeAlias = tuple[bytes, bytes]

REQUESTS = Counter("http_requests_total", "Requests answered", ["method", "route", "status"])
SECONDS = Histogram(
    "http_request_seconds",
    "Time from request to the end of the answer",
    ["route"],
    buckets=(0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10),
)

_SANE_ID = re.compile(r"[A-Za-z0-9._-]{8,64}\Z")
_METHODS = frozenset({"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"})
_QUIET = frozenset({"/health", "/ready", "/metrics", "/static"})
SAFE_HEADERS = {
    b"x-content-type-options": b"nosniff",
    b"x-frame-options": b"DENY",
    b"referrer-policy": b"no-referrer",
    b"cross-origin-opener-policy": b"same-origin",
    b"cross-origin-resource-policy": b"same-origin",
    b"content-security-policy": b"default-src 'none'; frame-ancestors 'none'",
    b"cache-control": b"no-store",
}
"""A route that needs more says so itself; these fill in what it left open."""


class RequestContext:
    """Wraps the whole application. A failure that nobody expected becomes a problem of status 500
    and a log line with its trace, here and nowhere else."""

    def __init__(self, app: ASGIApp, *, now: Callable[[], float] = perf_counter) -> None:
        self._app = app
        self._now = now

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        request_id = resolve_request_id(scope["headers"])
        # a copy of its own: what one request learns (its caller, say) is no other's to see
        scope["state"] = {**scope.get("state", {}), "request_id": request_id}
        began = self._now()
        status, complete = 0, False

        def send_dressed(message: Message) -> Awaitable[None]:
            nonlocal status, complete
            if message["type"] == "http.response.start":
                status = message["status"]
                headers = [*message.get("headers", ()), (b"x-request-id", request_id.encode())]
                message = {**message, "headers": [*headers, *_safe_headers(headers)]}
            else:
                complete = message["type"] == "http.response.body" and not message.get("more_body")
            return send(message)

        named = REQUEST_ID.set(request_id)
        try:
            await self._app(scope, receive, send_dressed)
        except Exception as error:
            log.error("http_request_failed", route=_route(scope), exc_info=error)
            if status and not complete:
                raise  # half an answer has left: only closing the connection is honest
            if not status:
                await errors.response(errors.internal_error(), scope)(scope, receive, send_dressed)
        finally:
            caller = scope["state"].get("caller")
            record_request(scope["method"], _route(scope), status, self._now() - began, caller)
            REQUEST_ID.reset(named)


def record_request(
    method: str, route: str, status: int, seconds: float, caller: Caller | None
) -> None:
    """Count a request and write its log line; status 0: nothing was answered."""
    meters = _meters(method if method in _METHODS else "OTHER", route, status)
    meters.requests.inc()
    meters.seconds.observe(seconds)
    if meters.silent:
        return
    say = log.debug if meters.routine else log.info
    say(
        "http_request",
        method=meters.method,
        route=route,
        status=status,
        milliseconds=round(seconds * 1000, 1),
        key_id=str(caller.key_id) if caller else None,
    )


@dataclass(frozen=True, slots=True)
class _Meters:
    """Where requests of one kind are counted: finding the place costs more than counting."""

    method: str
    requests: Counter
    seconds: Histogram
    routine: bool
    silent: bool


@cache  # as many as the metrics' registry keeps itself
def _meters(method: str, route: str, status: int) -> _Meters:
    routine = route in _QUIET
    return _Meters(
        method=method,
        requests=REQUESTS.labels(method, route, status),
        seconds=SECONDS.labels(route),
        routine=routine,
        silent=routine and not log.is_enabled_for(logging.DEBUG),
    )


def _safe_headers(given: Iterable[Header]) -> Iterable[Header]:
    """Those that the answer leaves open."""
    said = {name for name, _ in given}
    return [header for header in SAFE_HEADERS.items() if header[0] not in said]


def resolve_request_id(headers: Iterable[Header]) -> str:
    """The id that a request's sender gave it, if that can be repeated; else a new one."""
    for name, value in headers:
        if name == b"x-request-id" and _SANE_ID.match(given := str(value, "latin-1")):
            return given
    return next(_IDS)


def _new_ids() -> Iterator[str]:
    """Unlike those of any other process, and no secret: the kernel is asked once, for the first."""
    ours = os.urandom(10).hex()
    for number in count(1):
        yield f"{ours}{number:012x}"


_IDS = _new_ids()


def _route(scope: Scope) -> str:
    """The template, never the path: paths hold phone numbers."""
    named = scope["state"].get("route")
    if named:
        return str(named)
    return str(getattr(scope.get("route"), "path", "unmatched"))
