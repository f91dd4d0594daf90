"""Telling staff and the customer about a return, in the caller's transaction."""

from typing import Final

from commerce_agent.application.services.conversations.hand_over import language_for
from commerce_agent.application.services.notifications.send import current_instructions, notify
from commerce_agent.application.services.tickets.opening import open_ticket
from commerce_agent.application.tasks import instructions_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return, ReturnStatus
from commerce_agent.domain.entities.ticket import PLATFORM, Ticket, TicketDraft, TicketLinks
from commerce_agent.domain.services.customer_texts.returns import return_text
from commerce_agent.domain.value_objects.ids import ReturnId
from commerce_agent.domain.value_objects.ticket_status import TicketPriority, TicketStatus
from commerce_agent.domain.value_objects.ticket_texts import SystemText
from shared.kernel.ids import ConversationId

_TICKET_STATUS: Final = {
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


async def follow_ticket(uow: UnitOfWork, order_return: Return, *, actor: str) -> None:
    """Keep the ticket unsolved until the return ends, and pending while its parcel travels."""
    ticket = await uow.tickets.get(order_return.ticket_id)
    target = _TICKET_STATUS.get(order_return.status, TicketStatus.RESOLVED)
    if ticket.status.can_become(target):
        tenant = await uow.tenants.get(ticket.tenant_id)
        ticket.move(target, actor=actor, sla=tenant.sla, at=await uow.now())


async def tell_customer(
    uow: UnitOfWork,
    conversation: Conversation | None,
    order_return: Return,
    order: Order,
    replacement: Order | None = None,
) -> None:
    """Queue the message about the latest step, with how to pay a dearer replacement."""
    customer = await uow.customers.get(order.customer_id)
    if conversation is None or not customer.accepts_notifications:
        return
    language, how = await language_for(uow, conversation), None
    number = replacement.number if replacement else None
    text = return_text(order_return, order, language, replacement=number or "")
    if replacement is not None and replacement.amount_due.amount:
        tenant = await uow.tenants.get(order.tenant_id)
        how = current_instructions(tenant, replacement, (), language, await uow.now())
        if replacement.needs_link:
            await uow.tx.enqueue(instructions_task(replacement.id))
    text, image = (f"{text}\n\n{how.text}", how.image) if how else (text, None)
    await notify(uow, conversation, text, author=PLATFORM, image=image)
