"""Ends the open work of a contact who becomes private. Callers commit."""

from collections.abc import Sequence
from contextlib import suppress

from commerce_agent.application.ports.conversations.message_store import MessageResolution
from commerce_agent.application.ports.turns.store import TurnOutcome
from commerce_agent.application.services.customers.erasure import erase_customer
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.customer import ContactHasOpenOrder, Customer, CustomerBusy
from commerce_agent.domain.entities.proposals.proposal import ProposalStatus
from commerce_agent.domain.entities.ticket import PLATFORM


async def require_no_open_order(uow: UnitOfWork, customer: Customer) -> None:
    """Raise `ContactHasOpenOrder` if the shop still needs the customer's messages."""
    if await uow.private_contacts.has_open_order(customer.id):
        raise ContactHasOpenOrder


async def close_private_chats(uow: UnitOfWork, contact: Customer, *, actor: str = PLATFORM) -> None:
    """Resolve the contact's chats, and end all that would be answered, read or sent in them."""
    chats = await uow.conversations.of_customers([contact.id])
    at = await uow.now()
    await uow.out_of_order.take_broadcasts(contact.addresses)
    if basket := await uow.orders.find_draft(contact.id):
        basket.cancel(actor=PLATFORM, reason="The contact is private", at=at)
    for chat in chats:
        chat.close_as_private(actor=actor, at=at)
        await uow.flush()  # which may plan a rating question
        await uow.private_contacts.stop_work(chat.id)
        await uow.messages.settle(chat.id, MessageResolution.REFUSED)
        await uow.turns.end_open(chat.id, TurnOutcome.NOTHING_LEFT)
        for follow_up in await uow.follow_ups.open_in(chat.id):
            follow_up.cancel(at=at)
        for proposal in await uow.proposals.of_conversation(chat.id):
            proposal.close(ProposalStatus.WITHDRAWN, at=at)
    await uow.flush()


async def erase_unrecognised(uow: UnitOfWork, records: Sequence[Customer]) -> list[Customer]:
    """Erase those of one person's records that arose while they were private. Return the rest.

    Such a record arises when WhatsApp withholds the number behind a hidden address. One that has
    bought something stays, because the books need it.
    """
    since = min((each.private_since for each in records if each.private_since), default=None)
    remaining = list(records)
    for record in records:
        if since is None or record.is_private or record.total_orders:
            continue
        if await uow.private_contacts.was_created_after(record.id, since):
            await close_private_chats(uow, record)
            with suppress(CustomerBusy):
                await erase_customer(uow, record)
                remaining.remove(record)
    return remaining
