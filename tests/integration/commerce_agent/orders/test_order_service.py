"""The order service, as staff and the agent's tools use it."""

import asyncio
from collections.abc import Callable, Coroutine, Sequence
from dataclasses import replace
from datetime import time, timedelta
from functools import partial
from typing import Any

import pytest

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.orders.reservation_expiry import ReservationExpiry
from commerce_agent.application.services.orders.transitions import TooManyUnpaidOrders
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.domain.entities.customer import CustomerNotFound
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import (
    BadQuantity,
    IllegalOrderTransition,
    NotForSale,
    OrderNotFound,
    RecapOutdated,
)
from commerce_agent.domain.services.optimistic_lock import VersionConflict
from commerce_agent.domain.value_objects.customers.contact import QuietHours, VipRule
from commerce_agent.domain.value_objects.delivery import Location
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.orders.selling import SellingRules
from commerce_agent.domain.value_objects.orders.shipping_rule import (
    DistanceTier,
    ShippingRule,
    TooFar,
)
from commerce_agent.infrastructure.persistence.sweeps import SqlSweeper
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.errors import DomainError
from shared.kernel.ids import new_id
from shared.kernel.money import Money
from shared.kernel.tasks import Claim, ClaimLost, Queue
from shared.messaging.rows import QueueRows
from tests.support.commerce.orders import HOME, NOW, OrderShop, stock
from tests.support.fakes.memory_provider import MemoryGateways
from tests.support.servers.postgres import TestDatabase

RULES = SellingRules(
    hold=timedelta(minutes=90),
    most_per_line=50,
    most_holds=2,
    shipping=ShippingRule(flat_fee=9_000),
    remind_before=timedelta(0),
)


class OrderEnv:
    """The service of a shop, and the queue that reminds it."""

    def __init__(self, shop: OrderShop, db: TestDatabase) -> None:
        self.shop = shop
        self.db = db
        uow = partial(SqlUnitOfWork, shop.database)
        checks = PaymentStatusSync(uow, MemoryGateways({}))
        self.orders = OrderService(uow, checks)
        self.holds = ReservationExpiry(uow, checks)
        self.queue = QueueRows(shop.database, lease=timedelta(seconds=30))

    async def due(self) -> Sequence[Claim]:
        return (await self.queue.claim_due(Queue.CRM_TASKS, 10)).claims

    async def rules(self, rules: SellingRules) -> None:
        async with self.shop.work() as work:
            tenant = await work.tenants.get(self.shop.tenant_id)
            tenant.set_selling_rules(rules, at=NOW)
            await work.commit()

    async def basket(self, *quantities: int, customer: CustomerId | None = None) -> Order:
        tenant_id = self.shop.tenant_id
        order = await self.orders.open_draft(tenant_id, customer or self.shop.customer.id)
        for variant, quantity in zip(self.shop.product.variants, quantities, strict=False):
            await self.orders.add_item(
                tenant_id,
                order.id,
                product_id=self.shop.product.id,
                variant_id=variant.id,
                quantity=quantity,
            )
        return await self.orders.set_delivery(tenant_id, order.id, HOME)

    async def confirmed(self, *quantities: int, customer: CustomerId | None = None) -> Order:
        order = await self.basket(*quantities, customer=customer)
        shown = await self.orders.show(self.shop.tenant_id, order.id)
        return await self.orders.confirm(self.shop.tenant_id, order.id, shown.recap)


@pytest.fixture
async def order_env(shop: OrderShop, test_database: TestDatabase) -> OrderEnv:
    made = OrderEnv(shop, test_database)
    await made.rules(RULES)
    return made


async def everything(database: TestDatabase) -> list[Any]:
    """All that a refusal must leave as it is."""
    return [
        [dict(row) for row in await database.fetch(query)]
        for query in (
            "SELECT * FROM orders ORDER BY id",
            "SELECT * FROM order_lines ORDER BY order_id, position",
            "SELECT * FROM variants ORDER BY id",
            "SELECT * FROM stock_movements ORDER BY id",
            "SELECT * FROM order_numbers",
        )
    ]


async def test_the_basket_is_the_same_one_days_later(order_env: OrderEnv) -> None:
    order = await order_env.basket(2)
    await order_env.db.jump(5 * 86_400)

    again = await order_env.basket(1)

    assert again.id == order.id
    assert [line.quantity for line in again.lines] == [3]


async def test_a_price_that_changed_is_told_and_asked_again(
    order_env: OrderEnv, test_database: TestDatabase
) -> None:
    tenant_id = order_env.shop.tenant_id
    shop = order_env.shop
    order = await order_env.basket(2)
    shown = await order_env.orders.show(tenant_id, order.id)
    products = ProductService(partial(SqlUnitOfWork, shop.database), lambda: NOW)
    variant = shop.product.variants[0]
    await products.set_price(tenant_id, shop.product.id, variant.id, Money(130_000, "IDR"))
    before = await everything(test_database)

    with pytest.raises(RecapOutdated):
        await order_env.orders.confirm(tenant_id, order.id, shown.recap)
    assert await everything(test_database) == before

    again = await order_env.orders.show(tenant_id, order.id)
    assert [(c.line.unit_price.amount, c.price.amount) for c in again.repriced] == [
        (120_000, 130_000)
    ]
    confirmed = await order_env.orders.confirm(tenant_id, order.id, again.recap)
    assert confirmed.total == Money(2 * 130_000 + 9_000, "IDR")


