"""Read models of webhook deliveries for the console and the REST API."""

from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from shared.kernel.errors import NotFound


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
