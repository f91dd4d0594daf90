"""Any price and any weight through the API, whose released fields stay whole."""

from uuid import UUID

import pytest
import pytest_asyncio

from tests.support.gateway.app import is_problem
from tests.support.gateway.corrections import lines, rupiah
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.refunds import store as store

KILO = {"name": "kg", "steps": 20}
EGGS_PRICE = {"amount": 1363, "currency": "IDR", "exact_amount": 1362.5}
"""Rp27.250 a kilo."""


@pytest_asyncio.fixture(loop_scope="session")
async def farm(store):
    """10 kg each of eggs, and of chicken at Rp38.000/kg that costs Rp30.500/kg."""
    shared = {"unit": KILO, "on_hand": 200}
    return await store.add_product(
        "Ternak",
        {"sku": "TELUR", "name": "Telur", "price": EGGS_PRICE} | shared,
        {"sku": "AYAM", "name": "Ayam", "price": 1900, "cost": 1525} | shared,
    )


async def weighed(store, sku, steps, **item):
    """Sell these exact steps at the counter."""
    item |= {key: store.item(sku)[key] for key in ("product_id", "variant_id")}
    customer = await store.must("POST", "/customers", {"name": "Sari"})
    body = {"customer_id": customer["id"], "items": [item | {"exact_quantity": steps}]}
    body |= {"payment_method": "bank_transfer", "delivery": {"method": "pick_up"}}
    return await store.must("POST", "/orders/place", body)


async def variant_of(store, farm, sku):
    product = await store.must("GET", f"/products/{farm['id']}")
    return next(variant for variant in product["variants"] if variant["sku"] == sku)


@pytest.mark.quick
async def test_a_weighed_line_is_rounded_once_and_counts_steps(store, farm):
    order = await weighed(store, "TELUR", 24.76)

    [line] = order["lines"]
    assert (line["name"], line["unit"]) == ("Ternak Telur", KILO)
    assert (line["quantity"], line["unit_price"]) == (25, rupiah(1363))
    assert line["amount"] == rupiah(33_736)  # 1.238 × 27,250 = 33,735.5
    assert line["exact"] == {
        "name": "Ternak Telur", "quantity": 24.76, "unit_price": EGGS_PRICE, "unit": KILO
    }  # fmt: skip
    eggs = await variant_of(store, farm, "TELUR")
    assert (eggs["price"], eggs["stock"], eggs["exact_stock"]) == (EGGS_PRICE, 175, 175.24)


async def test_whole_steps_have_no_new_fields(store, farm):
    order = await store.placed(("AYAM", 30))

    assert lines(order) == [("AYAM", 30, 1900)]
    assert "exact" not in str([order["lines"], await variant_of(store, farm, "AYAM")])


async def test_a_program_that_sells_in_steps_goes_on_after_a_new_price_and_step(store, farm):
    await store.set_variant("TELUR", unit={"order_steps": 4})

    order = await store.placed(("TELUR", 31))

    assert order["subtotal"] == rupiah(42_238)  # 1.55 kg
    assert (await variant_of(store, farm, "TELUR"))["unit"] == KILO | {"order_steps": 4}


async def test_a_new_amount_wins_over_an_exact_one_that_is_sent_back(store, farm):
    await store.set_variant("TELUR", price=EGGS_PRICE | {"amount": 1400})

    assert (await variant_of(store, farm, "TELUR"))["price"] == rupiah(1400)


async def test_a_line_at_a_price_with_decimals_can_be_ordered_again_and_raised(store, farm):
    [line] = (await store.placed(("TELUR", 40)))["lines"]

    again = await store.placed(("TELUR", line["quantity"]))
    await store.correct(again, {"line_id": line["id"], "quantity": line["quantity"] + 10})

    assert again["subtotal"] == line["amount"] == rupiah(54_500)
    assert (await store.order(again))["subtotal"] == rupiah(68_125)


async def test_rounded_numbers_that_are_sent_back_keep_the_exact_ones(store, farm):
    def step_price(amount):
        return rupiah(amount) | {"exact_amount": amount - 0.5}

    wholesale = {"min_quantity": 25, "exact_min_quantity": 24.6, "price": step_price(1300)}
    sale = {"price": step_price(1200), "last_day": "2999-01-01"}
    await store.set_variant("TELUR", exact_on_hand=175.24, quantity_prices=[wholesale], sale=sale)
    single = {"variant_id": store.item("TELUR")["variant_id"], "price": step_price(1100)}
    listed = await store.must("POST", "/price-lists", {"name": "Reseller", "prices": [single]})
    before = await variant_of(store, farm, "TELUR")
    rounded = {"price": 1363, "on_hand": 175, "sale": sale | {"price": 1200}}

    await store.set_variant(
        "TELUR", quantity_prices=[{"min_quantity": 25, "price": 1300}], **rounded
    )
    await store.must("POST", "/products/bulk-update", {"variants": [rounded | {"sku": "TELUR"}]})
    prices = {"prices": [single | {"price": 1100}]}
    relisted = await store.must("PATCH", f"/price-lists/{listed['id']}", prices)

    assert await variant_of(store, farm, "TELUR") == before
    assert relisted["prices"] == listed["prices"]
    await store.set_variant("TELUR", price=rupiah(1363) | {"exact_amount": 1363})
    assert (await variant_of(store, farm, "TELUR"))["price"] == rupiah(1363)


