"""A change in the chat corrects the order in place, and "like last time" copies a whole order."""

from functools import partial

import pytest
import pytest_asyncio

from commerce_agent.application.services.orders.corrections import Correction, CorrectionService
from commerce_agent.application.services.vouchers import VoucherService
from commerce_agent.domain.entities.voucher import VoucherTerms
from commerce_agent.domain.services.delivery.rules import Area
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest
from commerce_agent.domain.value_objects.payment_settings import CodRule
from commerce_agent.domain.value_objects.pricing import Discount
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.consent import chat as chat
from tests.support.commerce.grocery import add_goods
from tests.support.commerce.payments.settings import offer_every_method, send_proof
from tests.support.fakes.scripted_model import asks

PICK_UP = {"delivery": "pick_up"}
ADDRESS = "Jl. Braga 10, Bandung"
OK = "Baik, Kak."


def item(product, quantity=None, **more):
    return {"product": product, "quantity": quantity, **more}


def basket(*items, **fields):
    return ("update_basket", {"items": list(items), "reply": "[[order]]", **fields})


def change(*items, **fields):
    return ("change_order", basket(*items, **fields)[1])


@pytest_asyncio.fixture(loop_scope="session")
async def shop(chat):
    await add_goods(chat.chat_env)
    return chat


def unit_of_work(chat):
    return partial(SqlUnitOfWork, chat.chat_env.work.database)


async def place(chat, payment="link", **fields):
    offer = partial(offer_every_method, unit_of_work(chat), chat.chat_env.tenant)
    if payment != "link":  # a shop that offers only links gets the sandbox with its first order
        await offer()
    call = basket(item("Seblak", 2), payment=payment, **(fields or PICK_UP))
    await chat.say(f"seblak 2, {payment}, {' '.join(fields.values())}", asks(call))
    await chat.say("ya")
    await offer()
    return await the_order(chat)


async def the_order(chat):
    [order] = await chat.chat_env.db.fetch("SELECT * FROM orders WHERE number IS NOT NULL")
    return order


async def payable(chat):
    rows = await chat.chat_env.db.fetch("SELECT amount FROM payments WHERE status = 'open'")
    return [row["amount"] for row in rows]


async def mark_paid(chat):
    await chat.chat_env.db.execute(
        "UPDATE orders SET status = 'paid', paid = total, expires_at = NULL"
        " WHERE number IS NOT NULL"
    )


@pytest.mark.quick
async def test_a_note_and_who_collects_are_changed_at_once_and_keep_the_link(shop):
    before = await place(shop)
    call = change(note="jangan pedas", recipient="Pardi")

    reply = await shop.say("yang ambil Pardi, jangan pedas", asks(call, call))

    order = await the_order(shop)
    assert f"*{before['number']}* sudah kami ubah" in reply
    assert "Pardi" in reply
    assert "*YA*" not in reply
    assert (order["id"], order["note"]) == (before["id"], "jangan pedas")
    assert await shop.chat_env.count("payments") == len(await payable(shop)) == 1
    events = await shop.chat_env.db.fetch(
        "SELECT name FROM domain_events WHERE name IN"
        " ('order.started', 'order.confirmed', 'order.corrected', 'order.cancelled')"
    )
    names = sorted(row["name"] for row in events)
    assert names == ["order.confirmed", "order.corrected", "order.started"]


@pytest.mark.quick
@pytest.mark.parametrize("tool", [basket, change])
async def test_more_goods_wait_for_her_yes_and_keep_the_orders_prices(shop, tool):
    before = await place(shop)
    await shop.chat_env.db.execute("UPDATE variants SET price = 20000 WHERE price = 15000")

    recap = await shop.say("seblaknya jadi 3", asks(tool(item("Seblak", 3))))

    assert before["number"] in recap
    assert "*YA*" in recap
    assert (await the_order(shop))["total"] == 30_000
    assert await payable(shop) == [30_000]

    reply = await shop.say("ya")

    assert reply.index("sudah kami ubah") < reply.index("http")
    assert (await the_order(shop))["total"] == 45_000
    assert await payable(shop) == [45_000]


