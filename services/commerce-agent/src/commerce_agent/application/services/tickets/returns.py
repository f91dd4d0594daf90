"""The ticket of a return, in the caller's transaction."""

from typing import Final

from commerce_agent.application.services.tickets.opening import open_ticket
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return, ReturnStatus
from commerce_agent.domain.entities.ticket import Ticket, TicketDraft, TicketLinks
from commerce_agent.domain.value_objects.ids import ReturnId
from commerce_agent.domain.value_objects.ticket_status import TicketPriority, TicketStatus
from commerce_agent.domain.value_objects.ticket_texts import SystemText
from shared.kernel.ids import ConversationId

_TICKET_STATUS: Final = {
    ReturnStatus.REQUESTED: TicketStatus.OPEN,
    ReturnStatus.APPROVED: TicketStatus.PENDING,
    ReturnStatus.RECEIVED: TicketStatus.IN_PROGRESS,
}


async def open_return_ticket(
    uow: UnitOfWork, order: Order, return_id: ReturnId, conversation_id: ConversationId | None
) -> Ticket:
    draft = TicketDraft.of_system(
        SystemText("return_requested", {"number": order.number or ""}),
        priority=TicketPriority.MEDIUM,
        links=TicketLinks(
            conversation_id=conversation_id, customer_id=order.customer_id, order_id=order.id
        ),
        source_key=f"return {return_id}",
    )
    return await open_ticket(uow, draft, opened_by="returns")


async def sync_ticket(uow: UnitOfWork, order_return: Return, *, actor: str) -> None:
    """Keep the ticket unsolved until the return ends, and pending while its parcel travels."""
    ticket = await uow.tickets.get(order_return.ticket_id)
    target = _TICKET_STATUS.get(order_return.status, TicketStatus.RESOLVED)
    reopens = ticket.status is TicketStatus.RESOLVED and target is TicketStatus.PENDING
    for status in (TicketStatus.OPEN, target) if reopens else (target,):
        if ticket.status.can_become(status):
            tenant = await uow.tenants.get(ticket.tenant_id)
            ticket.move(status, actor=actor, sla=tenant.sla, at=await uow.now())
            if status is not target:
                await uow.flush()  # the database checks one move at a time
