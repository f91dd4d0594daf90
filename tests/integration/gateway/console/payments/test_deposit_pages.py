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
    url = "/console/settings/payment-methods"
    product = orders_api.product["id"]
    form = {"methods": "cash", "deposit": "30 %", "deposit_from": "100rb", "due_days": "3"}
    for wrong in ("30", "0", "101%", "12,5%", "separuh"):
        refused = await http.post(f"{url}/upload", data=form | {"deposit": wrong}, headers=owner)
        assert field_errors(refused).keys() == {"deposit"}
    assert (await http.post(f"{url}/upload", data=form, headers=owner)).is_success
    terms = await orders_api.must("GET", "/deposit-settings")
    assert (terms["rule"]["percent"], terms["min_total"], terms["due_days"]) == (30, 100_000, 3)
    assert 'value="30%"' in await text_of(http, url, owner)

    url = f"/console/products/{product}"
    form = {"name": "Bolu pandan"}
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
    assert "Parcels to pack" in await text_of(http, "/console/home", owner)
    assert order["number"] in await text_of(http, "/console/orders?status=paid", owner)

    await orders_api.must("POST", f"/orders/{order['id']}/prepare")
    home = await text_of(http, "/console/home", owner)
    assert (home.count('id="task-'), "Parcels to pack" in home) == (1, True)


async def test_an_agent_neither_gives_credit_nor_keeps_a_deposit(http, orders_api, agent):
    url = f"/console/orders/{(await part_paid(orders_api))['id']}"
    assert "/collect-later" not in await text_of(http, url, agent)
    assert "The shop keeps it" not in await text_of(http, f"{url}/cancel", agent)
    keep = {"keep_deposit": "true"}
    forms = {"collect-later": {"due_at": "2099-01-01"}, "cancel": keep, "return": keep}
    for step, form in forms.items():
        assert (await http.post(f"{url}/{step}", data=form, headers=agent)).status_code == 403
    assert (await http.post(f"{url}/cancel", data={"reason": "x"}, headers=agent)).is_success


async def test_the_form_proposes_made_to_order_products_and_sets_no_days(http, orders_api, owner):
    url = "/console/settings/payment-methods"
    assert 'value="all" checked' in await text_of(http, url, owner)
    await orders_api.must("PATCH", f"/products/{orders_api.product['id']}", {"lead_days": 3})
    page = await text_of(http, url, owner)
    assert 'value="made_to_order" checked' in page
    assert 'name="due_days" type="number" value' not in page

    form = {"methods": "cash", "deposit": "50%", "deposit_scope": "made_to_order", "due_days": ""}
    await http.post(f"{url}/upload", data=form | {"rounds_deposit": "true"}, headers=owner)

    terms = await orders_api.must("GET", "/deposit-settings")
    assert (terms["made_to_order_only"], terms["due_by_ready_day"]) == (True, True)
    assert terms["round_to"] == 1000


@pytest.mark.parametrize(
    ("count", "amount", "paid"),
    [(1, 71_000, [0]), (2, 150_000, [78_500, 71_500])],
)
async def test_more_than_the_deposit_is_recorded_without_a_question(
    http, orders_api, owner, count, amount, paid
):
    await orders_api.must("PUT", "/deposit-settings", {"rule": {"percent": 50}})
    ids = [(await orders_api.confirmed())["id"] for _ in range(count)]
    path = f"{ids[0]}/record-payment" if count == 1 else "shared-payment"

    form = {"method": "cash", "amount": str(amount)} | ({"order": ids} if count > 1 else {})
    assert (await http.post(f"/console/orders/{path}", data=form, headers=owner)).is_success

    orders = [await orders_api.must("GET", f"/orders/{each}") for each in ids]
    assert [each["amount_paid"]["amount"] for each in orders] == paid


async def test_a_proof_of_more_than_the_deposit_is_approved(http, orders_api, gateway_db, owner):
    await orders_api.must("PUT", "/deposit-settings", {"rule": {"percent": 50}})
    order = await orders_api.confirmed()
    await gateway_db.execute("UPDATE orders SET proof_at = now() WHERE id = $1", order["id"])
    await gateway_db.execute(
        "UPDATE orders SET payment_method = 'bank_transfer' WHERE id = $1", order["id"]
    )
    url = f"/console/orders/{order['id']}/approve-proof"

    short = await http.post(url, data={"amount": "71000"}, headers=owner)
    assert "What about the rest?" in short.text
    assert (await http.post(url, data={"amount": "75000"}, headers=owner)).is_success
    assert (await orders_api.must("GET", f"/orders/{order['id']}"))["amount_due"][
        "amount"
    ] == 68_000
