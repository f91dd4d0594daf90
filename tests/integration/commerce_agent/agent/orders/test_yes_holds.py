"""A yes holds while the goods, the place and the time are the same, and the total is no higher."""

import json
from contextlib import suppress
from functools import partial
from zoneinfo import ZoneInfo

import pytest

from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.persistence.work.kinds.chats import AGREED_ORDERS
from commerce_agent.infrastructure.persistence.work.queries import SqlOpenWork
from tests.support.commerce.consent import chat as chat
from tests.support.commerce.consent import consent
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.commerce.sales import ADD, SEARCH, order
from tests.support.fakes.scripted_model import asks, says

YES = '{"consent": "yes"}'
NO = '{"consent": "no"}'
JAKARTA = ZoneInfo("Asia/Jakarta")
THREE = [{"product": "p1a", "quantity": 3}]
HOME = {"delivery": "shipping", "address": "Jl. Braga 10, Bandung"}


def quote(**fields):
    return ("update_basket", {"reply": "[[order]]"} | fields)


async def recap(chat, **fields):
    env = chat.chat_env
    await offer_every_method(partial(SqlUnitOfWork, env.work.database), env.tenant)
    call = quote(**{"delivery": "pick_up", "payment": "qris"} | fields)
    return await chat.say("2 es kopi, Jl. Braga 10, Bandung", asks(SEARCH), asks(ADD, call))


async def wait_until_morning(chat):
    now = await chat.chat_env.db.fetchval("SELECT platform_now()")
    await chat.wait(hours=(9 - now.astimezone(JAKARTA).hour) % 24)


async def open_work(chat):
    env = chat.chat_env
    counts = await SqlOpenWork(env.work.database).count(env.tenant, AGREED_ORDERS)
    return counts[AGREED_ORDERS]


def last_check(chat):
    return json.loads(chat.model.checks[-1][1].text)


async def test_a_recap_without_words_is_sent_alone_and_unchecked(chat):
    text = await recap(chat, reply="")
    assert text.startswith("🧾 *Ringkasan")
    assert (len(chat.model.calls), chat.model.checks) == (2, [])


@pytest.mark.parametrize("payment", [None, "cash"])
async def test_other_ways_to_pay_are_offered_only_until_she_has_chosen(chat, payment):
    assert ("Bisa juga" in await recap(chat, payment=payment)) is (payment is None)
    assert "Bisa juga" not in await chat.say("jadi 3", asks(quote(items=THREE)))


@pytest.mark.quick
async def test_a_yes_with_an_offered_way_to_pay_places_the_order(chat):
    await recap(chat)
    chat.model.verdicts(YES)

    reply = await chat.say("iyaa\notw\nbayar disana ya", asks(quote(payment="cash")))

    placed = await order(chat.chat_env)
    assert (placed["status"], placed["payment_method"]) == ("confirmed", "cash")
    assert reply.startswith("✅")
    assert "🧾" not in reply
    assert last_check(chat)["changed"] == "Cara bayar: tunai saat ambil"


async def test_a_question_beside_such_a_yes_is_still_answered(chat):
    await recap(chat)
    chat.model.verdicts(YES)
    call = asks(quote(payment="cash", reply="Manis, Kak."))
    reply = await chat.say("ya bayar disana, manis kan?", call, says("Manis, Kak."))
    assert reply.startswith("Manis, Kak.\n\n✅")


@pytest.mark.parametrize(
    ("text", "status"),
    [("ya, bayar di toko", "confirmed"), ("cash ya", "draft")],
)
async def test_without_a_verdict_only_a_plain_yes_before_the_method_holds(chat, text, status):
    await recap(chat)
    await chat.say(text, asks(quote(payment="cash")))
    assert await chat.status() == status


async def test_a_way_to_pay_without_a_yes_is_asked_about_in_one_line(chat):
    await recap(chat)
    chat.model.verdicts(NO)

    line = await chat.say("kalo bayar disana gimana", asks(quote(payment="cash")))

    assert line.startswith("🧾 *Perubahan:* Cara bayar: tunai saat ambil · *Total: Rp50.000*")
    await chat.wait(minutes=11)
    assert (await chat.status(), await open_work(chat)) == ("draft", 0)


