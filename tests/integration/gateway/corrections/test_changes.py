"""Every way to change an order corrects it in place. The fixture audits money and stock."""

import pytest

from tests.support.gateway.corrections import charges, lines, rupiah
from tests.support.gateway.orders import SELLING
from tests.support.gateway.packing import ACCOUNT, ADDRESS

M = "GAMIS-M"
METHODS = {
    "methods": ["bank_transfer", "cod", "cash"],
    "bank_accounts": [ACCOUNT],
    "cod": {"fee": 2_000},
}


async def offer_every_way(clothes):
    await clothes.must("PUT", "/payment-methods", METHODS)
    await clothes.must("PUT", "/selling", SELLING | {"shipping": {"flat_fee": 9_000}})


async def change(clothes, order, quantity):
    """Change the first line through a draft, and return the response to its confirmation."""
    path = f"/orders/{(await clothes.must('POST', f'/orders/{order["id"]}/change'))['id']}"
    await clothes.must("PUT", f"{path}/items/{order['lines'][0]['id']}", {"quantity": quantity})
    recap = (await clothes.must("POST", f"{path}/show"))["recap"]
    return await clothes.must("POST", f"{path}/confirm", {"recap": recap})


async def undo_last(clothes):
    [last, *_] = (await clothes.must("GET", "/activity"))["data"]
    await clothes.must("POST", f"/activity/{last['id']}/undo", {})


@pytest.mark.quick
async def test_a_confirmed_draft_keeps_the_orders_number_prices_and_money(clothes):
    order = await clothes.placed()
    receipt = {"method": "bank_transfer", "amount": 30_000, "allow_partial": True}
    await clothes.must("POST", f"/orders/{order['id']}/record-payment", receipt)
    await clothes.set_variant(M, price=rupiah(120_000))

    await change(clothes, order, 2)
    changed = await change(clothes, order, 3)

    assert (changed["id"], changed["number"]) == (order["id"], order["number"])
    assert (lines(changed), changed["amount_paid"]) == ([(M, 3, 100_000)], rupiah(30_000))
    assert [each["id"] for each in (await clothes.must("GET", "/orders"))["data"]] == [order["id"]]
    await undo_last(clothes)
    assert lines(await clothes.order(order)) == [(M, 2, 100_000)]
    assert await clothes.stock(M) == [(50, 2)]


async def test_staff_correct_the_payment_method_and_pick_up_and_undo_it(clothes):
    await offer_every_way(clothes)
    order = await clothes.placed()
    fee = charges(order)["shipping"]

    cod = await clothes.correct(order, payment_method="cod")
    picked_up = (await clothes.correct(order, method="pick_up"))["order"]
    sent = (await clothes.correct(order, method="shipping", address=ADDRESS))["order"]

    assert cod["changed"] == ["payment_method"]
    assert charges(cod["order"]) == charges(sent) == {"shipping": fee, "payment_fee": 2_000}
    assert (picked_up["payment_method"], charges(picked_up)) == ("cash", {})
    assert picked_up["delivery"]["address"] == ""
    await undo_last(clothes)
    assert (await clothes.order(order))["delivery"] == picked_up["delivery"]


async def test_a_method_that_does_not_fit_or_comes_too_late_is_refused(clothes):
    await offer_every_way(clothes)
    order = await clothes.placed()

    unfit = await clothes.refusal(order, payment_method="qris")
    await clothes.pay(order)
    late = await clothes.refusal(order, payment_method="cod")
    picked_up = await clothes.correct(order, method="pick_up")

    assert (unfit["code"], late["data"]["reason"]) == ("payment_method_unavailable", "paid")
    assert picked_up["surplus"] == rupiah(charges(order)["shipping"])
    assert (await clothes.refusal(order, method="shipping"))["code"] == "bad_delivery"


async def test_the_console_corrects_both_in_its_form(clothes, http, owner):
    await offer_every_way(clothes)
    order = await clothes.placed()
    url = f"/console/orders/{order['id']}/correct"
    page = (await http.get(url, headers=owner)).text
    form = {"version": order["version"], "address": ADDRESS, "total": 100_000}

    form |= {"method": "pick_up", "payment_method": "cash"}
    saved = await http.post(url, data=form, headers=owner)

    assert ('name="method"' in page, 'name="payment_method"' in page) == (True, True)
    assert saved.status_code == 204, saved.text
    after = await clothes.order(order)
    assert (after["delivery"]["method"], after["payment_method"]) == ("pick_up", "cash")
