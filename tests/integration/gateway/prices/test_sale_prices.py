"""A sale price over REST, in the console, in a basket and on the public page."""

import json
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest_asyncio

from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.vouchers import place, rupiah


def day(offset):
    return (datetime.now(ZoneInfo("Asia/Jakarta")).date() + timedelta(days=offset)).isoformat()


def sale(amount, offset=1):
    return {"price": rupiah(amount), "last_day": day(offset)}


@pytest_asyncio.fixture(loop_scope="session")
async def shirt(orders_api):
    steps = [{"min_quantity": 12, "price": rupiah(70_000)}]
    terms = {"price": rupiah(100_000), "stock": 50, "quantity_prices": steps}
    variants = [
        {"sku": "Navy", "name": "Navy", "sale": sale(80_000), **terms},
        {"sku": "Sage", "name": "Sage", **terms},
    ]
    return await orders_api.must("POST", "/products", {"name": "Kaos", "variants": variants})


async def current(orders_api, shirt):
    variants = (await orders_api.must("GET", f"/products/{shirt['id']}"))["variants"]
    return [each["current_price"]["amount"] for each in variants]


async def basket(orders_api, shirt, quantity):
    order = await orders_api.must("POST", "/orders", {"customer_id": orders_api.customer})
    item = {"product_id": shirt["id"], "variant_id": shirt["variants"][0]["id"]}
    await orders_api.must("PUT", f"/orders/{order['id']}/delivery", {"method": "pick_up"})
    url = f"/orders/{order['id']}/items"
    return await orders_api.must("POST", url, item | {"quantity": quantity})


def price(order):
    return order["lines"][0]["price_kind"], order["lines"][0]["unit_price"]["amount"]


async def test_a_sale_is_checked_kept_and_ended(orders_api, shirt):
    url = f"/products/{shirt['id']}/variants/{shirt['variants'][0]['id']}"
    for bad, cause in (sale(100_000), "below its regular"), (sale(1_000, -1), "in the past"):
        refused = await orders_api.ask("PATCH", url, {"sale": bad})
        assert (refused.status_code, cause in refused.text) == (422, True)
    assert await current(orders_api, shirt) == [80_000, 100_000]

    changes = [{"sku": "Navy", "price": rupiah(75_000)}, {"sku": "Sage", "sale": sale(90_000)}]
    await orders_api.must("POST", "/products/bulk-update", {"variants": changes})
    assert await current(orders_api, shirt) == [75_000, 90_000]
    navy = (await orders_api.must("PATCH", url, {"price": rupiah(110_000)}))["variants"][0]
    assert (navy["price"], navy["sale"]) == (rupiah(110_000), sale(80_000))

    await orders_api.must("PATCH", url, {"sale": None})
    await orders_api.must(
        "POST", "/products/bulk-update", {"variants": [{"sku": "Sage", "sale": None}]}
    )
    assert await current(orders_api, shirt) == [110_000, 100_000]


async def test_a_sale_lasts_through_its_last_day_in_the_shops_zone(orders_api, shirt, gateway_db):
    async def found():
        result = await orders_api.must("GET", "/products/search?query=kaos di bawah 90rb")
        return [each["sku"] for product in result["products"] for each in product["variants"]]

    async def set_last_day(days_ago):
        await gateway_db.execute(
            "UPDATE variants SET sale_last_day ="
            " CAST(platform_now() AT TIME ZONE 'Asia/Jakarta' AS date) - CAST($2 AS int)"
            " WHERE product_id = $1 AND sku = 'Navy'",
            shirt["id"],
            days_ago,
        )

    await set_last_day(0)
    assert await found() == ["Navy"], "the sale ended before its last day was over"
    order = await basket(orders_api, shirt, 2)
    assert price(order) == ("sale", 80_000)
    shown = await orders_api.must("POST", f"/orders/{order['id']}/show")

    await set_last_day(1)
    assert await found() == []
    assert await current(orders_api, shirt) == [100_000, 100_000]
    late = await orders_api.ask("POST", f"/orders/{order['id']}/confirm", {"recap": shown["recap"]})
    assert "recap_outdated" in late.text
    assert price(await place(orders_api, order)) == ("regular", 100_000)


async def test_a_line_gets_only_the_lowest_price(orders_api, shirt):
    assert price(await basket(orders_api, shirt, 11)) == ("sale", 80_000)
    assert price(await basket(orders_api, shirt, 1)) == ("quantity", 70_000)


async def test_a_corrected_order_keeps_the_sale_that_it_was_placed_on(orders_api, shirt):
    order = await place(orders_api, await basket(orders_api, shirt, 2))
    navy = shirt["variants"][0]["id"]
    await orders_api.must("PATCH", f"/products/{shirt['id']}/variants/{navy}", {"sale": None})

    url = f"/orders/{order['id']}"
    await orders_api.must(
        "POST", f"{url}/corrections", {"items": [{"line_id": navy, "quantity": 3}]}
    )
    assert price(await orders_api.must("GET", url)) == ("sale", 80_000)


async def test_the_audit_log_has_the_sale(shirt, gateway_db):
    [entry] = await gateway_db.fetch(
        "SELECT CAST(data AS text) FROM audit_log"
        " WHERE subject_id = $1 AND action = 'price.updated'",
        shirt["id"],
    )
    assert {each["field"]: each["new"] for each in json.loads(entry["data"])["changes"]} == {
        "sale_price": 80_000,
        "sale_last_day": day(1),
    }
