"""A delivered COD parcel is paid: its courier holds the money until it is remitted."""

import pytest

from tests.support.gateway.app import is_problem
from tests.support.gateway.console import owner as owner
from tests.support.gateway.console import text_of
from tests.support.gateway.corrections import rupiah
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.refunds import FEE
from tests.support.gateway.refunds import store as store

TOTAL = 112_000


async def act(store, order, action, **body):
    return await store.must("POST", f"/orders/{order['id']}/{action}", body)


async def delivered(store, *lines, tracking="jne 0123456789", deposit=0):
    order = await store.placed(*lines, method="cod")
    if deposit:
        await store.record(order, deposit, allow_partial=True)
    await act(store, order, "ship", tracking=tracking)
    return await act(store, order, "deliver")


async def couriers(store):
    """Return what each courier's account holds, without those that hold nothing."""
    accounts = (await store.must("GET", "/money-accounts"))["data"]
    held = {e["name"]: e["balance"]["amount"] for e in accounts if e["kind"] == "courier"}
    return {name: amount for name, amount in held.items() if amount}


async def swapped(store, order):
    done = await store.step(await store.came_back(order, "GAMIS-L"), "replace")
    return {"id": done["replacement_id"]}


async def reverse(store, order, **body):
    await act(store, order, "reverse-payment", reason="belum masuk", **body)


@pytest.mark.quick
async def test_a_courier_holds_what_it_collected_from_delivery_to_remittance(store):
    first = await delivered(store)
    await delivered(store, tracking="JNE REG 99887766", deposit=50_000)
    unnamed = await delivered(store, tracking="")
    assert await couriers(store) == {"JNE": TOTAL + 62_000, "Kurir": TOTAL}
    assert (await store.state(first), await store.figures("sales", "net_cash")) == (
        ("confirmed", 0, TOTAL),
        (50_000,),
    )

    await store.must("PUT", f"/orders/{unnamed['id']}/tracking", {"tracking": "j&t JP1234567"})
    await store.record(first, 40_000, allow_partial=True)
    assert await couriers(store) == {"JNE": 72_000 + 62_000, "J&T": TOTAL}
    payment = await store.record(first, 72_000 - FEE, FEE)
    await store.must("POST", f"/payments/{payment['id']}/correct", {"method": "qris"})

    assert (await store.state(first))[0] == "delivered"
    assert await couriers(store) == {"JNE": 62_000, "J&T": TOTAL}


async def test_a_remittance_before_the_delivery_leaves_nothing_with_the_courier(store):
    order, _ = await store.remitted()

    await act(store, order, "deliver")
    assert await couriers(store) == {}
    await reverse(store, order)

    assert await couriers(store) == {"Kurir": TOTAL}


@pytest.mark.parametrize("action", ["collect-later", "return", "waive"])
async def test_the_courier_holds_nothing_if_it_turns_out_not_to_pay(store, action):
    order = await delivered(store)

    await act(store, order, action, **({"reason": "hilang"} if action == "waive" else {}))

    assert await couriers(store) == {}


async def test_an_even_swap_is_paid_and_the_courier_owes_the_whole_parcel(store):
    order = await delivered(store, tracking="")

    replacement = await swapped(store, order)

    assert await store.state(replacement) == ("paid", 100_000, 0)
    assert await store.state(order) == ("confirmed", 0, TOTAL)
    assert (await couriers(store), await store.cash()) == ({"Kurir": TOTAL}, [])
    await store.record(order, TOTAL - FEE, FEE)
    assert (await store.state(order))[::2] == ("delivered", 0)
    assert await store.figures("sales", "revenue", "unapplied") == (TOTAL - FEE, 0)

    await reverse(store, order)
    assert await store.state(replacement) == ("paid", 100_000, 0)
    assert await couriers(store) == {"Kurir": TOTAL}


