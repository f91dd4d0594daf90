"""Goods received, the stock history, low stock, gross profit and best sellers by axis."""

import asyncio
import html
import re
from datetime import timedelta

import pytest

from ai_platform.audit.audit import audit_database
from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from tests.support.gateway.app import a_key, is_problem
from tests.support.gateway.console import HOSTILE, INDONESIAN, field_errors, text_of
from tests.support.gateway.console import agent as agent
from tests.support.gateway.console import owner as owner
from tests.support.gateway.orders import SELLING
from tests.support.gateway.orders import orders_api as orders_api


def idr(amount):
    return {"amount": amount, "currency": "IDR"}


async def change(api, **fields):
    product = api.product
    path = f"/products/{product['id']}/variants/{product['variants'][0]['id']}"
    return await api.must("PATCH", path, fields)


async def pay(api, order):
    body = {"method": "cash", "amount": order["total"]}
    return await api.must("POST", f"/orders/{order['id']}/record-payment", body)


async def refund_one(api, order):
    body = {"items": [{"line_id": order["lines"][0]["id"], "quantity": 1}]}
    path = f"/v1/crm/orders/{order['id']}/refund"
    response = await api.http.post(path, json=body, headers=api.key)
    assert response.is_success, response.text


async def test_the_audit_accepts_orders_that_took_no_stock(orders_api, gateway_db):
    api = orders_api
    await change(api, track_stock=False)
    await api.confirmed(20)
    sold = await api.confirmed(15)
    await pay(api, sold)

    await change(api, track_stock=True, on_hand=4)
    await refund_one(api, sold)

    assert (await api.must("GET", "/stock"))["data"][0]["available"] == 4
    async with gateway_db.admin() as connection:
        assert await audit_database(connection) == []


@pytest.mark.quick
async def test_goods_are_received_once_and_the_history_says_who_and_why(
    orders_api, gateway_db, shop
):
    api = orders_api
    clerk = await a_key(gateway_db, shop, "products:read", "stock:write")
    item = {"sku": "AR-250", "quantity": 5, "cost": idr(40_123)}
    receipt = {"id": str(new_id()), "items": [item], "note": "Pak Budi"}
    order = await api.confirmed(2)

    assert (await api.ask("POST", "/stock/receipts", receipt, clerk)).status_code == 403
    for _ in range(2):
        await api.must("POST", "/stock/receipts", receipt)
    other = receipt | {"items": [item | {"quantity": 6}]}
    is_problem(await api.ask("POST", "/stock/receipts", other), 409, "goods_receipt_booked")
    for items, status in (([item, item], 422), ([item, item | {"sku": "NONE"}], 404)):
        assert (await api.ask("POST", "/stock/receipts", {"items": items})).status_code == status

    path = f"/products/{api.product['id']}/stock-movements"
    first = await api.must("GET", f"{path}?limit=2")
    rest = await api.must("GET", f"{path}?cursor={first['next_cursor']}")
    received, reserved, _ = moves = first["data"] + rest["data"]
    assert [(each["kind"], each["available_after"]) for each in moves] == [
        ("received", 13), ("reserved", 8), ("counted", 10),
    ]  # fmt: skip
    assert (received["note"], received["cost"], received["via"]) == ("Pak Budi", idr(40_123), "api")
    assert received["actor"]
    assert reserved["order_number"] == order["number"]
    assert (await api.must("GET", "/stock"))["data"][0]["cost"] == idr(40_123)
    for hidden in (path, "/stock", "/products"):
        response = await api.ask("GET", hidden, None, clerk)
        assert response.is_success
        assert ":40123" not in response.text


@pytest.mark.quick
async def test_low_stock_is_announced_once_for_each_crossing(orders_api, gateway_db):
    api = orders_api

    async def announced():
        query = "SELECT body->>'available' FROM domain_events WHERE name = $1 ORDER BY id"
        return [int(row[0]) for row in await gateway_db.fetch(query, "variant.stock_low")]

    await api.must("PUT", "/stock/settings", {"low_stock_at": 5})
    await api.must("PUT", "/selling", SELLING)
    for units in (4, 1, 2):
        await pay(api, await api.confirmed(units))
    assert await announced() == [5]
    assert [each["available"] for each in (await api.must("GET", "/stock?low=true"))["data"]] == [3]

    await change(api, low_stock_at=1)
    assert (await api.must("GET", "/stock?low=true"))["data"] == []
    await change(api, on_hand=0)
    assert await announced() == [5, 0]


