"""Port for the templates that Meta holds for a number. Never called inside a transaction."""

from collections.abc import Sequence
from typing import Protocol

from commerce_agent.domain.entities.channel import Channel
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.entities.whatsapp_template import WhatsAppTemplate


class TemplateCatalog(Protocol):
    """Every method raises `MetaRefused` or `MetaUnavailable` if the call fails."""

    async def list(self, tenant: Tenant, channel: Channel) -> Sequence[WhatsAppTemplate]:
        """Fetch all of the number's templates, as new entities that are not stored."""
        ...

    async def submit(
        self, tenant: Tenant, channel: Channel, draft: WhatsAppTemplate
    ) -> WhatsAppTemplate:
        """Submit a template for review. Returns it with Meta's id, status and category."""
        ...

    async def delete(self, tenant: Tenant, channel: Channel, template: WhatsAppTemplate) -> None:
        """Delete one language of a template."""
        ...
