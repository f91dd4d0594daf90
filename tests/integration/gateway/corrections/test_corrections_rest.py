"""Correcting placed orders over REST. The fixture audits money and stock after each test."""

import asyncio
from datetime import UTC, datetime, timedelta
from uuid import UUID

import pytest

from commerce_agent.application.services.orders.transitions import ship_order
from tests.support.fakes.fake_biteship import KEY, PICK_UP_FROM
from tests.support.gateway.corrections import charges, lines, rupiah
from tests.support.gateway.packing import ADDRESS, ids

M = "GAMIS-M"
L = "GAMIS-L"
SURABAYA = "Jl. Darmo 5, Wonokromo, Surabaya"
COURIERS = {"api_key": KEY, "origin_postal_code": "40111", "couriers": ["jne", "sicepat"]}


async def pay(clothes, order, amount):
    receipt = {"method": "bank_transfer", "amount": rupiah(amount)}
    await clothes.must("POST", f"/orders/{order['id']}/record-payment", receipt)
    return await clothes.order(order)


async def place(clothes, *items, **more):
    customer = await clothes.must("POST", "/customers", {"name": "Sari"})
    delivery = {"method": "shipping", "address": ADDRESS, "recipient_phone": "081234567890"}
    body = {"customer_id": customer["id"], "items": items, "delivery": delivery}
    order = await clothes.must(
        "POST", "/orders/place", body | {"payment_method": "bank_transfer"} | more
    )
    return await pay(clothes, order, order["total"]["amount"])


@pytest.mark.quick
async def test_a_new_recipient_is_saved_and_told_once(clothes):
    order = await clothes.paid(sender_name="Toko Ani")
    news = await clothes.chats(order)
    path = f"/orders/{order['id']}/recipient"
    body = {"name": "Budi", "phone": "0811-2222-333", "address": "Jl. Dago 9, Bandung"}

    first = await clothes.must("PUT", path, body)
    again = await clothes.must("PUT", path, body)

    assert first == again
    assert (first["number"], first["status"]) == (order["number"], "paid")
    assert first["delivery"] == order["delivery"] | {
        "recipient_name": "Budi",
        "recipient_phone": "+628112222333",
        "address": "Jl. Dago 9, Bandung",
    }
    [told] = await news()
    assert ("Jl. Dago 9" in told, "Budi" in told, "perlu dibayar" in told) == (True, True, False)
    assert (await clothes.ask("POST", f"/orders/{order['id']}/change")).status_code == 409


@pytest.mark.quick
async def test_a_size_swap_keeps_the_agreed_price_after_a_price_rise(clothes):
    order = await clothes.paid((M, 2))
    await clothes.must("POST", f"/orders/{order['id']}/prepare")
    for sku in (M, L):
        await clothes.set_variant(sku, price=rupiah(120_000))

    done = await clothes.correct(order, clothes.line(M, 1), clothes.item(L))

    assert lines(done["order"]) == [(M, 1, 100_000), (L, 1, 100_000)]
    assert (done["order"]["status"], done["order"]["total"]) == ("processing", order["total"])
    assert await clothes.stock(M, L) == [(49, 0), (49, 0)]


async def test_a_dearer_order_waits_for_the_rest(clothes):
    await clothes.set_variant(L, price=rupiah(130_000))
    order = await clothes.paid()
    news = await clothes.chats(order)
    path = f"/orders/{order['id']}"

    dearer = (await clothes.correct(order, clothes.line(M, becomes=L)))["order"]

    assert (dearer["status"], dearer["amount_due"]) == ("confirmed", rupiah(30_000))
    assert (dearer["expires_at"], await clothes.stock(M, L)) == (None, [(50, 0), (50, 1)])
    [told] = await news()
    assert ("Sisa yang perlu dibayar: Rp30.000" in told, "BCA" in told) == (True, True)
    assert (await clothes.ask("POST", f"{path}/ship", {})).json()["code"] == "rest_unpaid"
    assert (await pay(clothes, order, 30_000))["status"] == "paid"
    assert await clothes.stock(M, L) == [(50, 0), (49, 0)]
    assert "sudah kami terima" in (await news())[0]