async def test_a_rounded_quantity_that_is_sent_back_means_the_whole_line(store, farm):
    order = await weighed(store, "AYAM", 24.4)
    line_id = order["lines"][0]["id"]
    draft = await store.must("POST", f"/orders/{order['id']}/change")

    kept = await store.must("PUT", f"/orders/{draft['id']}/items/{line_id}", {"quantity": 24})
    swapped = await store.correct(order, store.line("AYAM", 24, becomes="TELUR"), preview=True)
    await store.refund(await store.pay(order), items=[{"line_id": line_id, "quantity": 24}])

    assert kept["subtotal"] == order["subtotal"]
    assert swapped["order"]["lines"][0]["exact"]["quantity"] == 24.4
    assert (await store.order(order))["status"] == "refunded"


@pytest.mark.parametrize(
    ("sent", "amount"),
    [({"quantity": 25}, 47_044), ({"exact_quantity": 25}, 47_500)],
)
async def test_a_correction_of_a_weighed_line_counts_steps(store, farm, sent, amount):
    order = await weighed(store, "AYAM", 24.76)

    await store.correct(order, {"line_id": order["lines"][0]["id"]} | sent)

    assert (await store.order(order))["subtotal"] == rupiah(amount)


async def test_less_than_half_a_step_is_one_step_in_a_line_and_its_event(store, farm):
    order = await weighed(store, "AYAM", 0.4)

    query = (
        "SELECT body -> 'quantity', body -> 'exact_quantity' FROM domain_events"
        " WHERE name = 'order.line_set' AND body ->> 'order_id' = $1"
    )
    [row] = await store.db.fetch(query, str(UUID(order["id"])))
    assert tuple(row) == ("1", "0.4")
    assert lines(order) == [("AYAM", 1, 1900)]


async def test_a_refund_counts_steps_and_takes_no_more_than_is_left(store, farm):
    order = await weighed(store, "AYAM", 24.76)
    order = await store.pay(await store.order(order))
    line_id = order["lines"][0]["id"]

    await store.refund(order, items=[{"line_id": line_id, "quantity": 1}], restock=True)
    assert (await variant_of(store, farm, "AYAM"))["exact_on_hand"] == 176.24

    too_many = {"items": [{"line_id": line_id, "quantity": 25}], "by_hand": True}
    path = f"/v1/crm/orders/{order['id']}/refund"
    refusal = await store.api.http.post(path, json=too_many, headers=store.api.key)
    is_problem(refusal, 422, "bad_refund_items")

    await store.refund(order, items=[{"line_id": line_id, "quantity": 24}], restock=True)
    assert (await store.order(order))["status"] == "refunded"
    assert (await variant_of(store, farm, "AYAM"))["on_hand"] == 200


async def test_a_part_of_a_weighed_line_comes_back_with_its_cost(store, farm):
    order = await store.pay(await weighed(store, "AYAM", 24.76))
    await store.must("POST", f"/orders/{order['id']}/ship", {})
    await store.must("POST", f"/orders/{order['id']}/deliver", {})
    item = {"line_id": order["lines"][0]["id"], "reason": "other", "exact_quantity": 4.76}
    body = {"order_id": order["id"], "items": [item], "by_hand": True}

    back = await store.must("POST", "/returns/counter", body)

    assert (back["amounts"]["credit"], back["lines"][0]["exact_restocked"]) == (9_044, 4.76)
    assert (await variant_of(store, farm, "AYAM"))["on_hand"] == 180
    assert await store.figures("gross-profit", "cost") == (30_500,)
    history = await store.must("GET", f"/products/{farm['id']}/stock-movements")
    assert history["data"][0]["exact_on_hand"] == 4.76


async def test_an_event_rounds_its_number_and_adds_the_exact_one(store, farm):
    await store.set_variant("AYAM", exact_on_hand=24.76)

    query = (
        "SELECT body -> 'on_hand', body -> 'exact_on_hand' FROM domain_events"
        " WHERE name = 'variant.stock_set' AND body ->> 'product_id' = $1"
    )
    [row] = await store.db.fetch(query, str(UUID(farm["id"])))
    assert tuple(row) == ("25", "24.76")


