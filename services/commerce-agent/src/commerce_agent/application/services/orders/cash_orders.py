"""The end of a cash or COD order: the money is handed over, or the parcel comes back."""

from dataclasses import dataclass

from commerce_agent.application.services.orders.transitions import cancel_order, ship_order
from commerce_agent.application.services.payments.manual_payments import (
    AlreadyPaid,
    ManualPaymentService,
)
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.order import CancellationRequest, IllegalOrderTransition, Order
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True)
class CashOrderService:
    uow: UnitOfWorkFactory
    payments: ManualPaymentService

    async def hand_over(self, tenant_id: TenantId, order_id: OrderId, *, actor: str) -> Order:
        """Record that the customer has the goods and ``actor`` has the cash, from any stage.

        Raises:
            OrderNotFound, AlreadyPaid: nothing is changed.
            IllegalOrderTransition: it is not an open cash or COD order.
        """
        async with self.uow(tenant_id) as uow:
            order, at = await uow.orders.get(order_id), await uow.now()
            if order.status.is_paid:
                raise AlreadyPaid(status=order.status.value)
            if not order.awaits_cash:
                raise IllegalOrderTransition(
                    "only an open cash or COD order is paid at hand-over", status=order.status.value
                )
            if not order.fulfilment_status.is_dispatched:
                await ship_order(uow, order, at=at)
            if order.fulfilment_status is not FulfilmentStatus.DELIVERED:
                order.deliver(at=at)
            await self.payments.book_total(uow, order, actor=actor)
            await uow.commit()
        return order

    async def take_back(
        self, tenant_id: TenantId, order_id: OrderId, *, actor: str, reason: str = ""
    ) -> Order:
        """Restock a parcel that was refused or not collected, and cancel its order.

        Raises:
            OrderNotFound, BadText: nothing is changed.
            IllegalOrderTransition: the order is paid, or has not left the shop.
        """
        async with self.uow(tenant_id) as uow:
            order, at = await uow.orders.get(order_id), await uow.now()
            order.take_back(at=at)
            await uow.stock.put_back(order)
            request = CancellationRequest(actor=actor, reason=reason, at=at)
            await cancel_order(uow, order, request, at=at)
            await uow.commit()
        return order
