"""A customer's request to correct or cancel a placed order, which waits for staff."""

from dataclasses import dataclass, replace
from datetime import datetime
from typing import Final

from commerce_agent.application.ports.turns.shop_agent import Effect, journal_step_for
from commerce_agent.application.services.orders.changes import CUSTOMER, find_basket
from commerce_agent.application.services.orders.items import corrected_lines
from commerce_agent.application.services.tickets.opening import open_ticket
from commerce_agent.application.tasks import notification_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.activity.orders import RequestDeclined
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.ticket import TicketDraft, TicketLinks
from commerce_agent.domain.events.order_events import OrderEvent
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.services.orders.corrections import (
    NothingToCorrect,
    corrected_delivery,
    require_correctable,
)
from commerce_agent.domain.services.orders.guards import require_stoppable
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest, RequestStatus
from commerce_agent.domain.value_objects.text import line
from commerce_agent.domain.value_objects.ticket_status import TicketPriority, TicketStatus
from commerce_agent.domain.value_objects.ticket_texts import SystemText
from shared.kernel import limits
from shared.kernel.ids import ConversationId, TenantId

_OPENED_BY: Final = "orders"


@dataclass(frozen=True, slots=True)
class CorrectionRequests:
    uow: UnitOfWorkFactory

    async def request_correction(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        request: CorrectionRequest,
        *,
        effect: Effect[Order] | None = None,
        customer_id: CustomerId | None = None,
    ) -> Order:
        """Keep the request with the order, and open a ticket. The customer is sent nothing.

        It is added to a request that is still waiting. Stock, the time and the fee are checked when
        staff approve it. With ``customer_id``, it takes the place of her change that became void,
        which could otherwise become valid again when a payment is undone.

        Raises:
            OrderNotFound, OrderNotCorrectable: there is no order to correct.
            NothingToCorrect: it has neither a change nor the customer's words.
            And as `corrected_delivery` and `corrected_lines` do.
        """
        async with self.uow(tenant_id, effect) as uow:
            draft = await uow.orders.find_draft(customer_id) if customer_id else None
            if draft and draft.replaces == order_id:
                await find_basket(uow, draft.customer_id)  # discards it if it is void
            order = await uow.orders.get(order_id)
            await file_request(uow, order, request, effect.key.conversation_id if effect else None)
            await uow.commit(journal_step_for(effect, order))
        return order

    async def decline(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        *,
        reason: str,
        actor: str,
        expected_version: int | None = None,
        notify: bool = True,
    ) -> Order:
        """Decline the waiting request, also of an order that has shipped, and tell the customer.

        Raises `OrderNotFound`, `NoRequestWaiting`, `VersionConflict`, `BadText`.
        """
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            at = await uow.now()
            expect_version(order.version, expected_version)
            reason = line(reason, field="reason", max_length=limits.ORDER_REASON)
            order.decline_request(reason, actor=actor, at=at)
            await uow.activity.note(RequestDeclined(order_id=order.id))
            await resolve_request_ticket(uow, order, actor=actor, at=at)
            if notify:
                task = notification_task(NotificationKind.CORRECTION_DECLINED, order.id)
                await uow.tx.enqueue(replace(task, key=f"{task.key} {at.isoformat()}"))
            await uow.commit()
        return order

    async def withdraw(self, tenant_id: TenantId, order_id: OrderId, effect: Effect[Order]) -> None:
        """End the waiting request and its ticket. Raises `NoRequestWaiting`."""
        async with self.uow(tenant_id, effect) as uow:
            order = await uow.orders.get(order_id)
            at = await uow.now()
            order.decline_request("", actor=CUSTOMER, at=at)
            await resolve_request_ticket(uow, order, actor=_OPENED_BY, at=at)
            order.drop_request()
            await uow.commit(journal_step_for(effect, order))


async def file_request(
    uow: UnitOfWork,
    order: Order,
    request: CorrectionRequest,
    conversation_id: ConversationId | None,
) -> None:
    """Do as `CorrectionRequests.request_correction` for a locked order."""
    at = await uow.now()
    (require_stoppable if request.cancels else require_correctable)(order)
    if request == CorrectionRequest():
        raise NothingToCorrect
    if waiting := order.waiting_request:
        known = {None, *(each.id for each in order.lines)}  # staff may have removed one
        items = tuple(each for each in waiting.items if each.line_id in known)
        request = replace(waiting, items=items).merged_with(request)
        if waiting.cancels != request.cancels:  # its ticket names the other request
            await resolve_request_ticket(uow, order, actor=_OPENED_BY, at=at)
    if not request.cancels:
        corrected_delivery(order, request)
        await corrected_lines(uow, order, request.items)
    order.request_correction(request, at=at)
    text = "cancellation_requested" if request.cancels else "correction_requested"
    draft = TicketDraft.of_system(
        SystemText(text, {"number": order.number or ""}),
        priority=TicketPriority.HIGH,
        links=TicketLinks(
            conversation_id=conversation_id,
            customer_id=order.customer_id,
            order_id=order.id,
        ),
        source_key=_ticket_key(order),
    )
    await open_ticket(uow, draft, opened_by=_OPENED_BY)


async def end_request(uow: UnitOfWork, event: OrderEvent) -> None:
    """Drop the waiting request of an order that has ended, and resolve its ticket."""
    order = await uow.orders.get(OrderId(event.order_id))
    if order.waiting_request is not None:
        await resolve_request_ticket(uow, order, actor=_OPENED_BY, at=event.occurred_at)
        order.drop_request()


async def resolve_request_ticket(
    uow: UnitOfWork, order: Order, *, actor: str, at: datetime
) -> None:
    """Resolve the ticket of the request that staff have just decided."""
    ticket = await uow.tickets.find_by_source(_ticket_key(order))
    if ticket is not None and ticket.status.is_unsolved:
        tenant = await uow.tenants.get(order.tenant_id)
        ticket.move(TicketStatus.RESOLVED, actor=actor, sla=tenant.sla, at=at)


async def reopen_request(
    uow: UnitOfWork, order: Order, decision: RequestStatus, *, actor: str
) -> None:
    """Let a request that has this ``decision`` wait for staff again, with its ticket."""
    is_reopened = order.reopen_request(decision)
    if is_reopened and (ticket := await uow.tickets.find_by_source(_ticket_key(order))):
        tenant = await uow.tenants.get(order.tenant_id)
        if ticket.status is TicketStatus.RESOLVED:
            ticket.move(TicketStatus.OPEN, actor=actor, sla=tenant.sla, at=await uow.now())


def _ticket_key(order: Order) -> str:
    assert order.requested is not None
    return f"order {order.id} {order.requested.at.timestamp()} correction_requested"