async def test_a_no_leaves_the_order_and_its_link(shop):
    before = await place(shop)
    await shop.say("tambah telur 1", asks(basket(item("Telur", 1))))

    reply = await shop.say("ga jadi", asks(("cancel_order", {"reply": "[[order]]"})))

    assert "tidak kami ubah" in reply
    assert (await the_order(shop))["version"] == before["version"]
    assert await payable(shop) == [30_000]


async def test_a_swap_in_two_calls_is_one_change(shop):
    await place(shop)
    calls = (change(item("Seblak", 1)), basket(item("Indomie Ecer", 1)))

    recap = await shop.say("seblak 1 aja, ganti indomie 1", asks(*calls))

    assert "*YA*" in recap
    assert (await the_order(shop))["total"] == 30_000


async def test_two_orders_are_changed_in_one_response(shop):
    await place(shop, "cash")
    await shop.say("pesan lagi telur 1", asks(basket(item("Telur", 1), new_order=True, **PICK_UP)))
    await shop.say("ya")
    rows = await shop.chat_env.db.fetch("SELECT number FROM orders")
    calls = [change(order=row["number"], note="bungkus rapi") for row in rows]

    await shop.say("dua-duanya bungkus rapi", asks(*calls))

    assert await shop.chat_env.count("orders", "corrected_at IS NOT NULL") == 2


async def test_a_way_to_pay_that_she_did_not_choose_waits_for_her_yes(shop):
    await place(shop, "cod", address=ADDRESS)
    cod = CodRule(area=Area(cities=("Bandung",)))
    await offer_every_method(unit_of_work(shop), shop.chat_env.tenant, cod=cod)
    far = "Jl. Pemuda 1, Surabaya"

    recap = await shop.say(f"kirim ke {far}", asks(change(address=far)))
    again = await shop.say("jangan pedas", asks(change(note="jangan pedas")))

    assert ("*YA*" in recap, "*YA*" in again) == (True, True)
    assert (await the_order(shop))["payment_method"] == "cod"
    await shop.say("ya")
    assert (await the_order(shop))["payment_method"] != "cod"


async def test_a_note_does_not_mark_a_free_order_paid(shop):
    await shop.chat_env.db.execute("UPDATE variants SET price = 0 WHERE price = 15000")
    assert (await place(shop))["status"] == "confirmed"

    await shop.say("jangan pedas", asks(change(note="jangan pedas")))

    order = await the_order(shop)
    assert (order["status"], order["note"]) == ("confirmed", "jangan pedas")


async def test_a_change_keeps_a_voucher_whose_only_use_the_order_has(shop):
    terms = VoucherTerms(discount=Discount(amount_off=5_000), max_uses=1)
    await VoucherService(unit_of_work(shop)).create(shop.chat_env.tenant, "HEMAT5", terms)
    before = await place(shop, voucher="HEMAT5", **PICK_UP)

    await shop.say("seblaknya jadi 3", asks(change(item("Seblak", 3))))
    await shop.say("ya")

    assert (before["total"], await payable(shop)) == (25_000, [40_000])
    assert (await the_order(shop))["voucher_id"] == before["voucher_id"]


async def test_cash_needs_no_yes_and_closes_the_link(shop):
    await place(shop)

    reply = await shop.say("bayar tunai aja", asks(change(payment="cash")))

    assert "*YA*" not in reply
    assert (await the_order(shop))["payment_method"] == "cash"
    assert not await shop.chat_env.count("payments", "status = 'open' AND closes_at > now()")


