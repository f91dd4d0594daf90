"""Map errors to HTTP problem responses (RFC 9457), or to OpenAI's form on its routes."""

from collections.abc import Mapping
from datetime import timedelta
from decimal import Decimal
from http import HTTPStatus
from math import ceil
from typing import Any, TypeAlias, get_args

from fastapi import FastAPI, Request
from fastapi.exceptions import RequestValidationError
from starlette.exceptions import HTTPException
from starlette.responses import Response
from starlette.types import Scope

from commerce_agent.domain.services.optimistic_lock import VersionConflict
from gateway.application.ports.idempotency import (
    IdempotencyKeyReused,
    OutcomeUnknown,
    RequestInProgress,
)
from gateway.interface.openai_errors import OPENAI_PATHS, as_openai_error
from gateway.interface.problem import Problem
from shared.kernel.errors import (
    Conflict,
    DomainError,
    Forbidden,
    Invalid,
    NotFound,
    TooMany,
    Unauthorized,
    Unavailable,
)
from shared.kernel.json_codec import encode_json

MEDIA_TYPE = "application/problem+json"


_STATUS: tuple[tuple[type[DomainError], int], ...] = (
    (IdempotencyKeyReused, 422),
    (RequestInProgress, 409),
    (OutcomeUnknown, 409),
    (Unauthorized, 401),
    (Invalid, 422),
    (Forbidden, 403),
    (NotFound, 404),
    (Conflict, 409),
    (TooMany, 429),
    (Unavailable, 503),
)
"""The first match wins, so subclasses come before their base classes."""

_CODES = {
    400: "bad_request",
    404: "not_found",
    405: "method_not_allowed",
    408: "request_timeout",
    413: "content_too_large",
    415: "unsupported_media_type",
}
_RETRY_AFTER = timedelta(seconds=1)
_MAX_ERRORS = 100
"""Invalid fields listed in a response. ``detail`` still counts all of them."""
_MAX_NAME_LENGTH = 100

HandledError: TypeAlias = DomainError | HTTPException | RequestValidationError


class ProblemRaised(HTTPException):
    """An error whose status does not follow from a kind of `DomainError`."""

    def __init__(self, problem: Problem) -> None:
        super().__init__(problem.status, problem.detail)
        self.problem = problem


def response(problem: Problem, scope: Scope) -> Response:
    """Build a problem response. It includes the request id, to find the matching log line."""
    if scope.get("path", "").startswith(OPENAI_PATHS):
        status, content = as_openai_error(problem)
        return Response(encode_json(content), status, dict(problem.headers), "application/json")
    body: dict[str, Any] = {
        "type": "about:blank",
        "title": HTTPStatus(problem.status).phrase,
        "status": problem.status,
        "detail": problem.detail,
        "code": problem.code,
        **problem.more,
    }
    if problem.errors:
        body["errors"] = list(problem.errors)
    request_id = scope.get("state", {}).get("request_id")
    if request_id:
        body["request_id"] = request_id
    return Response(
        encode_json(body),
        status_code=problem.status,
        media_type=MEDIA_TYPE,
        headers=dict(problem.headers),
    )


def from_domain_error(error: DomainError, *, conditional: bool = False) -> Problem:
    """Map a domain error to a problem. ``conditional`` means that the request had If-Match."""
    status = next((status for kind, status in _STATUS if isinstance(error, kind)), 500)
    if conditional and isinstance(error, VersionConflict):
        status = 412
    headers = {}
    if status == 401:
        headers["www-authenticate"] = "Bearer"
    if isinstance(error, TooMany | Unavailable):
        wait = error.retry_after or _RETRY_AFTER
        headers["retry-after"] = str(max(1, ceil(wait.total_seconds())))
    data = {name: _to_json_value(value) for name, value in error.data.items()}
    return Problem(
        status=status,
        code=error.code,
        detail=error.detail,
        more={"data": data} if data else {},
        headers=headers,
    )


def from_http_error(error: HTTPException) -> Problem:
    """Map a framework error, such as an unknown route or an oversized body, to a problem."""
    if isinstance(error, ProblemRaised):
        return error.problem
    code = _CODES.get(error.status_code, HTTPStatus(error.status_code).phrase.lower())
    return Problem(
        status=error.status_code,
        code=code.replace(" ", "_"),
        detail=str(error.detail),
        headers=error.headers or {},
    )


def from_validation_error(error: RequestValidationError) -> Problem:
    """List the invalid fields in a problem, without echoing their values."""
    invalid = error.errors()
    count = f"{len(invalid)} fields are" if len(invalid) > 1 else "1 field is"
    return Problem(
        status=422,
        code="validation_failed",
        detail=f"{count} not valid",
        errors=[_field_error(problem) for problem in invalid[:_MAX_ERRORS]],
    )


def internal_error() -> Problem:
    """Return the 500 problem. The details go only to the log."""
    return Problem(status=500, code="internal_error", detail="An unexpected server error occurred.")


def error_response(error: HandledError, scope: Scope) -> Problem:
    """Map any error that a route may raise to a problem."""
    if isinstance(error, DomainError):
        conditional = any(name == b"if-match" for name, _ in scope["headers"])
        return from_domain_error(error, conditional=conditional)
    if isinstance(error, RequestValidationError):
        return from_validation_error(error)
    return from_http_error(error)


def install(app: FastAPI) -> None:
    """Install exception handlers that respond with problems."""

    async def handle_error(request: Request, error: Exception) -> Response:
        assert isinstance(error, HandledError)
        return response(error_response(error, request.scope), request.scope)

    async def break_down(request: Request, _: Exception) -> Response:
        return response(internal_error(), request.scope)

    for kind in get_args(HandledError):
        app.add_exception_handler(kind, handle_error)
    app.add_exception_handler(Exception, break_down)


def errors(*statuses: int) -> dict[int | str, dict[str, Any]]:
    """Document these statuses as problem responses, for a route's ``responses``."""
    return {
        status: {
            "description": HTTPStatus(status).phrase,
            "content": {MEDIA_TYPE: {"schema": {"$ref": "#/components/schemas/Problem"}}},
        }
        for status in statuses
    }


def _field_error(problem: Mapping[str, Any]) -> dict[str, str]:
    location, *path = problem["loc"]
    if location == "body":
        if problem["type"] == "json_invalid":
            return {"pointer": "#", "detail": "this is not JSON"}
        pointer = "".join(f"/{_escaped(str(part))}" for part in path)
        return {"pointer": f"#{pointer}", "detail": problem["msg"]}
    name = str(path[0]) if path else ""  # the rest of the path is an index into a list of values
    return {"in": str(location), "parameter": name, "detail": problem["msg"]}


def _escaped(part: str) -> str:
    return part[:_MAX_NAME_LENGTH].replace("~", "~0").replace("/", "~1")


def _to_json_value(value: Any) -> Any:
    if isinstance(value, list | tuple):
        return [_to_json_value(each) for each in value]
    if isinstance(value, Mapping):
        return {name: _to_json_value(each) for name, each in value.items()}
    if isinstance(value, Decimal):
        return int(value)  # down, so that a program can order what is `available`
    return value if isinstance(value, str | int | float | None) else str(value)
