"""Bounds on what a request may bring: how much, how slowly, and no NUL in its address."""

import asyncio
import re
from datetime import timedelta

from starlette.exceptions import HTTPException
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from gateway.interface import errors

MAX_BODY_BYTES = 1_000_000
MAX_BATCH_BODY_BYTES = 5_000_000
"""A thousand jobs of five kilobytes each."""
BATCH_PATH = "/v1/jobs/batch"
MAX_PRODUCT_IMAGE_BYTES = 5_000_000
MAX_SHEET_BYTES = 25_000_000
"""A catalogue of two hundred thousand rows."""
MAX_CHAT_FILE_BYTES = 16_000_000
MAX_CHAT_FILE_BODY_BYTES = 22_000_000
"""One of those in base64, with room for its text."""
_CHAT = re.compile(
    r"/(?:v1/crm/tenants/[^/]+/conversations|simulator/api/tenants/[^/]+/customers)/[^/]+/messages"
)
_CONSOLE_FILES = re.compile(r"/console/inbox/[^/]+/files")
_PATIENCE = timedelta(seconds=20)
_LONG_PATIENCE = 120.0
"""Seconds for what may be large."""


class ContentTooLarge(HTTPException):
    def __init__(self, limit: int) -> None:
        super().__init__(413, f"the body is larger than {limit} bytes", {"connection": "close"})


class BodyTooSlow(HTTPException):
    def __init__(self) -> None:
        super().__init__(408, "the body did not arrive in time", {"connection": "close"})


class RequestLimits:
    """Stands before FastAPI, which would read a body of any size for as long as it takes."""

    def __init__(self, app: ASGIApp, *, patience: timedelta = _PATIENCE) -> None:
        self._app = app
        self._patience = patience.total_seconds()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        limit = _limit(scope)
        refused = _refuse(scope, limit)
        if refused is not None:
            await errors.response(errors.from_http_error(refused), scope)(scope, receive, send)
            return
        patience = self._patience if limit < MAX_CHAT_FILE_BYTES else _LONG_PATIENCE
        await self._app(scope, _Bounded(receive, limit, patience), send)


class _Bounded:
    """A ``receive`` that counts the body and its time; disconnects may be awaited for ever."""

    def __init__(self, receive: Receive, limit: int, patience: float) -> None:
        self._receive = receive
        self._limit = limit
        self._seen = 0
        self._ended = False
        self._deadline = asyncio.get_running_loop().time() + patience

    async def __call__(self) -> Message:
        if self._ended:
            return await self._receive()
        try:
            async with asyncio.timeout_at(self._deadline):
                message = await self._receive()
        except TimeoutError as error:
            raise BodyTooSlow from error
        if message["type"] == "http.request":
            self._seen += len(message.get("body", b""))
            self._ended = not message.get("more_body", False)
            if self._seen > self._limit:
                raise ContentTooLarge(self._limit)
        return message


def _limit(scope: Scope) -> int:
    if scope["path"] == BATCH_PATH:
        return MAX_BATCH_BODY_BYTES
    if _CHAT.fullmatch(scope["path"]):
        return MAX_CHAT_FILE_BODY_BYTES
    if _CONSOLE_FILES.fullmatch(scope["path"]):
        return MAX_CHAT_FILE_BYTES
    if _is_sheet(scope):
        return MAX_SHEET_BYTES
    if scope["path"].startswith("/v1/crm/tenants/") and scope["path"].endswith("/images"):
        return MAX_PRODUCT_IMAGE_BYTES
    return MAX_BODY_BYTES


def _is_sheet(scope: Scope) -> bool:
    path: str = scope["path"]
    return path.startswith("/v1/crm/tenants/") and path.endswith("/import")


def _refuse(scope: Scope, limit: int) -> HTTPException | None:
    if "\0" in scope["path"] or b"%00" in scope["query_string"] or b"\0" in scope["query_string"]:
        return HTTPException(400, "an address holds no NUL")
    for name, value in scope["headers"]:
        if name == b"content-length" and value.isdigit() and int(value[:12]) > limit:
            return ContentTooLarge(limit)
    return None
