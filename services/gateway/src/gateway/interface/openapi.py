"""Build the OpenAPI document: FastAPI's output plus error responses, security and summaries."""

import asyncio
import json
import re
from collections.abc import Collection, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Final

from fastapi import FastAPI
from fastapi.dependencies.models import Dependant
from fastapi.openapi.utils import get_openapi
from fastapi.routing import iter_route_contexts
from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from gateway.domain.entities.api_key import Scope
from gateway.interface import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.openai_errors import OPENAI_PATHS
from gateway.interface.openapi_examples import EXAMPLES
from shared.kernel import limits

PATH = "/openapi.json"
DESCRIPTION = """\
**Authentication.** Send an API key (`aip_…`) or a session token from `POST /v1/sessions` as
`Authorization: Bearer …`. It determines the tenant. A tenant in the path (its id or slug) must be
the same one, or the response is `404`. Each operation lists the scope that it needs.

**The simulator's routes** need the scope `simulator`. An owner's or admin's console cookie also
works; its writes need the console's `x-form-token` header. No key is needed for a request directly
from the same machine, if the server listens on loopback and `PUBLIC_BASE_URL` is unset or a
loopback address. Without `SIMULATOR_ENABLED` they return `404 no_simulator`, except to a console
cookie of a shop with a test channel.

**Errors** are problem details (RFC 9457) with a stable `code`. Each operation names its specific
errors. In addition, an unknown id returns `404`, a missing scope `403 scope_missing` and an invalid
field `422 validation_failed`.

**Pagination.** Lists take a `limit` (1 to 200) and a `cursor`, the previous page's `next_cursor`.

**Retries and concurrent updates.** POST requests accept an `Idempotency-Key`. Updates accept
`If-Match` with the `ETag` of an earlier read, and return `412` if the resource has changed since.

**Formats.** Times are RFC 3339. Money is in minor units. A request may give any amount as
`25000` or as `{"amount": 25000, "currency": "IDR"}`; another currency than the shop's returns
`422 currency_mismatch`.

**Examples** work on the demo's shop. To list them, search `/docs` for `example`.
"""

