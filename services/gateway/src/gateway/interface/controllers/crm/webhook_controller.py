"""WhatsApp's webhooks: check the signature, store the bytes, say 200.

Nothing here looks into the body, so nothing in it can go wrong here.
"""

import re
from collections.abc import Awaitable, Mapping, Reversible
from functools import lru_cache, partial
from time import perf_counter

from gateway.application.services.webhooks.whatsapp_signature import UnknownEndpoint
from gateway.bootstrap import Container
from gateway.interface.fast_path.protocol import Reply
from gateway.interface.http.webhook_endpoint import (
    HEADER_LENGTH,
    LENGTH,
    UUID_PATTERN,
    Address,
    TooBusy,
    WebhookDoor,
)
from shared.inbox import InboxEvent
from shared.kernel.ids import ChannelId

PREFIX = "/v1/crm/webhook/whatsapp/"

_PATH = re.compile(rf"{PREFIX}({UUID_PATTERN})(?:/({UUID_PATTERN}))?\Z")
_KEPT_HEADERS = ("user-agent", "x-request-id", "x-webhook-request-id", "x-webhook-timestamp")
_SIGNATURE = "x-webhook-hmac"
_READ_HEADERS = {name.encode(): name for name in (*_KEPT_HEADERS, _SIGNATURE, LENGTH)}


class WhatsAppWebhook(WebhookDoor):
    """``POST /v1/crm/webhook/whatsapp/{tenant_id}[/{channel_id}]``."""

    route = PREFIX + "{tenant_id}"

    def address(self, path: str) -> Address:
        return _address(path)

    def headers(self, given: Reversible[tuple[bytes, bytes]]) -> dict[str, str]:
        """The first of each name counts."""
        return {
            read: value[:HEADER_LENGTH].decode("latin-1")  # which reads any bytes
            for name, value in reversed(given)
            if (read := _READ_HEADERS.get(name.lower()))
        }

    def admit(
        self, container: Container, to: Address, headers: Mapping[str, str]
    ) -> Awaitable[None]:
        signature = headers.get(_SIGNATURE)
        return container.webhook_access.admit(to.tenant_id, _channel(to), signature)

    async def event(
        self, container: Container, to: Address, headers: dict[str, str], body: bytes
    ) -> InboxEvent:
        signature, channel_id = headers.pop(_SIGNATURE, None), _channel(to)
        signed_by = await container.webhook_access.verify(to.tenant_id, channel_id, body, signature)
        return InboxEvent(to.tenant_id, to.source, signed_by, body, headers)


class WhatsAppShortcut:
    """A `Shortcut` for events that a secret in memory has signed and that find a place."""

    begins = f"POST {PREFIX}".encode()

    def __init__(self, door: WhatsAppWebhook, container: Container) -> None:
        self._door = door
        self._access = container.webhook_access
        self._inbox = container.inbox

    def take(
        self, target: bytes, headers: Reversible[tuple[bytes, bytes]], body: bytes, reply: Reply
    ) -> bool:
        began, kept = perf_counter(), self._door.headers(headers)
        signature = kept.pop(_SIGNATURE, None)
        if kept.pop(LENGTH, None) is None:  # in chunks, behind which more headers may stand
            return False
        try:
            to = _address(target.decode("latin-1"))
            signed_by = self._access.recognise(to.tenant_id, _channel(to), body, signature)
            if signed_by is None:
                return False
            self._door.room.enter(to.tenant_id)
        except (UnknownEndpoint, TooBusy):  # the door will say so
            return False
        event = InboxEvent(to.tenant_id, to.source, signed_by, body, kept)
        self._inbox.submit(event, partial(self._answer, to, began, reply))
        return True

    def abandon(self, reply: Reply) -> None:
        """The event is stored all the same."""

    def _answer(self, to: Address, began: float, reply: Reply, error: Exception | None) -> None:
        self._door.room.leave(to.tenant_id)
        if error is not None:
            reply(error)
        else:
            reply(to.body["body"])
            self._door.count_stored(began)


def _channel(to: Address) -> ChannelId | None:
    return None if to.endpoint_id is None else ChannelId(to.endpoint_id)


@lru_cache(maxsize=10_000)
def _address(path: str) -> Address:
    match = _PATH.match(path)
    if match is None:
        raise UnknownEndpoint
    return Address.of(match[1], "waha", match[2])
