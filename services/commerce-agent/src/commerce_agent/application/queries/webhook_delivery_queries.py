"""Read models of webhook deliveries for the console and the REST API."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol
from uuid import UUID

from commerce_agent.application.queries.page import Page
from shared.kernel.errors import NotFound
from shared.kernel.ids import TenantId


class WebhookDeliveryNotFound(NotFound):
    code = "webhook_delivery_not_found"
    message = "There is no such webhook delivery."


@dataclass(frozen=True, slots=True, kw_only=True)
class DeliveryRow:
    id: UUID
    job_id: UUID | None
    endpoint_id: UUID | None
    """Exactly one of ``job_id`` and ``endpoint_id`` is set."""
    type: str
    url: str
    state: str
    """``pending``, ``delivered`` or ``failed``."""
    attempts: int
    last_status: int | None
    last_error: str | None
    next_at: datetime | None
    created_at: datetime
    finished_at: datetime | None


@dataclass(frozen=True, slots=True, kw_only=True)
class DeliveryAttemptRow:
    number: int
    started_at: datetime
    milliseconds: int | None
    """``None`` if the attempt is in progress, or the worker stopped during it."""
    status: int | None
    error: str | None


class WebhookDeliveries(Protocol):
    """Lists and replays a tenant's webhook deliveries."""

    async def list(
        self,
        tenant_id: TenantId,
        *,
        state: str | None = None,
        job_id: UUID | None = None,
        endpoint_id: UUID | None = None,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[DeliveryRow]:
        """List deliveries, newest first. Raises `BadCursor`, `BadLimit`."""
        ...

    async def get(
        self, tenant_id: TenantId, delivery_id: UUID
    ) -> tuple[DeliveryRow, Sequence[DeliveryAttemptRow]]:
        """Get a delivery and its latest attempts, last first. Raises `WebhookDeliveryNotFound`."""
        ...

    async def replay(self, tenant_id: TenantId, delivery_id: UUID) -> DeliveryRow:
        """Resend a delivery now, in any state, and restart its retry schedule.

        It keeps its id, so that a receiver can deduplicate it. Raises `WebhookDeliveryNotFound`.
        """
        ...
