"""The costs, returns and exchanges of goods that are weighed to the gram."""

import pytest
import pytest_asyncio

from ai_platform.audit import books, orders, payment_methods, returns
from ai_platform.audit.audit import audit_database
from shared.kernel.ids import new_id
from tests.support.audit.auditor import audit_connection
from tests.support.gateway.app import a_customer, a_key, is_problem
from tests.support.gateway.orders import HOME
from tests.support.gateway.returns import idr
from tests.support.gateway.shirt_shop import Shop

RULES = [rule for area in (books, orders, payment_methods, returns) for rule in area.RULES]
KILO = {"unit": {"name": "kg"}, "stock": 10, "cost": idr(24_500)}
TWENTIETHS = {"name": "kg", "steps": 20}
VARIANTS = {
    "AYAM": KILO | {"price": idr(27_250)},
    "BEBEK": KILO | {"price": idr(40_000)},
    "ASIN": {"price": idr(1_363) | {"exact_amount": 1362.5}, "unit": TWENTIETHS, "stock": 200},
    "TRAY": {"price": idr(55_000), "stock": 10},
    "PUYUH": {"price": idr(28), "unit": {"name": "kg", "steps": 1000}, "stock": 0},
}
SAMBAL = {"name": "Sambal", "surcharge": idr(2_000)}
SACHETS = {"name": "Saset", "multiple": True, "by_count": True, "choices": [SAMBAL]}


class Farm(Shop):
    async def weighed(self, steps, name="AYAM", *, sachets=0, **more):
        """Sell and ship one line. A step of AYAM is a kilo."""
        item = {"product_id": self.product["id"], "variant_id": self.variant(name)}
        item["options"] = (
            [{"group": "Saset", "choice": "Sambal", "count": sachets}] if sachets else []
        )
        new = {"customer_id": self.customer, "items": [item | {"exact_quantity": steps}]}
        order = await self.must("POST", "/orders/place", new | {"delivery": HOME} | more)
        await self.pay(order, order["total"]["amount"])
        return await self.do(order, "ship")

    async def back(self, order, steps, wanted=None):
        line_id = order["lines"][0]["id"]
        return await self.received(order, "AYAM", wanted, line_id=line_id, exact_quantity=steps)

    async def exchanged(self, order, steps, wanted):
        done = await self.step(await self.back(order, steps, wanted), "replace")
        return await self.must("GET", f"/orders/{done['replacement_id']}")


@pytest_asyncio.fixture(loop_scope="session")
async def farm(http, shop, gateway_db):
    api = Farm(http, shop, await a_key(gateway_db, shop))
    await api.ships_for(0)
    variants = [fields | {"sku": sku, "name": sku} for sku, fields in VARIANTS.items()]
    eggs = {"name": "Telur", "variants": variants, "option_groups": [SACHETS]}
    api.product = await api.must("POST", "/products", eggs)
    api.customer = await a_customer(gateway_db, shop, "Sari", "+6281234567890")
    yield api
    await api.profits()
    async with audit_connection(gateway_db) as connection:
        assert await audit_database(connection, tenants=[shop.id], rules=RULES) == []


@pytest.mark.quick
async def test_goods_that_are_sold_by_the_gram_have_the_average_cost_of_a_kilo(farm):
    for kilos, cost in [(50, idr(25) | {"exact_amount": 24.5}), *[(10, idr(27))] * 4]:
        item = {"sku": "PUYUH", "quantity": kilos * 1000, "cost": cost}
        await farm.must("POST", "/stock/receipts", {"id": str(new_id()), "items": [item]})

    levels = (await farm.must("GET", "/stock"))["data"]
    [cost] = [level["cost"] for level in levels if level["sku"] == "PUYUH"]
    # Each receipt rounds a kilo's cost: 24,917, 25,215, 25,438. Rounded once, it would be 25,611.
    assert cost == idr(26) | {"exact_amount": 25.612}


async def test_a_sachet_is_charged_by_its_count(farm):
    order = await farm.weighed(1.238, sachets=2)

    assert order["subtotal"] == idr(37_736)  # 33,735.5 and twice 2,000


