"""Resolves WhatsApp addresses to a customer, and changes a customer's number. Callers commit.

The messenger reads a conversation's address when it sends, so queued and resent messages follow.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Final

from commerce_agent.application.ports.inbound import IncomingChat
from commerce_agent.application.services.customers.merge import merge_customers
from commerce_agent.application.services.customers.private_contacts import erase_unrecognised
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import (
    Customer,
    NotOnlySimulated,
    PhoneRequired,
    PhoneTaken,
)
from commerce_agent.domain.services.inbound.alias_rules import (
    first_phone,
    former_addresses,
    phone_address,
    phone_addresses,
)
from commerce_agent.domain.value_objects.customers.phone import Phone
from shared.channels.addresses import as_test_address
from shared.kernel.ids import TenantId


async def apply_edited_phone(uow: UnitOfWork, customer: Customer) -> None:
    """Move a customer's chats to the number that staff just entered.

    The former number may be a stranger's, so its hidden addresses, its 24-hour window and the
    consent that it gave do not carry over. A chat whose number was never known stays as it is.

    Raises:
        PhoneTaken: another customer has the number.
        PhoneRequired: the number was removed, but chats use it.
    """
    # An earlier release could give a customer another's number: then only their chats have it.
    chats = () if customer.addresses else await uow.conversations.of_customers([customer.id])
    numbers = phone_addresses(customer.addresses or [chat.address for chat in chats])
    if customer.phone is None:
        if numbers:
            raise PhoneRequired
        return
    customer.become_real()
    address = phone_address(customer.phone)
    if address not in numbers:
        owners = await uow.customers.find_by_addresses((address, *customer.addresses))
        for owner in (*owners, await uow.customers.find_by_phone(customer.phone)):
            if owner is not None and owner.id != customer.id:
                raise PhoneTaken(customer_id=str(owner.id))
    if numbers in ([], [address]):
        return
    now = await uow.now()
    customer.discard_chat_consent(at=now)
    customer.add_address(address)
    former = [each for each in customer.addresses if each != address]
    for conversation in await _remove_addresses(uow, customer, former, to=address):
        conversation.record_redirect(at=now)


async def move_customer(
    uow: UnitOfWork,
    customer: Customer,
    *,
    former: Sequence[str],
    current: Sequence[str],
    moved_at: datetime | None,
) -> None:
    """Move a customer whose account WhatsApp reports at new addresses, which they already have."""
    remaining = [each for each in (*current, *customer.addresses) if each not in former]
    numbers = phone_addresses(remaining)
    if phone_addresses((*former, *current)):
        customer.follow_number(first_phone(numbers[:1]), at=await uow.now())
    await _remove_addresses(uow, customer, former, to=(numbers or remaining)[0])
    await uow.customers.record_move(customer, former, at=moved_at or await uow.now())


async def wrote_after(uow: UnitOfWork, customers: Sequence[Customer], moment: datetime) -> bool:
    """Check whether one of the customers has written since, which outdates an earlier report."""
    within = await uow.now() - moment
    for chat in await uow.conversations.of_customers([each.id for each in customers]):
        if await uow.messages.last_customer_message_at(chat.id, within=within):
            return True
    return False


async def _remove_addresses(
    uow: UnitOfWork, customer: Customer, former: Sequence[str], *, to: str
) -> list[Conversation]:
    """Remove addresses from a customer, and return the conversations that had to move."""
    await uow.customers.find_by_addresses(former)  # waits for a message that is being stored
    customer.remove_addresses(former)
    conversations = await uow.conversations.of_customers([customer.id])
    moved = [each for each in conversations if each.address not in customer.addresses]
    for conversation in moved:
        conversation.use_address(to)
    return moved


_MOVE_TIME: Final = timedelta(seconds=30)
"""A newer message cannot predate a change of number, so new customers need no further query."""


async def find_or_create_customer(
    uow: UnitOfWork,
    tenant_id: TenantId,
    addresses: tuple[str, ...],
    *,
    push_name: str | None = None,
    chat: IncomingChat | None = None,
    as_of: datetime | None = None,
    in_test_chat: bool = False,
) -> Customer:
    """Find or create the customer with these WhatsApp addresses, which belong to one person.

    Unknown addresses are added to the customer. If the addresses match several customers, these are
    merged into the oldest. A known hidden address with a new number is a change of number,
    unless the customer has written since ``as_of``. Addresses that a customer has left since then
    still find that customer. ``push_name`` names a customer who has no name yet. Changes are
    flushed, so that other rows can reference the customer. ``chat`` saves reading what it has.
    """
    known = chat.customers if chat else await uow.customers.find_by_addresses(addresses)
    if not known and as_of:
        age = await _now(uow, chat) - as_of
        if age > _MOVE_TIME:
            former_owner = await uow.customers.find_former_owner(addresses, at=as_of)
            if former_owner is not None:
                return former_owner

    has_phone = known and known[0].phone
    phone = None if has_phone else first_phone(addresses)
    if not known and phone is not None:
        # Staff may have added the customer by phone number only.
        by_number = await uow.customers.find_by_phone(phone)
        known = () if by_number is None else (by_number,)

    if not known:
        customer = Customer.from_first_message(
            tenant_id=tenant_id,
            addresses=addresses,
            phone=phone,
            push_name=push_name,
            in_test_chat=in_test_chat,
            at=await _now(uow, chat),
        )
        uow.customers.add(customer)
        await uow.flush()
        return customer

    former = former_addresses(known, addresses)
    moved = [owner for owner in known if not set(former).isdisjoint(owner.addresses)]
    if moved and as_of and await wrote_after(uow, moved, as_of):
        return moved[0]

    customer = await _merge_owners(uow, known, addresses)
    customer.learn_phone(phone)
    if former:
        await move_customer(uow, customer, former=former, current=addresses, moved_at=as_of)
    if push_name and customer.name is None and not customer.is_private:
        customer.set_push_name(push_name, at=await uow.now())
    await uow.flush()
    return customer


async def find_or_create_recipient(
    uow: UnitOfWork, channel: Channel, phone: Phone, *, name: str | None = None
) -> tuple[Customer, str]:
    """Return the customer whom a channel reaches at this number, and their address.

    A test channel reaches no real customer, so there the number is moved as in the simulator.

    Raises:
        NotOnlySimulated: the channel is another simulator, and the number is a real customer's.
    """
    address = phone_address(phone)
    if channel.is_test:
        address = as_test_address(address)
    if await simulates_real_customer(uow, channel, (address,)):
        raise NotOnlySimulated
    customer = await find_or_create_customer(
        uow, channel.tenant_id, (address,), push_name=name, in_test_chat=channel.is_test
    )
    return customer, address


async def simulates_real_customer(
    uow: UnitOfWork, channel: Channel, addresses: Sequence[str]
) -> bool:
    """Check whether a simulator names a real customer, whose basket and orders it must not use."""
    if not (channel.capabilities.simulated and addresses):
        return False
    return await uow.conversations.names_real_customer(addresses)


async def _now(uow: UnitOfWork, chat: IncomingChat | None) -> datetime:
    """Return the database's time, without a query if ``chat`` has it."""
    return chat.now if chat else await uow.now()


async def _merge_owners(
    uow: UnitOfWork, owners: Sequence[Customer], addresses: Sequence[str]
) -> Customer:
    """Merge the owners into the first, and give that customer all the addresses."""
    customer, *others = await erase_unrecognised(uow, owners)
    for other in others:
        await merge_customers(uow, customer, other)
    for address in addresses:
        customer.add_address(address)
    return customer
