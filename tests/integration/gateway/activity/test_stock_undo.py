"""Undoing stock entries. The shelf starts with 20 shirts that cost Rp60.000."""

import random
from datetime import timedelta
from urllib.parse import unquote

import pytest

from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from tests.support.gateway.app import is_problem
from tests.support.gateway.console import agent as agent
from tests.support.gateway.console import agree, is_question, text_of
from tests.support.gateway.console import owner as owner
from tests.support.gateway.corrections import audit_books
from tests.support.gateway.returns import idr
from tests.support.gateway.shirt_shop import shirts as shirts
from tests.support.money.seeds import first_in_ci


@pytest.fixture(autouse=True)
async def audited(shirts, gateway_db, shop):
    yield
    assert await audit_books(gateway_db, shop) == []


def page(shirts):
    return f"/console/products/stock/{shirts.product['id']}"


def path_of(shirts, size="M"):
    return f"/products/{shirts.product['id']}/variants/{shirts.variant(size)}"


async def change(shirts, size="M", **fields):
    await shirts.must("PATCH", path_of(shirts, size), fields)


async def books(shirts):
    """Return the units for sale, their cost, and the cost of those sold and of those lost."""
    level = await shirts.level()
    costs = await shirts.total("gross-profit", "cost", "stock_losses")
    return level["available"], level["cost"]["amount"], *costs


@pytest.mark.quick
async def test_a_total_typed_as_the_cost_is_asked_about_and_its_undo_mends_the_sales(
    http, shirts, owner
):
    form = {"receipt_id": new_id(), f"units-{shirts.variant('M')}": "80", "cost": "4.800.000"}
    question, received = await agree(http, f"{page(shirts)}/receive", form, owner)
    assert "would be Rp4.800.000. It was Rp60.000." in question
    await shirts.paid(M=10)
    await shirts.receive_goods(10, 80_000)
    await shirts.paid(M=2)

    undone = await http.post(received.headers["x-undo"], headers=owner)

    assert unquote(undone.headers["x-done"]) == "Undone."
    assert await books(shirts) == (18, 70_000, 10 * 60_000 + 2 * 70_000, 0)
    history = await text_of(http, page(shirts), owner)
    assert history.count("Goods received") == 2
    assert "Earlier entry undone" in history


async def test_the_corrected_cost_of_an_earlier_days_sale_counts_today(shirts, gateway_db):
    await gateway_db.freeze(utc_now() - timedelta(days=2))
    await shirts.receive_goods(20, 100_000)
    wrong = await shirts.last_activity()
    await shirts.paid(M=1)
    await gateway_db.jump(0)

    await shirts.undo(wrong)

    days = (await shirts.must("GET", "/reports/gross-profit"))["data"]
    assert [cost for day in days if (cost := day["cost"]["amount"])] == [80_000, -20_000]


async def test_goods_that_are_sold_stand_in_the_way_until_the_right_delivery_is_entered(shirts):
    await change(shirts, on_hand=0)
    await shirts.receive_goods(80, 4_000_000)
    wrong = await shirts.last_activity()
    sale = await shirts.paid(M=10)

    refused = await shirts.ask("POST", f"/activity/{wrong}/undo")
    is_problem(refused, 409, "later_step")
    assert sale["number"] in refused.json()["detail"]

    await shirts.receive_goods(80, 50_000)
    await shirts.undo(wrong)
    assert await books(shirts) == (70, 50_000, 500_000, 0)


async def test_a_stocktake_after_a_wrong_delivery_loses_only_what_was_there(shirts):
    await shirts.receive_goods(80, 100_000)
    wrong = await shirts.last_activity()
    await change(shirts, on_hand=18, stock_reason="stocktake")

    await shirts.undo(wrong)

    assert await books(shirts) == (18, 60_000, 0, 120_000)


