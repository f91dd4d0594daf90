"""Resolves an order's address, recipient and time from tool arguments and the customer's words."""

import re
from dataclasses import dataclass, replace
from datetime import datetime

from commerce_agent.application.agent_tools.addresses import regions
from commerce_agent.application.agent_tools.addresses.text import (
    checked_address,
    is_from_image,
    is_same,
    pins_for,
)
from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.agent_tools.free_text import (
    UnsafeFreeText,
    is_harmless,
    validate_free_text,
)
from commerce_agent.application.ports.inbound import LocationFinder, MapLinkResolver, SharedLocation
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import OrderIncomplete
from commerce_agent.domain.services.customer_texts.orders import point_text
from commerce_agent.domain.services.delivery.places import keeps_region
from commerce_agent.domain.services.delivery.schedule import (
    TimeNotAvailable,
    check_time,
    is_only_time,
    means_at_once,
    names_day,
    read_time,
)
from commerce_agent.domain.services.text.map_links import ShortLink
from commerce_agent.domain.value_objects.customers.phone import parse_phone
from commerce_agent.domain.value_objects.delivery import PICK_UP, Delivery, DeliveryMethod, Location
from commerce_agent.domain.value_objects.orders.ready_day import ReadyDay
from commerce_agent.domain.value_objects.questions import RegionQuestion

LAST_ADDRESS = "last_address"
"""The delivery method that ships to where the customer's last order went."""


@dataclass(frozen=True, slots=True)
class DeliveryResolver:
    """Combines the delivery details that a customer gives over several messages."""

    customers: CustomerService
    places: LocationFinder
    map_links: MapLinkResolver

    async def resolve(
        self,
        context: AgentContext,
        before: Delivery | None,
        *,
        method: str | None,
        address: str | None,
        region: str | None,
    ) -> regions.Destination | None:
        """Return the delivery with its region, or with the places to offer. Raises as `find`."""
        address, answer = regions.split_reply(context, before, address)
        found = await self.find(context, before, method=method, address=address)
        if found is None:
            return None
        if found.method is DeliveryMethod.PICK_UP:
            return regions.Destination(found)
        if address and (own := await self._without_added_place(context, before, address)):
            found = replace(found, address=own).without_region()
            if before and keeps_region(own, before):
                found = found.with_region_of(before)
            region = region or address
        return regions.with_region(
            context, before, found, region or answer, is_with_address=bool(address)
        )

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
            UnsafeFreeText, AddressFragment: the model made up or left out part of the address.
            OrderIncomplete: the order is to be shipped but has no address.
        """
        found = await self._destination(context, before, method, address)
        if found is None:
            return None
        last = context.last_delivery
        if last and found.address == last.address:
            found = found.with_region_of(last)
        if before is None:
            return found
        moved = replace(before, method=found.method, address=found.address, location=found.location)
        if moved.address == before.address or keeps_region(moved.address, before):
            return moved
        return moved.with_region_of(found)

    async def for_estimate(self, context: AgentContext, place: str) -> Delivery:
        """Return a place with its pin. Without a place, take the last pin or the last address."""
        if place and not context.shipping.tiers:
            return Delivery(method=DeliveryMethod.SHIPPING, address=place)
        shared, point = await self._pin(context, place, None)
        if not (place or shared) and context.last_delivery:
            return context.last_delivery
        if place and point is None:
            point = await self._pin_meant_by(context, place)
        text = place or _pin_label(context, shared) or point_text(context.language)
        return Delivery(method=DeliveryMethod.SHIPPING, address=text, location=point)

    async def _pin_meant_by(self, context: AgentContext, place: str) -> Location | None:
        """Return the last pin, if ``place`` is its label or answers the question for its region."""
        shared, point = await self._pin(context, "", None)
        label = _pin_label(context, shared) or point_text(context.language)
        question = context.open_question
        is_asked = isinstance(question, RegionQuestion) and question.is_about(label)
        return point if is_asked or place == label else None

    async def _without_added_place(
        self, context: AgentContext, before: Delivery | None, address: str
    ) -> str | None:
        """Return the customer's part of an address to which the model added a place, if it did."""
        last = context.last_delivery
        own = [context.written, before.address if before else "", last.full_address if last else ""]
        if not (context.delivery.needs_place and regions.has_added_place(address, own)):
            return None
        own.append(await self._profile_address(context))
        if is_from_image(context, address, own) or not regions.has_added_place(address, own):
            return None
        return regions.without_added_place(address, own)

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
        text = old
        last = context.last_delivery
        if address:
            stored = (await self._profile_address(context), last.address if last else "")
            text = checked_address(context, address, old, stored)
        shared, point = await self._pin(context, text, before)
        if method is None and address is None and before is None and shared is None:
            return None
        if not text and point is None:
            text = await self._profile_address(context)
            point = (await self._pin(context, text, None))[1]
        text = text or _pin_label(context, shared)
        if not text:
            raise OrderIncomplete(
                "the customer has not given a delivery address", missing="address"
            )
        return Delivery(method=DeliveryMethod.SHIPPING, address=text, location=point)

    async def _pin(
        self, context: AgentContext, address: str, before: Delivery | None
    ) -> tuple[SharedLocation | None, Location | None]:
        """Return the address's own pin: one from the chat, or else the one that it already has."""
        chat = await self.places.recent(context.tenant_id, context.conversation_id)
        known = [each for each in (before, context.last_delivery) if each and each.location]
        own = [each.location for each in known if each.address == address]
        if before and before.location and is_same(address, before.address, context.customer_text):
            own.insert(0, before.location)
        taken = {each.location for each in known} - set(own)
        new = {each.pin for each in chat if each.pin and each.turn == chat[-1].turn}
        for shared in pins_for(address, chat):
            link = shared.location
            point = await self.map_links.follow(link) if isinstance(link, ShortLink) else link
            if point not in taken or new == {shared}:  # a customer may send a pin again
                return shared, point
        return None, next(iter(own), None)

    async def _profile_address(self, context: AgentContext) -> str:
        customer = await self.customers.get(context.tenant_id, context.customer_id)
        return customer.address or ""


