"""The SQL that reads the `OrderFacts` of many orders."""

from collections.abc import Sequence

from sqlalchemy import func, or_, select
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.orders.progress import OrderFacts
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.infrastructure.persistence.orders.repository import select_replacements
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.payments.repository import concerns_order, to_payment
from commerce_agent.infrastructure.persistence.payments.tables import payments
from commerce_agent.infrastructure.persistence.returns.repository import to_return
from commerce_agent.infrastructure.persistence.returns.tables import returns
from shared.kernel.ids import TenantId


async def read_facts(
    connection: AsyncConnection, tenant_id: TenantId, found: Sequence[Order]
) -> dict[OrderId, OrderFacts]:
    """Read the facts in at most four statements, however many orders there are."""
    now = (await connection.execute(select(func.platform_now()))).scalar_one()
    # Other orders' payments matter only to a change, and to a refund that is under way.
    shared = (concerns_order(tenant_id, e.id) for e in found if e.is_part_paid or e.refunds.asked)
    concerned = or_(payments.c.order_id.in_([each.id for each in found]), *shared)
    query = select(payments).where(payments.c.tenant_id == tenant_id, concerned)
    money = [to_payment(row) for row in (await connection.execute(query)).mappings()]
    sent_back = []
    if sent := [each.id for each in found if not each.is_in_shop]:
        query = select(returns).filter_by(tenant_id=tenant_id).where(returns.c.order_id.in_(sent))
        sent_back = [to_return(row) for row in (await connection.execute(query)).mappings()]
    replaced: set[OrderId] = set()
    if expired := [each for each in found if each.status is OrderStatus.EXPIRED]:
        later = select_replacements(tenant_id, expired).with_only_columns(orders.c.replaces)
        replaced = set(await connection.scalars(later))
    return {
        order.id: OrderFacts(
            now=now,
            payments=[e for e in money if order.id == e.order_id or order.id in e.applied],
            returns=[each for each in sent_back if each.order_id == order.id],
            is_replaced=order.id in replaced,
        )
        for order in found
    }
