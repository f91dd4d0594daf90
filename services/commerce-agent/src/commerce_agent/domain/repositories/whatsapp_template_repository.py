"""Repository interface for WhatsApp templates."""

from collections.abc import Sequence
from typing import Protocol

from commerce_agent.domain.entities.channels.template import WhatsAppTemplate
from commerce_agent.domain.value_objects.ids import WhatsAppTemplateId
from shared.kernel.ids import ChannelId


class WhatsAppTemplateRepository(Protocol):
    """The WhatsApp templates of the unit of work's tenant."""

    async def get(self, template_id: WhatsAppTemplateId) -> WhatsAppTemplate:
        """Return a template, even a deleted one. Raises `WhatsAppTemplateNotFound`."""
        ...

    async def list(self, channel_id: ChannelId | None = None) -> Sequence[WhatsAppTemplate]:
        """List the templates of one number or of all, by name, without the deleted ones."""
        ...

    def add(self, template: WhatsAppTemplate) -> None:
        """Add a template. Writing it may raise `WhatsAppTemplateExists`."""
        ...