def _pin_label(context: AgentContext, shared: SharedLocation | None) -> str:
    """Return the label for a pin that has no address."""
    if shared is None or isinstance(shared.location, ShortLink):
        return ""
    harmless = is_harmless(shared.name, context.written, currency=context.currency)
    return shared.name if shared.name and harmless else point_text(context.language)


_SIGNIFICANT_DIGITS = 8


@dataclass(frozen=True, slots=True)
class DeliveryDetails:
    delivery: Delivery | None
    note: str | None
    """``None`` leaves the order's note as it is."""
    is_time_unclear: bool = False


def with_recipient(
    context: AgentContext, delivery: Delivery | None, name: str | None, phone: str | None
) -> Delivery | None:
    """Set the name and the phone number that are given. Raises `UnsafeFreeText`, `BadPhone`."""
    if delivery is None:
        return None
    if name is not None:
        delivery = replace(delivery, recipient_name=validate_free_text(context, name))
    if phone is not None:
        phone = written_phone(context, phone, delivery.recipient_phone)
        delivery = replace(delivery, recipient_phone=phone)
    return delivery


def with_sender(
    context: AgentContext, delivery: Delivery | None, name: str | None, phone: str | None
) -> Delivery | None:
    """Set a dropshipper as the sender. An empty name makes the shop the sender again.

    Raises `UnsafeFreeText`, `BadPhone`, `BadDelivery`, `OrderIncomplete`.
    """
    if delivery is None:
        if name or phone:  # dropping it would put the shop's name and prices in the parcel
            raise OrderIncomplete("give the sender again with the address", missing="address")
        return None
    name = delivery.sender_name if name is None else validate_free_text(context, name)
    kept = delivery.sender_phone if name else ""
    phone = kept if phone is None else written_phone(context, phone, kept)
    return replace(delivery, sender_name=name, sender_phone=phone)


def written_phone(context: AgentContext, phone: str, stored: str = "") -> str:
    """Return a phone number that is stored, or that the customer wrote or may show in an image.

    Raises `UnsafeFreeText`, `BadPhone`.
    """
    digits = re.sub(r"\D", "", context.written + stored)
    if phone and parse_phone(phone)[-_SIGNIFICANT_DIGITS:] not in digits and not context.has_image:
        raise UnsafeFreeText
    return phone


def with_time(
    context: AgentContext,
    delivery: Delivery | None,
    note: str | None,
    time: str | None,
    saved: str,
    ready: ReadyDay | None = None,
) -> DeliveryDetails:
    """Set the time. ``saved`` is the order's note so far. Raises `UnsafeFreeText`.

    If the shop takes times, one in the note counts too, so that it is always checked. If it does
    not, words without an hour, such as "sore", go into the note.
    """
    if delivery is None:
        return DeliveryDetails(delivery, note)
    if note and context.delivery.takes_times:
        parts = [each.strip() for each in note.split(";")]
        times = [each for each in parts if _is_time(context, each)]
        note = "; ".join(each for each in parts if each not in times)
        time = time or next(reversed(times), None)
    if not time:
        return DeliveryDetails(delivery, note)
    moment = read_time(
        _with_day(context, delivery, time, note or saved, ready), context.opening_hours, context.now
    )
    if moment is not None or means_at_once(time):
        return DeliveryDetails(replace(delivery, scheduled_for=moment), note)
    if context.delivery.takes_times:
        return DeliveryDetails(delivery, note, is_time_unclear=True)
    rest = saved if note is None else note
    time_text = validate_free_text(context, time)
    return DeliveryDetails(
        delivery, rest if time_text in rest else f"{rest}; {time_text}".removeprefix("; ")
    )


def time_in(context: AgentContext, order: Order, remarks: str) -> datetime | None:
    """Return the time among the remarks that came with a yes, if the shop takes times.

    A bare hour is on the day that the remarks or the recap name.
    """
    words = " ".join(filter(is_only_time, remarks.split(", ")))
    if not (words and context.delivery.takes_times and order.delivery):
        return None
    words = _with_day(context, order.delivery, words, order.note, order.ready)
    return read_time(words, context.opening_hours, context.now)


def fits_recap(context: AgentContext, order: Order, time: datetime) -> bool:
    """Check that a time is available, and that the recap names no other."""
    try:
        check_time(
            time, context.opening_hours, context.delivery.lead_time, context.now, order.ready
        )
    except TimeNotAvailable:
        return False
    return order.delivery is not None and order.delivery.scheduled_for in (None, time)


def _with_day(
    context: AgentContext, delivery: Delivery, time: str, note: str, ready: ReadyDay | None
) -> str:
    """Add the day to a bare hour: the order's, one in the note ("buat besok") or the ready day."""
    if names_day(time):
        return time
    if delivery.scheduled_for is not None and delivery.scheduled_for > context.now:
        return f"{delivery.scheduled_for:%Y-%m-%d} {time}"
    days = [each for each in note.split(";") if is_only_time(each) and names_day(each)]
    if ready is not None and not days:
        days = [ready.day.isoformat()]
    return " ".join((*days[-1:], time))


def _is_time(context: AgentContext, text: str) -> bool:
    """Check that a text is a time with an hour, or "secepatnya", and nothing else."""
    has_hour = read_time(text, context.opening_hours, context.now) is not None
    return is_only_time(text) and (has_hour or means_at_once(text))
