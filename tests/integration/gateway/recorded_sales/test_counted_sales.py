"""Goods that had left before a stock count are not deducted again. The shelf starts with 50."""

from datetime import timedelta
from uuid import UUID

import pytest
import pytest_asyncio

from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.payments import PaymentMethod
from shared.kernel.clock import utc_now
from tests.support.gateway.console import agree, text_of
from tests.support.gateway.corrections import rupiah

BULK = "/console/products/bulk"
COST = 60_000


@pytest_asyncio.fixture(loop_scope="session")
async def shelf(stall):
    await stall.set_variant("GAMIS-M", cost=rupiah(COST))
    await stall.move_to_hour(20)
    return stall


async def count(shelf, owner, units, *, is_loss=True):
    """Count the shelf in the console, and answer that what is missing is lost."""
    ids = shelf.item("GAMIS-M")
    form = {"product": ids["product_id"], f"stock-{ids['variant_id']}": units}
    response = await shelf.api.http.post(BULK, data=form, headers=owner)
    if response.status_code == 422:  # it asks, because orders hold more
        _, response = await agree(shelf.api.http, BULK, form, owner)
    assert response.is_success, response.text
    if is_loss:
        await record_losses(shelf, owner)


async def record_losses(shelf, owner):
    query = "SELECT id::text FROM stock_movements WHERE tenant_id = $1 AND kind = 'counted'"
    counts = [row[0] for row in await shelf.db.fetch(query, shelf.shop.id)]
    address = "/console/products/stock/losses"
    response = await shelf.api.http.post(address, data={"count": counts}, headers=owner)
    assert response.is_success, response.text


async def available_and_lost(shelf):
    ((on_hand, reserved),) = await shelf.stock("GAMIS-M")
    (losses,) = await shelf.figures("gross-profit", "stock_losses")
    return on_hand - reserved, losses / COST


@pytest.mark.parametrize(
    ("counted", "lost"), [pytest.param(47, 0, marks=pytest.mark.quick), (45, 2), (48, 0)]
)
async def test_a_card_that_is_handed_over_leaves_the_count(shelf, owner, counted, lost):
    await count(shelf, owner, counted)

    await shelf.pay(await shelf.recorded(shelf.dress(3), is_handed_over=True))

    assert await available_and_lost(shelf) == (counted, lost)
    profit = 300_000 - (3 + lost) * COST
    assert await shelf.figures("gross-profit", "net_profit") == (profit,)


async def test_a_count_that_is_called_a_loss_later_loses_only_the_rest(shelf, owner):
    await count(shelf, owner, 45, is_loss=False)
    await shelf.recorded(shelf.dress(3), is_handed_over=True)

    await record_losses(shelf, owner)

    assert await available_and_lost(shelf) == (45, 2)


@pytest.mark.parametrize(
    ("is_paid", "is_recorded_first", "counted", "left", "lost"),
    [(False, False, 47, 47, 0), (True, True, 49, 46, 1)],
)
async def test_a_sale_on_the_list_leaves_once(
    shelf, owner, is_paid, is_recorded_first, counted, left, lost
):
    """A count that misses fewer units than were sold still had them on the shelf."""
    if not is_recorded_first:
        await count(shelf, owner, counted)
    sale = await shelf.recorded(shelf.dress(3))
    if is_paid:
        await shelf.pay(sale)
    if is_recorded_first:
        await count(shelf, owner, counted)

    await shelf.tap_list(owner)

    assert await shelf.stock("GAMIS-M") == [(left, 0)]
    assert await available_and_lost(shelf) == (left, lost)


async def test_a_second_count_before_the_tap_changes_nothing(shelf, owner):
    await count(shelf, owner, 47)
    sale = await shelf.recorded(shelf.dress(3))
    await count(shelf, owner, 47)

    assert f"already left out {sale['number']}" in await shelf.tap_list(owner)
    assert await available_and_lost(shelf) == (47, 0)


async def test_a_program_counts_reserved_goods_that_have_left(shelf, owner):
    await shelf.recorded(shelf.dress(3))
    await shelf.set_variant("GAMIS-M", on_hand=47, stock_reason="stocktake")

    await shelf.tap_list(owner)

    assert await available_and_lost(shelf) == (47, 0)


