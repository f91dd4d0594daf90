"""Opening a ticket inside another operation's unit of work."""

from dataclasses import replace

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.ticket import Ticket, TicketDraft, TicketLinks


async def open_ticket(uow: UnitOfWork, draft: TicketDraft, *, opened_by: str) -> Ticket:
    """Open a ticket, or return the existing one with its ``source_key``. The caller commits."""
    if draft.source_key is not None:
        existing = await uow.tickets.find_by_source(draft.source_key)
        if existing is not None:
            return existing
    number = await uow.tickets.next_number(draft.links.customer_id)
    board = draft.board_id or (await uow.ticket_boards.default()).id
    tenant = await uow.tenants.get(uow.tx.tenant_id)
    ticket = Ticket.open(
        draft,
        tenant_id=tenant.id,
        number=number,
        board_id=board,
        opened_by=opened_by,
        sla=tenant.sla,
        at=await uow.now(),
    )
    uow.tickets.add(ticket)
    return ticket


async def complete_links(uow: UnitOfWork, links: TicketLinks) -> TicketLinks:
    """Validate the links, and derive the customer from the conversation or the order.

    Raises:
        ConversationNotFound, OrderNotFound, CustomerNotFound: one of them does not exist.
    """
    customer = links.customer_id
    if links.conversation_id is not None:
        customer = (await uow.conversations.get(links.conversation_id)).customer_id
    if links.order_id is not None:
        order = await uow.orders.get(links.order_id)
        customer = customer or order.customer_id
    if customer is not None:
        await uow.customers.get(customer)
    return replace(links, customer_id=customer)
