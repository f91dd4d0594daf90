"""Customers who move their WhatsApp account to a new number or user id."""

from datetime import timedelta

from commerce_agent.application.services.customers.addresses import move_customer, wrote_after
from commerce_agent.application.services.customers.merge import merge_customers
from commerce_agent.application.services.inbound.result import IngestResult, ignored, stored_result
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.services.inbound.alias_rules import addresses_of
from shared.channels.events import AddressChangedEvent


async def follow_address_change(
    uow: UnitOfWork, channel: Channel, event: AddressChangedEvent
) -> IngestResult:
    """Move the customer to the new addresses, and release the previous ones. The caller commits.

    A customer who already wrote from a new address is the same person, and is merged.
    """
    current = addresses_of(event.chat, event.user_id)
    previous = addresses_of(event.alternate, event.previous_user_id)
    known = await uow.customers.find_by_addresses((*current, *previous))
    leaving = [each for each in known if not set(previous).isdisjoint(each.addresses)]
    if not leaving:
        return ignored("unknown_address")
    customer, *others = known
    since = event.sent_at and event.sent_at - timedelta(seconds=1)  # Meta's times are whole seconds
    if customer not in leaving and since and await wrote_after(uow, leaving, since):
        return ignored("duplicate")  # the previous number has a new owner by now
    former = list(previous)
    for each in leaving:
        if set(current).isdisjoint(each.addresses):
            former += each.addresses
    for other in others:
        await merge_customers(uow, customer, other)
    for address in current:
        customer.add_address(address)
    await move_customer(uow, customer, former=former, current=current, moved_at=event.sent_at)
    if customer.is_private:
        return stored_result()
    conversation = await uow.conversations.open(channel.id, customer.id, address=event.chat)
    return stored_result(conversation.id)
