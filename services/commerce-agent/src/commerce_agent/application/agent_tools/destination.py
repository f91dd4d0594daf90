"""Resolves an order's delivery from tool arguments, shared locations and the customer's profile."""

import re
from dataclasses import dataclass, replace

from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.agent_tools.free_text import is_harmless, validate_free_text
from commerce_agent.application.ports.inbound.locations import (
    LocationFinder,
    MapLinkResolver,
    SharedLocation,
)
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.domain.entities.order import OrderIncomplete
from commerce_agent.domain.services.customer_texts.orders import point_text
from commerce_agent.domain.services.shipping.places import complete_address
from commerce_agent.domain.services.text.map_links import ShortLink
from commerce_agent.domain.value_objects.delivery import (
    PICK_UP,
    Delivery,
    DeliveryMethod,
    Location,
)

LAST_ADDRESS = "last_address"
"""The delivery method that ships to where the customer's last order went."""


@dataclass(frozen=True, slots=True)
class DeliveryResolver:
    """Combines the delivery details that a customer gives over several messages."""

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
        """Return the order's delivery details, or ``None`` if none were given yet.

        Recipient, time and quote are kept. Makes network calls to resolve short map links.

        Raises:
            UnsafeFreeText: the model made up part of the address.
            OrderIncomplete: the order is to be shipped but has no address.
        """
        found = await self._destination(context, before, method, address)
        if found is None or before is None:
            return found
        return replace(before, method=found.method, address=found.address, location=found.location)

    async def _destination(
        self,
        context: AgentContext,
        before: Delivery | None,
        method: str | None,
        address: str | None,
    ) -> Delivery | None:
        if method == DeliveryMethod.PICK_UP:
            return PICK_UP
        if method == LAST_ADDRESS and context.last_delivery and not address:
            return context.last_delivery
        old = before.address if before else ""
        is_pick_up = before is not None and before.method is DeliveryMethod.PICK_UP
        if method is None and address is None and is_pick_up:
            return before
        place = await self.places.latest(context.tenant_id, context.conversation_id)
        if method is None and address is None and before is None and place is None:
            return None
        text = validate_free_text(context, address) if address else old
        if address and context.delivery.needs_place:
            text = complete_address(old, text)
        point = await self._point(place)
        if (
            point is not None
            and before
            and point == before.location
            and not _is_same_address(text, old)
        ):
            point = None  # the pin belongs to the previous address
        elif point is None and before and text == old:
            point = before.location  # it may come from an earlier order
        text = text or await self._profile_address(context) or _pin_label(context, place)
        if not text:
            raise OrderIncomplete(
                "the customer has not given a delivery address", missing="address"
            )
        return Delivery(method=DeliveryMethod.SHIPPING, address=text, location=point)

    async def _point(self, place: SharedLocation | None) -> Location | None:
        point = place.location if place else None
        return await self.map_links.follow(point) if isinstance(point, ShortLink) else point

    async def _profile_address(self, context: AgentContext) -> str:
        customer = await self.customers.get(context.tenant_id, context.customer_id)
        return customer.address or ""


def _pin_label(context: AgentContext, place: SharedLocation | None) -> str:
    """Return the label for a pin that has no address."""
    if place is None or isinstance(place.location, ShortLink):
        return ""
    harmless = is_harmless(place.name, context.written, currency=context.currency)
    return place.name if place.name and harmless else point_text(context.language)


def _is_same_address(new: str, old: str) -> bool:
    """Check whether two addresses are the same, one perhaps more complete than the other."""
    new_words, old_words = (set(re.findall(r"\w+", each.lower())) for each in (new, old))
    return new_words <= old_words or old_words <= new_words
