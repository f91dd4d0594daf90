"""Resolves WhatsApp addresses to a customer."""

from datetime import datetime, timedelta
from typing import Final

from commerce_agent.application.ports.inbound.intake import IncomingChat
from commerce_agent.application.services.customers.number_changes import move_customer, wrote_after
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.services.alias_rules import first_phone, former_addresses
from shared.kernel.ids import TenantId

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
) -> Customer:
    """Find or create the customer with these WhatsApp addresses, which belong to one person.

    Unknown addresses are added to the customer. If the addresses match several customers, these are
    merged into the oldest. A known hidden address with a new number is a change of number,
    unless the customer has written since ``as_of``. Addresses that a customer has left since then
    still find that customer. ``push_name`` names a customer who has no name yet. Changes are
    flushed, so that other rows can reference the customer. ``chat`` saves reading what it has.
    """
    known = chat.customers if chat else await uow.customers.find_by_addresses(addresses)
    if not known and as_of and (chat.now if chat else await uow.now()) - as_of > _MOVE_TIME:
        former_owner = await uow.customers.find_former_owner(addresses, at=as_of)
        if former_owner is not None:
            return former_owner
    phone = None if known and known[0].phone else first_phone(addresses)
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
            at=chat.now if chat else await uow.now(),
        )
        uow.customers.add(customer)
    else:
        former = former_addresses(known, addresses)
        moved = [each for each in known if not set(former).isdisjoint(each.addresses)]
        if moved and as_of and await wrote_after(uow, moved, as_of):
            return moved[0]
        customer, *others = known
        for other in others:
            await uow.merge_customers(customer, other)
        for address in addresses:
            customer.add_address(address)
        customer.phone = customer.phone or phone
        if former:
            await move_customer(uow, customer, former=former, current=addresses, moved_at=as_of)
        if push_name and customer.name is None:
            customer.set_push_name(push_name, at=await uow.now())
    await uow.flush()
    return customer
