"""The check of an edit form's version, so that an open form cannot erase a newer change."""

import hashlib
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from typing import Final
from urllib.parse import quote, unquote

from fastapi import Request, Response
from fastapi.routing import APIRoute
from starlette.routing import Match
from starlette.types import Message

from commerce_agent.domain.services.optimistic_lock import VersionConflict, expecting_unchanged
from gateway.application.ports.idempotency import (
    IdempotentRequest,
    OutcomeUnknown,
    RequestInProgress,
)
from gateway.crm.dependencies import get_container
from gateway.interface.http.api_route import Handler
from gateway.interface.http.console_idempotency import FormInProgress
from gateway.interface.http.console_session import ConsoleSession
from gateway.interface.http.form_version import (
    FORM_VERSION,
    Drawing,
    FormVersion,
    versioning_forms,
)
from gateway.interface.http.route_matching import PrefilteredRoute
from shared.kernel.errors import Unavailable

_HEADERS_OF_THE_CHANGE: Final = (b"content-type", b"content-length", b"x-region")
_URL_CHARACTERS: Final = "%&=+/"


def source_of(request: Request) -> str:
    """Return the request's path and query, without spaces."""
    query = quote(request.scope["query_string"], safe=_URL_CHARACTERS)
    return quote(request.scope["path"]) + (f"?{query}" if query else "")


async def handle_if_current(request: Request, session: ConsoleSession, handle: Handler) -> Response:
    """Handle a change, unless its form would now be drawn with other values.

    Raises `VersionConflict`, `FormInProgress`, and the errors of the form's page.
    """
    sent = await _sent_version(request)
    if sent is None:
        return await handle(request)
    async with _one_save_at_a_time(request, session, sent.action):
        current = (await _draw_again(request, sent.source)).forms.get(sent.action)
        if current is None or current.version.digest != sent.digest:
            raise VersionConflict
        # The API, the AI and other forms do not wait for the claim.
        with expecting_unchanged(current.record):
            return await handle(request)


async def _sent_version(request: Request) -> FormVersion | None:
    text = (await request.form()).get(FORM_VERSION)
    if not text:
        return None
    parts = str(text).split(" ")
    if len(parts) != len(FormVersion._fields):
        raise VersionConflict
    version = FormVersion(*parts)
    # A preview or a button inside the form sends its fields too, to another address.
    is_own = unquote(version.action.partition("?")[0]) == request.scope["path"]
    return version if is_own else None


@asynccontextmanager
async def _one_save_at_a_time(
    request: Request, session: ConsoleSession, action: str
) -> AsyncIterator[None]:
    """Claim the form for all gateways. The browser repeats a save that finds it claimed.

    A database lock would hold a connection through the network calls of some routes.
    """
    store = get_container(request).idempotency
    claim = IdempotentRequest(
        holder=session.tenant_id,
        tenant_id=session.tenant_id,
        route="console edit",
        key=hashlib.sha256(action.encode()).hexdigest(),
        fingerprint=b"",
    )
    try:
        await store.begin(claim)
    except RequestInProgress as error:
        raise FormInProgress from error
    except OutcomeUnknown as error:  # left by a gateway that crashed
        await store.forget(claim)
        raise FormInProgress from error
    try:
        yield
    finally:
        with suppress(Unavailable):
            await store.forget(claim)


async def _draw_again(request: Request, source: str) -> Drawing:
    """Render a console page for the same member, in this process."""
    path, _, query = source.partition("?")
    scope = dict(request.scope) | {
        "method": "GET",
        "path": unquote(path),
        "query_string": query.encode(),
        "headers": [each for each in request.headers.raw if each[0] not in _HEADERS_OF_THE_CHANGE],
        "path_params": {},
        "state": dict(request.scope["state"]),
    }
    for route in request.app.routes:
        match, matched = route.matches(scope)
        if match is Match.FULL and isinstance(route, VersionedRoute):
            with versioning_forms(source) as drawing:
                await route.draw(Request(scope | matched, _no_body))
            return drawing
    raise VersionConflict


async def _no_body() -> Message:
    return {"type": "http.request", "body": b""}


class VersionedRoute(PrefilteredRoute):
    """A route whose page can be drawn for `handle_if_current`."""

    async def draw(self, request: Request) -> Response:
        """Run the route with its dependencies, which check the session and the scope."""
        return await APIRoute.get_route_handler(self)(request)
