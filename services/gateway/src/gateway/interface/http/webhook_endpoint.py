"""What the webhooks have in common: a place in the house, the body within a time, stored, 200.
Plain ASGI, because these are the hot routes and a framework would cost more than the work itself.
"""

import asyncio
from abc import ABC, abstractmethod
from collections.abc import Awaitable, Mapping, Sequence
from datetime import timedelta
from time import perf_counter
from typing import ClassVar, NamedTuple
from uuid import UUID

import orjson
from starlette.exceptions import HTTPException
from starlette.types import Message, Receive, Scope, Send

from gateway.container import Container
from gateway.crm.publishers import CRMTaskPublisher
from gateway.interface import errors
from gateway.interface.http.context import REQUESTS, SECONDS, RequestContext
from gateway.interface.http.limits import MAX_BODY_BYTES, BodyTooSlow, ContentTooLarge
from shared.inbox import InboxEvent
from shared.kernel.errors import DomainError, Unavailable
from shared.kernel.ids import TenantId

UUID_PATTERN = r"[0-9a-fA-F]{8}(?:-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}"
MAX_IN_FLIGHT = 256
_SHARE = 3
"""A tenant may hold so many times the places that are free: alone three quarters of all."""
_PATIENCE = timedelta(seconds=10)
"""For the body to arrive and to be stored."""
CONTENT_LENGTH = "content-length"
MAX_HEADER_LENGTH = 256


class TooBusy(Unavailable):
    """Too many events are being stored at this moment."""

    code = "too_busy"
    message = "Too many events are being stored at this moment."


class ClientGone(Exception):
    """The sender hung up; there is nobody to answer."""


class TenantBulkhead:
    """Bounds how many webhooks are in the house at once, and so the memory they take. Whoever has
    many is refused before whoever has few: a tenant's flood always leaves places to others."""

    def __init__(self, places: int = MAX_IN_FLIGHT) -> None:
        self._free = places
        self._held: dict[int, int] = {}
        """By the tenant's number: unlike a UUID it is hashed without Python code."""

    def enter(self, tenant_id: TenantId) -> None:
        """Take a place, to be given back with `leave`.

        Raises:
            TooBusy: there is none left for this tenant.
        """
        held = self._held.get(tenant_id.int, 0)
        if held >= _SHARE * self._free:
            raise TooBusy(retry_after=timedelta(seconds=1))
        self._held[tenant_id.int] = held + 1
        self._free -= 1

    def leave(self, tenant_id: TenantId) -> None:
        held = self._held.pop(tenant_id.int)
        if held > 1:
            self._held[tenant_id.int] = held - 1
        self._free += 1


class WebhookTarget(NamedTuple):
    """What a path says, and what it is answered once the event is stored."""

    tenant_id: TenantId
    source: str
    endpoint_id: UUID | None
    """The channel or payment account; ``None``: whichever the sender proves to know."""
    start: Message
    body: Message

    @classmethod
    def of(cls, tenant_id: str, source: str, endpoint_id: str | None) -> "WebhookTarget":
        body = orjson.dumps({"status": "queued", "tenant_id": str(UUID(tenant_id))})
        headers = [(b"content-type", b"application/json"), (b"content-length", b"%d" % len(body))]
        return cls(
            TenantId(UUID(tenant_id)),
            source,
            UUID(endpoint_id) if endpoint_id else None,
            {"type": "http.response.start", "status": 200, "headers": headers},
            {"type": "http.response.body", "body": body},
        )


class WebhookEndpoint(ABC):
    """Verify, store, answer. What differs between senders is how they prove who they are.

    A stored event is answered right here. Everything else goes through `RequestContext`, like every
    other answer: its log line, id and headers would be a tenth of what a stored event costs.
    """

    route: ClassVar[str]

    def __init__(
        self, room: TenantBulkhead | None = None, *, patience: timedelta = _PATIENCE
    ) -> None:
        self.room = room or TenantBulkhead()
        self._patience = patience.total_seconds()
        self._refuse = RequestContext(_refuse)
        self._stored = REQUESTS.labels("POST", self.route, 200)
        self._seconds = SECONDS.labels(self.route)

    @abstractmethod
    def address(self, path: str) -> WebhookTarget:
        """Raises `UnknownEndpoint`."""

    @abstractmethod
    def headers(self, given: Sequence[tuple[bytes, bytes]]) -> dict[str, str]:
        """Those that are read, ``content-length`` among them."""

    @abstractmethod
    def admit(
        self, container: Container, to: WebhookTarget, headers: Mapping[str, str]
    ) -> Awaitable[None]:
        """Refuse what cannot be right, before anybody reads a body of a megabyte."""

    @abstractmethod
    async def event(
        self, container: Container, to: WebhookTarget, headers: dict[str, str], body: bytes
    ) -> InboxEvent:
        """What is stored. Raises `BadSignature`."""

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        began = perf_counter()
        try:
            if "refusal" in scope["state"]:  # a shortcut has tried
                raise scope["state"]["refusal"]
            address = self.address(scope["path"])
            if scope["method"] != "POST":
                raise HTTPException(405, "webhooks are posted", {"allow": "POST"})
            self.room.enter(address.tenant_id)
            try:
                await self._accept(scope, receive, address)
            finally:
                self.room.leave(address.tenant_id)
        except Exception as error:  # noqa: BLE001 - the context tells those expected from others
            scope["state"] = {**scope["state"], "route": self.route, "refusal": error}
            await self._refuse(scope, receive, send)
        else:
            await send(address.start)
            await send(address.body)
            self.count_stored(began)

    def count_stored(self, began: float) -> None:
        """Count a 200 whose request came at ``began``, by `perf_counter`."""
        self._stored.inc()
        self._seconds.observe(perf_counter() - began)

    async def _accept(self, scope: Scope, receive: Receive, address: WebhookTarget) -> None:
        container: Container = scope["state"]["container"]
        headers = self.headers(scope["headers"])
        announced = headers.pop(CONTENT_LENGTH, "")
        await self.admit(container, address, headers)
        body: bytes | None = None
        try:
            async with asyncio.timeout(self._patience):
                body = await _body(announced, receive)
                event = await self.event(container, address, headers, body)
                await CRMTaskPublisher(container.inbox).publish_webhook_task(event)
        except TimeoutError as error:
            if body is None:
                raise BodyTooSlow from error
            # stored or not, a second delivery of it does no harm
            raise Unavailable("the event could not be stored in time") from error


async def _refuse(scope: Scope, receive: Receive, send: Send) -> None:
    error: Exception = scope["state"]["refusal"]
    if isinstance(error, ClientGone):
        return
    if not isinstance(error, DomainError | HTTPException):
        raise error
    await errors.response(errors.error_response(error, scope), scope)(scope, receive, send)


async def _body(announced: str, receive: Receive) -> bytes:
    if announced.isdecimal() and int(announced) > MAX_BODY_BYTES:
        raise ContentTooLarge(MAX_BODY_BYTES)
    chunks: list[bytes] = []
    size = 0
    while True:
        message: Message = await receive()
        if message["type"] == "http.disconnect":
            raise ClientGone
        chunk: bytes = message.get("body", b"")
        size += len(chunk)
        if size > MAX_BODY_BYTES:
            raise ContentTooLarge(MAX_BODY_BYTES)
        chunks.append(chunk)
        if not message.get("more_body", False):
            return b"".join(chunks)
