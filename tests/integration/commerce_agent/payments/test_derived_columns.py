"""What is stored of an order's dues, and the unique amounts that rely on it."""

import pytest

from commerce_agent.application.services.orders.deposits import DepositService
from commerce_agent.domain.value_objects.deposits import DepositRule, DepositSettings
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.infrastructure.persistence.orders.receivables import SqlReceivableQueries
from commerce_agent.infrastructure.persistence.sweeps import SqlSweeper
from shared.kernel.money import Money
from tests.support.commerce.payments.methods import placed, shop
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.commerce.payments.shop import service

__all__ = ["shop"]


async def ask(shop, percent):
    deposits = DepositService(shop.orders.uow)
    rule = DepositRule(percent=percent) if percent else None
    await deposits.save_settings(shop.tenant_id, DepositSettings(rule=rule))
    return deposits


async def pay(shop, order, amount):
    await service(shop).record(
        shop.tenant_id,
        order.id,
        method=ManualMethod.BANK_TRANSFER,
        amount=Money(amount, "IDR"),
        actor="Dewi",
        allow_partial=True,
    )


@pytest.mark.parametrize(("first", "second"), [(50, None), (None, 50), (50, 30)])
@pytest.mark.parametrize("collects_early", [True, False])
async def test_orders_that_are_collected_later_wait_for_different_amounts(
    shop, first, second, collects_early
):
    await offer_every_method(shop.orders.uow, shop.tenant_id, unique_amount=True)
    deposits = await ask(shop, first)
    orders = [await placed(shop, "bank_transfer", quantity=1)]
    if collects_early:
        await deposits.collect_later(shop.tenant_id, orders[0].id, actor="Dewi")
    await ask(shop, second)
    orders.append(await placed(shop, "bank_transfer", quantity=1))

    one, other = [await deposits.collect_later(shop.tenant_id, o.id, actor="Dewi") for o in orders]

    assert one.due_now != other.due_now, "two orders wait for the same amount"


async def test_a_new_order_avoids_the_rest_of_a_part_paid_one(shop):
    await offer_every_method(shop.orders.uow, shop.tenant_id, unique_amount=True)
    small = await placed(shop, "bank_transfer", quantity=1)
    large = await placed(shop, "bank_transfer", quantity=2)
    await pay(shop, small, small.total.amount)
    await pay(shop, large, large.total.amount - small.total.amount)

    assert (await placed(shop, "bank_transfer", quantity=1)).total != small.total


async def test_the_sweep_stores_again_what_a_migration_has_marked(shop):
    database = shop.database
    sweeper = SqlSweeper(database)
    receivables = SqlReceivableQueries(database)
    order = await placed(shop, "bank_transfer")
    await pay(shop, order, 10_000)
    await pay(shop, order, 20_000)
    assert await sweeper.refresh_orders() == 0

    await shop.db.execute(
        "UPDATE orders SET is_on_credit = false, outstanding = 0, derived_version = 0"
    )
    version = await shop.db.fetchval("SELECT version FROM orders")

    assert [await sweeper.refresh_orders() for _ in range(2)] == [1, 0]
    assert (await receivables.list(shop.tenant_id)).total.amount == order.total.amount - 30_000
    assert await shop.db.fetchval("SELECT version FROM orders") == version


async def test_an_unreadable_order_does_not_stop_the_sweep(shop):
    sweeper = SqlSweeper(shop.database)
    await placed(shop, "bank_transfer")
    await shop.db.execute("UPDATE orders SET write_offs = '[{}]', derived_version = 0")

    assert [await sweeper.refresh_orders() for _ in range(2)] == [1, 0]
    await shop.db.execute("UPDATE orders SET write_offs = '[]'")


async def test_the_sweep_gives_a_marked_order_its_due_date(shop):
    sweeper = SqlSweeper(shop.database)
    order = await placed(shop, "bank_transfer")
    await pay(shop, order, order.total.amount)
    await shop.db.execute(
        "UPDATE orders SET due_date = NULL, due_from = NULL, overdue_at = NULL,"
        " derived_version = 0, updated_at = updated_at - interval '1 hour'"
    )

    assert [await sweeper.refresh_orders() for _ in range(2)] == [1, 0]
    assert await shop.db.fetchval(
        "SELECT due_date = updated_at AND overdue_at > due_date FROM orders"
    )
