"""Erases a customer, and keeps WhatsApp's history from restoring the messages. Callers commit."""

from datetime import datetime, timedelta
from typing import Final

from commerce_agent.application.tasks import removal_task, uncache
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.customer import Customer, CustomerBusy
from commerce_agent.domain.events.customer_events import CustomerForgotten
from shared.kernel.errors import Detail

FORGET_AFTER: Final = timedelta(days=30)
"""The quiet time after which an assisted chat without trade is forgotten."""


async def forget(uow: UnitOfWork, customer: Customer) -> None:
    """Erase all of a customer but what keeps a private contact private. Raises `CustomerBusy`."""
    if customer.is_private:
        await erase_private_contact(uow, customer, name=None)
    else:
        await erase_customer(uow, customer)


async def erase_customer(uow: UnitOfWork, customer: Customer) -> None:
    """Erase a customer's conversations now, and files after the commit. Raises `CustomerBusy`."""
    conversations = await uow.conversations.of_customers([customer.id])
    if held := await uow.payments.find_unapplied(customer.id):
        text = Detail(
            "The shop still holds this customer's money on order %(number)s. Refund it first.",
            number=(await uow.orders.get(held.order_id)).number,
        )
        raise CustomerBusy(text, reason="unapplied_money", payment_id=str(held.id))
    basket = await uow.orders.find_draft(customer.id)
    at = await uow.now()
    if basket is not None:
        basket.cancel(actor="platform", reason="The customer was forgotten", at=at)
    await uow.flush()
    files = await uow.customers.erase(customer, [each.id for each in conversations])
    if files is None:
        raise CustomerBusy
    for path in files:
        await uow.tx.enqueue(removal_task(path))
    for conversation in conversations:
        await uncache(uow, conversation)
    uow.tx.record(
        CustomerForgotten(tenant_id=customer.tenant_id, occurred_at=at, customer_id=customer.id)
    )


async def erase_private_contact(
    uow: UnitOfWork, contact: Customer, *, name: str | None
) -> Customer:
    """Erase a private contact, and return the new record that keeps their addresses private.

    The old record cannot do that, because finished orders refer to it. Raises `CustomerBusy`.
    """
    await uow.customers.find_by_addresses(contact.addresses)  # waits for an arriving message
    await erase_customer(uow, contact)
    remaining = Customer.private_contact(
        tenant_id=contact.tenant_id,
        addresses=contact.addresses,
        phone=contact.phone,
        name=name,
        at=await uow.now(),
    )
    uow.customers.add(remaining)
    return remaining


async def is_forgotten(uow: UnitOfWork, address: str, sent_at: datetime | None) -> bool:
    """Check whether a message was erased with its chat.

    A recent one never counts, because another customer may share the address's checksum.
    """
    if sent_at is None or await uow.now() - sent_at < FORGET_AFTER:
        return False
    erased_at = await uow.history.erased_at([address])
    return erased_at is not None and sent_at <= erased_at
