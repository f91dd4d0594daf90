"""Staff's decisions on payment proofs."""

from dataclasses import dataclass
from typing import Unpack

from commerce_agent.application.services.payments.booking import ReceiptOptions
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.application.services.payments.proof_filing import close_proofs
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payments.proof import NoProofWaiting, ProofStatus
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.domain.value_objects.text import line
from shared.kernel import limits
from shared.kernel.ids import TenantId
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True)
class PaymentProofService:
    """Staff's decisions. The order's lock serializes them, so of two only the first counts."""

    uow: UnitOfWorkFactory
    payments: ManualPaymentService

    async def approve(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        *,
        actor: str,
        amount: Money | None = None,
        **options: Unpack[ReceiptOptions],
    ) -> Order:
        """Book the money of an order's waiting proofs, by default what the customer was asked for.

        Raises `NoProofWaiting`, and as `ManualPaymentService.record` does.
        """
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            if order.proof_at is None:
                raise NoProofWaiting
            if order.due_now.amount and amount in (None, order.due_now):
                amount, options["allow_partial"] = order.due_now, True
            # Cash has no proof, so the customer of a cash or COD order has transferred instead.
            method = ManualMethod.BANK_TRANSFER if order.is_paid_at_hand_over else None
            await self.payments.book(
                uow, order, actor=actor, amount=amount, method=method, **options
            )
            await uow.commit()
        await self.payments.close_links(tenant_id, [order_id])
        return order

    async def reject(
        self, tenant_id: TenantId, order_id: OrderId, *, reason: str, actor: str
    ) -> Order:
        """Tell the customer why their proof is not accepted, and give them time to pay again.

        Raises `OrderNotFound`, `NoProofWaiting`, `BadText`.
        """
        reason = line(reason, field="reason", longest=limits.REASON)
        return await self._close(tenant_id, order_id, ProofStatus.REJECTED, actor, reason)

    async def dismiss(self, tenant_id: TenantId, order_id: OrderId, *, actor: str) -> Order:
        """Close files that are no receipt, or show money already booked, and tell nobody.

        Raises `OrderNotFound`, `NoProofWaiting`.
        """
        return await self._close(tenant_id, order_id, ProofStatus.CLOSED, actor, "")

    async def _close(
        self, tenant_id: TenantId, order_id: OrderId, status: ProofStatus, actor: str, reason: str
    ) -> Order:
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            await close_proofs(uow, order, status, actor=actor, reason=reason)
            await uow.commit()
        return order
