"""The router of console pages, which checks the session before it reads a request's body."""

from collections.abc import Callable, Coroutine
from functools import partial
from typing import Any

from fastapi import APIRouter, Depends, Request, Response

from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError
from gateway.interface.http.console_idempotency import handle_once
from gateway.interface.http.console_session import (
    CurrentSession,
    require_console_session,
)
from gateway.interface.http.console_undo import offer_undo
from gateway.interface.http.console_versions import VersionedRoute, handle_if_current, source_of
from gateway.interface.http.form_version import versioning_forms
from gateway.interface.http.fresh_caller import FRESH_CALLER
from gateway.interface.i18n.translations import _


class ConsoleRoute(VersionedRoute):
    """A route for signed-in members, which checks idempotency keys and forms' versions.

    FastAPI alone would parse a stranger's upload before it checks the session.
    """

    def get_route_handler(self) -> Callable[[Request], Coroutine[Any, Any, Response]]:
        handle = super().get_route_handler()

        async def handle_signed_in(request: Request) -> Response:
            session = await require_console_session(request)
            try:
                await _reject_nul(request)
                if request.method == "GET":
                    with versioning_forms(source_of(request)):
                        return await handle(request)
                checked = partial(handle_if_current, session=session, handle=handle)
                undoable = partial(offer_undo, session=session, handle=checked)
                return await handle_once(request, session, undoable, refusal=FieldError)
            finally:
                await request.close()  # FastAPI closes uploads only if the route declares a form

        return handle_signed_in


def console_router(prefix: str, scope: Scope | None = None, *, fresh: bool = False) -> APIRouter:
    """Create the router of a group of pages, all of which need ``scope``.

    ``fresh`` adds `FRESH_CALLER`, which pages that ask for a confirmation need.
    """

    async def require_scope(session: CurrentSession) -> None:
        if scope is not None:
            session.require(scope)

    return APIRouter(
        prefix=prefix,
        route_class=ConsoleRoute,
        dependencies=[*(FRESH_CALLER if fresh else ()), Depends(require_scope)],
        include_in_schema=False,
    )


async def _reject_nul(request: Request) -> None:
    """PostgreSQL cannot store NUL, which text pasted from a PDF sometimes holds."""
    if not request.headers.get("content-type", "").startswith("multipart/"):
        await request.body()  # cached, so that the route can still read it
    for name, value in (await request.form()).multi_items():
        if isinstance(value, str) and "\0" in value:
            raise FieldError(name, _("This text holds a hidden character. Type it again."))
