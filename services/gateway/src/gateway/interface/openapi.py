"""The OpenAPI document: what FastAPI derives from the routes, with our problems and our keys."""

from collections.abc import Collection, Iterator, Mapping
from typing import Any, Final

from fastapi import FastAPI
from fastapi.dependencies.models import Dependant
from fastapi.openapi.utils import get_openapi
from fastapi.routing import iter_route_contexts

from gateway.domain.entities.api_key import Scope
from gateway.interface import errors
from gateway.interface.http.api_route import ApiRoute

DESCRIPTION = """\
Send an API key as `Authorization: Bearer aip_…`, or the token of `POST /v1/sessions`. The tenant
comes from it; a tenant in the path (its id or its slug) must be its own, anything else is answered
`404`. Each operation says which scope it needs.

Lists are pages: `limit` (1 to 200) and the `cursor` that the last page gave as `next_cursor`.
Refusals are problems (RFC 9457) with a stable `code`. Creating POSTs take an `Idempotency-Key`;
updates take `If-Match` with the `ETag` that was read. Times are RFC 3339, money is
`{"amount": 25000, "currency": "IDR"}` in minor units.
"""

_KEY: Final = "HTTPBearer"
_KEYS: dict[str, Any] = {
    "type": "http",
    "description": "An API key.",
    "scheme": "bearer",
    "bearerFormat": "aip_…",
}
_PROBLEM: dict[str, Any] = {
    "type": "object",
    "title": "Problem",
    "description": "RFC 9457. `code` is stable; `detail` is for people.",
    "required": ["type", "title", "status", "detail", "code"],
    "properties": {
        "type": {"type": "string"},
        "title": {"type": "string"},
        "status": {"type": "integer"},
        "detail": {"type": "string"},
        "code": {"type": "string", "examples": ["product_not_found"]},
        "request_id": {"type": "string"},
        "data": {"type": "object", "description": "What the code speaks of."},
        "errors": {
            "type": "array",
            "items": {
                "type": "object",
                "required": ["detail"],
                "properties": {
                    "pointer": {"type": "string", "examples": ["#/variants/0/price/amount"]},
                    "in": {"type": "string"},
                    "parameter": {"type": "string"},
                    "detail": {"type": "string"},
                },
            },
        },
    },
}
_IDEMPOTENCY_KEY: dict[str, Any] = {
    "name": "Idempotency-Key",
    "in": "header",
    "required": False,
    "description": "The same key with the same request does it once and answers the same; kept "
    "for a day.",
    "schema": {"type": "string", "maxLength": 200},
}
_BINARY: Final = {"type": "string", "format": "binary"}
_OUTGOING_WEBHOOK: dict[str, Any] = {
    "operationId": "receive_event",
    "summary": "Receive an event",
    "description": "Sent to each webhook endpoint of the shop, and to a job's `callback_url`. "
    "Delivered at least once and signed as Standard Webhooks specifies.",
    "parameters": [
        {"name": name, "in": "header", "required": True, "schema": {"type": "string"}}
        for name in ("webhook-id", "webhook-timestamp", "webhook-signature")
    ],
    "requestBody": {
        "required": True,
        "content": {
            "application/json": {
                "schema": {
                    "type": "object",
                    "required": ["type", "timestamp", "data"],
                    "properties": {
                        "type": {"type": "string", "examples": ["order.paid"]},
                        "timestamp": {"type": "string", "format": "date-time"},
                        "data": {"type": "object"},
                    },
                }
            }
        },
    },
    "responses": {"2XX": {"description": "Accepted. Any other status is retried."}},
}


def install(app: FastAPI) -> None:
    """Replace the application's document by the completed one."""

    def document() -> dict[str, Any]:
        if app.openapi_schema is None:
            app.openapi_schema = _completed(
                get_openapi(
                    title=app.title,
                    version=app.version,
                    description=DESCRIPTION,
                    routes=app.routes,
                ),
                _scopes(app),
            )
            _name_operations(app.openapi_schema, app)
        return app.openapi_schema

    app.openapi = document  # type: ignore[method-assign] # FastAPI's documented way


def _name_operations(document: dict[str, Any], app: FastAPI) -> None:
    """Use route names as operation ids: they become the method names of generated clients."""
    for route in iter_route_contexts(app.routes):
        path = route.path_format or ""
        prefix = "simulator_" if path.startswith("/simulator/") else ""
        for method, operation in document["paths"].get(path, {}).items():
            if method.upper() in (route.methods or ()):
                operation["operationId"] = f"{prefix}{route.name}"


def _scopes(app: FastAPI) -> Mapping[tuple[str, str], Collection[Scope]]:
    """Of what wants a key, by path and method: any one of these opens it. None: every key does."""
    return {
        (route.path, method.lower()): sorted(set(_asked(route.dependant)))
        for route in iter_route_contexts(app.routes)
        if route.path and isinstance(route.original_route, ApiRoute)
        for method in route.methods or ()
    }


def _asked(dependant: Dependant) -> Iterator[Scope]:
    for each in dependant.dependencies:
        yield from getattr(each.call, "opens", ())
        yield from _asked(each)


def _completed(
    document: dict[str, Any], scopes: Mapping[tuple[str, str], Collection[Scope]]
) -> dict[str, Any]:
    components = document.setdefault("components", {})
    components["securitySchemes"] = {_KEY: _KEYS}
    schemas = components.setdefault("schemas", {})
    schemas["Problem"] = _PROBLEM
    for unused in ("HTTPValidationError", "ValidationError"):
        schemas.pop(unused, None)
    for path, method, operation in _operations(document):
        if (path, method) in scopes:
            wanted = scopes[path, method]
            operation["security"] = [{_KEY: [scope]} for scope in wanted] or [{_KEY: []}]
        answers = operation["responses"]
        answers |= {
            str(status): told
            for status, told in errors.errors(*_refusals(method, operation)).items()
        }
        if _takes_a_key(method, operation):
            operation.setdefault("parameters", []).append(_IDEMPOTENCY_KEY)
        _describe_file(operation.get("requestBody", {}).get("content", {}))
        for response in answers.values():
            _describe_file(response.get("content", {}))
            _describe_stream(response.get("content", {}))
    document["webhooks"] = {"event": {"post": _OUTGOING_WEBHOOK}}
    return document


def _describe_file(content: dict[str, Any]) -> None:
    """List `application/octet-stream` for files, the only binary type that some generators know.

    Uploads are recognised by their bytes, so the declared type does not matter to us.
    """
    if "*/*" in content or any(media.get("schema") == _BINARY for media in content.values()):
        content["application/octet-stream"] = {"schema": _BINARY}


def _describe_stream(content: dict[str, Any]) -> None:
    """Replace FastAPI's `itemSchema` of an event stream, which is OpenAPI 3.2, by plain text."""
    for media in content.values():
        if media.pop("itemSchema", None):
            media["schema"] = {"type": "string"}


def _refusals(method: str, operation: dict[str, Any]) -> Iterator[int]:
    """The statuses that what stands around every route may refuse this one with."""
    yield from (400, 503)
    if "422" in operation["responses"]:
        yield 422
    if operation.get("security"):
        yield from (401, 403, 404, 422)
    if "requestBody" in operation:
        yield from (408, 413)
    if _takes_a_key(method, operation):
        yield from (409, 422)


def _takes_a_key(method: str, operation: dict[str, Any]) -> bool:
    return method == "post" and bool(operation.get("security"))


def _operations(document: dict[str, Any]) -> Iterator[tuple[str, str, dict[str, Any]]]:
    for path, methods in document["paths"].items():
        for method, operation in methods.items():
            yield path, method, operation
