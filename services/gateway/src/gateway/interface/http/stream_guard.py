"""Ends an event stream when the key or session that opened it is no longer valid."""

import asyncio
from collections.abc import Awaitable, Callable
from datetime import timedelta
from typing import Final, TypeAlias

from starlette.datastructures import Headers
from starlette.requests import Request
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from gateway.domain.entities.api_key import Caller
from gateway.interface.http.audit_actor import attribute_to_caller
from shared.kernel.errors import Forbidden, Unauthorized, Unavailable

CHECK_INTERVAL: Final = timedelta(seconds=2)

Reauthenticate: TypeAlias = Callable[[timedelta], Awaitable[Caller | None]]
"""Identifies the request's caller again, from data that is at most the given age."""


def set_caller(request: Request, caller: Caller, reauthenticate: Reauthenticate) -> None:
    """Store the request's caller for routes, log lines, the audit log and `StreamGuard`."""
    request.scope["state"].update(caller=caller, reauthenticate=reauthenticate)
    attribute_to_caller(request, caller)


class StreamGuard:
    """ASGI middleware that checks the caller of every open event stream every two seconds.

    A stream also ends when its caller's rights change; the client reconnects with the new ones.
    """

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http" or scope["method"] != "GET":
            await self._app(scope, receive, send)
            return
        deadline = asyncio.timeout(None)
        watcher: asyncio.Task[None] | None = None
        complete = False

        async def watch() -> None:
            try:
                await _until_changed(scope["state"]["caller"], scope["state"]["reauthenticate"])
            finally:  # an unexpected error ends the stream too
                if watcher is not None and not watcher.cancelling():
                    deadline.reschedule(0)

        async def send_watched(message: Message) -> None:
            nonlocal watcher, complete
            if "reauthenticate" in scope["state"] and _starts_event_stream(message):
                watcher = asyncio.create_task(watch())
            complete = message["type"] == "http.response.body" and not message.get("more_body")
            await send(message)

        try:
            async with deadline:
                await self._app(scope, receive, send_watched)
        except TimeoutError:
            if not deadline.expired():
                raise
            if not complete:
                await send({"type": "http.response.body", "body": b""})
        finally:
            if watcher is not None:
                watcher.cancel()


def _starts_event_stream(message: Message) -> bool:
    if message["type"] != "http.response.start":
        return False
    content_type = Headers(raw=message["headers"]).get("content-type", "")
    return content_type.startswith("text/event-stream")


async def _until_changed(caller: Caller, reauthenticate: Reauthenticate) -> None:
    while True:
        await asyncio.sleep(CHECK_INTERVAL.total_seconds())
        try:
            if await reauthenticate(CHECK_INTERVAL) != caller:
                return
        except Unauthorized, Forbidden:
            return
        except Unavailable:  # streams survive a restart of the database
            continue