async def test_a_completed_return_is_refunded_and_the_fee_is_only_the_fee(store):
    orders = [await delivered(store) for _ in range(2)]

    found = await store.came_back(orders[0])
    owed = await store.must("GET", "/receivables")
    assert owed["held_by_couriers"] == rupiah(2 * TOTAL)
    done = await store.step(found, "refund", method="cash")
    assert (done["amounts"]["surplus"], await couriers(store)) == (100_000, {"JNE": 2 * TOTAL})
    body = {"method": "bank_transfer", "amount": rupiah(2 * TOTAL - FEE), "fee": rupiah(FEE)}
    await store.must(
        "POST", "/payments/record", body | {"orders": [{"order_id": e["id"]} for e in orders]}
    )

    assert [e[:3] for e in await store.cash()] == [
        ("refund", -100_000, "cash"),
        *[("receipt", TOTAL - FEE // 2, "bank_transfer")] * 2,
    ]
    assert await store.figures("sales", "collection_fees", "unapplied") == (FEE, 0)
    assert await couriers(store) == {}


@pytest.mark.parametrize("deposit", [0, 50_000])
async def test_a_refund_before_the_payout_leaves_the_shop_and_not_the_courier(store, deposit):
    order = await delivered(store, deposit=deposit)
    path = f"/orders/{order['id']}/refund"
    is_problem(await store.call(path, {"amount": TOTAL + 1}), 422, "bad_refund")

    payment = await store.post(path, amount=20_000)

    assert await store.figures("sales", "net_cash") == (deposit - 20_000,)
    assert await store.state(order) == ("confirmed", max(deposit - 20_000, 0), TOTAL - deposit)
    assert await couriers(store) == {"JNE": TOTAL - deposit}
    assert (await store.undo(payment)).is_success
    assert await store.state(order) == ("confirmed", deposit, TOTAL - deposit)
    await store.post(path, amount=30_000)
    await store.record(order, TOTAL - deposit)
    assert await store.state(order) == ("delivered", TOTAL - 30_000, 0)


async def test_an_order_that_was_refunded_in_full_ends_at_its_remittance(store):
    order = await delivered(store)
    await store.post(f"/orders/{order['id']}/refund")
    is_problem(await store.call(f"/orders/{order['id']}/refund"), 409, "not_paid")
    assert await store.state(order) == ("confirmed", 0, TOTAL)

    payment = await store.record(order, TOTAL - FEE, FEE)
    await store.must("POST", f"/payments/{payment['id']}/correct", {"method": "qris"})
    assert await store.state(order) == ("refunded", 0, 0)
    assert await store.figures("sales", "net_cash") == (-FEE,)
    await reverse(store, order)

    assert await store.state(order) == ("confirmed", 0, TOTAL)
    assert await couriers(store) == {"JNE": TOTAL}


async def test_a_customer_who_did_not_pay_the_courier_owes_what_was_advanced_too(store):
    order = await delivered(store)
    replacement = await swapped(store, order)

    for action, body in (("return", {}), ("waive", {"reason": "x"})):
        refused = await store.api.ask("POST", f"/orders/{order['id']}/{action}", body)
        is_problem(refused, 409, "advance_unpaid")
    await act(store, order, "collect-later")

    assert (await store.state(order), await couriers(store)) == (("confirmed", 0, TOTAL), {})
    await store.record(order, TOTAL)
    assert await store.state(order) == ("delivered", 12_000, 0)
    assert await store.state(replacement) == ("paid", 100_000, 0)


async def test_a_reversed_deposit_is_the_customers_debt(store):
    order = await delivered(store, deposit=50_000)
    found = await store.came_back(order)

    await reverse(store, order)

    assert await store.state(order) == ("confirmed", 0, TOTAL)
    assert await couriers(store) == {"JNE": 62_000}
    refused = await store.api.ask("POST", f"/returns/{found['id']}/refund", {})
    is_problem(refused, 409, "customer_still_owes")
    await store.record(order, 62_000, allow_partial=True)
    assert await couriers(store) == {}
    assert (await store.step(found, "refund"))["amounts"]["surplus"] == 50_000


async def test_a_whole_parcel_is_owed_to_the_customer_once_its_delivery_is_recorded(store):
    order = await store.sent()
    found = await store.step(await store.came_back(order), "refund")
    assert (await store.state(order), await store.cash()) == (("confirmed", 0, 12_000), [])

    await act(store, order, "deliver")

    assert await couriers(store) == {"Kurir": TOTAL}
    assert (await store.step(found, "refund"))["amounts"]["surplus"] == 100_000


async def test_the_console_refunds_once_before_the_payout(store, http, owner):
    order = await delivered(store)
    page = f"/console/orders/{order['id']}"
    assert "The courier collected Rp112.000 and owes it to you" in await text_of(http, page, owner)
    assert "At most Rp112.000" in await text_of(http, f"{page}/refund", owner)
    form = {"amount": "10.000", "paid": TOTAL, "by_hand": "true", "way": "cash"}

    responses = [await http.post(f"{page}/refund", data=form, headers=owner) for _ in range(2)]

    assert [each.status_code for each in responses] == [204, 409]
    assert await store.cash() == [("refund", -10_000, "cash", "")]
    assert "Advanced before the COD payout" in await text_of(http, page, owner)
    found = await store.came_back(order)
    assert "No money moves by itself" in await text_of(
        http, f"/console/returns/{found['id']}/refund", owner
    )
