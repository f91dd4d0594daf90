"""Webhook endpoint for payment providers: verify the sender, store the body, return 200.

The body is not trusted: the worker asks the provider for the payment's status.
"""

import re
from collections.abc import Awaitable, Mapping, Sequence

from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payments import PaymentProvider
from gateway.application.services.webhooks import UnknownEndpoint
from gateway.interface.http.webhook_endpoint import (
    MAX_HEADER_LENGTH,
    UUID_PATTERN,
    WebhookEndpoint,
    WebhookTarget,
)
from gateway.wiring.container import Container
from shared.inbox import InboxEvent

PREFIX = "/v1/crm/webhook/payments/"

_PROVIDERS = "|".join(PaymentProvider)
_PATH = re.compile(rf"{PREFIX}({_PROVIDERS})/({UUID_PATTERN})(?:/({UUID_PATTERN}))?\Z")
_MAX_SIGNATURE_HEADER_LENGTH = 4096
_STORED_HEADERS = frozenset({"content-type", "user-agent", "x-request-id", "webhook-id"})


class PaymentWebhook(WebhookEndpoint):
    """The endpoint for ``POST /v1/crm/webhook/payments/{provider}/{tenant_id}[/{account_id}]``."""

    route = PREFIX + "{provider}/{tenant_id}"

    def address(self, path: str) -> WebhookTarget:
        match = _PATH.match(path)
        if match is None:
            raise UnknownEndpoint
        return WebhookTarget.of(match[2], match[1], match[3])

    def headers(self, given: Sequence[tuple[bytes, bytes]]) -> dict[str, str]:
        """Return all headers, since each provider signs with its own. The last duplicate wins."""
        return {
            name.decode("latin-1"): value[:_MAX_SIGNATURE_HEADER_LENGTH].decode("latin-1")
            for name, value in given
        }

    def admit(
        self, container: Container, to: WebhookTarget, headers: Mapping[str, str]
    ) -> Awaitable[None]:
        return container.payment_webhook_access.admit(
            to.tenant_id, PaymentProvider(to.source), _account(to)
        )

    async def event(
        self, container: Container, to: WebhookTarget, headers: dict[str, str], body: bytes
    ) -> InboxEvent:
        account_id = await container.payment_webhook_access.verify(
            to.tenant_id, PaymentProvider(to.source), _account(to), headers, body
        )
        return InboxEvent(
            tenant_id=to.tenant_id,
            source=to.source,
            endpoint_id=account_id,
            body=body,
            headers={
                name: headers[name][:MAX_HEADER_LENGTH] for name in _STORED_HEADERS & headers.keys()
            },
        )


def _account(to: WebhookTarget) -> PaymentAccountId | None:
    return None if to.endpoint_id is None else PaymentAccountId(to.endpoint_id)
