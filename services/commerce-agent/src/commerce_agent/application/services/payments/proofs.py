"""Payment proofs: taking them from the chat, and staff's decision on them."""

import hashlib
from dataclasses import dataclass
from datetime import timedelta
from typing import Final

from commerce_agent.application.ports.conversations.message_store import PendingAttachment
from commerce_agent.application.services.payments.escalations import (
    escalate_sold_out_proof,
    resolve_sold_out_proof,
)
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.application.tasks import expiry_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment_proof import NoProofWaiting, PaymentProof, ProofStatus
from commerce_agent.domain.value_objects.ids import MessageId, OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.text import line
from shared.kernel.ids import TenantId

_PROOF_TYPES: Final = ("image/jpeg", "image/png", "image/webp", "application/pdf")
_LATE_PROOF_WINDOW: Final = timedelta(days=1)
"""For this long after an order expired, a photo still counts as its proof."""
_MAX_PROOFS_PER_ORDER: Final = 10


async def take_proof(
    uow: UnitOfWork,
    message_id: MessageId,
    attachment: PendingAttachment,
    *,
    data: bytes,
    path: str,
    mimetype: str,
) -> bool:
    """File a customer's photo or PDF as the proof of their unpaid transfer or QRIS order.

    Returns ``False`` if it cannot be one. The caller commits.
    """
    if attachment.proof_from is None or mimetype not in _PROOF_TYPES:
        return False
    at = await uow.now()
    waiting = await uow.orders.awaiting_proof(attachment.proof_from, since=at - _LATE_PROOF_WINDOW)
    if not waiting:
        return False
    order = max(waiting, key=lambda each: _likelihood(each, attachment.caption))
    if len(await uow.payment_proofs.of_order(order.id)) >= _MAX_PROOFS_PER_ORDER:
        return False
    is_reserved_again = not order.holds_stock and await _reserve_again(uow, order)
    order.receive_proof(at=at, is_reserved_again=is_reserved_again)
    digest = hashlib.sha256(data).hexdigest()
    await uow.payment_proofs.add(
        PaymentProof(
            id=message_id,
            order_id=order.id,
            path=path,
            mimetype=mimetype,
            digest=digest,
            created_at=at,
        )
    )
    return True


async def _reserve_again(uow: UnitOfWork, order: Order) -> bool:
    """Reserve an expired order's stock for its late proof, or tell staff that it is gone."""
    tenant = await uow.tenants.get(order.tenant_id)
    if await uow.orders.count_holds(order.customer_id) >= tenant.selling.most_holds:
        return False  # any photo counts as a proof, so it must not lift the limit
    if await uow.stock.try_reserve(order):
        return True
    await escalate_sold_out_proof(uow, order)
    return False


def _likelihood(order: Order, caption: str) -> tuple[object, ...]:
    """Rank orders: named in the caption, not expired, without a proof, placed last."""
    return (
        str(order.number) in caption.upper(),
        order.status is OrderStatus.CONFIRMED,
        order.proof_at is None,
        order.confirmed_at,
    )


@dataclass(frozen=True, slots=True)
class PaymentProofService:
    """Staff's decisions. The order's lock serializes them, so of two only the first counts."""

    uow: UnitOfWorkFactory
    payments: ManualPaymentService

    async def approve(self, tenant_id: TenantId, order_id: OrderId, *, actor: str) -> Order:
        """Record the order's total as received, which pays it.

        Raises:
            OrderNotFound, NoProofWaiting, NothingToPay: nothing is changed.
            OutOfStock: the order expired, and its items have been sold since.
        """
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            if order.proof_at is None:
                raise NoProofWaiting
            await self.payments.book_total(uow, order, actor=actor)
            await uow.commit()
        return order

    async def reject(
        self, tenant_id: TenantId, order_id: OrderId, *, reason: str, actor: str
    ) -> Order:
        """Tell the customer why their proof is not accepted, and give them time to pay again.

        Raises `OrderNotFound`, `NoProofWaiting`, `BadText`.
        """
        reason = line(reason, field="reason")
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            order, at = await uow.orders.get(order_id), await uow.now()
            held = order.holds_stock
            order.reject_proof(actor=actor, hold=tenant.hold(order.payment_method), at=at)
            await uow.payment_proofs.decide(
                order.id, ProofStatus.REJECTED, at=at, actor=actor, reason=reason
            )
            await resolve_sold_out_proof(uow, order, at=at)
            if order.holds_stock:
                await uow.tx.enqueue(expiry_task(order))
            elif held:
                await uow.stock.release(order)
            await uow.commit()
        return order
