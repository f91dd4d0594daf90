"""The ticket of an order that its chat has called off. It is unsolved until staff decide."""

from commerce_agent.application.services.tickets.opening import open_ticket
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.ticket import CALLED_OFF_TICKET, PLATFORM, TicketDraft
from commerce_agent.domain.events.order_events import OrderDelivered, OrderEvent
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.ticket_status import TicketPriority, TicketStatus
from commerce_agent.domain.value_objects.ticket_texts import SystemText


async def report_called_off(uow: UnitOfWork, order: Order) -> None:
    """Open one ticket for the order. It is not linked, or its end would be told to the customer."""
    text = SystemText("order_called_off", {"number": str(order.number)})
    key = _source_key(order.id)
    draft = TicketDraft.of_system(text, priority=TicketPriority.MEDIUM, source_key=key)
    await open_ticket(uow, draft, opened_by=PLATFORM)


async def resolve_called_off(uow: UnitOfWork, event: OrderEvent) -> None:
    """Resolve the ticket of an order that has ended, or was handed over after all."""
    if isinstance(event, OrderDelivered) and event.at_counter:
        return  # no chat has had the time to call it off
    ticket = await uow.tickets.find_by_source(_source_key(event.order_id))
    if ticket is not None and ticket.status.is_unsolved:
        tenant = await uow.tenants.get(ticket.tenant_id)
        ticket.move(TicketStatus.RESOLVED, actor=PLATFORM, sla=tenant.sla, at=await uow.now())


def _source_key(order_id: OrderId) -> str:
    return f"{CALLED_OFF_TICKET}{order_id}"