async def test_a_cheaper_order_leaves_money_that_can_be_refunded(clothes):
    order = await clothes.paid((M, 2), (L, 1))
    news = await clothes.chats(order)

    done = await clothes.correct(order, clothes.line(M, 0))

    assert (done["order"]["status"], done["surplus"]) == ("paid", rupiah(200_000))
    assert await clothes.stock(M, L) == [(50, 0), (49, 0)]
    assert "Kelebihan bayar *Rp200.000*" in (await news())[0]
    await clothes.refund(order, amount=200_000)
    assert (await clothes.order(order))["amount_paid"] == done["order"]["total"]
    assert await clothes.open_tickets() == []


async def test_a_percentage_follows_the_items_and_tax_keeps_its_rate(clothes):
    await clothes.must("PUT", "/tax", {"name": "PPN", "percent": 10})
    voucher = {"code": "HEMAT", "percent_off": 10, "min_spend": rupiah(200_000)}
    await clothes.must("POST", "/vouchers", voucher)
    order = await place(clothes, clothes.item(M, 2), voucher_code="HEMAT")
    await clothes.must("PUT", "/tax", {"name": "PPN", "percent": 12})

    larger = (await clothes.correct(order, clothes.line(M, 3), preview=True))["order"]
    assert await clothes.order(order) == order
    smaller = (await clothes.correct(order, clothes.line(M, 1)))["order"]

    assert charges(larger) == charges(order) | {"discount": -30_000, "tax": 27_000}
    assert (charges(smaller).get("discount"), charges(smaller)["tax"]) == (None, 10_000)


async def test_refunded_units_stay_refunded_when_lines_move(clothes):
    order = await clothes.paid((M, 1), (L, 2))
    refund = {"items": [{"line_id": order["lines"][1]["id"], "quantity": 1}]}
    await clothes.refund(order, **refund)

    done = await clothes.correct(order, clothes.line(M, 0), clothes.line(L, becomes=M))
    assert lines(done["order"]) == [(M, 1, 100_000), (L, 1, 100_000)]
    done = await clothes.correct(order, clothes.line(M, 0), clothes.line(L, 1))

    assert lines(done["order"]) == [(L, 2, 100_000)]
    assert await clothes.stock(M, L) == [(50, 0), (49, 0)]
    await clothes.refund(order, amount=100_000)  # the surplus
    await clothes.refund(order, **refund)
    assert (await clothes.order(order))["status"] == "refunded"
    assert await clothes.stock(M, L) == [(50, 0), (50, 0)]


async def test_couriers_are_asked_only_for_another_place_or_weight(clothes):
    await clothes.must("PUT", "/courier-account", COURIERS | PICK_UP_FROM)
    order = await place(clothes, clothes.item(M, 2), shipping_service="jne:reg")
    await clothes.set_variant(L, weight_grams=900)

    async def shipping(*items, **body):
        done = (await clothes.correct(order, *items, preview=True, **body))["order"]
        return charges(done).get("shipping"), done["delivery"]["quote"]["code"]

    assert await shipping(clothes.line(M, becomes=L)) == (20_000, "jne:reg")
    assert await shipping(clothes.line(M, 3)) == (40_000, "jne:reg")
    assert await shipping(clothes.line(M, 3), keep_shipping_fee=True) == (20_000, "jne:reg")
    assert await shipping(address=SURABAYA, shipping_service="sicepat:reg") == (
        18_000,
        "sicepat:reg",
    )
    assert (await clothes.refusal(order, address="Jl. Mawar 1"))["code"] == "place_unclear"
    fee = {"amount": rupiah(5_000), "reason": "Our mistake"}
    done = await clothes.correct(order, address="Jl. Mawar 1", shipping_fee=fee)
    assert (done["changed"], done["surplus"]) == (["address", "shipping"], rupiah(15_000))


async def test_a_booked_parcel_takes_a_size_swap_but_no_new_address(clothes):
    await clothes.must("PUT", "/courier-account", COURIERS | PICK_UP_FROM)
    order = await place(clothes, clothes.item(M), shipping_service="jne:reg")
    await clothes.must("POST", "/shipments", ids(order))

    problem = await clothes.refusal(order, address=ADDRESS.replace("5", "7"))

    assert "Cancel the booking first" in problem["detail"]
    assert (await clothes.correct(order, clothes.line(M, becomes=L)))["changed"] == ["items"]