_KEY: Final = "HTTPBearer"
_KEYS: dict[str, Any] = {
    "type": "http",
    "description": "An API key.",
    "scheme": "bearer",
    "bearerFormat": "aip_…",
}
_SIMULATOR_PATH: Final = "/simulator/"
_SIMULATOR_SECURITY: list[dict[str, list[Scope]]] = [{_KEY: [Scope.SIMULATOR]}, {}]
"""The empty option is OpenAPI's way to say that some requests need no key."""
_PROBLEM: dict[str, Any] = {
    "type": "object",
    "title": "Problem",
    "description": "An error (RFC 9457). `code` is stable; `detail` is a human-readable message.",
    "required": ["type", "title", "status", "detail", "code"],
    "properties": {
        "type": {"type": "string"},
        "title": {"type": "string"},
        "status": {"type": "integer"},
        "detail": {"type": "string"},
        "code": {"type": "string", "examples": ["product_not_found"]},
        "request_id": {"type": "string"},
        "data": {"type": "object", "description": "Details that depend on `code`."},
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
_OPENAI_ERROR: dict[str, Any] = {
    "type": "object",
    "title": "OpenAIError",
    "description": "An error in the form that OpenAI's clients read.",
    "required": ["error"],
    "properties": {
        "error": {
            "type": "object",
            "required": ["message", "type", "param", "code"],
            "properties": {
                "message": {"type": "string"},
                "type": {"type": "string"},
                "param": {"anyOf": [{"type": "string"}, {"type": "null"}]},
                "code": {"type": "string"},
            },
        }
    },
}
_IDEMPOTENCY_KEY: dict[str, Any] = {
    "name": "Idempotency-Key",
    "in": "header",
    "required": False,
    "description": (
        "Repeating a request with the same key returns the first response without repeating the "
        "work. Keys expire after a day."
    ),
    "schema": {"type": "string", "maxLength": limits.IDEMPOTENCY_KEY},
}
_SENTENCE_END: Final = re.compile(r"\.(?:\s|\Z)")
_INPUT_REFERENCE: Final = re.compile(r'("#/components/schemas/\w+)-Input"')
_OUTPUT_REFERENCE: Final = re.compile(r'("#/components/schemas/\w+)-Output"')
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
    """Make the application serve the completed OpenAPI document.

    Building it takes seconds, so the first request does that in a thread. The thread is the
    application's own: concurrent requests queue for it, and then find the document built.
    """
    builder = ThreadPoolExecutor(max_workers=1, thread_name_prefix="openapi")

    def document() -> dict[str, Any]:
        if app.openapi_schema is None:
            app.openapi_schema = _build(app)
        return app.openapi_schema

    async def respond(request: Request) -> Response:
        return JSONResponse(await asyncio.get_running_loop().run_in_executor(builder, document))

    app.openapi = document  # type: ignore[method-assign] # FastAPI's documented way
    app.router.routes.insert(0, Route(PATH, respond, include_in_schema=False))


def _build(app: FastAPI) -> dict[str, Any]:
    generated = get_openapi(
        title=app.title, version=app.version, description=DESCRIPTION, routes=app.routes
    )
    document = _completed(generated, _scopes(app))
    _name_operations(document, app)
    _add_examples(document)
    return document


def _name_operations(document: dict[str, Any], app: FastAPI) -> None:
    """Use route names as operation ids: they become the method names of generated clients."""
    for route in iter_route_contexts(app.routes):
        path = route.path_format or ""
        prefix = "simulator_" if path.startswith(_SIMULATOR_PATH) else ""
        for method, operation in document["paths"].get(path, {}).items():
            if method.upper() in (route.methods or ()):
                operation["operationId"] = f"{prefix}{route.name}"


def _add_examples(document: dict[str, Any]) -> None:
    for path, method, operation in _operations(document):
        if example := EXAMPLES.get(operation["operationId"]):
            example.add_to(operation, method=method, path=path)


def _scopes(app: FastAPI) -> Mapping[tuple[str, str], Collection[Scope]]:
    """Return each authenticated route's scopes. Any one grants access; with none, any key does."""
    return {
        (route.path_format, method.lower()): sorted(set(_required_scopes(route.dependant)))
        for route in iter_route_contexts(app.routes)
        if route.path_format and isinstance(route.original_route, ApiRoute)
        for method in route.methods or ()
    }


def _required_scopes(dependant: Dependant) -> Iterator[Scope]:
    for each in dependant.dependencies:
        yield from getattr(each.call, "opens", ())
        yield from _required_scopes(each)


def _completed(
    document: dict[str, Any], scopes: Mapping[tuple[str, str], Collection[Scope]]
) -> dict[str, Any]:
    components = document.setdefault("components", {})
    components["securitySchemes"] = {_KEY: _KEYS}
    schemas = components.setdefault("schemas", {})
    schemas["Problem"] = _PROBLEM
    schemas["OpenAIError"] = _OPENAI_ERROR
    for unused in ("HTTPValidationError", "ValidationError"):
        schemas.pop(unused, None)
    for path, method, operation in _operations(document):
        if (path, method) in scopes:
            required = scopes[path, method]
            operation["security"] = [{_KEY: [scope]} for scope in required] or [{_KEY: []}]
        elif path.startswith(_SIMULATOR_PATH):
            operation["security"] = _SIMULATOR_SECURITY
        if description := operation.get("description"):
            operation["summary"] = _summary(description)
        responses = operation["responses"]
        responses |= {
            str(status): problem
            for status, problem in errors.errors(*_common_error_statuses(method, operation)).items()
        }
        if path.startswith(OPENAI_PATHS):
            _describe_openai_errors(responses)
        if _accepts_idempotency_key(method, operation):
            operation.setdefault("parameters", []).append(_IDEMPOTENCY_KEY)
        body = operation.get("requestBody", {}).get("content", {})
        _describe_file(body)
        _describe_optional_body(body)
        for response in responses.values():
            _describe_file(response.get("content", {}))
            _describe_stream(response.get("content", {}))
    document["webhooks"] = {"event": {"post": _OUTGOING_WEBHOOK}}
    return _with_input_names(document)


def _with_input_names(document: dict[str, Any]) -> dict[str, Any]:
    """Name the two forms of a schema whose requests accept more than its responses contain.

    FastAPI calls them `X-Input` and `X-Output` and gives both one title, which client generators
    refuse. They become `XInput` and `X`.
    """
    schemas = document["components"]["schemas"]
    for name in list(schemas):
        if name.endswith(("-Input", "-Output")):
            new_name = name.removesuffix("-Output").replace("-Input", "Input")
            schemas[new_name] = schemas.pop(name) | {"title": new_name}
    text = _OUTPUT_REFERENCE.sub(r'\1"', json.dumps(document))
    renamed: dict[str, Any] = json.loads(_INPUT_REFERENCE.sub(r'\1Input"', text))
    return renamed


def _summary(description: str) -> str:
    """Return the first sentence of a route's docstring, on one line and without the full stop."""
    return " ".join(_SENTENCE_END.split(description, maxsplit=1)[0].split())


def _describe_openai_errors(responses: dict[str, Any]) -> None:
    responses.pop("422", None)  # these routes say 400
    content = {"application/json": {"schema": {"$ref": "#/components/schemas/OpenAIError"}}}
    for status, response in responses.items():
        if status >= "400":
            response["content"] = content


def _describe_file(content: dict[str, Any]) -> None:
    """List `application/octet-stream` for files, the only binary type that some generators know.

    Uploads are recognised by their bytes, so the declared type does not matter.
    """
    if "*/*" in content or any(media.get("schema") == _BINARY for media in content.values()):
        content["application/octet-stream"] = {"schema": _BINARY}


def _describe_optional_body(content: dict[str, Any]) -> None:
    """Reduce a body of "object or null" to the object, which is not required anyway.

    With the null, a generated client fails when the body is left out.
    """
    for media in content.values():
        match media.get("schema"):
            case {"anyOf": [body, {"type": "null"}]}:
                media["schema"] = body


def _describe_stream(content: dict[str, Any]) -> None:
    """Replace FastAPI's `itemSchema` of an event stream, which is OpenAPI 3.2, by plain text."""
    for media in content.values():
        if media.pop("itemSchema", None):
            media["schema"] = {"type": "string"}


def _common_error_statuses(method: str, operation: dict[str, Any]) -> Iterator[int]:
    """Yield the error statuses that middleware and authentication can return for an operation."""
    yield from (400, 503)
    if "422" in operation["responses"]:
        yield 422
    if operation.get("security"):
        yield from (401, 403, 404)
    if _is_api_route(operation):
        yield 422
    if "requestBody" in operation:
        yield from (408, 413)
    if _accepts_idempotency_key(method, operation):
        yield from (409, 422)


def _accepts_idempotency_key(method: str, operation: dict[str, Any]) -> bool:
    return method == "post" and _is_api_route(operation)


def _is_api_route(operation: dict[str, Any]) -> bool:
    """Check for an `ApiRoute`, which always needs a key. The simulator's routes are not such."""
    return "security" in operation and {} not in operation["security"]


def _operations(document: dict[str, Any]) -> Iterator[tuple[str, str, dict[str, Any]]]:
    for path, methods in document["paths"].items():
        for method, operation in methods.items():
            yield path, method, operation
