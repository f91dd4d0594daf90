"""The pages for vouchers, tax, an order's adjustments and refunds by item."""

import re

import pytest

from shared.kernel.ids import new_id
from tests.support.gateway.console import INDONESIAN, field_errors, text_of
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.money.debts import hidden


@pytest.mark.quick
async def test_an_owner_makes_and_edits_a_voucher_that_an_agent_only_reads(
    http, orders_api, owner, agent
):
    form = {
        "code": "gajian", "kind": "percent", "percent": "12,5", "amount": "", "min_spend": "50rb",
        "covers": "some", "product": orders_api.product["id"], "first_day": "",
        "last_day": "2900-01-31", "max_uses": "", "active": "true",
    }  # fmt: skip

    def post(url="/console/vouchers", who=owner, **changes):
        return http.post(url, data=form | changes, headers=who)

    assert "Kopi Arabika" in await text_of(http, "/console/vouchers/new", owner)
    assert "checked" in (await post("/console/vouchers/products", search="teh")).text
    assert (await post(who=agent)).status_code == 403
    assert set(field_errors(await post(percent="101"))) == {"percent"}
    assert set(field_errors(await post(kind="amount"))) == {"amount"}
    assert set(field_errors(await post(first_day="2900-02-01"))) == {"last_day"}
    assert (await post()).status_code == 204
    assert set(field_errors(await post())) == {"code"}

    [voucher] = (await orders_api.must("GET", "/vouchers"))["data"]
    assert (voucher["percent_off"], voucher["ends_at"]) == (12.5, "2900-01-31T17:00:00Z")
    url = f"/console/vouchers/{voucher['id']}"
    assert 'value="2900-01-31"' in await text_of(http, url, owner)
    assert (await post(url, kind="amount", amount="5.000", public="true")).status_code == 204
    assert (await orders_api.must("GET", f"/vouchers/{voucher['id']}"))["public"] is True
    assert "Diskon Rp5.000" in await text_of(http, "/console/vouchers", agent | INDONESIAN)
    await post(f"{url}/delete")
    assert "No vouchers yet" in await text_of(http, "/console/vouchers", owner)


async def test_a_discount_needs_the_right_and_a_reason(http, orders_api, owner, agent):
    order = await orders_api.basket()
    url = f"/console/orders/{order['id']}"
    form = {"discount": "10%", "shipping_fee": "0", "reason": "<b>Langganan"}

    def post(part, **changes):
        return http.post(f"{url}/adjustments/{part}", data=form | changes, headers=agent)

    assert "adjustments/discount" not in await text_of(http, url, agent)
    for part in ("discount", "shipping-fee", "discount/remove", "shipping-fee/remove"):
        assert (await post(part)).status_code == 403
    assert set(field_errors(await post("voucher", voucher="NOPE"))) == {"voucher"}
    await orders_api.must("PATCH", "/agent-rights", {"discount": True})

    assert set(field_errors(await post("discount", reason=""))) == {"reason"}
    for part in ("discount", "shipping-fee"):
        assert "<form" in await text_of(http, f"{url}/adjustments/{part}", agent)
        assert (await post(part)).status_code == 204
    assert "&lt;b&gt;Langganan" in await text_of(http, url, owner)
    shown = await orders_api.must("POST", f"/orders/{order['id']}/show")
    assert shown["order"]["total"]["amount"] == 118_000


async def test_a_placed_order_gets_a_discount_through_the_order_form(
    http, orders_api, owner, agent
):
    await orders_api.must("POST", "/vouchers", {"code": "SEKALI", "percent_off": 10, "max_uses": 1})
    basket = await orders_api.basket()
    await orders_api.must("PUT", f"/orders/{basket['id']}/voucher", {"code": "SEKALI"})
    fee = {"amount": {"amount": 5_000, "currency": "IDR"}, "reason": "Dekat"}
    await orders_api.must("PUT", f"/orders/{basket['id']}/shipping-fee", fee)
    page = await text_of(http, f"/console/orders/new?customer={orders_api.customer}", agent)
    assert ('value="SEKALI"' in page, "Rp123.000" in page) == (True, True)
    form = {
        "customer": orders_api.customer, "product": orders_api.product["id"], "quantity": "2",
        "variant": orders_api.product["variants"][0]["id"], "method": "shipping",
        "voucher": "SEKALI", "address": "Jl. Melati 5, Bandung",
        "location": "-6.921831, 107.607083",
    }  # fmt: skip
    first = str(new_id())
    second = str(new_id())

    def place(who, **more):
        return http.post("/console/orders/new", data=form | more, headers=who)

    assert (await place(agent, order_id=first, total="123000")).status_code == 204
    change = {"order_id": second, "replaces": first, "is_agreed": "true", "discount": "7rb"}
    page = await text_of(http, f"/console/orders/new?replaces={first}", agent)
    change["version"] = hidden(page)["version"]
    assert (await place(agent, **change, reason="Maaf")).status_code == 403
    assert (await place(owner, **change, reason="Maaf")).status_code == 204

    assert (await orders_api.must("GET", f"/orders/{first}"))["total"]["amount"] == 116_000
    assert (await orders_api.must("GET", "/vouchers"))["data"][0]["uses"] == 1


async def test_an_item_is_refunded_once_with_its_tax(http, orders_api, owner, agent):
    tax = {"name": "PB1", "percent": "10", "service_percent": "", "included": "false"}
    assert (await http.post("/console/settings/tax", data=tax, headers=owner)).status_code == 204
    assert "Rp110.000" in await text_of(http, "/console/settings/tax", owner)
    order = await orders_api.confirmed()
    url = f"/console/orders/{order['id']}"
    cash = {"method": "cash", "amount": "156.000"}
    await http.post(f"{url}/record-payment", data=cash, headers=owner)
    [refund] = re.findall(r"/console/payments/[\w-]+/refund-items", await text_of(http, url, owner))
    form = {"line": order["lines"][0]["id"], "units": "1", "shipping": "true", "refunded": "0"}

    assert "Paid Rp143.000 for 2" in await text_of(http, refund, owner)
    assert "Rp83.500" in (await http.post(f"{refund}/preview", data=form, headers=owner)).text
    answers = [await http.post(refund, data=form, headers=who) for who in (agent, owner, owner)]

    assert [each.status_code for each in answers] == [403, 204, 409]
    assert "1 × Kopi Arabika 250g, Shipping fee" in await text_of(http, url, owner)
    assert "Rp6.500" in await text_of(http, "/console/reports/more", owner)