async def test_a_pick_up_becomes_a_delivery_and_back(shop):
    await place(shop, "cash")

    recap = await shop.say(f"kirim ke {ADDRESS}", asks(change(address=ADDRESS)))
    await shop.say("ya")
    sent = await the_order(shop)
    await shop.say("ambil sendiri deh", asks(change(**PICK_UP)))
    fetched = await the_order(shop)

    assert "*YA*" in recap
    assert (sent["payment_method"], sent["total"] > 30_000) == ("cod", True)
    assert (fetched["payment_method"], fetched["total"]) == ("cash", 30_000)


@pytest.mark.quick
async def test_a_payment_before_her_yes_makes_the_change_a_request(shop):
    await place(shop)
    await shop.say("tambah telur 1", asks(basket(item("Telur", 1))))
    await mark_paid(shop)

    reply = await shop.say("ya")

    order = await the_order(shop)
    assert "Telur" in reply
    assert (order["status"], order["total"]) == ("paid", 30_000)
    assert order["requested"] is not None
    assert not await shop.chat_env.count("orders", "status = 'draft'")


async def test_goods_that_she_has_withdrawn_do_not_return_with_a_later_change(shop):
    before = await place(shop)
    await shop.say("tambah telur 1", asks(basket(item("Telur", 1))))
    await mark_paid(shop)
    await shop.say("telur 1 ya", asks(change(item("Telur", 1))))
    await shop.say("ga jadi nambah", asks(change(withdraw=True)))
    await shop.chat_env.db.execute(  # the payment was a mistake
        "UPDATE orders SET status = 'confirmed', paid = 0, expires_at = $1, undo_count = 1"
        " WHERE number IS NOT NULL",
        before["expires_at"],
    )

    reply = await shop.say("jangan pedas", asks(change(note="jangan pedas")))

    order = await the_order(shop)
    assert "*YA*" not in reply
    assert (order["note"], order["total"]) == ("jangan pedas", 30_000)


async def test_the_model_sees_a_change_that_her_payment_overtook_and_can_drop_it(shop):
    await place(shop)
    await shop.say("tambah telur 1", asks(basket(item("Telur", 1))))
    await mark_paid(shop)

    reply = await shop.say("ga jadi nambah", asks(change(withdraw=True)))

    assert "Telur" in str(shop.model.calls[-1]).partition("change_not_made")[2]
    assert "tidak kami ubah" in reply
    assert not await shop.chat_env.count("orders", "status = 'draft'")
    assert (await the_order(shop))["status"] == "paid"


async def test_a_change_asks_for_no_transfer_while_her_proof_waits(shop):
    before = await place(shop, "bank_transfer")
    await send_proof(unit_of_work(shop), shop.chat_env.tenant, before["customer_id"])
    await shop.say("tambah telur 1", asks(basket(item("Telur", 1))))

    reply = await shop.say("ya")

    assert "Rp58.000" in reply
    assert "Transfer ke" not in reply


@pytest.mark.parametrize(
    ("delivery", "fields", "is_request"),
    [
        (PICK_UP, {"recipient": "Pardi", "note": "jangan pedas"}, False),
        ({"address": ADDRESS}, {"recipient": "Pardi"}, True),
        (PICK_UP, {"note": "jangan pedas", "items": [item("Seblak", 1)]}, True),
    ],
)
async def test_a_paid_order_needs_staff_only_for_its_money_or_its_parcel(
    shop, delivery, fields, is_request
):
    await place(shop, **delivery)
    await mark_paid(shop)

    await shop.say("buat Pardi, 1 aja, jangan pedas", asks(change(**fields)))

    order = await the_order(shop)
    assert (order["requested"] is not None, order["corrected_at"] is None) == (is_request,) * 2


async def test_a_note_leaves_a_second_basket_apart(shop):
    before = await place(shop)
    await shop.say("pesan lagi telur 1", asks(basket(item("Telur", 1), new_order=True)))

    call = change(order=before["number"], note="jangan pedas")
    await shop.say("yang pertama jangan pedas", asks(call))

    order = await the_order(shop)
    assert (order["note"], order["total"]) == ("jangan pedas", 30_000)
    assert await shop.chat_env.count("orders", "status = 'draft' AND subtotal = 28000") == 1


