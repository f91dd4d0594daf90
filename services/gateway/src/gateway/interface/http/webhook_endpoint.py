"""Base ASGI endpoint for incoming webhooks.

It limits concurrency per tenant, reads the body with a timeout, verifies it, stores it and returns
200. It is plain ASGI because these are the busiest routes, and a framework would cost more than the
work itself.
"""

import asyncio
from abc import ABC, abstractmethod
from collections.abc import Awaitable, Mapping, Sequence
from datetime import timedelta
from time import perf_counter
from typing import ClassVar, NamedTuple
from uuid import UUID

from starlette.exceptions import HTTPException
from starlette.requests import HTTPConnection
from starlette.responses import Response
from starlette.types import Message, Receive, Scope, Send

from gateway.crm.publishers import get_crm_publisher
from gateway.interface import errors
from gateway.interface.http.context import REQUESTS, SECONDS, RequestContext
from gateway.interface.http.limits import MAX_BODY_BYTES, BodyTooSlow, ContentTooLarge
from gateway.wiring.container import Container
from shared.inbox import InboxEvent
from shared.kernel.errors import DomainError, Unavailable
from shared.kernel.ids import TenantId
from shared.kernel.json_codec import encode_json
from shared.standby.gate import OnStandby, is_on_standby

UUID_PATTERN = r"[0-9a-fA-F]{8}(?:-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}"
MAX_IN_FLIGHT = 256
_TENANT_SHARE = 3
"""A tenant may hold this many times the free slots: at most three quarters of all slots."""
_TIMEOUT = timedelta(seconds=10)
"""Time allowed to read and store the body."""
CONTENT_LENGTH = "content-length"
MAX_HEADER_LENGTH = 256


class TooBusy(Unavailable):
    code = "too_busy"
    message = "Too many webhook requests are in progress. Try again shortly."


class TenantBulkhead:
    """A limit on concurrent webhook requests, and so on their memory use.

    Tenants with many requests in flight are rejected first, so one tenant's flood always leaves
    slots for the others.
    """

    def __init__(self, places: int = MAX_IN_FLIGHT) -> None:
        self._free = places
        self._held: dict[int, int] = {}
        """Slots held, keyed by the tenant id as an int, which hashes faster than a UUID."""

    def enter(self, tenant_id: TenantId) -> None:
        """Take a slot, to be released with `leave`.

        Raises:
            TooBusy: no slot is left for this tenant.
        """
        held = self._held.get(tenant_id.int, 0)
        if held >= _TENANT_SHARE * self._free:
            raise TooBusy(retry_after=timedelta(seconds=1))
        self._held[tenant_id.int] = held + 1
        self._free -= 1

    def leave(self, tenant_id: TenantId) -> None:
        held = self._held.pop(tenant_id.int)
        if held > 1:
            self._held[tenant_id.int] = held - 1
        self._free += 1


class WebhookTarget(NamedTuple):
    """A parsed webhook path, with its prebuilt 200 response."""

    tenant_id: TenantId
    source: str
    endpoint_id: UUID | None
    """The channel or payment account. If ``None``, the signature decides which."""
    start: Message
    body: Message

    @classmethod
    def of(cls, tenant_id: str, source: str, endpoint_id: str | None) -> WebhookTarget:
        body = encode_json({"status": "queued", "tenant_id": str(UUID(tenant_id))})
        headers = [(b"content-type", b"application/json"), (b"content-length", b"%d" % len(body))]
        return cls(
            TenantId(UUID(tenant_id)),
            source,
            UUID(endpoint_id) if endpoint_id else None,
            {"type": "http.response.start", "status": 200, "headers": headers},
            {"type": "http.response.body", "body": body},
        )


