"""Deposit terms of the shop and of a product, and the list of who owes what."""

import pytest

from gateway.interface.console.forms import FieldError
from gateway.interface.console.orders.new_order import OrderForm
from tests.support.gateway.console import INDONESIAN, field_errors, text_of
from tests.support.gateway.orders import orders_api as orders_api


async def part_paid(orders_api):
    order = await orders_api.confirmed()
    part = {"method": "cash", "amount": {"amount": 43_000, "currency": "IDR"}}
    await orders_api.must(
        "POST", f"/orders/{order['id']}/record-payment", part | {"allow_partial": True}
    )
    return order


async def test_the_shop_and_a_product_set_their_deposits(http, orders_api, owner):
    url, product = "/console/settings/payment-methods", orders_api.product["id"]
    form = {"methods": "cash", "deposit": "30 %", "deposit_from": "100rb", "due_days": "3"}
    for wrong in ("30", "0", "101%", "12,5%", "separuh"):
        refused = await http.post(f"{url}/upload", data=form | {"deposit": wrong}, headers=owner)
        assert field_errors(refused).keys() == {"deposit"}
    assert (await http.post(f"{url}/upload", data=form, headers=owner)).is_success
    terms = await orders_api.must("GET", "/deposit-settings")
    assert (terms["rule"]["percent"], terms["min_total"], terms["due_days"]) == (30, 100_000, 3)
    assert 'value="30%"' in await text_of(http, url, owner)

    url, form = f"/console/products/{product}", {"name": "Bolu pandan"}
    await http.post(url, data=form | {"deposit": "25rb"}, headers=owner)
    assert (await orders_api.must("GET", f"/products/{product}"))["deposit"]["amount"] == 25_000
    assert 'value="25.000"' in await text_of(http, url, owner)
    await http.post(url, data=form | {"deposit": ""}, headers=owner)
    assert (await orders_api.must("GET", f"/products/{product}"))["deposit"] is None


def test_a_new_order_reads_its_deposit_as_the_settings_do():
    def rule(text):
        return OrderForm.model_construct(deposit=text).deposit_rule("IDR")

    assert (rule("0").percent, rule("50%").percent, rule("50rb").amount) == (100, 50, 50_000)
    with pytest.raises(FieldError):
        rule("50")  # not a deposit of Rp50


async def test_a_rest_is_listed_and_reaches_home_when_overdue(http, orders_api, gateway_db, owner):
    url = "/console/payments?tab=owed"
    assert "Nobody owes you" in await text_of(http, url, owner)
    order = await part_paid(orders_api)
    page = await text_of(http, url, owner | INDONESIAN)
    assert [each in page for each in ("Sari", "Rp100.000", order["number"])] == [True] * 3
    assert "Nothing is overdue" in await text_of(http, f"{url}&overdue=true", owner)
    assert "Overdue payments" not in await text_of(http, "/console/home", owner)

    await gateway_db.execute(
        "UPDATE orders SET due_at = now() - interval '2 days' WHERE id = $1", order["id"]
    )

    assert "Overdue payments" in await text_of(http, "/console/home", owner)
    assert order["number"] in await text_of(http, f"{url}&overdue=true", owner)


async def test_a_part_paid_order_is_work_to_do(http, orders_api, owner):
    order = await part_paid(orders_api)
    assert "Orders to prepare" in await text_of(http, "/console/home", owner)
    assert order["number"] in await text_of(http, "/console/orders?status=paid", owner)

    await orders_api.must("POST", f"/orders/{order['id']}/prepare")
    home = await text_of(http, "/console/home", owner)
    assert ("Orders to prepare" in home, "Orders to send or hand over" in home) == (False, True)


async def test_a_part_paid_order_offers_no_refund_of_items(http, orders_api, owner):
    page = await text_of(http, f"/console/orders/{(await part_paid(orders_api))['id']}", owner)
    assert ("/refund?" in page, "/refund-items" in page) == (True, False)


async def test_an_agent_neither_gives_credit_nor_keeps_a_deposit(http, orders_api, agent):
    url = f"/console/orders/{(await part_paid(orders_api))['id']}"
    assert "/collect-later" not in await text_of(http, url, agent)
    assert "The shop keeps it" not in await text_of(http, f"{url}/cancel", agent)
    keep = {"keep_deposit": "true"}
    forms = {"collect-later": {"due_at": "2099-01-01"}, "cancel": keep, "return": keep}
    for step, form in forms.items():
        assert (await http.post(f"{url}/{step}", data=form, headers=agent)).status_code == 403
    assert (await http.post(f"{url}/cancel", data={"reason": "x"}, headers=agent)).is_success
