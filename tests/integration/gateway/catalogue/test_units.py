"""Units and steps in prices, limits, deposits, weights, corrections and exchanges."""

import json

import pytest
import pytest_asyncio

from tests.support.gateway.app import is_problem
from tests.support.gateway.corrections import lines, rupiah
from tests.support.gateway.orders import SELLING
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.refunds import store as store


def variant(sku, price, unit, steps=1, cheaper=None):
    prices = [{"min_quantity": cheaper[0], "price": rupiah(cheaper[1])}] if cheaper else []
    return {
        "sku": sku,
        "name": sku,
        "price": rupiah(price),
        "on_hand": 10**6,
        "unit": {"name": unit, "steps": steps},
        "quantity_prices": prices,
    }


@pytest_asyncio.fixture(loop_scope="session")
async def eggs(store):
    """Hens' eggs at Rp28.000/kg, or Rp26.000 from 5 kg, and ducks' at Rp40.000/kg."""
    return await store.add_product(
        "Telur", variant("AYAM", 1400, "kg", 20, (100, 1300)), variant("BEBEK", 10_000, "Kg", 4)
    )


@pytest.mark.quick
async def test_loose_pieces_do_not_count_towards_the_price_of_cartons(store):
    await store.add_product(
        "Mi", variant("PCS", 3000, "pcs"), variant("DUS", 118_000, "dus", 1, (10, 113_000))
    )

    order = await store.placed(("DUS", 1), ("PCS", 10))
    assert lines(order) == [("DUS", 1, 118_000), ("PCS", 10, 3000)]

    await store.correct(order, store.line("DUS", 10))
    assert lines(await store.order(order))[0] == ("DUS", 10, 113_000)


@pytest.mark.parametrize(("quarters", "price"), [(3, 1400), (4, 1300)])
async def test_kilos_count_together_whatever_their_steps(store, eggs, quarters, price):
    order = await store.placed(("AYAM", 80), ("BEBEK", quarters))

    assert lines(order)[0] == ("AYAM", 80, price)
    assert order["lines"][0]["unit"] == {"name": "kg", "steps": 20}


async def test_a_unit_that_is_named_after_the_sale_keeps_its_quantity_price(store):
    sizes = ("S", "M")
    await store.add_product("Kaos", *(variant(sku, 60_000, "", 1, (12, 50_000)) for sku in sizes))
    order = await store.placed(("S", 12))
    for sku in sizes:
        await store.set_variant(sku, unit={"name": "pcs"})

    await store.correct(order, store.line("S", 11), store.item("M", 1))

    assert lines(await store.order(order)) == [("S", 11, 50_000), ("M", 1, 50_000)]


async def test_limits_count_whole_units(store, eggs):
    await store.must("PUT", "/selling", SELLING | {"most_per_line": 10_000})
    order = await store.placed(("AYAM", 5))
    await store.correct(order, store.line("AYAM", 200_000))
    assert (await store.refusal(order, store.line("AYAM", 200_001)))["code"] == "bad_quantity"

    await store.must("PATCH", f"/products/{eggs['id']}", {"min_quantity": 2})
    problem = await store.refusal(order, store.line("AYAM", 30))
    assert problem["detail"] == "The minimum order for Telur is 2 kg. This order has 1.5 kg."


async def test_a_products_deposit_is_for_a_whole_unit(store, eggs):
    await store.must("PATCH", f"/products/{eggs['id']}", {"deposit": {"amount": 10_000}})

    order = await store.placed(("AYAM", 30))

    deposit = await store.db.fetchval("SELECT deposit FROM orders WHERE id = $1", order["id"])
    assert 15_000 <= deposit < 16_000  # with the transfer's unique code


async def test_a_change_of_variant_keeps_the_weight(store, eggs):
    order = await store.placed(("AYAM", 30))
    await store.correct(order, store.line("AYAM", becomes="BEBEK"))
    assert lines(await store.order(order)) == [("BEBEK", 6, 10_000)]

    order = await store.placed(("AYAM", 2))
    await store.correct(order, store.line("AYAM", becomes="BEBEK"))
    [line] = (await store.order(order))["lines"]
    assert (line["sku"], line["amount"]["amount"]) == ("BEBEK", 4_000)  # 0.1 kg


async def test_an_exchange_needs_the_same_steps(store, eggs):
    order = await store.paid(("AYAM", 30))
    await store.must("POST", f"/orders/{order['id']}/ship", {})
    item = {
        "line_id": order["lines"][0]["id"],
        "reason": "too_small",
        "wanted_variant_id": store.item("BEBEK")["variant_id"],
    }
    refused = await store.ask("POST", "/returns", {"order_id": order["id"], "items": [item]})
    is_problem(refused, 422, "bad_return")

    done = await store.step(await store.came_back(order, "AYAM"), "replace")

    replacement = await store.order({"id": done["replacement_id"]})
    assert replacement["lines"][0]["unit"] == {"name": "kg", "steps": 20}


async def exchange_of(store, sku, steps, wanted):
    order = await store.paid((sku, steps))
    await store.must("POST", f"/orders/{order['id']}/ship", {})
    item = {
        "line_id": order["lines"][0]["id"],
        "quantity": steps,
        "reason": "too_small",
        "wanted_variant_id": store.item(wanted)["variant_id"],
    }
    return await store.must("POST", "/returns", {"order_id": order["id"], "items": [item]})


async def test_cartons_in_exchange_for_pieces_reach_their_quantity_price(store):
    await store.add_product(
        "Mi", variant("PCS", 3000, "pcs"), variant("DUS", 118_000, "dus", 1, (10, 113_000))
    )

    quote = await store.step(await exchange_of(store, "PCS", 10, "DUS"), "quote")

    assert quote["price"] == 1_130_000


async def test_the_log_keeps_the_unit_of_a_replacements_price(store, eggs):
    asked = await exchange_of(store, "AYAM", 30, "AYAM")

    await store.step(asked, "approve", unit_prices={asked["lines"][0]["line_id"]: 1000})

    query = "SELECT data FROM audit_log WHERE tenant_id = $1 AND action = 'order_discount.updated'"
    logged = json.loads(await store.db.fetchval(query, store.shop.id))
    assert logged["unit"] == {"name": "kg", "steps": 20}


async def test_a_variant_keeps_its_steps(store, eggs):
    path = f"/products/{eggs['id']}/variants/{eggs['variants'][0]['id']}"

    is_problem(
        await store.ask("PATCH", path, {"unit": {"name": "kg", "steps": 4}}), 422, "bad_unit"
    )
    renamed = await store.must("PATCH", path, {"unit": {"name": "kilo"}})

    assert renamed["variants"][0]["unit"] == {"name": "kilo", "steps": 20}


async def test_goods_by_the_kilo_need_no_weight_of_their_own(store, eggs):
    body = {"address": "Bandung", "items": [store.item("AYAM", 30)]}

    assert (await store.must("POST", "/shipping-rates", body))["weight_grams"] == 1500
