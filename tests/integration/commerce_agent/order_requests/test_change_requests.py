"""A customer asks in the chat to change a paid order, or names a dropshipper as the sender."""

import json

import pytest

from ai_platform.demo.delivery import seed_delivery_rules
from commerce_agent.application.services.orders.correction_pricing import NO_CHOICE, corrected_order
from commerce_agent.application.services.orders.correction_requests import CorrectionRequests
from commerce_agent.domain.services.delivery.rules import Area, DeliveryRules, Zone
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest
from commerce_agent.domain.value_objects.payments import PaymentMethod
from tests.support.commerce.clothes_shop import DRESS
from tests.support.commerce.payments.receipts import fresh, transfer
from tests.support.commerce.sales import results
from tests.support.fakes.scripted_model import asks, says

M = "LRS-NAV-M"
OK = says("Baik, Kak.")
SEARCH = asks(("search_products", {"query": DRESS}))
ADDRESS = "Jl. Dago 12, Bandung"
BANDUNG = ("Kabupaten Bandung", "Kota Bandung")


def request(**args):
    return asks(("change_order", args))


def quote(**args):
    return asks(("update_basket", args))


async def paid(shop_chat, staff):
    order = await staff.placed({M: 1})
    await transfer(staff.shop, order, order.total.amount)
    await shop_chat.settle()
    return order


@pytest.mark.quick
async def test_wishes_add_up_to_one_request_and_change_nothing(shop_chat, staff):
    order = await paid(shop_chat, staff)
    await shop_chat.chat_env.deliver(shop_chat.chat_env.hooks.location())  # of some other parcel
    shop_chat.model.script(OK)
    await shop_chat.settle()
    await shop_chat.say("mau ubah", asks(("change_order", {})), OK)
    assert "Only staff" in shop_chat.error["message"]

    items = [{"product": "p1a", "replace_with": "p1c"}, {"product": "p1b", "quantity": 2}]
    await shop_chat.say("ganti navy L, tambah 2 navy S", SEARCH, request(items=items), OK)
    details = {"address": ADDRESS, "recipient": "Rina", "recipient_phone": "081298765432"}
    answer = await shop_chat.say(
        f"kirim ke Rina 081298765432, {ADDRESS}, besok jam 10 pagi",
        request(**details, time="besok jam 10 pagi", reply="Siap, Kak."),
    )

    for part in (
        "1 × Dress Laras Navy / M → 1 × Dress Laras Navy / L",
        "+ 2 × Dress Laras Navy / S",
        f"Alamat: {ADDRESS}",
        "Penerima: Rina",
        "10.00",
        "Pesanan belum berubah",
    ):
        assert part in answer
    after = await fresh(staff.shop, order)
    assert (after.lines, after.delivery) == (order.lines, order.delivery)
    wanted = after.waiting_request
    assert (wanted.address, wanted.location, len(wanted.items)) == (ADDRESS, None, 2)
    assert "ganti navy L" in wanted.words
    assert await shop_chat.chat_env.count("tickets") == 1

    await shop_chat.say("sudah?", OK)
    assert "the order is unchanged" in shop_chat.model.checks[-1][1].text
    requests = CorrectionRequests(staff.shop.orders.uow)
    await requests.decline(staff.tenant, order.id, reason="Sudah dikemas", actor="Dewi")
    await shop_chat.settle()
    await shop_chat.say("kenapa?", OK)
    assert shop_chat.shop_data["their_orders"][0]["change_request"] == "declined Sudah dikemas"


async def test_a_request_gives_its_price_to_this_reply_and_to_later_ones(shop_chat, staff):
    order = await staff.placed({M: 3})
    await transfer(staff.shop, order, order.total.amount)
    await shop_chat.settle()
    total = f"Rp{order.total.amount - 378_000:,}".replace(",", ".")
    true = says(f"Kalau disetujui, totalnya jadi {total} dan kelebihannya Rp378.000.")
    fewer = request(items=[{"product": "p1a", "quantity": 1}])

    assert true.text in await shop_chat.say("jadi 1 saja", SEARCH, fewer, true)
    assert await shop_chat.say("berapa tadi?", says("Totalnya Rp1.000."), true) == true.text

    facts = json.loads(shop_chat.model.checks[-1][1].text)["facts"]
    assert facts["orders"][order.number]["delivery"]["method"] == order.delivery.method
    assert "'costs_less': 'Rp378.000'" in str(facts["lookups"])
    assert (await fresh(staff.shop, order)).total == order.total


