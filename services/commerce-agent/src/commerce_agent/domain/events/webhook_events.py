"""Domain events of outbound webhook endpoints."""

from dataclasses import dataclass
from typing import ClassVar
from uuid import UUID

from shared.kernel.events import DomainEvent


@dataclass(frozen=True, kw_only=True, slots=True)
class WebhookEndpointStopped(DomainEvent):
    """An endpoint was disabled because it failed for too long or asked to stop."""

    name: ClassVar[str] = "webhook_endpoint.stopped"

    endpoint_id: UUID
    reason: str
