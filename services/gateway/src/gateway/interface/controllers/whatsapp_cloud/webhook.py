"""Webhook endpoint for Meta's Cloud API: the verification handshake, and signed events."""

import re
from collections.abc import Awaitable, Mapping, Sequence

from starlette.datastructures import QueryParams
from starlette.exceptions import HTTPException
from starlette.responses import PlainTextResponse, Response
from starlette.types import Scope

from commerce_agent.application.services.channels.cloud_numbers import HandshakeRefused
from gateway.application.public_urls import CLOUD_WEBHOOK_PREFIX
from gateway.application.services.webhooks import UnknownEndpoint
from gateway.interface.http.webhook_endpoint import (
    CONTENT_LENGTH,
    MAX_HEADER_LENGTH,
    UUID_PATTERN,
    WebhookEndpoint,
    WebhookTarget,
)
from gateway.wiring.container import Container
from shared.channels.capabilities import ChannelKind
from shared.inbox import InboxEvent
from shared.kernel.ids import ChannelId

_PATH = re.compile(rf"{CLOUD_WEBHOOK_PREFIX}({UUID_PATTERN})/({UUID_PATTERN})\Z")
_SIGNATURE_HEADER = "x-hub-signature-256"
_USED_HEADERS = {name.encode(): name for name in ("user-agent", _SIGNATURE_HEADER, CONTENT_LENGTH)}


class CloudWebhook(WebhookEndpoint):
    """The ASGI endpoint for ``/v1/crm/webhook/whatsapp-cloud/{tenant_id}/{channel_id}``."""

    route = CLOUD_WEBHOOK_PREFIX + "{tenant_id}/{channel_id}"
    max_body_bytes = 3 * 1024 * 1024  # Meta's limit

    def address(self, path: str) -> WebhookTarget:
        match = _PATH.match(path)
        if match is None:
            raise UnknownEndpoint
        return WebhookTarget.of(match[1], ChannelKind.WHATSAPP_CLOUD.value, match[2])

    def headers(self, given: Sequence[tuple[bytes, bytes]]) -> dict[str, str]:
        return {
            header: value[:MAX_HEADER_LENGTH].decode("latin-1")
            for name, value in given
            if (header := _USED_HEADERS.get(name.lower()))
        }

    def admit(
        self, container: Container, to: WebhookTarget, headers: Mapping[str, str]
    ) -> Awaitable[None]:
        signature = headers.get(_SIGNATURE_HEADER)
        return container.cloud_webhook_access.admit(to.tenant_id, _channel(to), signature)

    async def event(
        self, container: Container, to: WebhookTarget, headers: dict[str, str], body: bytes
    ) -> InboxEvent:
        signature = headers.pop(_SIGNATURE_HEADER, None)
        access = container.cloud_webhook_access
        signed_by = await access.verify(to.tenant_id, _channel(to), body, signature)
        return InboxEvent(to.tenant_id, to.source, signed_by, body, headers)

    async def answer_other_method(self, scope: Scope, to: WebhookTarget) -> Response:
        """Answer Meta's handshake: return its challenge if it knows the verify token."""
        if scope["method"] != "GET":
            raise HTTPException(405, "Webhooks must use POST.", {"allow": "GET, POST"})
        container: Container = scope["state"]["container"]
        await container.cloud_webhook_access.endpoint(to.tenant_id, _channel(to))
        query = QueryParams(scope["query_string"])
        if query.get("hub.mode") != "subscribe" or "hub.challenge" not in query:
            raise HandshakeRefused
        token = query.get("hub.verify_token", "")
        await container.cloud_setup.accept_handshake(to.tenant_id, _channel(to), token)
        headers = {"x-content-type-options": "nosniff", "cache-control": "no-store"}
        return PlainTextResponse(query["hub.challenge"], headers=headers)


def _channel(to: WebhookTarget) -> ChannelId:
    assert to.endpoint_id is not None
    return ChannelId(to.endpoint_id)
