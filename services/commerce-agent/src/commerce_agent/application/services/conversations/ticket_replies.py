"""What is said in a conversation moves its tickets on."""

from datetime import datetime

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.services.intents.thanks import is_courtesy
from commerce_agent.domain.value_objects.ticket_status import TicketStatus


async def record_first_reply(
    uow: UnitOfWork, conversation: Conversation, *, actor: str, at: datetime
) -> None:
    """A person wrote to the customer: the first reply of all tickets that wait for one."""
    for ticket in await uow.tickets.unanswered_in(conversation.id):
        sla = (await uow.tenants.get(conversation.tenant_id)).sla
        ticket.answer(actor=actor, sla=sla, at=at)


async def reopen_resolved_tickets(
    uow: UnitOfWork, conversation: Conversation, text: str | None, *, at: datetime
) -> None:
    """The customer writes after they were told that a ticket is resolved: it is open again, unless
    they only say thanks."""
    until = conversation.objects_until
    if until is None or is_courtesy(text):
        return
    conversation.objects_until = None
    if at < until:
        sla = (await uow.tenants.get(conversation.tenant_id)).sla
        for ticket in await uow.tickets.resolved_in(conversation.id):
            ticket.move(TicketStatus.OPEN, actor="customer", sla=sla, at=at)
