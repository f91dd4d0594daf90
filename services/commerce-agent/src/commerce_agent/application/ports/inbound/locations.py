"""Ports for locations that customers share, as a pin or a map link."""

from dataclasses import dataclass
from typing import Protocol

from commerce_agent.domain.services.text.map_links import ShortLink
from commerce_agent.domain.value_objects.delivery import Location
from shared.kernel.ids import ConversationId, TenantId


@dataclass(frozen=True, slots=True)
class SharedLocation:
    """A location that a customer shared in the chat."""

    location: Location | ShortLink
    name: str = ""
    """The place's name in WhatsApp. Empty for a bare pin."""


class LocationFinder(Protocol):
    """Finds locations in customers' messages. The model's output is never a source."""

    async def latest(
        self, tenant_id: TenantId, conversation_id: ConversationId
    ) -> SharedLocation | None:
        """Return the last location that the customer sent within a day."""
        ...


class MapLinkResolver(Protocol):
    """Follows short links of map services."""

    async def follow(self, link: ShortLink) -> Location | None:
        """Resolve a link to coordinates, or ``None`` if it has none or the request times out.

        Makes network calls, so no transaction may be open.
        """
        ...
