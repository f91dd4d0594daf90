"""Costs after a late card or a voided sale. The shelf starts with 50 dresses at Rp60.000."""

from datetime import timedelta
from uuid import UUID

import pytest
import pytest_asyncio

from commerce_agent.application.services.stock import restock_voided
from shared.kernel.clock import utc_now
from tests.support.gateway.corrections import rupiah


@pytest_asyncio.fixture(loop_scope="session")
async def shelf(stall):
    await stall.move_to_hour(20)
    await stall.set_variant("GAMIS-M", cost=rupiah(60_000))
    for table in ("cost_changes", "stock_movements", "products"):
        await stall.db.execute(
            f"UPDATE {table} SET created_at = created_at - interval '2 days' WHERE tenant_id = $1",
            stall.shop.id,
        )
    return stall


async def receive(shelf, quantity, cost):
    item = {"sku": "GAMIS-M", "quantity": quantity, "cost": rupiah(cost)}
    await shelf.must("POST", "/stock/receipts", {"items": [item]})


async def level(shelf):
    levels = (await shelf.must("GET", "/stock"))["data"]
    [found] = [level for level in levels if level["sku"] == "GAMIS-M"]
    return found["available"], found["cost"]["amount"]


async def sell(shelf, quantity, hours_ago=0):
    agreed_at = utc_now() - timedelta(hours=hours_ago)
    order = await shelf.recorded(shelf.dress(quantity), agreed_at=agreed_at, is_handed_over=True)
    await shelf.pay(order)
    return order


@pytest.mark.quick
async def test_a_late_card_takes_the_cost_of_its_own_time(shelf):
    await receive(shelf, 40, 80_000)
    await sell(shelf, 5)

    await sell(shelf, 10, hours_ago=5)

    assert await level(shelf) == (75, 70_000)
    assert await shelf.figures("gross-profit", "cost") == (10 * 60_000 + 5 * 70_000,)


async def test_a_late_card_for_more_than_was_in_stock_is_from_the_next_delivery(shelf):
    await receive(shelf, 50, 80_000)

    await sell(shelf, 60, hours_ago=5)

    assert await level(shelf) == (40, 70_000)
    assert await shelf.figures("gross-profit", "cost") == (60 * 70_000,)


async def test_a_late_card_takes_a_cost_that_was_first_entered_after_it(stall):
    await stall.set_variant("GAMIS-M", cost=rupiah(60_000))

    await sell(stall, 2, hours_ago=5)

    assert await stall.figures("gross-profit", "cost") == (120_000,)


@pytest.mark.parametrize(("counted", "left"), [(None, 95), (80, 80)])
async def test_a_voided_sale_leaves_the_costs_as_if_it_had_never_been(shelf, counted, left):
    wrong = await shelf.recorded(shelf.dress(10), agreed_at=utc_now(), is_handed_over=True)
    await receive(shelf, 50, 80_000)
    await sell(shelf, 5)
    if counted:
        await shelf.set_variant("GAMIS-M", on_hand=counted, stock_reason="stocktake")

    async with shelf.uow(shelf.shop.id) as uow:
        await restock_voided(uow, await uow.orders.get(UUID(wrong["id"])))
        await uow.commit()

    assert await level(shelf) == (left, 70_000)
    costs = await shelf.figures("gross-profit", "cost", "stock_losses")
    assert costs == (5 * 70_000, (95 - left) * 70_000)
    shelf.audit = _without_the_order(shelf.audit, wrong)


def _without_the_order(audit, order):
    """Only its goods were voided, so its status does not fit them."""

    async def others():
        return [fault for fault in await audit() if order["id"] not in fault]

    return others