async def test_profit_keeps_the_cost_of_the_day_and_a_refund_counts_on_its_own(
    orders_api, gateway_db, shop, owner
):
    api = orders_api
    start = utc_now() - timedelta(days=3)

    async def days():
        rows = (await api.must("GET", "/reports/gross-profit"))["data"]
        names = ("gross_profit", "cost", "sales_without_cost")
        return [day for row in rows if any(day := [row[name]["amount"] for name in names])]

    await gateway_db.freeze(start)
    await pay(api, await api.confirmed(1))
    await change(api, cost=idr(40_000), attributes={"Ukuran": "M"})
    basket = await api.basket(3)
    await api.must("PUT", f"/orders/{basket['id']}/discount", {"percent_off": 20, "reason": "X"})
    shown = await api.must("POST", f"/orders/{basket['id']}/show")
    order = await api.must("POST", f"/orders/{basket['id']}/confirm", {"recap": shown["recap"]})
    await change(api, cost=idr(99_000))
    await pay(api, order)
    assert await days() == [[36_000, 120_000, 65_000]]

    await gateway_db.freeze(start + timedelta(days=1))
    await refund_one(api, order)

    assert await days() == [[36_000, 120_000, 65_000], [-12_000, -40_000, 0]]
    assert (await api.must("GET", "/reports/top-axis-values"))["data"] == [
        {"axis": "Ukuran", "value": "M", "units": 3, "sales": idr(169_000)}
    ]
    assert "Best sellers by Ukuran" in await text_of(api.http, "/console/reports/more", owner)
    reader = await a_key(gateway_db, shop, "reports:read")
    assert (await api.ask("GET", "/reports/gross-profit", None, reader)).status_code == 403


async def test_an_agent_receives_goods_in_the_console_without_seeing_costs(
    http, orders_api, owner, agent
):
    page = f"/console/products/stock/{orders_api.product['id']}"
    field = f"units-{orders_api.product['variants'][0]['id']}"
    await change(orders_api, cost=idr(40_123))
    dialog = await text_of(http, f"{page}/receive", agent)
    form = {"receipt_id": re.search(r'receipt_id" value="(.+?)"', dialog)[1], "note": HOSTILE}

    def post(fields):
        return http.post(f"{page}/receive", data=form | fields, headers=agent)

    assert set(field_errors(await post({field: "-1"}))) == {field}
    assert (await post({field: ""})).status_code == 422
    assert (await post({field: "1", "cost": "5.000"})).status_code == 403
    assert [(await post({field: "1.000"})).status_code for _ in range(2)] == [204, 204]

    history = await text_of(http, page, agent | INDONESIAN)
    assert "Sisa 1.010" in history
    assert HOSTILE not in history
    assert HOSTILE in html.unescape(history)
    assert "40.123" not in history
    assert "40.123" in await text_of(http, page, owner | INDONESIAN)
    await http.post("/console/products/stock/limit", data={"low_stock_at": "2.000"}, headers=owner)
    assert "Kopi Arabika" in await text_of(http, "/console/products/stock", agent)


async def test_a_sale_elsewhere_counts_once_and_takes_no_reserved_units(
    http, orders_api, gateway_db, agent
):
    api = orders_api
    page = f"/console/products/stock/{orders_api.product['id']}"
    field = f"units-{api.product['variants'][0]['id']}"

    def sell(units, key=None):
        form = {"receipt_id": str(key or new_id()), field: units}
        return http.post(f"{page}/sold", data=form, headers=agent)

    key = new_id()
    *repeated, _ = await asyncio.gather(sell("3", key), sell("3", key), api.confirmed(2))
    assert [each.status_code for each in repeated] == [204, 204]
    too_many = await sell("6")
    is_problem(too_many, 409, "out_of_stock")
    assert "only 5 available" in too_many.text
    assert [(await sell(units)).status_code for units in ("0", "-1")] == [422, 422]

    [level] = (await api.must("GET", "/stock"))["data"]
    assert (level["on_hand"], level["reserved"]) == (7, 2)
    assert (await text_of(http, page, agent)).count("<b>Sold elsewhere") == 1
    stored = await gateway_db.fetch("SELECT kind FROM stock_movements WHERE receipt_id = $1", key)
    assert [row["kind"] for row in stored] == ["sold_elsewhere"]
    async with gateway_db.admin() as connection:
        assert [each for each in await audit_database(connection) if "stock" in each.rule] == []
