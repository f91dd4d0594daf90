"""Customers who move their WhatsApp account to a new number or user id."""

from datetime import datetime, timedelta

from commerce_agent.application.services.customers.number_changes import follow_account
from commerce_agent.application.services.inbound.result import IngestResult, ignored, stored_result
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.channel import Channel
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.services.alias_rules import addresses_of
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
    if customer not in leaving and await _wrote_since(uow, leaving, event.sent_at):
        return ignored("duplicate")  # the previous number has a new owner by now
    former = list(previous)
    for each in leaving:
        if set(current).isdisjoint(each.addresses):
            former += each.addresses
    for other in others:
        await uow.merge_customers(customer, other)
    for address in current:
        customer.add_address(address)
    await follow_account(uow, customer, former=former, current=current)
    conversation = await uow.conversations.open(channel.id, customer.id, address=event.chat)
    return stored_result(conversation.id)


async def _wrote_since(uow: UnitOfWork, customers: list[Customer], moment: datetime | None) -> bool:
    if moment is None:
        return False
    within = await uow.now() - moment + timedelta(seconds=1)  # Meta's times are whole seconds
    for chat in await uow.conversations.of_customers([each.id for each in customers]):
        if await uow.messages.last_customer_message_at(chat.id, within=within):
            return True
    return False
