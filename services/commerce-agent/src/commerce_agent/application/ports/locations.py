"""Places that customers send: a pin, or a link to a map."""

from dataclasses import dataclass
from typing import Protocol

from commerce_agent.domain.services.text.map_links import ShortLink
from commerce_agent.domain.value_objects.delivery import Location
from shared.kernel.ids import ConversationId, TenantId


@dataclass(frozen=True, slots=True)
class SharedLocation:
    """Where somebody wants their order."""

    location: Location | ShortLink
    name: str = ""
    """What WhatsApp calls it; empty for a bare point."""


class LocationFinder(Protocol):
    """Finds places in chats. Nothing the model says is one."""

    async def latest(
        self, tenant_id: TenantId, conversation_id: ConversationId
    ) -> SharedLocation | None:
        """The last one that the customer sent within a day."""
        ...


class MapLinkResolver(Protocol):
    """Follows short links of map services."""

    async def follow(self, link: ShortLink) -> Location | None:
        """The point that it leads to; ``None``: none, or it did not say so in time. Makes network
        calls, so no transaction may be open."""
        ...
