"""Correcting a receipt that has refunds, and finding the order of an amount."""

from tests.support.gateway.corrections import rupiah
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.refunds import store as store

FIGURES = ("sales", "revenue", "refunds", "collection_fees", "unapplied")


async def correct(store, payment, **details):
    return await store.must("POST", f"/payments/{payment['id']}/correct", details)


async def by_method(store):
    sums = {}
    for _, amount, method, _ in await store.cash():
        sums[method] = sums.get(method, 0) + amount
    return {method: amount for method, amount in sums.items() if amount}


async def test_a_partly_refunded_receipt_gets_another_method(store):
    order = await store.placed()
    wrong = await store.record(order, 120_000, allow_overpayment=True)
    await store.post(f"/payments/{wrong['id']}/refund", amount=20_000)
    await store.post(f"/payments/{wrong['id']}/refund", amount=5_000, method="cash")
    before = await store.state(order), await store.figures("sales", *FIGURES)

    right = await correct(store, wrong, method="qris")

    assert (await store.state(order), await store.figures("sales", *FIGURES)) == before
    assert (right["received"], right["refunded"]) == (rupiah(120_000), rupiah(25_000))
    assert right["status"] == "partly_refunded"
    assert await by_method(store) == {"qris": 100_000, "cash": -5_000}
    entries = (await store.must("GET", "/reports/cash-book"))["data"]
    assert [entry["is_correction"] for entry in entries] == [True] * 6 + [False] * 3

    assert (await store.undo(right)).is_success
    assert await store.state(order) == ("paid", 100_000, 0)


async def test_a_receipt_is_corrected_after_its_fee_was_refunded_too(store):
    order = await store.placed()
    wrong = await store.record(order, 96_640, 15_360)
    await store.post(f"/orders/{order['id']}/refund", amount=112_000)
    before = await store.state(order), await store.figures("sales", *FIGURES)

    await correct(store, wrong, method="qris")

    assert (await store.state(order), await store.figures("sales", *FIGURES)) == before
    assert await by_method(store) == {"qris": 96_640 - 112_000}


async def test_an_amount_finds_the_orders_that_total_or_await_it(store):
    paid = await store.paid()
    part_paid = await store.placed(("GAMIS-M", 2))
    await store.record(part_paid, 56_000, allow_partial=True)

    async def found(text):
        return [
            order["id"] for order in (await store.must("GET", f"/orders?search={text}"))["data"]
        ]

    for text in ("156000", "156.000", "Rp 156.000", "156,000.00", "156rb", "212.000"):
        assert await found(text) == [part_paid["id"]]
    assert await found("112.000") == [paid["id"]]
    for text in ("156.001", "Rp0", "1,5", "9" * 30):
        assert await found(text) == []
