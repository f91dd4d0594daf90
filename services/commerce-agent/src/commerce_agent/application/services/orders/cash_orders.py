"""The end of a cash or COD order: the money is handed over, or the parcel comes back."""

from dataclasses import dataclass

from commerce_agent.application.services.orders.steps import noting
from commerce_agent.application.services.orders.transitions import ship_order
from commerce_agent.application.services.payments.booking import AlreadyPaid
from commerce_agent.application.services.payments.cod.credits import replace_credits
from commerce_agent.application.services.payments.endings import note_cancellation, take_back_order
from commerce_agent.application.services.payments.held_money import use_held_money
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.activity.orders import GoodsDelivered
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.orders.guards import require_cash_due
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from commerce_agent.domain.value_objects.orders.cancellation import CancellationRequest
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True)
class CashOrderService:
    uow: UnitOfWorkFactory
    payments: ManualPaymentService

    async def hand_over(
        self, tenant_id: TenantId, order_id: OrderId, *, actor: str, uses_held: bool = False
    ) -> Order:
        """Record that the customer has the goods and ``actor`` has the cash, from any stage.

        Only what is still due is booked. With ``uses_held``, held money first pays what it covers.

        Raises:
            OrderNotFound, AlreadyPaid, CorrectionWaiting: nothing is changed.
            IllegalOrderTransition: it is not an open cash, COD or part-paid order.
        """
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            at = await uow.now()
            if order.status.is_paid:
                raise AlreadyPaid(status=order.status.value)
            await replace_credits(uow, order)
            require_cash_due(order)
            if uses_held and order.id in await uow.payments.covered_debts(order.customer_id):
                await use_held_money(uow, order.customer_id, actor=actor)
            # A delivery while it is unpaid would say that a courier has collected the whole bill.
            is_credited = order.refunds.amount_credited > 0
            pays_first = order.lacks_deposit or is_credited or not order.is_paid_at_hand_over
            if pays_first and not order.status.is_paid:  # its goods leave only when it is paid
                await self.payments.book(uow, order, method=ManualMethod.CASH, actor=actor)
            async with noting(uow, order, GoodsDelivered):
                if not order.fulfilment_status.is_dispatched:
                    await ship_order(uow, order, at=at)
                if order.fulfilment_status is not FulfilmentStatus.DELIVERED:
                    order.deliver(at=at)
            if not order.status.is_paid:
                await self.payments.book(uow, order, actor=actor)
            await uow.commit()
        return order

    async def take_back(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        *,
        actor: str,
        reason: str = "",
        notify: bool | None = None,
        keep_deposit: bool = False,
        restock: bool = True,
    ) -> Order:
        """Restock a parcel that was refused or not collected, and cancel its order.

        What the order has received becomes unapplied, unless ``keep_deposit`` is set. Without
        ``restock``, the parcel is lost, and its goods lower the profit by their cost.

        Raises:
            OrderNotFound, BadText: nothing is changed.
            IllegalOrderTransition: the order is paid, or has not left the shop.
            ReturnUnderWay: the parcel of one of its returns has not arrived.
        """
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            at = await uow.now()
            request = CancellationRequest(
                actor=actor,
                reason=reason,
                at=at,
                notify=order.notifies(notify),
                keep_deposit=keep_deposit,
            )
            await note_cancellation(uow, order)
            await take_back_order(uow, order, request, restock=restock)
            await uow.commit()
        return order
