"""The tasks that follow an order's payment deadline."""

from dataclasses import replace
from datetime import datetime

from commerce_agent.application.tasks import expiry_task, notification_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind


async def schedule_expiry(
    uow: UnitOfWork, tenant: Tenant, order: Order, *, deadline: datetime
) -> None:
    """Enqueue the end of an unpaid order's reservation, and the reminder before ``deadline``."""
    await uow.tx.enqueue(expiry_task(order))
    selling = replace(tenant.selling, hold=tenant.hold(order.payment_method))
    remind_at = selling.reminder_at(deadline)
    if remind_at is not None and not order.is_paid_at_hand_over:
        await uow.tx.enqueue(notification_task(NotificationKind.REMINDER, order.id, at=remind_at))
