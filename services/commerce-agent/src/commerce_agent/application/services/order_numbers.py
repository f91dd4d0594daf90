"""The allocation of order numbers."""

from datetime import datetime

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.tenant import Tenant


async def allocate_number(uow: UnitOfWork, tenant: Tenant, order: Order, *, at: datetime) -> str:
    """Allocate the order's number. Test orders have a sequence of their own."""
    if order.is_test:
        # No real order is of this month, so the number is unique whatever the shop's prefix.
        return f"TEST-0000-{await uow.orders.next_number('0000'):04d}"
    return tenant.order_number(await uow.orders.next_number(tenant.month(at)), at=at)
