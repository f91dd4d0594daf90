"""Domain events of outbound webhook endpoints."""

from uuid import UUID

from shared.kernel.events import DomainEvent


class WebhookEndpointStopped(DomainEvent):
    """An endpoint was disabled because it failed for too long or asked to stop."""

    name = "webhook_endpoint.stopped"

    endpoint_id: UUID
    reason: str
