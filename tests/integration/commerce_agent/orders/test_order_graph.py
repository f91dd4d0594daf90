"""The database's graph of an order's states is the code's."""

import asyncpg
import pytest

from commerce_agent.domain.value_objects.order_status import OrderStatus
from tests.support.commerce.orders import OrderShop
from tests.support.servers.postgres import TestDatabase

_MOVE = "UPDATE orders SET status = $1, number = 'KB-1', expires_at = platform_now()"
_ARRIVE = {
    OrderStatus.DRAFT: (),
    OrderStatus.CONFIRMED: ("confirmed",),
    OrderStatus.PAID: ("confirmed", "paid"),
    OrderStatus.PROCESSING: ("confirmed", "paid", "processing"),
    OrderStatus.SHIPPED: ("confirmed", "paid", "shipped"),
    OrderStatus.DELIVERED: ("confirmed", "paid", "shipped", "delivered"),
    OrderStatus.CANCELLED: ("cancelled",),
    OrderStatus.EXPIRED: ("confirmed", "expired"),
    OrderStatus.REFUNDED: ("confirmed", "paid", "refunded"),
}


@pytest.mark.parametrize("start", OrderStatus)
async def test_the_trigger_and_the_status_agree_on_every_pair(
    shop: OrderShop, test_database: TestDatabase, start: OrderStatus
) -> None:
    for target in OrderStatus:
        await test_database.execute(
            "DELETE FROM sale_entries; DELETE FROM order_lines; DELETE FROM orders"
        )
        await shop.draft()
        for step in _ARRIVE[start]:
            await test_database.execute(_MOVE, step)
        if start.can_transition_to(target) or target is start:
            await test_database.execute(_MOVE, target.value)
            stands = target
        else:
            with pytest.raises(asyncpg.CheckViolationError) as refused:
                await test_database.execute(_MOVE, target.value)
            assert refused.value.message == f"an order cannot go from {start} to {target}"
            assert refused.value.constraint_name == "orders_follow_the_graph"
            stands = start
        assert await test_database.fetchval("SELECT status FROM orders") == stands