async def test_order_with_a_product_off_sale_cannot_be_shown_or_confirmed(
    order_env: OrderEnv, test_database: TestDatabase
) -> None:
    tenant_id = order_env.shop.tenant_id
    shop = order_env.shop
    order = await order_env.basket(2)
    shown = await order_env.orders.show(tenant_id, order.id)
    products = ProductService(partial(SqlUnitOfWork, shop.database), lambda: NOW)
    await products.retire(tenant_id, shop.product.id)
    before = await everything(test_database)

    with pytest.raises(NotForSale):
        await order_env.orders.show(tenant_id, order.id)
    with pytest.raises(NotForSale):
        await order_env.orders.confirm(tenant_id, order.id, shown.recap)
    assert await everything(test_database) == before


async def test_refusals_change_nothing(order_env: OrderEnv, test_database: TestDatabase) -> None:
    tenant_id = order_env.shop.tenant_id
    shop = order_env.shop
    order = await order_env.basket(11)
    recap = (await order_env.orders.show(tenant_id, order.id)).recap
    variant = shop.product.variants[0]
    before = await everything(test_database)
    service = order_env.orders
    refused: list[tuple[type[DomainError], Callable[[], Coroutine[Any, Any, Any]]]] = [
        (OutOfStock, lambda: service.confirm(tenant_id, order.id, recap)),
        (BadQuantity, lambda: service.set_quantity(tenant_id, order.id, variant.id, 51)),
        (IllegalOrderTransition, lambda: service.ship(tenant_id, order.id)),
        (IllegalOrderTransition, lambda: service.prepare(tenant_id, order.id)),
        (IllegalOrderTransition, lambda: service.deliver(tenant_id, order.id)),
        (
            VersionConflict,
            lambda: service.cancel(tenant_id, order.id, actor="staff", expected_version=99),
        ),
        (CustomerNotFound, lambda: service.open_draft(tenant_id, CustomerId(new_id()))),
        (OrderNotFound, lambda: service.get(tenant_id, type(order.id)(new_id().hex))),
    ]
    for error, call in refused:
        with pytest.raises(error):
            await call()
        assert await everything(test_database) == before


async def test_a_customer_holds_no_more_orders_than_the_shop_allows(order_env: OrderEnv) -> None:
    first = await order_env.confirmed(1)
    await order_env.confirmed(1)
    with pytest.raises(TooManyUnpaidOrders) as refused:
        await order_env.confirmed(1)
    assert refused.value.data == {"most": 2}

    await order_env.orders.cancel(order_env.shop.tenant_id, first.id, actor="customer")
    assert ((await order_env.confirmed(1)).number or "")[-5:] == "-0003"


async def test_confirming_twice_at_once_holds_once(
    order_env: OrderEnv, test_database: TestDatabase
) -> None:
    order = await order_env.basket(2)
    shown = await order_env.orders.show(order_env.shop.tenant_id, order.id)

    outcomes = await asyncio.gather(
        *(
            order_env.orders.confirm(order_env.shop.tenant_id, order.id, shown.recap)
            for _ in range(5)
        ),
        return_exceptions=True,
    )

    assert sum(isinstance(outcome, Order) for outcome in outcomes) == 1
    assert sum(isinstance(outcome, IllegalOrderTransition) for outcome in outcomes) == 4
    assert (await stock(test_database))["AR-500"] == (10, 2)


async def test_a_hold_ends_at_its_time_and_not_before(
    order_env: OrderEnv, test_database: TestDatabase
) -> None:
    order = await order_env.confirmed(2)
    assert order.confirmed_at is not None
    assert order.expires_at == order.confirmed_at + RULES.hold
    await test_database.jump(RULES.hold.total_seconds() - 30)
    assert await order_env.due() == []

    await test_database.jump(RULES.hold.total_seconds() + 1)
    [claim] = await order_env.due()
    assert (claim.kind, claim.key) == ("order.expire", str(order.id))
    await order_env.holds.handle(claim)

    assert await test_database.fetchval("SELECT status FROM orders") == "expired"
    assert (await stock(test_database))["AR-500"] == (10, 0)
    with pytest.raises(ClaimLost):
        await order_env.holds.handle(claim)
    assert (await stock(test_database))["AR-500"] == (10, 0)


async def test_a_hold_whose_reminder_was_lost_is_found(
    order_env: OrderEnv, test_database: TestDatabase
) -> None:
    await order_env.confirmed(2)
    await test_database.execute("DELETE FROM queue_messages")
    sweeper = SqlSweeper(order_env.shop.database)
    await test_database.jump(RULES.hold.total_seconds() - 30)
    assert await sweeper.restore_lost_work() == 0

    await test_database.jump(RULES.hold.total_seconds() + 31)
    assert await sweeper.restore_lost_work() == 1
    [claim] = await order_env.due()
    await order_env.holds.handle(claim)

    assert await test_database.fetchval("SELECT status FROM orders") == "expired"


async def test_the_shops_rules_are_kept_as_they_were_said(order_env: OrderEnv) -> None:
    rules = SellingRules(
        order_prefix="KOPI",
        hold=timedelta(hours=2),
        most_per_line=7,
        most_holds=1,
        shipping=ShippingRule(
            tiers=(DistanceTier(3.5, 5_000), DistanceTier(10, 12_000)),
            origin=Location(-6.175392, 106.827153),
            free_from=300_000,
            pick_up=False,
            service_fee=1_500,
        ),
        remind_before=timedelta(minutes=7),
        quiet_hours=QuietHours(time(22, 30), time(6)),
        vip=VipRule(orders=5),
    )
    await order_env.rules(rules)

    async with order_env.shop.work() as work:
        assert (await work.tenants.get(order_env.shop.tenant_id)).selling == rules
    order = await order_env.basket(1)
    with pytest.raises(TooFar):
        await order_env.orders.show(order_env.shop.tenant_id, order.id)
    await order_env.rules(replace(rules, shipping=ShippingRule(flat_fee=0)))
    assert ((await order_env.confirmed(1)).number or "")[:5] == "KOPI-"