async def test_a_yes_does_not_cover_what_she_could_not_expect(chat):
    calls = [quote(recipient="Rina")]
    await recap(chat, **HOME, note="es kopi")
    chat.model.verdicts(YES)
    await chat.say("ya, sama roti buat Rina", asks(*calls), *[says("[[order]]")] * (len(calls) - 1))
    assert await chat.status() == "draft"


@pytest.mark.parametrize(
    ("change", "told"),
    [
        ({"payment": "cod"}, "Rp2.000 · *Total: Rp52.000*"),
        ({"items": [{"product": "p1a", "quantity": 1}]}, "× 1 – Rp25.000"),
    ],
)
async def test_other_goods_another_place_or_a_higher_total_need_another_yes(chat, change, told):
    await recap(chat, **HOME)
    chat.model.verdicts(YES)

    calls = asks(quote(**change), ("confirm_order", {}))
    line = await chat.say("ya, tapi diubah", calls, says("[[order]]"))

    assert (await chat.status(), told in line, "\n" in line) == ("draft", True, False), line
    await chat.say("ya")
    assert await chat.status() == "confirmed"


async def test_a_yes_with_a_way_to_pay_that_the_order_cannot_have_places_nothing(chat):
    await recap(chat, **HOME, payment="link", items=[{"product": "p1a", "quantity": 9}])
    chat.model.verdicts(YES)
    reply = await chat.say("ya, bayar pas nyampe", asks(quote(payment="cod")))
    assert (await chat.status(), "tidak bisa dibayar dengan COD" in reply) == ("draft", True)


async def test_next_mornings_yes_holds_if_the_checking_model_agrees(chat):
    await recap(chat)
    await chat.wait(hours=14)
    chat.model.verdicts(YES)
    await chat.say("jadi ko yg kmrn", asks(("confirm_order", {"reply": ""})))
    assert (await chat.status(), last_check(chat)["delay"]) == ("confirmed", "about 14 h")


async def test_a_plain_yes_to_the_last_message_holds_for_days(chat):
    await recap(chat)
    await chat.wait(hours=30)
    chat.model.verdicts("?")
    await chat.say("ya")
    assert await chat.status() == "confirmed"


async def test_a_late_yes_to_something_else_places_nothing(chat):
    await recap(chat)
    await chat.wait(hours=20)
    chat.model.verdicts('{"consent": "no"}')
    with suppress(AssertionError):  # an order that is placed leaves the answer unused
        await chat.say("ok", says("Baik, Kak."))
    assert await chat.status() == "draft"


@pytest.mark.quick
async def test_a_yes_after_three_days_is_asked_again(chat):
    await recap(chat)
    await chat.wait(hours=73)
    chat.model.verdicts(YES)
    assert "Ringkasan" in await chat.say("ya")
    assert await chat.status() == "draft"
    await chat.say("ya")
    assert await chat.status() == "confirmed"


@pytest.mark.parametrize(("price", "status"), [(24_000, "confirmed"), (26_000, "draft")])
async def test_prices_are_checked_again(chat, price, status):
    await recap(chat)
    await chat.wait(hours=2)
    await chat.chat_env.db.execute("UPDATE variants SET price = $1", price)
    chat.model.verdicts(YES)
    reply = await chat.say("ya")
    assert (await chat.status(), f"Total: Rp{price // 500}.000" in reply) == (status, True)


async def test_stock_is_checked_again(chat):
    await recap(chat)
    await chat.wait(hours=2)
    await chat.chat_env.db.execute("UPDATE variants SET on_hand = 1")
    chat.model.verdicts(YES)
    await chat.say("ya", says("Maaf, Kak."))
    assert (await chat.status(), chat.error["available"]) == ("draft", 1)


async def test_a_yes_after_the_agreed_time_places_nothing(chat):
    await wait_until_morning(chat)
    await recap(chat, time="jam 11")
    await chat.wait(hours=3)
    chat.model.verdicts(YES)
    assert "🕒" in await chat.say("ya")
    assert await chat.status() == "draft"


async def test_an_unpaid_pick_up_is_kept_until_its_time(chat):
    await wait_until_morning(chat)
    await recap(chat, time="jam 17.30")
    await chat.say("ya")
    placed = await order(chat.chat_env)
    assert f"{placed['expires_at'].astimezone(JAKARTA):%H.%M}" == "17.30"