@pytest.mark.parametrize(
    ("counts", "mistake"),
    [
        ("shelf", "ship"),
        ("on_hand", "ship unpaid"),
        ("shelf on_hand", "fewer"),
        ("on_hand shelf", "more"),
        ("shelf on_hand", "refund"),
    ],
)
async def test_counts_since_a_mistake_on_an_order_end_as_without_it(
    http, shirts, owner, mistake, counts
):
    """Size M has the mistake, and size L none."""
    await shirts.must("PUT", "/payment-methods", {"methods": ["cod", "cash"]})
    for size in "LM":
        is_paid = mistake != "ship unpaid"
        order = await (shirts.paid(**{size: 2}) if is_paid else shirts.placed("cod", **{size: 2}))
    if mistake == "refund":
        await shirts.refund(order, 1, by_hand=True)
    elif units := {"fewer": 1, "more": 3}.get(mistake):
        items = [{"line_id": shirts.variant("M"), "quantity": units}]
        await shirts.do(order, "corrections", items=items)
    else:
        await shirts.do(order, "ship")
    wrong = await shirts.last_activity()
    for kind, found in zip(counts.split(), (15, 9), strict=False):
        for size in "LM":
            if kind == "on_hand":
                await change(shirts, size, on_hand=found, stock_reason="stocktake")
            else:
                form = {"product": shirts.product["id"], f"stock-{shirts.variant(size)}": found}
                await http.post("/console/products/bulk", data=form, headers=owner)

    await shirts.undo(wrong)

    assert await state_of(shirts, "M") == await state_of(shirts, "L")


async def test_an_undone_correction_leaves_the_costs_as_they_were(shirts):
    order = await shirts.paid(M=2)
    await change(shirts, cost=idr(70_000))
    items = [{"line_id": shirts.variant("M"), "quantity": 4}]
    await shirts.do(order, "corrections", items=items)

    await shirts.undo(await shirts.last_activity())

    assert await books(shirts) == (18, 70_000, 2 * 60_000, 0)


async def test_a_loss_is_undone_and_can_be_recorded_again(http, shirts, owner):
    await change(shirts, on_hand=17)
    count = await shirts.last_activity()
    moves = await shirts.must("GET", f"/products/{shirts.product['id']}/stock-movements")

    def record():
        form = {"count": moves["data"][0]["id"]}
        return http.post("/console/products/stock/losses", data=form, headers=owner)

    await http.post((await record()).headers["x-undo"], headers=owner)
    assert await books(shirts) == (17, 60_000, 0, 0)
    await record()
    assert await books(shirts) == (17, 60_000, 0, 180_000)

    await shirts.undo(count)
    assert await books(shirts) == (20, 60_000, 0, 0)
    assert "Record as lost" not in await text_of(http, page(shirts), owner)


async def test_a_loss_of_an_earlier_count_loses_the_cost_that_is_undone(http, shirts, owner):
    await change(shirts, on_hand=17)
    moves = await shirts.must("GET", f"/products/{shirts.product['id']}/stock-movements")
    await change(shirts, cost=idr(5_000))
    wrong = await shirts.last_activity()
    form = {"count": moves["data"][0]["id"]}
    await http.post("/console/products/stock/losses", data=form, headers=owner)

    await shirts.undo(wrong)

    assert await books(shirts) == (17, 60_000, 0, 180_000)


async def test_staff_undo_their_sale_elsewhere_and_sold_out(http, shirts, agent):
    await change(shirts, "L", stock_mode="not_counted")
    sold = {"receipt_id": new_id(), f"units-{shirts.variant('M')}": "3"}
    taps = {
        f"{page(shirts)}/sold": sold,
        f"{page(shirts)}/today": {},
        f"/console/products/{shirts.product['id']}/sold-out": {},
    }

    async def variants():
        return (await shirts.must("GET", f"/products/{shirts.product['id']}"))["variants"]

    before = await variants()
    for address, form in taps.items():
        response = await http.post(address, data=form, headers=agent)
        assert await variants() != before
        assert (await http.post(response.headers["x-undo"], headers=agent)).is_success
        assert await variants() == before


