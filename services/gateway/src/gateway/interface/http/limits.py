"""Middleware that limits the size and read time of request bodies, and rejects NUL in URLs."""

import asyncio
import re
from datetime import timedelta

from starlette.exceptions import HTTPException
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from commerce_agent.domain.value_objects.knowledge import MAX_FILE_BYTES
from gateway.interface import errors

MAX_BODY_BYTES = 1_000_000
MAX_BATCH_BODY_BYTES = 5_000_000
"""Enough for 1000 jobs of 5 kB each. A larger batch may have no more values than fit in this."""
BATCH_PATH = "/v1/jobs/batch"
MAX_PRODUCT_IMAGE_BYTES = 25_000_000
MAX_SHEET_BYTES = 25_000_000
"""Enough for a catalogue of 200,000 rows."""
MAX_CHAT_FILE_BYTES = 16_000_000
MAX_CHAT_FILE_BODY_BYTES = 22_000_000
"""The largest chat file in base64, plus its caption."""
_MAX_CHAT_VALUES = MAX_BODY_BYTES
"""Only its file may make a message large: parsing 22 MB of small values would take 450 MB."""
_JOB_VALUES = {
    "/v1/jobs": MAX_BODY_BYTES,
    "/v1/chat/completions": MAX_BODY_BYTES,
    BATCH_PATH: MAX_BATCH_BODY_BYTES // 2,
}
"""The routes whose jobs may have files, with their limits in place of `_MAX_CHAT_VALUES`."""
_CHAT = re.compile(
    r"/(?:v1/crm/tenants/[^/]+/conversations|simulator/api/tenants/[^/]+/customers)/[^/]+/messages"
)
_CONSOLE_FILES = re.compile(r"/console/inbox/[^/]+/files")
_CONSOLE_UPLOAD = re.compile(r"/console/(?:.+/upload|knowledge(?:/[0-9a-f-]{36})?)")
_READ_TIMEOUT = timedelta(seconds=20)
_LARGE_BODY_TIMEOUT_SECONDS = 120.0
"""The read timeout for routes that accept large bodies."""


class ContentTooLarge(HTTPException):
    def __init__(self, limit: int) -> None:
        super().__init__(
            413, f"The request body is larger than {limit} bytes.", {"connection": "close"}
        )


class BodyTooSlow(HTTPException):
    def __init__(self) -> None:
        super().__init__(408, "Timed out reading the request body.", {"connection": "close"})


class RequestLimits:
    """ASGI middleware for body limits. FastAPI alone would read any size for any length of time."""

    def __init__(self, app: ASGIApp, *, timeout: timedelta = _READ_TIMEOUT) -> None:
        self._app = app
        self._timeout_seconds = timeout.total_seconds()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        limit = _limit(scope)
        error = _early_error(scope, limit)
        if error is not None:
            await errors.response(errors.from_http_error(error), scope)(scope, receive, send)
            return
        timeout = (
            self._timeout_seconds if limit < MAX_CHAT_FILE_BYTES else _LARGE_BODY_TIMEOUT_SECONDS
        )
        receive = _LimitedReceive(receive, limit, timeout)
        if limit == MAX_CHAT_FILE_BODY_BYTES:
            receive = _with_few_values(receive, _JOB_VALUES.get(scope["path"], _MAX_CHAT_VALUES))
        await self._app(scope, receive, send)


class _LimitedReceive:
    """A ``receive`` that limits the body's size and time. Waiting for a disconnect is unlimited."""

    def __init__(self, receive: Receive, limit: int, timeout_seconds: float) -> None:
        self._receive = receive
        self._limit = limit
        self._bytes_read = 0
        self._ended = False
        self._deadline = asyncio.get_running_loop().time() + timeout_seconds

    async def __call__(self) -> Message:
        if self._ended:
            return await self._receive()
        try:
            async with asyncio.timeout_at(self._deadline):
                message = await self._receive()
        except TimeoutError as error:
            raise BodyTooSlow from error
        if message["type"] == "http.request":
            self._bytes_read += len(message.get("body", b""))
            self._ended = not message.get("more_body", False)
            if self._bytes_read > self._limit:
                raise ContentTooLarge(self._limit)
        return message


def _with_few_values(receive: Receive, limit: int) -> Receive:
    """Wrap ``receive`` to refuse a JSON body with too many values, before it is parsed."""
    count = 0

    async def receive_and_count() -> Message:
        nonlocal count
        message = await receive()
        count += sum(message.get("body", b"").count(mark) for mark in b",[{")
        if count > limit:
            detail = f"The request body has more than {limit} values."
            raise HTTPException(413, detail, {"connection": "close"})
        return message

    return receive_and_count


def _limit(scope: Scope) -> int:
    if scope["path"] in _JOB_VALUES or _CHAT.fullmatch(scope["path"]):
        return MAX_CHAT_FILE_BODY_BYTES
    if _CONSOLE_FILES.fullmatch(scope["path"]):
        return MAX_CHAT_FILE_BYTES
    if _is_sheet(scope) or _CONSOLE_UPLOAD.fullmatch(scope["path"]):
        return MAX_SHEET_BYTES
    is_image = scope["path"].endswith(("/images", "/image", "/qris-image"))
    if scope["path"].startswith("/v1/crm/tenants/") and is_image:
        return MAX_PRODUCT_IMAGE_BYTES
    if scope["path"].startswith("/v1/crm/tenants/") and scope["path"].endswith("/knowledge/files"):
        return MAX_FILE_BYTES
    return MAX_BODY_BYTES


def _is_sheet(scope: Scope) -> bool:
    path: str = scope["path"]
    return path.startswith("/v1/crm/tenants/") and path.endswith("/import")


def _early_error(scope: Scope, limit: int) -> HTTPException | None:
    if "\0" in scope["path"] or b"%00" in scope["query_string"] or b"\0" in scope["query_string"]:
        return HTTPException(400, "The URL must not contain NUL characters.")
    for name, value in scope["headers"]:
        if name == b"content-length" and value.isdigit() and int(value[:12]) > limit:
            return ContentTooLarge(limit)
    return None
