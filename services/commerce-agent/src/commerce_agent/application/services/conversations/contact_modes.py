"""A contact's own AI mode, which holds on every number."""

from collections.abc import Sequence
from dataclasses import dataclass

from commerce_agent.application.services.conversations.ai_modes import AiModeService
from commerce_agent.application.services.customers.addresses import find_or_create_customer
from commerce_agent.application.services.customers.erasure import erase_private_contact
from commerce_agent.application.services.customers.private_contacts import (
    close_private_chats,
    require_no_open_order,
)
from commerce_agent.application.tasks import repair_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.customer import (
    BadAddress,
    Customer,
    PhoneTaken,
    require_real_customer,
)
from commerce_agent.domain.services.inbound.alias_rules import (
    first_phone,
    phone_address,
    phone_addresses,
)
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.domain.value_objects.ids import CustomerId
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True)
class ContactModeService:
    """Sets the mode of a contact. ``actor`` names the staff member or API key that acts."""

    uow: UnitOfWorkFactory
    modes: AiModeService

    async def set_mode(
        self,
        tenant_id: TenantId,
        customer_id: CustomerId,
        mode: AiMode | None,
        *,
        erase: bool = False,
        actor: str,
    ) -> Customer:
        """Set a contact's mode, or with ``None`` let them follow each number's.

        ``erase`` applies only to `AiMode.PRIVATE`. It leaves the name and the addresses, in a
        record with a new id.

        Raises:
            CustomerNotFound, WalkInCustomer: there is no such contact.
            ContactHasOpenOrder: they cannot become private yet.
            PhoneTaken: the chats of this number belong to another record.
            CustomerBusy: their data cannot be erased yet. Nothing is changed.
        """
        require_real_customer(customer_id)
        async with self.uow(tenant_id) as uow:
            contact = await uow.customers.get(customer_id)
            if mode is AiMode.PRIVATE:
                contact = await _make_private(uow, contact, erase=erase, actor=actor)
            else:
                # Chats before the customer, as in a turn: the caller may hold one transaction.
                await uow.conversations.of_customers([contact.id])
                contact.set_ai_mode(mode, at=await uow.now())
            await uow.commit()
        await self.modes.follow_contact(tenant_id, contact.id)
        return contact

    async def lock_chats(self, tenant_id: TenantId, customer_id: CustomerId) -> None:
        """Take `set_mode`'s first locks, in a transaction that changes the customer before it."""
        async with self.uow(tenant_id) as uow:
            await uow.conversations.of_customers([customer_id])
            await uow.commit()

    async def mark_private(
        self,
        tenant_id: TenantId,
        addresses: Sequence[str],
        name: str | None,
        *,
        erase: bool,
        actor: str,
    ) -> Customer:
        """Make the person with these WhatsApp addresses private, even if they are no customer.

        Raises `BadAddress`, and what `set_mode` raises.
        """
        if not addresses:
            raise BadAddress
        phone = first_phone(addresses)
        async with self.uow(tenant_id) as uow:
            owners = await uow.customers.find_by_addresses(addresses)
            if owners or (phone and await uow.customers.find_by_phone(phone)):
                known = await find_or_create_customer(
                    uow, tenant_id, tuple(addresses), push_name=name
                )
                contact = await _make_private(uow, known, erase=erase, actor=actor)
            else:
                now = await uow.now()
                contact = Customer.private_contact(
                    tenant_id=tenant_id, addresses=addresses, phone=phone, name=name, at=now
                )
                uow.customers.add(contact)
                await uow.out_of_order.take_broadcasts(addresses)
                await _look_up_hidden_number(uow, contact)
            await uow.commit()
        await self.modes.follow_contact(tenant_id, contact.id)
        return contact


async def _make_private(uow: UnitOfWork, contact: Customer, *, erase: bool, actor: str) -> Customer:
    if contact.phone and not contact.addresses:  # staff entered them, and they have not written
        contact.add_address(phone_address(contact.phone))
    # These locks wait for a message that is being stored, and for an order that is being placed.
    for owner in await uow.customers.find_by_addresses(contact.addresses):
        if owner.id != contact.id:
            raise PhoneTaken(customer_id=str(owner.id))
    await uow.conversations.of_customers([contact.id])

    if not contact.is_private:
        await require_no_open_order(uow, contact)
        contact.set_ai_mode(AiMode.PRIVATE, at=await uow.now())
        await close_private_chats(uow, contact, actor=actor)
        await _look_up_hidden_number(uow, contact)
    if erase:
        return await erase_private_contact(uow, contact, name=contact.name)
    return contact


async def _look_up_hidden_number(uow: UnitOfWork, contact: Customer) -> None:
    """Have the servers asked for the contact's number, under which they may write as well."""
    if phone_addresses(contact.addresses):
        return
    for channel in await uow.channels.all():
        if channel.capabilities.history:
            await uow.tx.enqueue(repair_task(channel.id))
