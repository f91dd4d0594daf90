"""Opening a ticket as part of something else: by a payment's outcome, the AI, or staff."""

from dataclasses import replace

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.ticket import Ticket, TicketDraft, TicketLinks


async def open_ticket(uow: UnitOfWork, draft: TicketDraft, *, opened_by: str) -> Ticket:
    """Open it in the unit of work that the caller commits; of one ``source_key`` there is one
    ticket, and who comes later is given that."""
    if draft.source_key is not None:
        raised = await uow.tickets.find_by_source(draft.source_key)
        if raised is not None:
            return raised
    number = await uow.tickets.next_number()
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
    """With the customer that follows from the conversation or the order.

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
