"""A refund that staff pay themselves has its own method, and can be reversed."""

import pytest

from gateway.interface.console.orders.payments import RefundWayForm
from tests.support.gateway.app import a_member, is_problem
from tests.support.gateway.console import agent as agent
from tests.support.gateway.console import owner as owner
from tests.support.gateway.console import text_of
from tests.support.gateway.corrections import rupiah
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.payments import ACCOUNT
from tests.support.gateway.refunds import store as store

BCA = f"{ACCOUNT['bank']} {ACCOUNT['number']}"


def units(order, quantity=1):
    return [{"line_id": order["lines"][0]["id"], "quantity": quantity}]


async def books(store, order):
    """Return all that a refund changes."""
    found = await store.order(order)
    return (
        [found[name] for name in ("status", "amount_paid", "amount_due", "refunds")],
        await store.figures("sales", "refunds", "revenue", "order_totals", "unapplied"),
        await store.figures("charges", "tax", "net_tax"),
        await store.figures("gross-profit", "gross_profit", "net_profit"),
        (await store.must("GET", "/reports/top-products"))["data"],
        (await store.must("GET", f"/customers/{order['customer_id']}"))["total_spent"],
        await store.stock("GAMIS-M"),
        await store.open_tickets(),
    )


async def test_cash_for_a_transfer_leaves_the_drawer_and_comes_back_to_it(store):
    order = await store.paid()
    path = f"/orders/{order['id']}/refund"

    await store.post(path, amount=1_000)
    payment = await store.post(path, amount=50_000, method="cash")
    assert (await store.undo(payment)).json()["refunded"] == rupiah(1_000)

    assert await store.cash() == [
        ("receipt", 112_000, "bank_transfer", BCA),
        ("refund", -1_000, "bank_transfer", BCA),
        ("refund", -50_000, "cash", ""),
        ("refund", 50_000, "cash", ""),
    ]
    is_problem(await store.undo(payment), 409, "cannot_reverse_refund")
    for bad in ({"paid_from": "BNI"}, {"method": "cash", "paid_from": BCA}):
        is_problem(await store.call(path, bad), 422, "bad_receipt")


@pytest.mark.parametrize(
    ("count", "restock", "is_shipped"),
    [(1, None, False), (1, False, False), (0, True, True)],
)
async def test_a_reversal_leaves_everything_as_before(store, count, restock, is_shipped):
    await store.must("PUT", "/tax", {"name": "PPN", "percent": 11})
    await store.set_variant("GAMIS-M", cost=rupiah(60_000))
    order = await store.placed(("GAMIS-M", 2))
    await store.record(order, 150_000, allow_partial=True)
    await store.record(order, order["total"]["amount"] - 153_000, 3_000)
    if is_shipped:
        await store.must("POST", f"/orders/{order['id']}/ship", {})
    before = await books(store, order)
    body = {"restock": restock} | ({"items": units(order, count)} if count else {})
    payment = await store.post(f"/orders/{order['id']}/refund", **body)
    refunded = await books(store, order)

    response = await store.undo(payment)

    assert response.is_success, response.text
    assert await books(store, order) == before != refunded
    assert await store.audit() == []
    await store.post(f"/orders/{order['id']}/refund", **body)
    assert (await books(store, order))[1:] == refunded[1:]


async def test_a_return_waits_again_and_the_fee_is_kept_again(store):
    order, payment = await store.remitted()
    found = await store.came_back(order)
    before = await books(store, order)
    await store.step(found, "refund", method="cash")
    assert (await store.cash())[-1] == ("refund", -100_000, "cash", "")

    await store.undo(payment)

    assert await books(store, order) == before
    assert (await store.step(found, "refund"))["amounts"]["credit"] == 100_000


async def test_units_that_were_sold_since_stop_the_reversal(store):
    order = await store.paid()
    payment = await store.post(f"/orders/{order['id']}/refund")
    for count in (20, 20, 10):
        await store.paid(("GAMIS-M", count))
    before = await books(store, order)

    response = await store.undo(payment)

    assert response.json().get("code") == "cannot_reverse_refund"
    assert "GAMIS-M" in response.json()["detail"]
    assert await books(store, order) == before


async def test_the_refund_that_ended_an_order_is_reversed_first(store):
    order = await store.paid()
    await store.post(f"/orders/{order['id']}/refund", amount=1_000)
    payment = await store.post(f"/orders/{order['id']}/refund")

    is_problem(await store.undo(payment, 0), 409, "cannot_reverse_refund")

    assert (await store.undo(payment, 1)).json()["status"] == "partly_refunded"
    assert (await store.undo(payment, 0)).json()["status"] == "paid"
    assert await store.state(order) == ("paid", 112_000, 0)


async def test_money_that_its_order_no_longer_needs_is_unapplied(store):
    order = await store.placed()
    payment = await store.record(order, 50_000, allow_partial=True)
    await store.post(f"/orders/{order['id']}/refund", amount=20_000)
    await store.record(order, 82_000)

    assert (await store.undo(payment)).json()["unapplied"] == rupiah(20_000)

    assert await store.open_tickets() == []


@pytest.mark.parametrize("way", ["cash", BCA])
def test_the_hidden_way_does_not_stop_a_providers_refund(way):
    form = RefundWayForm(by_hand=False, way=way)

    assert (form.method, form.paid_from) == (None, None)


async def test_the_console_records_the_way_and_reverses_with_the_right(store, http, owner, agent):
    order = await store.placed()
    payment = await store.record(order, 96_640, 15_360, method="cash")
    url = f"/console/payments/{payment['id']}"
    dialog = await text_of(http, f"{url}/refund", owner)
    assert "At most Rp112.000" in dialog
    assert BCA in dialog
    assert (await http.get(f"{url}/refund-items", headers=owner)).is_success
    form = {"amount": "100.000", "by_hand": "true", "way": BCA}
    assert (await http.post(f"{url}/refund", data=form, headers=owner)).is_success
    assert (await store.cash())[-1] == ("refund", -100_000, "bank_transfer", BCA)
    [refund] = (await store.payment(payment))["recorded_refunds"]
    path = f"/payments/{payment['id']}/refunds/{refund['id']}"
    reverse = f"/console/activity{path}/undo"
    page = f"/console/orders/{order['id']}"
    assert reverse in (await http.get(page, headers=owner)).text
    reason = {"reason": "salah"}
    _, staff = await a_member(store.db, store.shop, "agent")

    assert (await http.post(reverse, headers=agent)).status_code == 403
    by_rest = await http.post(f"/v1/crm{path}/reverse", json=reason, headers=staff)
    is_problem(by_rest, 403, "right_missing")
    assert (await http.post(reverse, headers=owner)).is_success

    assert "Refund of Rp100.000 reversed" in await text_of(http, page, owner)
    assert await store.state(order) == ("paid", 96_640, 0)
