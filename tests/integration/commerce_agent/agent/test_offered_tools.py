"""A model that calls only the tools and arguments on offer can do all that a release could."""

import pytest
import pytest_asyncio

from tests.support.commerce.clothes_shop import DRESS
from tests.support.commerce.exchange_chat import shop_chat as shop_chat
from tests.support.commerce.exchange_chat import staff as staff
from tests.support.commerce.payments.receipts import fresh, transfer
from tests.support.commerce.sales import results
from tests.support.fakes.scripted_model import asks, says

OK = says("Baik, Kak.")
M = f"{DRESS} Navy / M"
L = f"{DRESS} Navy / L"


@pytest_asyncio.fixture(loop_scope="session", autouse=True)
async def small_catalogue(staff):
    await staff.db.execute("UPDATE products SET active = (name = $1)", DRESS)


@pytest.fixture
def say(shop_chat, staff):
    """Answer a message with these calls, the last of which may carry the reply."""

    async def answer(text, *calls):
        has_reply = "reply" in calls[-1][1]
        sent = await shop_chat.say(text, asks(*calls), *([] if has_reply else [OK]))
        assert {name for name, _ in calls} <= set(shop_chat.model.offered[-1])
        return sent

    return answer


def add(product, quantity=1, **more):
    return "update_basket", {"items": [{"product": product, "quantity": quantity}], **more}


def pick_up(**more):
    return "update_basket", {
        "delivery": "pick_up",
        "payment": "bank_transfer",
        "reply": "Ini:",
    } | more


def change(*items, **more):
    return "change_order", {"items": list(items), "reply": "Siap."} | more


async def orders(staff):
    rows = await staff.db.fetch("SELECT status, total FROM orders ORDER BY created_at")
    return [tuple(row) for row in rows]


async def paid(shop_chat, staff):
    order = await staff.placed({"LRS-NAV-M": 1})
    await transfer(staff.shop, order, order.total.amount)
    await shop_chat.settle()
    return order


async def test_a_colour_without_a_size_has_a_photo_but_is_not_ordered(shop_chat, staff, say):
    sage = f"{DRESS} Sage"

    await say("fotonya", ("send_product_image", {"product": sage}))
    assert results(shop_chat.model.calls[-1])[-1]["product"] == "p1"

    await say("mau satu", add(sage))
    assert shop_chat.error["code"] == "which_variant"


async def test_a_long_catalogue_is_not_listed(shop_chat, staff):
    await shop_chat.say("halo", OK)
    await staff.db.execute("UPDATE products SET active = true")
    await shop_chat.say("halo", OK)

    assert [DRESS in call[0].text for call in shop_chat.model.calls[-2:]] == [True, False]


async def test_customers_differ_only_in_the_tools_for_orders(shop_chat, staff):
    await shop_chat.say("halo lagi", OK)
    await paid(shop_chat, staff)
    await shop_chat.say("where is my order, please?", says("One moment."))
    shop_chat.model.script(OK)
    await shop_chat.chat_env.hears("halo", chat="6281200000077@c.us")
    await shop_chat.settle()

    model = shop_chat.model
    *_, with_orders, without = map(set, model.offered)
    assert len({call[0].text for call in model.calls[-3:]}) == 1
    assert {"change_order", "initiate_payment", "request_return"} <= with_orders - without
    assert {"update_basket", "confirm_order", "cancel_order"} <= without < with_orders


async def test_the_lines_of_a_basket_change_together_or_not_at_all(shop_chat, staff, say):
    await say("2 navy M", add(M, 2))
    swap = {"product": M, "replace_with": L, "quantity": 1, "note": "lengan pendek"}
    impossible = {"product": f"{DRESS} Sage / S", "options": ["pedas"]}

    await say("ganti L", ("update_basket", {"items": [swap, impossible]}))
    await shop_chat.say("jadi?", OK)
    assert [each["quantity"] for each in shop_chat.shop_data["basket"]["lines"]] == [2]

    recap = await say("1 L aja, lengan pendek, ambil", pick_up(items=[swap]))
    assert "Navy / L" in recap
    assert "lengan pendek" in recap
    assert "Navy / M" not in recap


async def test_each_line_moves_up_a_size_and_a_repeated_removal_is_done(shop_chat, staff, say):
    small = f"{DRESS} Navy / S"
    await say("1 S, 2 M", add(small), add(M, 2))
    items = [{"product": small, "replace_with": M}, {"product": M, "replace_with": L}]

    await say("naik satu ukuran", *[("update_basket", {"items": items})] * 2)
    await say("tanpa S, ambil", pick_up(items=[{"product": small, "quantity": 0}]))

    lines = shop_chat.shop_data["basket"]["lines"]
    assert [(each["name"], each["quantity"]) for each in lines] == [(M, 1), (L, 2)]


async def test_a_change_leaves_a_separate_basket_alone(shop_chat, staff, say):
    order = await staff.placed({"LRS-NAV-M": 1})
    await shop_chat.settle()
    await say("L buat mama, ambil", add(L, new_order=True), pick_up())

    await say(
        "yang pertama ambil", ("change_order", {"order": order.number, "delivery": "pick_up"})
    )

    assert shop_chat.error["code"] == "separate_basket"


async def test_a_paid_orders_note_goes_to_staff_and_a_change_back_ends(shop_chat, staff, say):
    order = await paid(shop_chat, staff)

    asked = await say("bordirnya Papa 60", change({"product": M, "note": "Papa 60"}))

    assert "(Papa 60)" in asked
    assert (await fresh(staff.shop, order)).waiting_request.items[0].note == "Papa 60"
    assert shop_chat.shop_data["their_orders"][0]["items"] == [f"1 x {M} (p1a) at Rp189.000"]

    assert "tidak berubah" in await say("ga usah bordir", change({"product": "p1a", "note": ""}))
    assert (await fresh(staff.shop, order)).waiting_request is None


async def test_wishes_about_one_line_add_up_and_a_courier_is_for_staff(shop_chat, staff, say):
    order = await paid(shop_chat, staff)

    await say("bordir Dini", change({"product": M, "note": "Dini"}))
    await say("jadi 2", change({"product": M, "quantity": 2}))
    await say("pakai JNE", ("change_order", {"courier": "JNE"}))

    assert shop_chat.error["fields"] == ["courier"]
    [wanted] = (await fresh(staff.shop, order)).waiting_request.items
    assert (wanted.note, wanted.quantity) == ("Dini", 2)


async def test_a_second_order_follows_the_yes_to_the_first(shop_chat, staff, say):
    await say("M buat saya, L buat mama terpisah", add(M), pick_up(more_follows=True))
    await say("atas nama Rina", pick_up(recipient="Rina"))

    both = await shop_chat.say("ya", asks(add(L), pick_up()))

    assert "basket" not in shop_chat.shop_data
    assert "Rp189.000" in results(shop_chat.model.calls[-1])[-1]["block_text"]
    assert both.index("-0001") < both.index("Navy / L")
    await shop_chat.say("ya")
    assert [status for status, _ in await orders(staff)] == ["confirmed", "confirmed"]

    together = says("Boleh sekali transfer, Rp378.000.")
    assert await shop_chat.say("boleh sekali tf?", together) == together.text


async def test_the_basket_is_there_again_after_a_hand_over(shop_chat, staff, say):
    await say("2 navy M", add(M, 2))
    await staff.db.execute("UPDATE conversations SET state = 'support'")

    assert "Rp378.000" in await say("totalnya? ambil", pick_up())
