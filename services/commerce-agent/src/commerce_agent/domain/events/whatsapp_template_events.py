"""Events of WhatsApp templates."""

from uuid import UUID

from shared.kernel.events import DomainEvent


class WhatsAppTemplateStatusChanged(DomainEvent):
    """Meta approved, rejected, paused or disabled a template, or it was deleted."""

    name = "whatsapp_template.status_changed"

    template_id: UUID
    channel_id: UUID
    status: str