async def test_goods_that_were_marked_sold_out_stay_so(http, shelf, owner):
    await shelf.recorded(shelf.dress(3))
    await http.post(f"/console/products/{shelf.dress().product_id}/sold-out", headers=owner)

    await shelf.tap_list(owner)

    assert await shelf.stock("GAMIS-M") == [(0, 0)]


async def test_a_count_of_less_than_is_reserved_stays(shelf, owner):
    await shelf.recorded(shelf.dress(48))
    await count(shelf, owner, 2)

    await shelf.tap_list(owner)

    assert await available_and_lost(shelf) == (2, 0)


async def test_one_count_covers_sales_only_as_far_as_it_missed_units(shelf, owner):
    await count(shelf, owner, 45)

    for units in (3, 2, 4):
        await shelf.recorded(shelf.dress(units))

    assert await available_and_lost(shelf) == (41, 0)


async def test_goods_that_leave_after_the_count_are_deducted(shelf, owner):
    await count(shelf, owner, 47)
    later = Delivery(method=DeliveryMethod.PICK_UP, scheduled_for=utc_now())

    await shelf.recorded(shelf.dress(3), delivery=later, is_handed_over=True)
    await shelf.recorded(shelf.dress(3), agreed_at=utc_now(), is_handed_over=True)
    tomorrow = Delivery(method=DeliveryMethod.PICK_UP, scheduled_for=utc_now() + timedelta(days=1))
    await shelf.recorded(shelf.dress(3), delivery=tomorrow)

    assert await available_and_lost(shelf) == (38, 3)


async def test_goods_that_she_unticks_are_deducted_after_all(shelf, owner):
    await count(shelf, owner, 47)
    sale = await shelf.pay(await shelf.recorded(shelf.dress(3)))

    await shelf.tap_list(owner, {"listed": [sale["id"]]})
    await shelf.tap_list(owner, {"ticked_again": [sale["id"]]})

    assert await available_and_lost(shelf) == (44, 3)


@pytest.mark.parametrize(
    ("steps", "expected"),
    [
        ("record pay count ship deliver", (47, 0)),
        ("record count collect-later ship", (47, 0)),
        ("record count hand-over", (47, 0)),
        ("count record pay prepare correct:2 ship", (47, 1)),
        ("count record pay correct:5 correct:6", (44, 0)),
        ("count record replace:5 replace:6", (44, 0)),
        ("record count cancel", (47, 3)),
        ("record pay count:49 ship", (46, 1)),
    ],
)
async def test_a_sale_that_she_finishes_by_hand_leaves_once(shelf, owner, steps, expected):
    for step in steps.split():
        match step.partition(":"):
            case "count", _, units:
                await count(shelf, owner, int(units or 47))
            case "record", _, _:
                sale = await shelf.recorded(shelf.dress(3), payment_method=PaymentMethod.CASH)
            case "pay", _, _:
                await shelf.pay(sale)
            case "correct", _, units:
                await shelf.correct(await shelf.order(sale), shelf.line("GAMIS-M", int(units)))
            case "replace", _, units:
                dress = shelf.dress(int(units))
                sale = await shelf.recorded(dress, replaces=UUID(sale["id"]), agreed_at=utc_now())
            case _:
                await shelf.must("POST", f"/orders/{sale['id']}/{step}", {})

    assert await available_and_lost(shelf) == expected


async def test_returned_goods_are_added_to_the_count(shelf, owner):
    await count(shelf, owner, 49)
    sale = await shelf.pay(await shelf.recorded(is_handed_over=True))

    await shelf.came_back(sale)

    assert await available_and_lost(shelf) == (50, 0)


async def test_the_card_names_the_count_and_warns_of_no_shortage(http, shelf, owner):
    await count(shelf, owner, 0)
    proposal = await shelf.propose(shelf.sale(shelf.dress(50)))

    page = await text_of(http, "/console/proposals", owner)
    await shelf.must("POST", f"/proposals/{proposal}/accept", {})

    assert "Not enough stock" not in page
    assert "it is not deducted again: Gamis" in page
    assert await available_and_lost(shelf) == (0, 0)
    history = f"/console/products/stock/{shelf.dress().product_id}"
    assert "Sold before the count" in await text_of(http, history, owner)