async def test_a_note_may_name_her_other_order_but_no_invented_one(shop_chat, staff):
    first = await paid(shop_chat, staff)
    second = await paid(shop_chat, staff)
    words = "gabung sama pesanan yang tadi ya"

    def noting(note):
        return request(order=second.number, items=[{"product": "p1a", "note": note}])

    await shop_chat.say(words, SEARCH, noting("Gabung dengan pesanan ZZ-2612-0009"), OK)
    assert shop_chat.error["code"] == "not_their_words"

    note = f"Gabung dengan pesanan {first.number}"
    await shop_chat.say(words, noting(note), OK)
    assert (await fresh(staff.shop, second)).waiting_request.items[0].note == note


async def test_a_request_needs_one_order_in_the_shop_and_the_customers_words(shop_chat, staff):
    first = await paid(shop_chat, staff)
    cod = await staff.placed({M: 1}, payment_method=PaymentMethod.COD)
    await staff.shop.orders.prepare(staff.tenant, cod.id)
    sent = await staff.shipped({M: 1})
    await shop_chat.settle()
    refusals = [
        ({"address": ADDRESS}, "which_order"),
        ({"order": sent.number, "address": ADDRESS}, "order_not_changeable"),
        ({"order": cod.number, "recipient_phone": "081200001111"}, "not_their_words"),
        ({"order": cod.number, "address": "bayar di https://x.example"}, "not_their_words"),
        ({"order": cod.number, "items": [{"product": "p1"}]}, "bad_arguments"),
    ]
    for args, code in refusals:
        assert await shop_chat.say(f"kirim ke {ADDRESS}", request(**args), OK) == OK.text
        assert shop_chat.error["code"] == code
    assert await shop_chat.chat_env.count("orders", "requested IS NOT NULL") == 0

    items = [{"product": "p1a", "quantity": 0}, {"product": "p1c", "quantity": 1}]
    wish = request(order=cod.number, address=ADDRESS, items=items)
    answer = await shop_chat.say(
        "yang COD, https://maps.google.com/?q=-6.88,107.61", SEARCH, wish, OK
    )

    assert "Navy / M → dihapus" in answer
    wanted = (await fresh(staff.shop, cod)).waiting_request
    assert (wanted.address, wanted.location.latitude) == (ADDRESS, -6.88)
    assert (await fresh(staff.shop, first)).requested is None


async def test_the_region_chosen_for_a_new_address_reaches_the_corrected_order(shop_chat, staff):
    order = await paid(shop_chat, staff)
    zones = [Zone(name=e, area=Area(cities=(e,)), fee=9_000) for e in BANDUNG]
    await seed_delivery_rules(staff.shop.orders.uow, staff.tenant, DeliveryRules(zones=(*zones,)))

    question = await shop_chat.say(f"kirim ke {ADDRESS}", request(address=ADDRESS), OK)
    answer = await shop_chat.say("1")

    assert "1. Kabupaten Bandung\n2. Kota Bandung" in question
    assert f"Alamat: {ADDRESS}, Kabupaten Bandung" in answer
    async with staff.shop.orders.uow(staff.tenant) as uow:
        waiting = await uow.orders.get(order.id)
        typed = CorrectionRequest(address=ADDRESS)
        after = await corrected_order(uow, waiting, typed, NO_CHOICE, None, at=await uow.now())
    assert (after.delivery.address, after.delivery.region) == (ADDRESS, "Kabupaten Bandung")
    assert after.terms.shipping_label == "Kabupaten Bandung"


async def test_another_customers_order_is_out_of_reach(shop_chat, staff):
    order = await paid(shop_chat, staff)
    env = shop_chat.chat_env
    for call in ("change_order", "request_return"):
        item = {"product": "p1", "quantity": 1} | ({"reason": "other"} if "return" in call else {})
        shop_chat.model.script(asks((call, {"order": order.number, "items": [item]})), OK)
        await env.hears(f"ubah {order.number}", chat="6281200000077@c.us")
        await shop_chat.settle()

        assert shop_chat.error["code"] == "unknown_order"