async def test_a_weight_that_comes_back_in_parts_leaves_no_cost(farm):
    order = await farm.weighed(0.666)
    assert await farm.total("gross-profit", "cost") == (16_317,)

    await farm.back(order, 0.333)
    assert await farm.total("gross-profit", "cost") == (8_159,)  # 8,158.5

    await farm.back(order, 0.333)
    assert await farm.total("gross-profit", "cost") == (0,)


async def test_a_returned_weight_leaves_the_units_sold_with_its_decimals(farm):
    await farm.back(await farm.weighed(1.25), 0.333)

    [row] = (await farm.must("GET", "/reports/top-products"))["data"]

    assert (row["units"], row["exact_units"]) == (1, 0.917)


async def test_a_pack_of_a_third_of_a_kilo_is_sold_at_the_cost_of_its_content(farm):
    path = f"/products/{farm.product['id']}/variants/{farm.variant('TRAY')}"
    await farm.must("PATCH", path, {"pack": {"sku": "AYAM", "count": 1, "exact_count": 0.333}})

    await farm.paid(TRAY=3)

    assert await farm.total("gross-profit", "cost") == (24_476,)  # 0.999 kg


async def test_a_weight_is_not_exchanged_for_a_part_of_a_piece(farm):
    order = await farm.weighed(2.5)

    refused = await farm.ask(
        "POST", "/returns", farm.request_of(order, "AYAM", "TRAY", exact_quantity=1.238)
    )

    assert is_problem(refused, 422, "bad_return")
    assert await farm.stock("TRAY") == (10, 0)


async def test_a_replacement_keeps_the_discount_on_an_option_that_is_charged_by_count(farm):
    await farm.must("POST", "/vouchers", {"code": "HEMAT", "percent_off": 10})
    order = await farm.weighed(1.5, sachets=2, voucher_code="HEMAT")

    replacement = await farm.exchanged(order, 1.5, "BEBEK")

    assert replacement["total"] == idr(57_600)  # 90% of 60,000 and 4,000


async def test_an_even_swap_raises_the_price_of_a_kilo_only_as_far_as_rounding_needs(farm):
    order = await farm.weighed(12.04, "ASIN")  # 0.602 kg for 16,405, so half is worth 8,203

    replacement = await farm.exchanged(order, 6.02, "ASIN")

    [line] = replacement["lines"]
    assert replacement["total"] == idr(8_203)
    assert line["exact"]["unit_price"]["exact_amount"] == 1362.65  # Rp27.253 a kilo


async def test_less_than_the_smallest_order_is_left_for_staff_only(farm):
    await farm.weighed(199.4, "ASIN")

    product = await farm.must("GET", f"/products/{farm.product['id']}")
    [left] = [variant for variant in product["variants"] if variant["sku"] == "ASIN"]
    assert (left["stock"], left["exact_stock"], left["in_stock"]) == (0, 0.6, False)

    assert (await farm.weighed(0.6, "ASIN"))["subtotal"] == idr(818)


async def test_a_program_changes_a_count_whose_decimals_it_sends_back(farm):
    path = f"/products/{farm.product['id']}/variants/{farm.variant('TRAY')}"

    async def sent(pack):
        variants = (await farm.must("PATCH", path, {"pack": pack}))["variants"]
        return next(variant["pack"] for variant in variants if variant["sku"] == "TRAY")

    third = {"sku": "AYAM", "count": 1, "exact_count": 0.333}
    assert await sent(third) == third
    assert await sent(third | {"count": 2}) == {"sku": "AYAM", "count": 2}


async def test_a_program_writes_off_the_rounded_quantity_of_a_return(farm):
    order = await farm.weighed(1.6)
    line_id = order["lines"][0]["id"]
    item = {"line_id": line_id, "quantity": 2, "reason": "defective"}
    asked = await farm.must("POST", "/returns", {"order_id": order["id"], "items": [item]})
    await farm.must("POST", f"/returns/{asked['id']}/approve", {})

    received = await farm.must(
        "POST", f"/returns/{asked['id']}/receive", {"written_off": {line_id: 2}}
    )

    assert [(line["exact_quantity"], line["restocked"]) for line in received["lines"]] == [(1.6, 0)]
