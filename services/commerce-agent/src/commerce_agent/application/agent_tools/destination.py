"""Where an order goes: what was said now or before, a pin or map link in the chat, the profile."""

import re
from dataclasses import dataclass

from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.agent_tools.free_text import is_harmless, validate_free_text
from commerce_agent.application.ports.locations import (
    LocationFinder,
    MapLinkResolver,
    SharedLocation,
)
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.domain.entities.order import OrderIncomplete
from commerce_agent.domain.services.customer_texts.orders import point_text
from commerce_agent.domain.services.text.map_links import ShortLink
from commerce_agent.domain.value_objects.delivery import (
    PICK_UP,
    Delivery,
    DeliveryMethod,
    Location,
)


@dataclass(frozen=True, slots=True)
class DeliveryResolver:
    """Puts the pieces together that customers give one by one."""

    customers: CustomerService
    places: LocationFinder
    map_links: MapLinkResolver

    async def find(
        self,
        context: AgentContext,
        before: Delivery | None,
        *,
        method: str | None,
        address: str | None,
    ) -> Delivery | None:
        """``None``: nobody has said anything of it yet. Makes network calls for short links.

        Raises:
            UnsafeFreeText: the model made up part of the address.
            OrderIncomplete: it should be shipped, and nobody said where.
        """
        if method == DeliveryMethod.PICK_UP:
            return PICK_UP
        old = before.address if before else ""
        if method is None and address is None and before == PICK_UP:
            return before
        place = await self.places.latest(context.tenant_id, context.conversation_id)
        if method is None and address is None and before is None and place is None:
            return None
        text = validate_free_text(context, address) if address else old
        point = await self._point(place)
        if point is not None and before and point == before.location and not _extends(text, old):
            point = None  # that is where the other address was
        text = text or await self._home(context) or _name(context, place)
        if not text:
            raise OrderIncomplete("nobody said where the order goes", missing="address")
        return Delivery(method=DeliveryMethod.SHIPPING, address=text, location=point)

    async def _point(self, place: SharedLocation | None) -> Location | None:
        point = place.location if place else None
        return await self.map_links.follow(point) if isinstance(point, ShortLink) else point

    async def _home(self, context: AgentContext) -> str:
        customer = await self.customers.get(context.tenant_id, context.customer_id)
        return customer.address or ""


def _name(context: AgentContext, place: SharedLocation | None) -> str:
    """What a place without an address is called."""
    if place is None or isinstance(place.location, ShortLink):
        return ""
    harmless = is_harmless(place.name, context.written, currency=context.currency)
    return place.name if place.name and harmless else point_text(context.language)


def _extends(new: str, old: str) -> bool:
    """Whether it is the same address, told more or less completely."""
    ours, theirs = (set(re.findall(r"\w+", each.lower())) for each in (new, old))
    return ours <= theirs or theirs <= ours