async def test_a_cod_order_keeps_its_reservation_and_follows_its_new_time(clothes):
    order = await clothes.placed(method="cod")
    time = (datetime.now(UTC) + timedelta(days=20)).replace(hour=4).isoformat()

    done = (await clothes.correct(order, clothes.item(L, 2), scheduled_for=time))["order"]

    assert done["amount_due"]["amount"] == order["total"]["amount"] + 200_000
    assert datetime.fromisoformat(done["expires_at"]) > datetime.fromisoformat(time)
    assert await clothes.stock(M, L) == [(50, 1), (50, 2)]
    dropped = (await clothes.correct(order, scheduled_for=None))["order"]
    assert "scheduled_for" not in dropped["delivery"]


async def test_what_cannot_be_done_is_named_and_changes_nothing(clothes):
    order = await clothes.paid()

    async def code(*items, **body):
        return (await clothes.refusal(order, *items, **body))["code"]

    assert await code(clothes.line(M, 51, becomes=L), name="Budi") == "out_of_stock"
    assert await code(clothes.line(M, 0)) == "order_incomplete"
    assert await code(clothes.line(L, 1)) == "order_line_not_found"
    assert await code(clothes.line(M, 2), clothes.line(M, 3)) == "bad_order"
    assert await code(clothes.item(L), expected_total=order["total"]) == "recap_outdated"
    assert await code(address=" ") == "bad_delivery"
    assert await code(phone="12") == "bad_phone"
    assert await code(scheduled_for="2020-01-01T10:00:00Z") == "time_not_available"
    assert await clothes.stock(M, L) == [(49, 0), (50, 0)]
    await clothes.must("POST", f"/orders/{order['id']}/ship", {})
    assert await code(name="Budi") == "order_not_correctable"


async def test_the_last_unit_goes_to_one_of_two_corrections(clothes):
    orders = await clothes.paid(), await clothes.paid()
    await clothes.paid((L, 49))
    body = {"items": [clothes.line(M, becomes=L)]}

    answers = await asyncio.gather(
        *(clothes.ask("POST", f"/orders/{each['id']}/corrections", body) for each in orders)
    )

    assert sorted(each.status_code for each in answers) == [200, 409]
    assert await clothes.stock(M, L) == [(49, 0), (0, 0)]


async def test_two_requests_share_a_ticket_and_are_approved_once(clothes):
    order = await clothes.paid()
    news = await clothes.chats(order)
    path = f"/orders/{order['id']}/correction-request/approve"
    await clothes.asks(order, address=SURABAYA, words="kirim ke kantor")
    await clothes.asks(order, clothes.item(L), words="tambah L")
    waiting = (await clothes.order(order))["waiting_request"]
    assert (waiting["address"], waiting["words"]) == (SURABAYA, "kirim ke kantor\ntambah L")
    assert (await clothes.open_tickets(), await news()) == (["correction_requested"], [])

    answers = await asyncio.gather(clothes.ask("POST", path), clothes.ask("POST", path))

    assert sorted(each.status_code for each in answers) == [200, 409]
    done = await clothes.order(order)
    assert (done["delivery"]["address"], done["amount_due"]) == (SURABAYA, rupiah(100_000))
    assert (done["waiting_request"], await clothes.open_tickets()) == (None, [])
    assert len(await news()) == 1


async def test_a_request_is_declined_after_the_order_has_shipped(clothes):
    order = await clothes.paid()
    await clothes.asks(order, words="bisa ganti warna?")
    path = f"/orders/{order['id']}/correction-request"
    assert (await clothes.ask("POST", f"{path}/approve")).json()["code"] == "nothing_to_correct"
    async with clothes.uow(clothes.shop.id) as uow:  # as when the courier has taken it
        locked = await uow.orders.get(UUID(order["id"]))
        await ship_order(uow, locked, at=await uow.now(), has_left=True)
        await uow.commit()
    news = await clothes.chats(order)

    await clothes.must("POST", f"{path}/decline", {"reason": "Paket sudah dikirim"})

    [told] = await news()
    assert told.endswith("tidak bisa kami lakukan: Paket sudah dikirim")
    assert await clothes.open_tickets() == []


async def test_a_waiver_is_taken_back_before_any_money(clothes):
    order = await clothes.paid()
    await clothes.correct(order, clothes.item(L))
    await clothes.must("POST", f"/orders/{order['id']}/waive", {"reason": "A gift"})

    done = await clothes.correct(order, clothes.line(L, 0))

    assert (done["order"]["status"], done["surplus"]) == ("paid", rupiah(0))
    assert done["order"]["amount_paid"] == order["total"]
