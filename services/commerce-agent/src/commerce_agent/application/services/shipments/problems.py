"""Tickets for staff about shipments."""

from typing import Final

from commerce_agent.application.services.tickets.opening import open_ticket
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.shipment import Shipment, ShipmentProblem, may_leave
from commerce_agent.domain.entities.ticket import Ticket, TicketDraft, TicketLinks
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from commerce_agent.domain.value_objects.ticket_status import TicketPriority, TicketStatus
from commerce_agent.domain.value_objects.ticket_texts import SystemText

OPENED_BY: Final = "shipping"


async def report(
    uow: UnitOfWork, order: Order, shipment: Shipment, problem: ShipmentProblem, detail: str = ""
) -> None:
    """Show a problem on the shipment, and open its ticket, or reopen it if it had passed.

    An account that cannot be reached concerns every parcel, so it gets one ticket a day.
    """
    at = await uow.now()
    is_new = shipment.problem is None
    shipment.set_problem(problem, detail, at=at)
    links = TicketLinks(customer_id=order.customer_id, order_id=order.id)
    key = f"shipment {shipment.id} {shipment.requested_at.timestamp()} {problem}"
    if problem is ShipmentProblem.UNREACHABLE:
        links = TicketLinks()
        key = f"shipments {at:%Y-%m-%d} {problem}"
    values = {"detail": shipment.detail}
    if links.order_id:
        values |= {"number": order.number or "", "booking": str(shipment.id)}
    draft = TicketDraft.of_system(
        SystemText(problem.ticket_issue, values),
        priority=TicketPriority.HIGH,
        links=links,
        source_key=key,
    )
    ticket = await open_ticket(uow, draft, opened_by=OPENED_BY)
    if is_new and ticket.status is TicketStatus.RESOLVED:
        await _move(uow, ticket, TicketStatus.OPEN)


async def report_end(
    uow: UnitOfWork,
    order: Order,
    shipment: Shipment,
    problem: ShipmentProblem | None = None,
    detail: str = "",
) -> None:
    """Report a booking that ended before the pick-up. A shipped order always has a problem then."""
    is_shipped = order.fulfilment_status is FulfilmentStatus.SHIPPED
    if is_shipped and may_leave(order) and not order.tracking:
        problem = ShipmentProblem.NOT_SENT
    if problem:
        await report(uow, order, shipment, problem, detail)


async def resolve(uow: UnitOfWork, order: Order, *problems: ShipmentProblem) -> None:
    """Resolve the order's tickets about these problems."""
    for ticket in await uow.tickets.unsolved_of_order(order.id):
        if any(ticket.issue == problem.ticket_issue for problem in problems):
            await _move(uow, ticket, TicketStatus.RESOLVED)


async def _move(uow: UnitOfWork, ticket: Ticket, status: TicketStatus) -> None:
    sla = (await uow.tenants.get(ticket.tenant_id)).sla
    ticket.move(status, actor=OPENED_BY, sla=sla, at=await uow.now())
