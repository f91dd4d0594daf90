"""Events of WhatsApp templates."""

from dataclasses import dataclass
from typing import ClassVar
from uuid import UUID

from shared.kernel.events import DomainEvent


@dataclass(frozen=True, kw_only=True, slots=True)
class WhatsAppTemplateStatusChanged(DomainEvent):
    """Meta approved, rejected, paused or disabled a template, or it was deleted."""

    name: ClassVar[str] = "whatsapp_template.status_changed"

    template_id: UUID
    channel_id: UUID
    status: str