class WebhookEndpoint(ABC):
    """Base class for webhook endpoints. Subclasses verify their sender's signature.

    Successful requests are answered directly, to save the cost of a log line, request id and
    security headers. Errors go through `RequestContext` like any other response.
    """

    route: ClassVar[str]
    max_body_bytes: ClassVar[int] = MAX_BODY_BYTES

    def __init__(
        self, room: TenantBulkhead | None = None, *, timeout: timedelta = _TIMEOUT
    ) -> None:
        self.room = room or TenantBulkhead()
        self._timeout_seconds = timeout.total_seconds()
        self._send_error = RequestContext(_send_error)
        self._stored = REQUESTS.labels("POST", self.route, 200)
        self._seconds = SECONDS.labels(self.route)

    @abstractmethod
    def address(self, path: str) -> WebhookTarget:
        """Parse the request path. Raises `UnknownEndpoint`."""

    @abstractmethod
    def headers(self, given: Sequence[tuple[bytes, bytes]]) -> dict[str, str]:
        """Return the headers that this endpoint uses, including ``content-length``."""

    @abstractmethod
    def admit(
        self, container: Container, to: WebhookTarget, headers: Mapping[str, str]
    ) -> Awaitable[None]:
        """Reject a request that cannot be valid, before its body is read."""

    @abstractmethod
    async def event(
        self, container: Container, to: WebhookTarget, headers: dict[str, str], body: bytes
    ) -> InboxEvent:
        """Verify the signature and build the event to store. Raises `BadSignature`."""

    def is_discarded(self, body: bytes) -> bool:
        """Check whether a verified event is acknowledged without being stored."""
        return False

    async def answer_other_method(self, scope: Scope, to: WebhookTarget) -> Response:
        """Answer a request that is not a POST."""
        raise HTTPException(405, "Webhooks must use POST.", {"allow": "POST"})

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        started = perf_counter()
        try:
            address = self.address(scope["path"])
            if scope["method"] != "POST":
                response = await self.answer_other_method(scope, address)
                return await response(scope, receive, send)
            if is_on_standby():  # the sender's retry may reach the live server
                raise OnStandby
            self.room.enter(address.tenant_id)
            try:
                await self._accept(scope, receive, address)
            finally:
                self.room.leave(address.tenant_id)
        except Exception as error:  # noqa: BLE001  # - `RequestContext` handles unexpected errors
            scope["state"] = {**scope["state"], "route": self.route, "refusal": error}
            await self._send_error(scope, receive, send)
        else:
            await send(address.start)
            await send(address.body)
            self._stored.inc()
            self._seconds.observe(perf_counter() - started)

    async def _accept(self, scope: Scope, receive: Receive, address: WebhookTarget) -> None:
        container: Container = scope["state"]["container"]
        headers = self.headers(scope["headers"])
        content_length = headers.pop(CONTENT_LENGTH, "")
        await self.admit(container, address, headers)
        body: bytes | None = None
        try:
            async with asyncio.timeout(self._timeout_seconds):
                body = await _read_body(content_length, receive, self.max_body_bytes)
                event = await self.event(container, address, headers, body)
                if not self.is_discarded(body):
                    await get_crm_publisher(HTTPConnection(scope)).publish_webhook_task(event)
        except TimeoutError as error:
            if body is None:
                raise BodyTooSlow from error
            # Whether or not it was stored, a redelivery is harmless.
            raise Unavailable("Timed out storing the event.") from error


async def _send_error(scope: Scope, receive: Receive, send: Send) -> None:
    error: Exception = scope["state"]["refusal"]
    if not isinstance(error, DomainError | HTTPException):
        raise error
    await errors.response(errors.error_response(error, scope), scope)(scope, receive, send)


async def _read_body(content_length: str, receive: Receive, limit: int) -> bytes:
    if content_length.isdecimal() and int(content_length) > limit:
        raise ContentTooLarge(limit)
    chunks: list[bytes] = []
    size = 0
    while True:
        message: Message = await receive()
        if message["type"] == "http.disconnect":
            raise HTTPException(400, "The request body is incomplete.")
        chunk: bytes = message.get("body", b"")
        size += len(chunk)
        if size > limit:
            raise ContentTooLarge(limit)
        chunks.append(chunk)
        if not message.get("more_body", False):
            return b"".join(chunks)
