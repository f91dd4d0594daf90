"""Recognises the events of private contacts, which are dropped before anything is stored."""

from datetime import datetime, timedelta
from typing import Final

from commerce_agent.application.ports.inbound import ReceivedEvent
from commerce_agent.application.services.customers.addresses import find_or_create_customer
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.services.inbound.alias_rules import addresses_of, phone_addresses
from shared.channels.events import (
    AckEvent,
    ChannelEvent,
    DownloadStartedEvent,
    EditedEvent,
    MarketingPreferenceEvent,
    MessageEvent,
    ReactionEvent,
)

PRIVATE: Final = "private"
"""The reason for which such an event is ignored."""


async def is_private_event(
    uow: UnitOfWork, arrival: ReceivedEvent, event: ChannelEvent, addresses: tuple[str, ...]
) -> bool:
    """Check whether an event is a private contact's, and if so, give them its other address."""
    if isinstance(event, MarketingPreferenceEvent):  # a stop must still hold after an undo
        return False
    addresses = addresses or _named_addresses(event)
    owners = await uow.customers.owners_of(addresses)
    sent_by = _latest_time(arrival, event)
    if not any(owner.keeps_private(sent_by) for owner in owners):
        return False
    if not set(addresses) <= set(owners[0].addresses):
        await find_or_create_customer(uow, uow.tx.tenant_id, addresses, as_of=sent_by)
    return True


async def lacks_number(uow: UnitOfWork, hidden: str) -> bool:
    """Check whether no phone address is stored for a hidden address."""
    owners = await uow.customers.owners_of((hidden,))
    return not any(phone_addresses(owner.addresses) for owner in owners)


def _named_addresses(event: ChannelEvent) -> tuple[str, ...]:
    """Return the addresses of an event that is applied by its message's id alone."""
    match event:
        case DownloadStartedEvent() if event.chat:
            return addresses_of(event.chat, event.alternate)
        case AckEvent() if event.chat:
            return (event.chat,)
    return ()


def _latest_time(arrival: ReceivedEvent, event: ChannelEvent) -> datetime:
    """Return the time by which the event had happened. WhatsApp's times are whole seconds."""
    if isinstance(event, MessageEvent | EditedEvent | ReactionEvent) and event.sent_at:
        rounding = timedelta(seconds=0 if arrival.from_gap_repair else 1)
        return min(event.sent_at + rounding, arrival.received_at)
    return arrival.received_at
