"""Customers who move their WhatsApp account to a new number or user id."""

from commerce_agent.application.services.customers.sender_lookup import find_or_create_customer
from commerce_agent.application.services.inbound.result import IngestResult, ignored, stored_result
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.channel import Channel
from commerce_agent.domain.services.alias_rules import PHONE_SUFFIX
from shared.channels.events import AddressChangedEvent


async def follow_address_change(
    uow: UnitOfWork, channel: Channel, event: AddressChangedEvent
) -> IngestResult:
    """Add the new address to the customer, and send further messages there. The caller commits."""
    if not await uow.customers.find_by_addresses((event.alternate,)):
        return ignored("unknown_address")
    customer = await find_or_create_customer(uow, channel.tenant_id, (event.chat, event.alternate))
    conversation = await uow.conversations.open(channel.id, customer.id, address=event.chat)
    if event.chat.endswith(PHONE_SUFFIX) or not conversation.address.endswith(PHONE_SUFFIX):
        conversation.address = event.chat
    return stored_result(conversation.id)
