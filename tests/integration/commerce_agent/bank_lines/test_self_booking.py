"""Late transfers, remarks and QRIS settlements: what books itself, and what does not."""

import asyncio
from datetime import timedelta
from decimal import Decimal

import pytest

from commerce_agent.application.services.money_accounts.entries import move_money
from commerce_agent.domain.value_objects.bank_readings import LineSource
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.money import Money
from tests.support.bank.codes import fixed_codes as fixed_codes
from tests.support.bank.lines import (
    a_transfer,
    now,
    read,
    receipts,
    status_of,
    stored_lines,
    transfer,
)
from tests.support.commerce.payments.methods import passes, placed, prove, shop
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.commerce.payments.shop import payment_env, service
from tests.support.locks import until_blocked

__all__ = ["payment_env", "shop"]

PRICE = 65_000


@pytest.fixture(autouse=True)
async def methods(shop):
    await offer_every_method(
        shop.orders.uow, shop.tenant_id, unique_amount=True, unique_amount_qris=False
    )


@pytest.fixture
async def order(shop, methods):
    return await placed(shop, "bank_transfer")


async def expire(shop, order, *, hours_ago):
    left = order.expires_at - await now(shop)
    await passes(shop, seconds=left.total_seconds(), hours=hours_ago)
    assert await status_of(shop, order) == "expired"


async def sell_by_qris(shop, quantity=1, *, days_ago=0):
    order = await placed(shop, "qris", quantity=quantity)
    paid_at = await now(shop) - timedelta(days=days_ago)
    await service(shop).record(
        shop.tenant_id,
        order.id,
        method=ManualMethod.QRIS,
        amount=order.total,
        actor="Dewi",
        paid_at=paid_at,
    )


async def a_settlement(shop, gross, **more):
    text = f"KR OTOMATIS MID : 0001 TOKO QR : {gross}.00 DDR: 455.50"
    return await a_transfer(shop, gross - Decimal("455.50"), text, **more)


async def settle(shop, gross, **more):
    [line] = (await read(shop, await a_settlement(shop, gross, **more))).lines
    return line


async def balances(shop):
    """What the QRIS account and the bank account hold."""
    async with shop.orders.uow(shop.tenant_id) as uow:
        ids = {account.kind: account.id for account in await uow.money_accounts.all()}
        return [await uow.qris_settlements.balance(ids[kind]) for kind in ("qris", "bank")]


@pytest.mark.quick
async def test_a_payers_remark_does_not_keep_her_order_unpaid(shop, order):
    incoming = await a_transfer(shop, order.total.amount, "TRSF E-BANKING CR ga jadi cod SARI")

    assert (await read(shop, incoming)).paid == 1

    [repeated] = (await read(shop, incoming)).lines
    assert repeated.origin is None


@pytest.mark.parametrize(("hours", "standing"), [(23, ("paid", 8, 0)), (25, ("expired", 10, 0))])
async def test_a_transfer_pays_an_order_for_a_day_after_its_expiry(shop, order, hours, standing):
    await expire(shop, order, hours_ago=hours)

    await transfer(shop, order.total.amount)

    assert await shop.standing(order) == standing


async def test_a_late_transfer_takes_the_stock_that_its_proof_reserved(shop, order):
    await expire(shop, order, hours_ago=1)
    await prove(shop)

    await transfer(shop, order.total.amount)

    assert await shop.standing(order) == ("paid", 8, 0)


async def test_a_late_transfer_for_sold_goods_is_left_to_staff(shop, order):
    await expire(shop, order, hours_ago=1)
    incoming = await a_transfer(shop, order.total.amount)
    assert (await read(shop, incoming, dry_run=True)).paid == 1
    await placed(shop, "cash", quantity=9)

    assert (await read(shop, incoming, dry_run=True)).paid == 0
    assert (await read(shop, incoming)).paid == 0

    assert await receipts(shop) == []
    assert await shop.db.fetch("SELECT 1 FROM domain_events WHERE name = 'bank_line.unmatched'")