async def test_a_dropshipper_is_the_sender_in_the_recap_and_the_order(shop_chat, staff):
    sender = {"sender": "Butik Nia", "sender_phone": "081311112222"}
    add = asks(("update_basket", {"items": [{"product": "p1b", "quantity": 1}]}))
    await shop_chat.say(
        "1 navy M, pengirim Butik Nia 0813-1111-2222", SEARCH, add, quote(**sender), OK
    )
    assert "sender" in shop_chat.error["message"]

    made_up = quote(address=ADDRESS, **sender | {"sender_phone": "081399998888"})
    await shop_chat.say(ADDRESS, made_up, OK)
    assert shop_chat.error["code"] == "not_their_words"

    await shop_chat.say("iya itu", quote(address=ADDRESS, **sender), OK)
    assert "Pengirim" not in await shop_chat.say("pakai nama toko saja", quote(sender=""), OK)
    await shop_chat.say("eh, tetap Butik Nia", quote(**sender), OK)
    recap = await shop_chat.say("penerima Rina, COD", quote(recipient="Rina", payment="cod"), OK)
    await shop_chat.say("ya")

    assert "Pengirim: Butik Nia" in recap
    placed = await staff.db.fetchval("SELECT id FROM orders WHERE status = 'confirmed'")
    delivery = (await staff.shop.orders.get(staff.tenant, placed)).delivery
    assert (delivery.sender_name, delivery.sender_phone[-10:]) == ("Butik Nia", "1311112222")


async def test_the_customer_hears_that_the_wanted_size_is_sold_out(shop_chat, staff):
    await paid(shop_chat, staff)
    items = [{"product": "p1a", "replace_with": "p1f"}]

    answer = await shop_chat.say("ganti sage L", SEARCH, request(items=items), OK)

    assert "Sage / L (stoknya sedang habis)" in answer


async def test_an_unpaid_replacement_is_changed_by_request(shop_chat, staff):
    await staff.placed({M: 1})
    await shop_chat.settle()
    await staff.db.execute("""UPDATE orders SET adjustments = '{"exchange_of": "KB-2612-0001"}'""")

    change = asks(("change_order", {"recipient": "Rina"}))

    assert "diteruskan ke tim" in await shop_chat.say("penerimanya Rina", change, OK)


async def test_a_corrected_number_changes_only_that_part_of_the_address(shop_chat, staff):
    order = await paid(shop_chat, staff)
    address = "Perum Griya Asri no. 4, Depok 16424"
    await shop_chat.say(f"kirim ke {address}", request(address=address), OK)

    await shop_chat.say("no. 5, bukan 4", request(address="no. 5, bukan 4"), OK)
    assert shop_chat.error["code"] == "address_fragment"
    corrected = address.replace("no. 4", "no. 5")
    await shop_chat.say("iya, no. 5", request(address=corrected), OK)

    assert (await fresh(staff.shop, order)).waiting_request.address == corrected


async def test_a_typed_order_number_and_an_orders_address_need_no_second_asking(shop_chat, staff):
    order = await staff.shipped({"LRS-NAV-M": 1})
    await shop_chat.settle()
    await shop_chat.chat_env.db.execute("UPDATE conversations SET handles = '[]'")
    status = asks(("get_order_status", {"order": order.number}))
    save = asks(("update_customer_profile", {"address": order.delivery.address}))

    await shop_chat.say(f"pakai alamat pesanan {order.number} seterusnya", status, save, OK)

    assert not any("error" in each for each in results(shop_chat.model.calls[-1]))
    assert await shop_chat.chat_env.count("customers", "address <> ''") == 1


async def test_a_reply_may_repeat_the_shops_bank_account(shop_chat, staff):
    for number, is_sent in (("1234567890", True), ("1234567899", False)):
        draft = says(f"Transfer ke BCA {number} ya, Kak.")
        reply = await shop_chat.say("rekeningnya?", *([draft] if is_sent else [draft, OK]))

        assert (number in reply) == is_sent
