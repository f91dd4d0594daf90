"""Errors for people: an HTML page for a browser, a translated problem for the console's forms."""

from dataclasses import replace
from typing import Final, get_args

from fastapi import FastAPI, Request
from fastapi.exceptions import RequestValidationError
from starlette.responses import RedirectResponse, Response

from commerce_agent.domain.value_objects.tenants.locale import Language
from gateway.interface import errors
from gateway.interface.console.forms import FieldError
from gateway.interface.errors import HandledError
from gateway.interface.i18n.errors import error_message, invalid_value_message
from gateway.interface.i18n.negotiation import language_of
from gateway.interface.i18n.translations import N_, _, use_language
from gateway.interface.pages import page
from gateway.interface.problem import Problem
from shared.kernel.errors import DomainError

_PAGES: Final = (b"/console/", b"/simulator/", b"/docs/", b"/shop/")
_SERVER_ERROR: Final = N_("Something went wrong on our side. Try again in a moment.")
_BY_STATUS: Final = {
    404: N_("This page does not exist. The link may be mistyped or out of date."),
    405: N_("This page cannot be opened this way."),
    408: N_("The upload took too long. Check your connection and try again."),
    413: N_("This is too large to send."),
    500: _SERVER_ERROR,
}


def install(app: FastAPI) -> None:
    """Install exception handlers that answer people in their language, and programs as before."""

    async def handle(request: Request, error: Exception) -> Response:
        problem = _problem(request, error)
        if problem.status == 404 and (address := _without_trailing_slash(request)):
            return RedirectResponse(address)
        is_page = _wants_page(request)
        if not is_page and not _is_for_browser(request):
            return errors.response(problem, request.scope)
        # an unexpected error has already left the middleware that sets the language
        with use_language(request.scope["state"].get("language") or language_of(request)):
            problem = _translated(problem, error, is_page=is_page)
            return _page(request, problem) if is_page else errors.response(problem, request.scope)

    for kind in (*get_args(HandledError), FieldError, Exception):
        app.add_exception_handler(kind, handle)


def _problem(request: Request, error: Exception) -> Problem:
    if isinstance(error, HandledError):
        return errors.error_response(error, request.scope)
    if isinstance(error, FieldError):
        field = {"pointer": f"#/{error.field}", "detail": error.message}
        return Problem(status=422, code=error.code, detail=error.message, errors=[field])
    return errors.internal_error()


def _without_trailing_slash(request: Request) -> str | None:
    """Return the address of a page that was typed with a slash at its end."""
    path: bytes = request.scope["raw_path"]
    if request.method != "GET" or not (path.startswith(_PAGES) and path.endswith(b"/")):
        return None
    query: bytes = request.scope["query_string"]
    return (path.rstrip(b"/") + (query and b"?" + query)).decode("latin-1")


def _wants_page(request: Request) -> bool:
    return (
        "text/html" in request.headers.get("accept", "")
        and "hx-request" not in request.headers
        and not request.url.path.startswith("/v1/")
    )


def _is_for_browser(request: Request) -> bool:
    """The simulator's API also serves programs, whose English problems stay as they are."""
    if request.url.path.startswith("/simulator/"):
        return language_of(request) is not Language.ENGLISH
    return request.url.path.startswith("/console/")


def _translated(problem: Problem, error: Exception, *, is_page: bool) -> Problem:
    if isinstance(error, FieldError):
        return problem
    if isinstance(error, DomainError):
        detail = error_message(error)
        name = error.data.get("field")
        named = [{"pointer": f"#/{name}", "detail": detail}] if name else []
        return replace(problem, detail=detail, errors=named)
    if not isinstance(error, RequestValidationError):
        return replace(
            problem, detail=_(_BY_STATUS.get(problem.status, N_("The request is not valid.")))
        )
    if is_page:  # a mistyped id or filter in the address
        return Problem(status=404, code="not_found", detail=_(_BY_STATUS[404]))
    fields = [
        {**field, "detail": invalid_value_message(cause)}
        for field, cause in zip(problem.errors, error.errors(), strict=False)
    ]
    return replace(problem, detail=fields[0]["detail"], errors=fields)


def _page(request: Request, problem: Problem) -> Response:
    response = page(
        "error.html",
        problem=problem,
        request_id=request.scope["state"].get("request_id"),
        in_console=request.url.path.startswith("/console"),
    )
    response.status_code = problem.status
    response.headers.update(problem.headers)
    return response