async def test_a_yes_that_quotes_the_recap_needs_a_verdict_after_staff_wrote(chat):
    env = chat.chat_env
    await recap(chat)
    where = (env.tenant, await env.conversation_id())
    await env.people.send_as_staff(*where, "ganti L ya", actor="Ani")
    await env.people.return_to_ai(*where, actor="Ani")
    await chat.deliver()
    assert "Ringkasan" in await chat.say("ya, tunai", asks(quote(payment="cash")), quoting="OUT1")
    assert await chat.status() == "draft"


@pytest.mark.quick
@pytest.mark.parametrize(
    ("staff", "verdict", "status"),
    [
        ("garansi 30 hari kak, siap jam 10", YES, "confirmed"),
        ("Kwitansi bisa, tanpa biaya.", YES, "confirmed"),
        ("betul, totalnya Rp50.000", YES, "confirmed"),
        pytest.param("boleh 45rb aja", YES, "draft", marks=pytest.mark.quick),
        ("buat kakak 45 aja", YES, "draft"),
        ("diskon 10% ya", YES, "draft"),
        ("halal kak", "?", "draft"),
    ],
)
async def test_a_yes_after_staff_holds_if_they_changed_no_term(chat, staff, verdict, status):
    env = chat.chat_env
    await recap(chat)
    where = (env.tenant, await env.conversation_id())
    await env.people.send_as_staff(*where, staff, actor="Ani")
    await env.people.return_to_ai(*where, actor="Ani")
    await chat.deliver()
    chat.model.verdicts(verdict)

    await chat.say(
        "oke jadi", asks(("confirm_order", {"reply": ""})), *["[[order]]"][: status == "draft"]
    )

    assert (await chat.status(), last_check(chat)["staff"]) == (status, staff)


async def test_a_thumbs_up_on_the_recap_places_the_order_once(chat):
    await recap(chat)
    hooks = chat.chat_env.hooks
    assert "✅" in await chat.send([hooks.reaction("OUT1", "👍🏽")])
    assert await chat.send([hooks.reaction("OUT1"), hooks.reaction("OUT2")]) == ""


async def test_other_reactions_place_nothing(chat):
    await recap(chat)
    react = chat.chat_env.hooks.reaction
    assert await chat.send([react("OUT1", from_me=True)]) == ""
    assert await chat.send([react("OUT1"), react("OUT1", "")]) == ""
    assert await chat.send([react("OUT1", "👎")], says("Apa yang kurang pas?"))
    assert await chat.send([react("OUT2")]) == ""

    await chat.say("jadi 3", asks(quote(items=THREE)))
    chat.model.verdicts(YES)
    assert "Balas *YA*" in await chat.send([react("OUT1")], consent("👍"), says("[[order]]"))
    assert await chat.status() == "draft"


async def test_a_customer_who_agreed_and_fell_silent_is_open_work(chat):
    await recap(chat)
    await chat.say("hajar tp 3", asks(quote(items=THREE, agreed=True)))
    assert await open_work(chat) == 0

    await chat.say("udh jalan blm?", says("Belum, Kak."))
    await chat.say("kok?", says("Lanjut pesan?"))
    await chat.wait(minutes=11)
    assert await open_work(chat) == 1

    await chat.say("ya")
    await chat.wait(minutes=11)
    assert (await chat.status(), await open_work(chat)) == ("confirmed", 0)


async def test_that_work_ends_if_staff_reply(chat):
    env = chat.chat_env
    await recap(chat)
    await chat.say("ya, jadi 3", asks(quote(items=THREE)))
    await env.people.send_as_staff(env.tenant, await env.conversation_id(), "jadi?", actor="Ani")
    await chat.wait(minutes=11)
    assert await open_work(chat) == 0


async def test_the_question_whether_to_go_on_follows_the_line_that_staff_are_asked(chat):
    last = "Lanjut pesan?"
    await recap(chat)
    call = {"question": "Ada kwitansi?", "topic": "kwitansi", "reply": f"Baik, Kak. {last}"}

    reply = await chat.say("bisa minta bukti resmi?", asks(("ask_staff", call)))

    assert reply.startswith("Baik, Kak.")
    assert "Soal “kwitansi”" in reply
    assert reply.endswith(last)
