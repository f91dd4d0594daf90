"""Webhook endpoint for WhatsApp events: verify the signature, store the body, return 200.

Malformed content cannot fail the request. Only engine events are parsed here, to discard most.
"""

import re
from collections.abc import Awaitable, Mapping, Reversible
from functools import lru_cache

from gateway.application.public_urls import WAHA_WEBHOOK_PREFIX
from gateway.application.services.webhooks import UnknownEndpoint
from gateway.interface.http.webhook_endpoint import (
    CONTENT_LENGTH,
    MAX_HEADER_LENGTH,
    UUID_PATTERN,
    WebhookEndpoint,
    WebhookTarget,
)
from gateway.wiring.container import Container
from shared.inbox import InboxEvent
from shared.kernel.ids import ChannelId
from shared.waha.parsing import is_unused_engine_event

_PATH = re.compile(rf"{WAHA_WEBHOOK_PREFIX}({UUID_PATTERN})(?:/({UUID_PATTERN}))?\Z")
_STORED_HEADERS = ("user-agent", "x-request-id", "x-webhook-request-id", "x-webhook-timestamp")
SIGNATURE_HEADER = "x-webhook-hmac"
_USED_HEADERS = {
    name.encode(): name for name in (*_STORED_HEADERS, SIGNATURE_HEADER, CONTENT_LENGTH)
}


class WhatsAppWebhook(WebhookEndpoint):
    """The ASGI endpoint for ``POST /v1/crm/webhook/whatsapp/{tenant_id}[/{channel_id}]``."""

    route = WAHA_WEBHOOK_PREFIX + "{tenant_id}"

    def address(self, path: str) -> WebhookTarget:
        return _address(path)

    def headers(self, given: Reversible[tuple[bytes, bytes]]) -> dict[str, str]:
        """Return the headers that this endpoint uses. The first duplicate wins."""
        return {
            header: value[:MAX_HEADER_LENGTH].decode("latin-1")  # latin-1 accepts any bytes
            for name, value in reversed(given)
            if (header := _USED_HEADERS.get(name.lower()))
        }

    def admit(
        self, container: Container, to: WebhookTarget, headers: Mapping[str, str]
    ) -> Awaitable[None]:
        signature = headers.get(SIGNATURE_HEADER)
        return container.webhook_access.admit(to.tenant_id, _channel_of(to), signature)

    async def event(
        self, container: Container, to: WebhookTarget, headers: dict[str, str], body: bytes
    ) -> InboxEvent:
        signature = headers.pop(SIGNATURE_HEADER, None)
        channel_id = _channel_of(to)
        signed_by = await container.webhook_access.verify(to.tenant_id, channel_id, body, signature)
        return InboxEvent(to.tenant_id, to.source, signed_by, body, headers)

    def is_discarded(self, body: bytes) -> bool:
        return is_unused_engine_event(body)


def _channel_of(to: WebhookTarget) -> ChannelId | None:
    return None if to.endpoint_id is None else ChannelId(to.endpoint_id)


@lru_cache(maxsize=10_000)
def _address(path: str) -> WebhookTarget:
    match = _PATH.match(path)
    if match is None:
        raise UnknownEndpoint
    return WebhookTarget.of(match[1], "waha", match[2])