@pytest.mark.parametrize(("minutes", "is_paid"), [(20, True), (21, False)])
async def test_a_reading_shortly_before_the_order_is_enough(shop, order, minutes, is_paid):
    until = order.confirmed_at - timedelta(minutes=minutes)
    await read(shop, source=LineSource.FEED, complete_from=until.date(), complete_until=until)
    incoming = await a_transfer(shop, order.total.amount, day=None)

    assert (await read(shop, incoming, source=LineSource.FEED)).paid == is_paid


@pytest.mark.quick
async def test_a_settlement_of_its_receipts_books_itself_until_it_is_undone(shop):
    await sell_by_qris(shop, 1, days_ago=2)
    await sell_by_qris(shop, 2, days_ago=1)
    await sell_by_qris(shop, 4)

    line = await settle(shop, 3 * PRICE)

    assert line.explained_by == "bank"
    assert await balances(shop) == [4 * PRICE, 3 * PRICE - 455]
    assert not await shop.db.fetch("SELECT 1 FROM domain_events WHERE name LIKE 'bank_line.%'")
    await shop.bank.undo(shop.tenant_id, line.id, actor="Dewi")
    await passes(shop, minutes=2)
    assert await balances(shop) == [7 * PRICE, 0]


async def test_a_statement_settles_each_day_although_an_earlier_one_differs(shop):
    lines = []
    for days_ago, gross in ((4, 50_000), (3, 2 * PRICE), (2, 2 * PRICE)):
        await sell_by_qris(shop, 2 if lines else 1, days_ago=days_ago)
        time = await now(shop) - timedelta(days=days_ago - 1)
        lines.append(await a_settlement(shop, gross, time=time))

    result = await read(shop, *lines)

    assert [line.is_explained for line in result.lines] == [False, True, True]


async def test_a_settlement_waits_for_receipts_that_are_recorded_later(shop):
    await sell_by_qris(shop)
    assert not (await settle(shop, 2 * PRICE)).is_explained

    await sell_by_qris(shop)
    await shop.work()

    assert await balances(shop) == [0, 2 * PRICE - 455]


async def test_receipts_are_settled_once(shop):
    await sell_by_qris(shop)

    await asyncio.gather(settle(shop, PRICE), settle(shop, PRICE))

    assert len(await stored_lines(shop)) == 2
    assert await balances(shop) == [0, PRICE - 455]


async def test_a_settlement_that_a_move_by_staff_may_include_is_not_booked_again(shop):
    await sell_by_qris(shop, 2, days_ago=2)
    await sell_by_qris(shop, days_ago=1)
    await sell_by_qris(shop)
    async with shop.orders.uow(shop.tenant_id) as uow:
        ids = {account.kind: account.id for account in await uow.money_accounts.all()}
        await move_money(uow, ids["qris"], ids["bank"], Money(PRICE, "IDR"), actor="Dewi")
        await uow.commit()

    assert not (await settle(shop, PRICE)).is_explained


async def test_a_settlement_of_a_few_sen_does_not_stop_the_matcher(shop, order):
    await sell_by_qris(shop)
    await settle(shop, PRICE)
    sen = await a_transfer(shop, Decimal("0.25"), "QRIS 0001 TOKO DEWI")

    assert (await read(shop, sen, await a_transfer(shop, order.total.amount))).paid == 1


async def test_a_settlement_without_a_fee_books_itself_but_a_remark_does_not(shop):
    await sell_by_qris(shop)

    assert not (await transfer(shop, PRICE, text="TRSF E-BANKING CR ganti qris RINA")).is_explained
    assert (await transfer(shop, PRICE, text="QRIS 0001 TOKO DEWI")).is_explained


async def test_a_preview_holds_no_line_while_it_waits_for_an_order(shop, order):
    await expire(shop, order, hours_ago=1)
    known = await a_transfer(shop, 5_000)
    [line] = (await read(shop, known)).lines
    late = await a_transfer(shop, order.total.amount)

    async with shop.orders.uow(shop.tenant_id) as staff:
        await staff.orders.get(order.id)
        preview = asyncio.create_task(read(shop, known, late, dry_run=True))
        await until_blocked(shop.db, preview)
        await staff.bank_lines.get(line.id)

    assert (await preview).paid == 1
