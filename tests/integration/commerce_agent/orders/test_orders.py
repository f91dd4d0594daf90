"""Orders and stock in PostgreSQL: what was kept is what is read, and nothing is sold twice."""

import asyncio
from collections import Counter
from datetime import timedelta

import asyncpg
import pytest
from sqlalchemy.exc import DBAPIError, IntegrityError

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import OrderNotFound
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.infrastructure.persistence.orders.queries import SqlOrderQueries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.errors import DomainError
from shared.kernel.ids import new_id
from shared.persistence.database import Database, make_engine
from tests.support import rows
from tests.support.commerce.orders import HOLD, MAJORITY, NOW, OrderShop, stock
from tests.support.locks import until_blocked
from tests.support.servers.postgres import TestDatabase


async def test_an_order_is_read_as_it_was_kept(shop: OrderShop) -> None:
    order = await shop.draft(2, 3)

    async with shop.work() as work:
        kept = await work.orders.get(order.id)

    assert {**vars(kept), "_events": []} == {**vars(order), "_events": []}
    assert kept.recap == order.recap == order.shown


async def test_another_tenants_order_is_not_found(shop: OrderShop) -> None:
    async with shop.work() as work:
        with pytest.raises(OrderNotFound):
            await work.orders.get(OrderId(new_id()))


async def test_a_draft_keeps_its_changes_and_its_lines_add_up(
    shop: OrderShop, test_database: TestDatabase
) -> None:
    order = await shop.draft(2, 3)
    first, second = (variant.id for variant in shop.product.variants)

    async with shop.work() as work:
        kept = await work.orders.find_draft(shop.customer.id)
        assert kept is not None
        assert kept.id == order.id
        kept.remove(first, at=NOW)
        kept.set_quantity(second, 4, max_quantity=MAJORITY, at=NOW)
        await work.commit()

    rows = await test_database.fetch("SELECT sku, quantity FROM order_lines")
    assert [tuple(row) for row in rows] == [("AR-250", 4)]
    (row,) = await test_database.fetch("SELECT subtotal, charged, total, shown_at FROM orders")
    assert tuple(row) == (260_000, 0, 260_000, None)


async def test_a_customer_has_one_basket_however_many_look_for_it_at_once(
    shop: OrderShop, test_database: TestDatabase
) -> None:
    async def open_basket() -> OrderId:
        async with shop.work() as work:
            draft = await work.orders.find_draft(shop.customer.id)
            if draft is None:
                draft = Order.start(
                    tenant_id=shop.tenant_id,
                    customer_id=shop.customer.id,
                    currency="IDR",
                    at=NOW,
                )
                work.orders.add(draft)
            await work.commit()
            return draft.id

    assert len(set(await asyncio.gather(*(open_basket() for _ in range(8))))) == 1
    assert await test_database.fetchval("SELECT count(*) FROM orders") == 1


async def test_the_index_alone_refuses_a_second_basket(shop: OrderShop) -> None:
    await shop.draft(1)

    with pytest.raises(IntegrityError, match="uq_orders_draft"):
        await shop.draft(1)


async def test_numbers_rise_by_month_and_are_given_once(shop: OrderShop) -> None:
    async def take(month: str) -> int:
        async with shop.work() as work:
            number = await work.orders.next_number(month)
            await work.commit()
            return number

    assert sorted(await asyncio.gather(*(take("2603") for _ in range(10)))) == list(range(1, 11))
    assert await take("2604") == 1


async def test_a_number_of_an_order_that_failed_is_not_used_up(shop: OrderShop) -> None:
    async with shop.work() as work:
        assert await work.orders.next_number("2603") == 1
    async with shop.work() as work:
        assert await work.orders.next_number("2603") == 1


async def test_reserve_release_and_consume_move_the_stock_and_say_so(
    shop: OrderShop, test_database: TestDatabase
) -> None:
    order = await shop.draft(2, 3)
    await shop.confirm(order)
    assert await stock(test_database) == {"AR-250": (10, 3), "AR-500": (10, 2)}

    async with shop.work() as work:
        kept = await work.orders.get(order.id)
        kept.pay(at=NOW)
        await work.stock.consume(kept)
        await work.commit()
    assert await stock(test_database) == {"AR-250": (7, 0), "AR-500": (8, 0)}

    other = await shop.draft(1, 1)
    await shop.confirm(other)
    async with shop.work() as work:
        kept = await work.orders.get(other.id)
        kept.expire(at=NOW + HOLD)
        await work.stock.release(kept)
        await work.commit()
    assert await stock(test_database) == {"AR-250": (7, 0), "AR-500": (8, 0)}


async def test_too_much_of_one_thing_reserves_nothing_of_any(
    shop: OrderShop, test_database: TestDatabase
) -> None:
    order = await shop.draft(11, 1)

    with pytest.raises(OutOfStock) as refused:
        await shop.confirm(order)

    assert refused.value.data == {"sku": "AR-500", "wanted": 11, "available": 10}
    assert await stock(test_database) == {"AR-250": (10, 0), "AR-500": (10, 0)}
    assert await test_database.fetchval("SELECT status FROM orders") == "draft"


