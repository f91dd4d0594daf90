"""A transfer from the simulator pays its own order, and touches no real money."""

import asyncio
import random
from uuid import UUID

import pytest

from commerce_agent.application.services.bank_lines.matching.simulated import (
    NoAwaitedTransfer,
    NotATestOrder,
    NoUniqueCode,
    SimulatedTransfers,
)
from commerce_agent.application.services.orders.deposits import DepositService
from commerce_agent.domain.value_objects.deposits import DepositRule, DepositSettings
from commerce_agent.infrastructure.persistence.reports.cash_book import SqlCashBookQueries
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from tests.support import rows
from tests.support.bank.lines import bank_shop, now, receipts, status_of, stored_lines, transfer
from tests.support.commerce.payments.methods import placed, shop
from tests.support.commerce.payments.shop import payment_env

__all__ = ["bank_shop", "payment_env", "shop"]


async def a_visitor(shop, *, is_test=True):
    """A simulated customer whose id leads to the same unique code as the real customer's."""
    visitor = UUID(int=shop.customer_id.int + 999)
    await rows.insert(shop.db, "customers", {"tenant_id": shop.tenant_id, "id": visitor})
    channel = await rows.a_channel(shop.db, shop.tenant_id, kind="simulator", is_test=is_test)
    await rows.a_conversation(shop.db, shop.tenant_id, channel, visitor, address="99981200@c.us")
    await rows.mark_test_customers(shop.db)
    return visitor


async def send(shop, customer, order, amount=None):
    transfers = SimulatedTransfers(shop.orders.uow, random.Random())
    await transfers.send(shop.tenant_id, customer, order.id, amount or order.due_now.amount)


async def test_it_pays_once_and_never_a_real_order_of_the_same_amount(bank_shop):
    await rows.a_channel(bank_shop.db, bank_shop.tenant_id, session="real")
    visitor = await a_visitor(bank_shop)
    real = await placed(bank_shop, "bank_transfer")
    # Hidden meanwhile, so that the next order may get its amount.
    await bank_shop.db.execute("UPDATE orders SET payment_method = 'link'")
    own = await placed(bank_shop, "bank_transfer", customer=visitor)
    await bank_shop.db.execute("UPDATE orders SET payment_method = 'bank_transfer'")
    assert own.is_test
    assert own.due_now == real.due_now

    for customer in (visitor, bank_shop.customer_id):
        with pytest.raises(NoAwaitedTransfer):
            await send(bank_shop, customer, real)
    with pytest.raises(NoAwaitedTransfer):
        await send(bank_shop, visitor, own, own.due_now.amount - 1)
    assert await receipts(bank_shop) == []

    await asyncio.gather(send(bank_shop, visitor, own), send(bank_shop, visitor, own))

    assert [await status_of(bank_shop, each) for each in (own, real)] == ["paid", "confirmed"]
    assert len(await receipts(bank_shop)) == 1
    assert await stored_lines(bank_shop) == []
    await transfer(bank_shop, real.due_now.amount)
    assert await status_of(bank_shop, real) == "paid"


@pytest.mark.parametrize("is_demo", [False, True])
async def test_it_enters_no_account_and_is_a_sale_only_in_a_demo_shop(bank_shop, is_demo):
    tenant = bank_shop.tenant_id
    database = bank_shop.database
    if not is_demo:
        await rows.a_channel(bank_shop.db, tenant, session="real")
    visitor = await a_visitor(bank_shop, is_test=not is_demo)
    order = await placed(bank_shop, "bank_transfer", customer=visitor)
    book = SqlCashBookQueries(database)
    before = await book.balances(tenant, at=await now(bank_shop))

    await send(bank_shop, visitor, order)

    assert await status_of(bank_shop, order) == "paid"
    assert await book.balances(tenant, at=await now(bank_shop)) == before
    figures = await SqlReportTotals(database).figures(tenant, [order.id])
    assert bool(figures.get(order.id)) is is_demo


async def test_a_repeated_deposit_does_not_pay_the_balance(bank_shop):
    half = DepositSettings(rule=DepositRule(percent=50))
    await DepositService(bank_shop.orders.uow).save_settings(bank_shop.tenant_id, half)
    visitor = await a_visitor(bank_shop)
    order = await placed(bank_shop, "bank_transfer", customer=visitor)

    await send(bank_shop, visitor, order)
    await send(bank_shop, visitor, order)
    assert len(await receipts(bank_shop)) == 1

    await send(bank_shop, visitor, await bank_shop.orders.get(bank_shop.tenant_id, order.id))
    assert await status_of(bank_shop, order) == "paid"


async def test_no_real_line_is_linked_to_it_in_a_demo_shop(bank_shop):
    visitor = await a_visitor(bank_shop, is_test=False)
    order = await placed(bank_shop, "bank_transfer", customer=visitor)
    await transfer(bank_shop, order.due_now.amount, day=None)
    await send(bank_shop, visitor, order)

    assert await status_of(bank_shop, order) == "paid"
    assert [line.is_explained for line in await stored_lines(bank_shop)] == [False]


async def test_it_is_refused_for_an_order_in_a_real_shops_books(bank_shop):
    await rows.a_channel(bank_shop.db, bank_shop.tenant_id, session="real")
    visitor = await a_visitor(bank_shop, is_test=False)
    order = await placed(bank_shop, "bank_transfer", customer=visitor)
    transfers = SimulatedTransfers(bank_shop.orders.uow, random.Random())
    assert await transfers.awaited(bank_shop.tenant_id, visitor) == []
    with pytest.raises(NotATestOrder):
        await send(bank_shop, visitor, order)
    assert await receipts(bank_shop) == []


async def test_it_needs_a_unique_code_as_a_bank_line_does(shop):
    visitor = await a_visitor(shop)
    order = await placed(shop, "bank_transfer", customer=visitor)
    with pytest.raises(NoUniqueCode):
        await send(shop, visitor, order)
    assert await receipts(shop) == []
