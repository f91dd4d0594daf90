"""A fee that a courier keeps never lowers what the customer is credited."""

from tests.support.gateway.app import is_problem
from tests.support.gateway.corrections import rupiah
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.refunds import FEE
from tests.support.gateway.refunds import store as store

BOOKS = ("sales", "revenue", "collection_fees", "part_payments", "kept_deposits", "unapplied")


async def test_a_return_refunds_the_price_and_the_shipping_can_follow(store):
    order, payment = await store.remitted()
    assert await store.state(order) == ("shipped", 96_640, 0)

    done = await store.step(await store.came_back(order), "refund")

    assert done["amounts"]["credit"] == 100_000
    assert [each[:2] for each in await store.cash()] == [("receipt", 96_640), ("refund", -100_000)]
    assert await store.figures("sales", "sales", *BOOKS[1:]) == (96_640, -3_360, FEE, 0, 0, 0)
    path = f"/payments/{payment['id']}/refund"
    is_problem(await store.call(path, {"amount": 12_001}), 422, "bad_refund")
    payment = await store.post(path)
    assert (payment["received"], payment["refunded"]) == (rupiah(96_640), rupiah(112_000))
    assert (payment["status"], await store.state(order)) == ("refunded", ("refunded", 0, 0))


async def test_refunds_by_amount_end_the_order_when_all_that_was_paid_is_back(store):
    order, _ = await store.remitted()

    for amount in [96_640, FEE]:
        assert (await store.state(order))[0] == "shipped"
        await store.post(f"/orders/{order['id']}/refund", amount=amount)

    assert await store.state(order) == ("refunded", 0, 0)
    assert await store.figures("sales", *BOOKS) == (96_640, -FEE, FEE, 0, 0, 0)


async def test_a_swap_is_free_and_its_receipt_can_be_corrected_and_reversed(store):
    order, payment = await store.remitted()

    done = await store.step(await store.came_back(order, "GAMIS-L"), "replace")

    replacement = {"id": done["replacement_id"]}
    assert await store.state(replacement) == ("paid", 100_000, 0)
    before = await store.figures("sales", *BOOKS)
    assert before[1:] == (96_640, FEE, 0, 0, 0)
    await store.must("POST", f"/payments/{payment['id']}/correct", {"method": "qris"})
    assert await store.figures("sales", *BOOKS) == before
    await store.must("POST", f"/orders/{order['id']}/reverse-payment", {"reason": "belum masuk"})
    assert await store.state(order) == ("confirmed", 0, 112_000)
    assert await store.state(replacement) == ("paid", 100_000, 0)
    assert await store.figures("sales", *BOOKS[1:]) == (0, 0, -100_000, 0, 0)


async def test_each_order_of_one_remittance_has_its_own_fee(store):
    first = await store.sent()
    body = {"customer_id": first["customer_id"], "items": [store.item("GAMIS-L")]}
    second = await store.must("POST", "/orders/place", body | {"delivery": {"method": "pick_up"}})
    money = {"method": "bank_transfer", "amount": rupiah(190_800), "fee": rupiah(21_200)}
    orders = [{"order_id": each["id"]} for each in (first, second)]
    [payment] = (await store.must("POST", "/payments/record", money | {"orders": orders}))["data"]

    await store.post(f"/orders/{second['id']}/refund")

    assert await store.state(first) == ("shipped", 100_800, 0)
    await store.post(f"/payments/{payment['id']}/refund")
    assert [each[1] for each in await store.cash()] == [190_800, -100_000, -112_000]


async def test_a_cancelled_order_owes_the_whole_deposit(store):
    order = await store.placed()
    payment = await store.record(order, 48_000, 2_000, allow_partial=True)
    await store.post(f"/orders/{order['id']}/refund", amount=10_000)
    assert await store.state(order) == ("confirmed", 38_000, 72_000)
    assert (await store.undo(payment)).is_success

    await store.must("POST", f"/orders/{order['id']}/cancel", {})

    assert (await store.payment(payment))["unapplied"] == rupiah(50_000)
    assert await store.figures("sales", *BOOKS) == (48_000, -2_000, 2_000, 0, 0, 50_000)
    await store.must("POST", f"/orders/{order['id']}/reverse-payment", {"reason": "belum masuk"})
    assert await store.figures("sales", *BOOKS[1:]) == (0, 0, 0, 0, 0)


async def test_a_reversal_takes_back_only_the_fee_of_its_own_receipt(store):
    order = await store.placed()
    await store.record(order, 48_000, 2_000, allow_partial=True)
    rest = await store.record(order, 61_000, 1_000)

    body = {"reason": "belum masuk", "payment_id": rest["id"]}
    await store.must("POST", f"/orders/{order['id']}/reverse-payment", body)

    assert await store.state(order) == ("confirmed", 48_000, 62_000)


async def test_the_surplus_of_a_correction_can_exceed_the_receipt(store):
    order = await store.placed(("GAMIS-M", 4))
    payment = await store.record(order, 262_000, 150_000)

    await store.correct(order, store.line("GAMIS-M", 1))

    assert (await store.payment(payment))["unapplied"] == rupiah(300_000)
    assert await store.state(order) == ("paid", 112_000, 0)


async def test_what_an_earlier_lowered_refund_left_still_adds_up(store):
    order, _ = await store.remitted()
    await store.post(f"/orders/{order['id']}/refund", amount=86_286)
    await store.db.execute(
        "UPDATE orders SET refunds = jsonb_set(refunds, '{done,0,shares}',"
        """ '[{"item": "1", "quantity": 1, "net": 86286, "service": 0, "tax": 0}]')"""
        " WHERE tenant_id = $1",
        store.shop.id,
    )

    await store.post(f"/orders/{order['id']}/refund", shipping=True)
    await store.post(f"/orders/{order['id']}/refund")

    assert [each[1] for each in await store.cash()] == [96_640, -86_286, -12_000, -13_714]
    assert await store.state(order) == ("refunded", 0, 0)
