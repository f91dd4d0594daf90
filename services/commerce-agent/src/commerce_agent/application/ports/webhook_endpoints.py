"""Addresses that are told of a shop's events."""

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
    """There is no such endpoint."""

    code = "webhook_endpoint_not_found"
    message = "There is no such endpoint."


class BadWebhookUrl(Invalid):
    """An endpoint has an http or https address."""

    code = "bad_webhook_url"
    message = "An endpoint has an http or https address."


class TooManyEndpoints(Conflict):
    """A shop has twenty endpoints at most."""

    code = "too_many_webhook_endpoints"
    message = "A shop has twenty endpoints at most."


@dataclass(frozen=True, slots=True, kw_only=True)
class EndpointRow:
    id: UUID
    url: str
    description: str
    events: Sequence[str]
    active: bool
    stopped_because: str | None
    """Why the platform has switched it off; ``None``: it has not."""
    failures: int
    """Calls in a row that were not taken."""
    rests_until: datetime | None
    """Until then it is left alone."""
    previous_valid_until: datetime | None
    """Until then the secret before the present one signs too."""
    created_at: datetime
    version: int


@dataclass(frozen=True, slots=True, kw_only=True)
class EndpointChanges:
    """What is to be different; ``None`` leaves it as it is."""

    url: str | None = None
    description: str | None = None
    events: Sequence[str] | None = None
    active: bool | None = None


class WebhookEndpoints(Protocol):
    """One tenant's endpoints, each method in a transaction of its own."""

    async def list(self, tenant_id: TenantId) -> Sequence[EndpointRow]:
        """All of them, the oldest first."""
        ...

    async def get(self, tenant_id: TenantId, endpoint_id: UUID) -> EndpointRow:
        """Raises `WebhookEndpointNotFound`."""
        ...

    async def create(
        self, tenant_id: TenantId, *, url: str, events: Sequence[str], description: str = ""
    ) -> tuple[str, EndpointRow]:
        """Tell it of what happens from now on. The secret is shown this once.

        Raises:
            BadWebhookUrl, UnknownEvent: nothing was made.
            TooManyEndpoints: the shop has as many as it may.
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
        """One that is switched on again begins with a clean record, and with what happens from then
        on.

        Raises:
            WebhookEndpointNotFound, VersionConflict, BadWebhookUrl, UnknownEvent: nothing changed.
        """
        ...

    async def remove(self, tenant_id: TenantId, endpoint_id: UUID) -> None:
        """With the log of what it was told. Raises `WebhookEndpointNotFound`."""
        ...

    async def rotate_secret(
        self, tenant_id: TenantId, endpoint_id: UUID
    ) -> tuple[str, EndpointRow]:
        """Make a new secret, shown this once; the present one signs too for a day."""
        ...

    async def ping(self, tenant_id: TenantId, endpoint_id: UUID) -> DeliveryRow:
        """Send it a ``webhook.ping``. Raises `WebhookEndpointNotFound`."""
        ...

    async def replay_failed(
        self, tenant_id: TenantId, endpoint_id: UUID, *, since: datetime
    ) -> int:
        """Tell it what it has not taken since then, and what happened while it was switched off, a
        thousand of each at most, the oldest first; how many that are.

        Raises:
            WebhookEndpointNotFound: there is no such endpoint.
        """
        ...


class EventFanOut(Protocol):
    async def handle(self, claim: Claim) -> None:
        """Make deliveries of what an endpoint has not been told of yet: one of each event, whatever
        happens in between. Raises `ClaimLost`."""
        ...
