"""Ports for webhook endpoints: URLs that subscribe to a shop's events."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol
from uuid import UUID

from commerce_agent.application.queries.webhook_delivery_queries import DeliveryRow
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.ids import TenantId
from shared.messaging.port import Claim


class WebhookEndpointNotFound(NotFound):
    code = "webhook_endpoint_not_found"
    message = "There is no such webhook endpoint."


class BadWebhookUrl(Invalid):
    code = "bad_webhook_url"
    message = "A webhook endpoint needs an http or https URL."


class TooManyEndpoints(Conflict):
    code = "too_many_webhook_endpoints"
    message = "A shop can have at most 20 webhook endpoints."


@dataclass(frozen=True, slots=True, kw_only=True)
class EndpointRow:
    id: UUID
    url: str
    description: str
    events: Sequence[str]
    active: bool
    stopped_because: str | None
    """The reason for which the platform disabled it, or ``None``."""
    failures: int
    """The number of consecutive failed calls."""
    rests_until: datetime | None
    """The circuit breaker is open until this time."""
    previous_valid_until: datetime | None
    """The previous secret also signs until this time."""
    created_at: datetime
    version: int


@dataclass(frozen=True, slots=True, kw_only=True)
class EndpointChanges:
    """Changes to an endpoint. ``None`` leaves a field unchanged."""

    url: str | None = None
    description: str | None = None
    events: Sequence[str] | None = None
    active: bool | None = None


class WebhookEndpoints(Protocol):
    """One tenant's endpoints, each method in a transaction of its own."""

    async def list(self, tenant_id: TenantId) -> Sequence[EndpointRow]:
        """List all endpoints, oldest first."""
        ...

    async def get(self, tenant_id: TenantId, endpoint_id: UUID) -> EndpointRow:
        """Raises `WebhookEndpointNotFound`."""
        ...

    async def create(
        self, tenant_id: TenantId, *, url: str, events: Sequence[str], description: str = ""
    ) -> tuple[str, EndpointRow]:
        """Subscribe a URL to future events. The secret is returned only this once.

        Raises:
            BadWebhookUrl, UnknownEvent: nothing is created.
            TooManyEndpoints: the shop has reached the limit.
        """
        ...

    async def change(
        self,
        tenant_id: TenantId,
        endpoint_id: UUID,
        changes: EndpointChanges,
        *,
        expected_version: int | None = None,
    ) -> EndpointRow:
        """Update an endpoint. Re-enabling it clears its failures, and it receives only new events.

        Raises:
            WebhookEndpointNotFound, VersionConflict, BadWebhookUrl, UnknownEvent: nothing changed.
        """
        ...

    async def remove(self, tenant_id: TenantId, endpoint_id: UUID) -> None:
        """Delete an endpoint with its delivery log. Raises `WebhookEndpointNotFound`."""
        ...

    async def rotate_secret(
        self, tenant_id: TenantId, endpoint_id: UUID
    ) -> tuple[str, EndpointRow]:
        """Create a new secret, returned only this once. The old one also signs for a day."""
        ...

    async def ping(self, tenant_id: TenantId, endpoint_id: UUID) -> DeliveryRow:
        """Send the endpoint a ``webhook.ping``. Raises `WebhookEndpointNotFound`."""
        ...

    async def replay_failed(
        self, tenant_id: TenantId, endpoint_id: UUID, *, since: datetime
    ) -> int:
        """Resend failed deliveries, and events missed while disabled, since ``since``.

        At most 1,000 of each are queued, oldest first. Returns their number.

        Raises:
            WebhookEndpointNotFound: there is no such endpoint.
        """
        ...


class EventFanOut(Protocol):
    async def handle(self, claim: Claim) -> None:
        """Create one delivery for each event that an endpoint has not had yet, even across crashes.

        Raises `ClaimLost`.
        """
        ...
