"""Tickets for staff about shipments."""

from typing import Final

from commerce_agent.application.services.tickets.opening import open_ticket
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.shipment import Shipment, ShipmentProblem
from commerce_agent.domain.entities.ticket import TicketDraft, TicketLinks
from commerce_agent.domain.value_objects.ticket_status import TicketPriority, TicketStatus
from commerce_agent.domain.value_objects.ticket_texts import SystemText

OPENED_BY: Final = "shipping"


async def report(
    uow: UnitOfWork, order: Order, shipment: Shipment, problem: ShipmentProblem, detail: str = ""
) -> None:
    """Show a problem on the shipment, and open its ticket once for each request of staff.

    An account that cannot be reached concerns every parcel, so it gets one ticket a day.
    """
    at = await uow.now()
    shipment.set_problem(problem, detail, at=at)
    links = TicketLinks(customer_id=order.customer_id, order_id=order.id)
    key = f"shipment {shipment.id} {shipment.requested_at.timestamp()} {problem}"
    if problem is ShipmentProblem.UNREACHABLE:
        links, key = TicketLinks(), f"shipments {at:%Y-%m-%d} {problem}"
    values = {"detail": shipment.detail}
    if links.order_id:
        values |= {"number": order.number or "", "booking": str(shipment.id)}
    draft = TicketDraft.of_system(
        SystemText(f"shipment_{problem}", values),
        priority=TicketPriority.HIGH,
        links=links,
        source_key=key,
    )
    await open_ticket(uow, draft, opened_by=OPENED_BY)


async def resolve(uow: UnitOfWork, order: Order, *problems: ShipmentProblem) -> None:
    """Resolve the order's tickets about these problems."""
    for ticket in await uow.tickets.unsolved_of_order(order.id):
        if ticket.opened_by == OPENED_BY and (ticket.source_key or "").endswith(problems):
            sla = (await uow.tenants.get(order.tenant_id)).sla
            ticket.move(TicketStatus.RESOLVED, actor=OPENED_BY, sla=sla, at=await uow.now())
