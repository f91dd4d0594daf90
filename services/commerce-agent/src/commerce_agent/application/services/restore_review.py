"""The review of a restored shop: what there is to check, and its end."""

from dataclasses import dataclass
from datetime import datetime
from typing import Final

from commerce_agent.application.ports.restore_review import MissedChat
from commerce_agent.application.services.deadlines.timers import schedule_expiry
from commerce_agent.application.tasks import expiry_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.payments.deadlines import payment_deadline
from commerce_agent.domain.value_objects.tenants.restore_review import RestoreReview
from shared.kernel.ids import TenantId

MAX_MISSED_CHATS: Final = 100


@dataclass(frozen=True, slots=True)
class RestoreReviewService:
    """Each method raises `NeverRestored`."""

    uow: UnitOfWorkFactory

    async def get(self, tenant_id: TenantId) -> RestoreReview:
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
        return tenant.get_restore()

    async def missed_chats(self, tenant_id: TenantId) -> list[MissedChat]:
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            return await uow.restore_review.missed_chats(
                tenant.get_restore(), limit=MAX_MISSED_CHATS
            )

    async def end(self, tenant_id: TenantId, *, actor: str) -> RestoreReview:
        """End the review, and give earlier unpaid orders their full time to pay. Idempotent."""
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            if tenant.is_unreviewed:
                at = await uow.now()
                for order_id in await uow.restore_review.unpaid_orders(tenant.get_restore()):
                    await _restart_timers(uow, tenant, await uow.orders.get(order_id), at=at)
                tenant.end_review(actor=actor, at=at)
                await uow.commit()
        return tenant.get_restore()


async def _restart_timers(uow: UnitOfWork, tenant: Tenant, order: Order, *, at: datetime) -> None:
    if not order.holds_stock or order.expires_at is None or order.called_off is not None:
        await uow.tx.enqueue(expiry_task(order))  # which also follows a rest, or a waiting proof
        return
    reserve_for = tenant.hold(order.payment_method)
    start = order.reservation_start(at)
    deadline = max(order.expires_at, payment_deadline(tenant, start, reserve_for))
    order.hold_until(deadline, at=at)
    await schedule_expiry(uow, tenant, order, deadline=deadline)
