"""The database's graph of an order's states is the code's."""

from datetime import timedelta

import asyncpg
import pytest

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.orders import NOW, OrderShop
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


def confirm(order):
    order.confirm(order.recap, number="KS-1", hold=timedelta(hours=1), at=NOW)


STEPS = {
    "confirm": confirm,
    "credit": lambda order: order.give_credit_on_delivery(at=NOW, term=None, actor="Dewi"),
    "pay": lambda order: order.pay(at=NOW),
    "ship": lambda order: order.ship(at=NOW),
    "deliver": lambda order: order.deliver(at=NOW),
    "refund": lambda order: order.refund(at=NOW),
}


@pytest.mark.quick
@pytest.mark.parametrize(
    ("steps", "status", "sales"),
    [
        ("confirm pay ship deliver refund", "refunded", ["completed", "refunded"]),
        ("flush confirm pay ship deliver refund", "refunded", ["completed", "refunded"]),
        ("confirm flush credit ship deliver", "confirmed", []),
        ("confirm credit flush ship deliver pay", "delivered", ["completed"]),
    ],
)
async def test_one_commit_writes_every_step_of_an_order(shop, test_database, steps, status, sales):
    order = Order.start(
        tenant_id=shop.tenant_id, customer_id=shop.customer.id, currency="IDR", at=NOW
    )
    order.add(shop.product, shop.product.variants[0].id, 1, max_quantity=1, at=NOW)
    order.set_delivery(PICK_UP)

    async with SqlUnitOfWork(shop.database, shop.tenant_id) as uow:
        order.show((await uow.tenants.get(shop.tenant_id)).selling.shipping, at=NOW)
        uow.orders.add(order)
        for step in steps.split():
            if step == "flush":
                await uow.flush()
            else:
                STEPS[step](order)
        await uow.commit()

    [stored] = await test_database.fetch("SELECT status, version, due_date FROM orders")
    assert tuple(stored) == (status, order.version, order.due_date.at)
    entries = await test_database.fetch("SELECT kind FROM sale_entries ORDER BY at")
    assert [entry["kind"] for entry in entries] == sales