async def test_one_undo_takes_back_a_bulk_change_of_stock_price_and_counting(shirts):
    before = await shirts.must("GET", "/stock")
    changes = [
        {"sku": "M", "on_hand": 3, "price": idr(5_000)},
        {"sku": "L", "stock_mode": "not_counted"},
    ]
    await shirts.must("POST", "/products/bulk-update", {"variants": changes})

    await shirts.undo(await shirts.last_activity())

    assert await shirts.must("GET", "/stock") == before
    assert (await shirts.placed(M=1))["subtotal"] == idr(100_000)


async def test_an_unlikely_cost_of_a_variant_is_asked_about(http, shirts, owner):
    cases = [("60", "only Rp60."), ("20.000", "It was Rp60.000."), ("130.000", "It was Rp60.000.")]
    for cost, sentence in cases:
        form = {"name": "M", "active": "true", "counted": "true", "cost": cost}
        asked = await http.post(f"/console{path_of(shirts)}", data=form, headers=owner)

        assert sentence in is_question(asked), cost


async def test_a_first_cost_far_above_the_price_is_asked_about(http, shirts, owner):
    form = {"variant": "XL", "price": "100.000", "cost": "600.000", "stock": "1"}
    address = f"/console/products/{shirts.product['id']}/variants"

    question, _ = await agree(http, address, form, owner)

    assert "but it sells for Rp100.000." in question


@first_in_ci(range(6))
async def test_a_size_with_undone_mistakes_ends_as_one_without(shirts, seed):
    """Both sizes get the same steps, and M also gets mistakes."""
    rng = random.Random(seed)
    await shirts.must("PUT", "/payment-methods", {"methods": ["cash"]})
    held = {"M": [], "L": []}

    async def step(size, kind, number, cost):
        if kind == "receive":
            item = {"sku": size, "quantity": number + 20, "cost": idr(cost)}
            await shirts.must("POST", "/stock/receipts", {"items": [item]})
        elif kind == "cost":
            await change(shirts, size, cost=idr(cost))
        elif kind == "count":
            await change(shirts, size, on_hand=cost // 1_000 + 40, stock_reason="stocktake")
        elif kind == "hold" and len(held[size]) < 2:
            held[size].append(await shirts.placed(**{size: 1}))
        elif kind == "cancel" and held[size]:
            await shirts.do(held[size].pop(0), "cancel", reason="X")
        else:
            await shirts.paid(**{size: number})

    for size in "ML":
        await change(shirts, size, on_hand=150)
    mistakes = []
    for _ in range(24):
        kind = rng.choice(["receive", "receive", "cost", "count", "hold", "cancel", "sell", "sell"])
        numbers = (rng.randint(1, 4), rng.randint(30_000, 90_000))
        for size in "ML":
            await step(size, kind, *numbers)
        if rng.random() < 0.35:
            wrong = rng.choice(["receive", "cost", "count", "sell"])
            await step("M", wrong, rng.randint(1, 4), rng.randint(200_000, 900_000))
            if wrong == "sell":
                mistakes.append((await shirts.must("GET", "/activity?limit=2"))["data"][1]["id"])
            else:
                mistakes.append(await shirts.last_activity())
        if mistakes and rng.random() < 0.25:
            await shirts.undo(mistakes.pop(rng.randrange(len(mistakes))))
    for mistake in mistakes:
        await shirts.undo(mistake)

    assert await state_of(shirts, "M") == await state_of(shirts, "L")


async def state_of(shirts, size):
    query = """
        SELECT on_hand, reserved, cost,
            (SELECT array_agg(l.cost ORDER BY o.created_at) FROM order_lines l
             JOIN orders o ON o.id = l.order_id WHERE variant_id = v.id AND NOT o.is_voided),
            (SELECT ARRAY[coalesce(sum(units), 0), coalesce(sum(cost), 0)]
             FROM stock_losses WHERE variant_id = v.id)
        FROM variants v WHERE id = $1
    """
    return tuple(*await shirts.db.fetch(query, shirts.variant(size)))