@pytest.mark.quick
async def test_a_hundred_buyers_for_ten_units_hold_exactly_ten(
    shop: OrderShop, test_database: TestDatabase
) -> None:
    orders = [await shop.draft(1, customer=await shop.another_customer()) for _ in range(100)]
    outcomes: Counter[str] = Counter()

    async def buy(order: Order) -> None:
        try:
            await shop.confirm(order)
            outcomes["held"] += 1
        except DomainError as error:
            outcomes[error.code] += 1

    await asyncio.gather(*(buy(order) for order in orders))

    assert outcomes == {"held": 10, "out_of_stock": 90}
    assert (await stock(test_database))["AR-500"] == (10, 10)
    held = await test_database.fetchval("SELECT count(*) FROM orders WHERE status = 'confirmed'")
    assert held == 10


async def test_blocked_reservation_sees_the_stock_left_by_the_first(
    shop: OrderShop, test_database: TestDatabase
) -> None:
    first = await shop.draft(6)
    second = await shop.draft(6, customer=await shop.another_customer())

    async def reserve() -> None:
        async with shop.work() as work:
            await work.stock.reserve(second)
            await work.commit()

    async with shop.work() as work:
        await work.stock.reserve(first)
        waiting = asyncio.create_task(reserve())
        await until_blocked(test_database, waiting)
        await work.commit()
    with pytest.raises(OutOfStock) as refused:
        await waiting

    assert refused.value.data == {"sku": "AR-500", "wanted": 6, "available": 4}
    assert (await stock(test_database))["AR-500"] == (10, 6)


async def test_of_pay_and_expire_at_the_same_moment_one_happens(
    shop: OrderShop, test_database: TestDatabase
) -> None:
    order = await shop.draft(2)
    await shop.confirm(order)

    async def pay() -> None:
        async with shop.work() as work:
            kept = await work.orders.get(order.id)
            if kept.status is OrderStatus.CONFIRMED:
                kept.pay(at=NOW)
                await work.stock.consume(kept)
                await work.commit()

    async def expire() -> None:
        async with shop.work() as work:
            kept = await work.orders.get(order.id)
            if kept.status is OrderStatus.CONFIRMED:
                kept.expire(at=NOW + HOLD + timedelta(seconds=1))
                await work.stock.release(kept)
                await work.commit()

    await asyncio.gather(pay(), expire(), pay(), expire())

    status = await test_database.fetchval("SELECT status FROM orders")
    expected = {"paid": (8, 0), "expired": (10, 0)}
    assert (await stock(test_database))["AR-500"] == expected[status]


async def test_the_database_itself_refuses_what_does_not_add_up(
    shop: OrderShop, test_database: TestDatabase
) -> None:
    await shop.draft(2)

    for statement in (
        "UPDATE orders SET subtotal = subtotal + 1, total = total + 1",
        "UPDATE orders SET total = total + 1",
        "UPDATE order_lines SET quantity = quantity + 1",
        "DELETE FROM order_lines",
        "UPDATE variants SET reserved = on_hand + 1",
        "UPDATE variants SET reserved = -1",
    ):
        with pytest.raises(asyncpg.CheckViolationError):
            await test_database.execute(statement)
    assert await test_database.fetchval("SELECT total FROM orders") == 240_000 + 13_000


async def test_a_movement_can_be_neither_changed_nor_taken_back(
    shop: OrderShop,
) -> None:
    async with shop.work() as work:
        for statement in ("UPDATE stock_movements SET on_hand = 0", "DELETE FROM stock_movements"):
            with pytest.raises(DBAPIError, match="permission denied"):
                async with work.tx.connection.begin_nested():
                    await work.tx.connection.exec_driver_sql(statement)


async def test_the_filter_alone_keeps_another_tenants_orders_and_stock_apart(
    shop: OrderShop, test_database: TestDatabase
) -> None:
    """As the owner of the tables, whom row-level security lets see everything."""
    order = await shop.draft(2)
    await shop.confirm(order)
    before = await test_database.fetch("SELECT * FROM orders"), await stock(test_database)
    ours = await rows.a_tenant(test_database)
    engine = make_engine(test_database.owner_url)
    database = Database(engine)

    async with SqlUnitOfWork(database, shop.tenant_id) as work:
        assert await work.orders.find(order.id) is not None  # else this would prove nothing
    async with SqlUnitOfWork(database, ours) as work:
        assert await work.orders.find(order.id) is None
        assert await work.orders.find_draft(shop.customer.id) is None
        assert await work.orders.count_holds(shop.customer.id) == 0
        assert await work.orders.next_number("2603") == 1
        with pytest.raises(OutOfStock) as refused:
            await work.stock.reserve(order)
        assert refused.value.data["available"] == 0
    queries = SqlOrderQueries(database)
    assert list((await queries.list(ours)).data) == []
    with pytest.raises(OrderNotFound):
        await queries.get(ours, order.id)

    await engine.dispose()
    after = await test_database.fetch("SELECT * FROM orders"), await stock(test_database)
    assert after == before