async def test_pieces_and_parts_of_a_gram_are_refused(store, farm):
    dress = store.item("GAMIS-M")
    path = f"/products/{dress['product_id']}/variants/{dress['variant_id']}"
    price = rupiah(1000) | {"exact_amount": 999.5}
    is_problem(await store.ask("PATCH", path, {"price": price}), 422, "bad_product")
    is_problem(await store.ask("PATCH", path, {"exact_on_hand": 1.5}), 422, "quantity_not_in_steps")

    order = await store.placed(("AYAM", 20), ("GAMIS-M", 1))
    for sku, steps in (("AYAM", 20.001), ("GAMIS-M", 1.5)):
        problem = await store.refusal(order, store.line(sku) | {"exact_quantity": steps})
        assert problem["code"] == "quantity_not_in_steps"


@pytest.mark.parametrize(("by_count", "amount"), [(True, 63_000), (False, 66_000)])
async def test_an_option_is_charged_by_count_unless_its_group_says_otherwise(
    store, farm, by_count, amount
):
    spice = {"name": "Bumbu", "multiple": True, "choices": [{"name": "Kuning", "surcharge": 3000}]}
    for group in (spice if by_count else spice | {"by_count": False}, spice):
        await store.must("PATCH", f"/products/{farm['id']}", {"option_groups": [group]})
    two = [{"group": "Bumbu", "choice": "Kuning", "count": 2}]

    order = await weighed(store, "AYAM", 30, options=two)

    [line] = order["lines"]
    assert (line["quantity"], line["amount"]) == (30, rupiah(amount))
    assert ("exact" in line, "by_count" in line["options"][0]) == (by_count, by_count)
    await store.correct(order, {"line_id": order["lines"][0]["id"], "quantity": 10})
    assert (await store.order(order))["subtotal"] == rupiah(25_000 if by_count else 22_000)


async def test_a_price_list_takes_decimals_only_for_a_step(store, farm):
    def listing(sku):
        price = rupiah(1000) | {"exact_amount": 999.5}
        prices = [{"variant_id": store.item(sku)["variant_id"], "price": price}]
        return {"name": "Agen", "prices": prices}

    is_problem(await store.ask("POST", "/price-lists", listing("GAMIS-M")), 422, "bad_product")

    [saved] = (await store.must("POST", "/price-lists", listing("TELUR")))["prices"]
    assert saved["price"]["exact_amount"] == 999.5


async def test_a_price_may_be_sent_as_an_integer_or_as_an_amount(store, farm):
    for cost in (1600, rupiah(1650), EGGS_PRICE):
        await store.set_variant("AYAM", cost=cost)

        levels = (await store.must("GET", "/stock"))["data"]
        [saved] = [level["cost"] for level in levels if level["sku"] == "AYAM"]
        assert saved == (rupiah(cost) if isinstance(cost, int) else cost)


async def test_a_free_counted_option_leaves_a_line_in_whole_steps(store, farm):
    choices = [{"name": "Kuning", "surcharge": 0}]
    spice = {"name": "Bumbu", "multiple": True, "by_count": True, "choices": choices}
    await store.must("PATCH", f"/products/{farm['id']}", {"option_groups": [spice]})

    two = [{"group": "Bumbu", "choice": "Kuning", "count": 2}]
    order = await weighed(store, "AYAM", 30, options=two)

    assert lines(order) == [("AYAM", 30, 1900)]


async def test_a_unit_named_kilo_can_be_weighed(store):
    onions = {"sku": "BAWANG", "price": 40_000, "unit": {"name": "Kilo"}, "on_hand": 5}
    await store.add_product("Bawang", onions)

    order = await weighed(store, "BAWANG", 1.238)

    assert order["subtotal"] == rupiah(49_520)


async def test_the_rest_of_a_weighed_line_is_written_off_at_the_counter(store, farm):
    order = await store.pay(await weighed(store, "AYAM", 24.76))
    for step in ("ship", "deliver"):
        await store.must("POST", f"/orders/{order['id']}/{step}", {})
    item = {"line_id": order["lines"][0]["id"], "reason": "other"}
    body = {"order_id": order["id"], "by_hand": True}
    await store.must("POST", "/returns/counter", body | {"items": [item | {"exact_quantity": 4}]})

    rest = {"items": [item | {"quantity": 21}], "written_off": {item["line_id"]: 21}}
    [line] = (await store.must("POST", "/returns/counter", body | rest))["lines"]

    assert (line["exact_quantity"], line["restocked"]) == (20.76, 0)