async def finish(chat):
    await mark_paid(chat)
    await chat.wait(days=3)


@pytest.mark.quick
@pytest.mark.parametrize(
    ("items", "subtotal"),
    [
        ([], 30_000),
        ([item("Seblak", 1), item("Telur", 1)], 43_000),
        ([item("Seblak", replace_with="Indomie Ecer")], 6_600),
        ([item("Seblak", options=["Ceker"])], 38_000),
    ],
)
async def test_like_last_time_copies_the_whole_order_and_then_changes_it(shop, items, subtotal):
    await place(shop, "cod", address=ADDRESS, recipient="Pardi")
    await finish(shop)
    call = basket(*items, repeat="last")

    recap = await shop.say("kayak kemarin, tapi 1 aja", asks(call, call))

    assert '"payment":"cod"' in str(shop.model.calls[-1])
    assert all(part in recap for part in (ADDRESS, "Pardi", "COD", "*YA*"))
    assert await shop.chat_env.count("orders", f"status = 'draft' AND subtotal = {subtotal}") == 1


async def test_like_last_time_copies_the_note_without_its_times(shop):
    await place(shop)
    await shop.chat_env.db.execute(
        "UPDATE orders SET note = $1", "besok sore, bagi 1,5 porsi, meja 2, 3; 15.30"
    )
    await finish(shop)

    await shop.say("kayak kemarin", asks(basket(repeat="last")))

    assert (
        await shop.chat_env.db.fetchval("SELECT note FROM orders WHERE number IS NULL")
        == "bagi 1,5 porsi, meja 2, 3"
    )


async def test_cod_beyond_the_limit_is_refused_and_the_order_keeps_its_way_to_pay(shop):
    await place(shop, "bank_transfer", address=ADDRESS)
    await offer_every_method(unit_of_work(shop), shop.chat_env.tenant, cod=CodRule(limit=10_000))

    reply = await shop.say("cod aja", asks(change(payment="cod")))

    assert "Rp10.000" in reply
    assert (await the_order(shop))["payment_method"] == "bank_transfer"


async def test_a_new_total_gets_a_unique_amount_and_cash_loses_it(shop):
    await place(shop, "cash")
    await offer_every_method(unit_of_work(shop), shop.chat_env.tenant, unique_amount=True)

    await shop.say("transfer aja", asks(change(payment="bank_transfer")))
    await shop.say("ya")
    code = (await the_order(shop))["total"] - 30_000
    await shop.say("seblaknya 1 aja", asks(change(item("Seblak", 1))))
    fewer = await the_order(shop)
    await shop.say("tunai deh", asks(change(payment="cash")))

    assert 0 < code < 1000
    assert (fewer["total"], (await the_order(shop))["total"]) == (15_000 + code, 15_000)


async def test_a_yes_does_not_undo_what_staff_have_corrected_since(shop):
    order = await place(shop)
    await shop.say("tambah telur 1", asks(basket(item("Telur", 1))))
    wanted = Correction(request=CorrectionRequest(note="dari staf"), actor="Ani", notify=False)
    await CorrectionService(unit_of_work(shop), None).correct(
        shop.chat_env.tenant, order["id"], wanted
    )

    await shop.say("ya", OK)

    order = await the_order(shop)
    assert shop.error["code"] == "order_not_changeable"
    assert (order["note"], order["total"]) == ("dari staf", 30_000)


async def test_a_yes_after_the_order_has_expired_places_a_new_one(shop):
    await place(shop, "bank_transfer")
    await shop.say("tambah telur 1", asks(basket(item("Telur", 1))))
    await shop.chat_env.db.execute("UPDATE orders SET status = 'expired' WHERE number IS NOT NULL")

    await shop.say("ya")

    assert await shop.chat_env.count("orders", "status = 'confirmed' AND total = 58000") == 1
