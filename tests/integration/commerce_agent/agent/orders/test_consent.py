"""A yes answers the shop's last question, whatever the model makes of it."""

import json

import pytest

from tests.support.commerce.consent import QUOTE, consent
from tests.support.commerce.consent import chat as chat
from tests.support.commerce.sales import ADD_TWO_MORE, order
from tests.support.fakes.scripted_model import asks, says

CONFIRM = ("confirm_order", {})
YES = '{"consent": "yes"}'
NO = '{"consent": "no"}'


async def test_after_another_reply_a_bare_yes_is_asked_back_in_one_line(chat):
    await chat.recap()
    await chat.say("sebentar", says("Mau saya tambahkan donat?"))

    again = await chat.say(
        "boleh kak", consent("boleh kak"), says("[[order]]\nMau tambah apa lagi?")
    )

    assert (await chat.status(), chat.error["code"]) == ("draft", "not_agreed")
    assert again.endswith(("untuk memesan.", "to order."))
    assert "🧾" not in again
    await chat.say("ya")
    assert await chat.status() == "confirmed"


@pytest.mark.parametrize("sender", ["notice", "phone"])
async def test_a_message_of_staff_or_system_also_comes_between(chat, sender):
    chat_env = chat.chat_env
    await chat.recap()
    where = (chat_env.tenant, await chat_env.conversation_id())
    if sender == "notice":
        await chat_env.people.send_notification(*where, "Besok kami tutup.", actor="Ani")
    else:
        await chat_env.deliver(chat_env.hooks.own("pakai gula ya"))
        await chat_env.drain()
        await chat_env.people.return_to_ai(*where, actor="Ani")
    await chat.deliver()

    await chat.say("ya", asks(CONFIRM), says("Baik"))

    assert await chat.status() == "draft"


@pytest.mark.parametrize(
    ("question", "answers", "status"),
    [
        ("Mau sekalian donat?", [asks(CONFIRM), says("Baik")], "draft"),
        ("Sudah sesuai, Kak?", [], "confirmed"),
    ],
)
async def test_a_question_after_the_recap_in_the_same_reply(chat, question, answers, status):
    await chat.recap(f"[[order]]\n{question}")
    await chat.say("iya", *answers)
    assert await chat.status() == status


@pytest.mark.parametrize("how", ["code", "quote of the first showing"])
async def test_a_yes_that_names_or_quotes_the_recap_counts_after_other_messages(chat, how):
    code = await chat.recap()
    if how == "quote of the first showing":
        await chat.say("totalnya?", asks(QUOTE), says("[[order]]"))
    await chat.say("ada donat?", says("Ada. Mau saya tambahkan?"))

    if how == "code":
        await chat.say(f"ya {code.lower()}")
    else:
        await chat.say("ya", quoting="OUT1")

    assert await chat.status() == "confirmed"


@pytest.mark.parametrize(
    ("text", "calls", "note"),
    [
        ("oke kak, saya ambil jam 4 ya", [CONFIRM], "saya ambil jam 4 ya"),
        ("yes, at 5pm", [("update_basket", {"note": "At 5pm"}), CONFIRM], "At 5pm"),
    ],
)
async def test_natural_consent_places_the_order_and_keeps_time_and_name(chat, text, calls, note):
    await chat.recap()

    reply = await chat.say(text, asks(*calls), says("🙏"))

    placed = await order(chat.chat_env)
    assert (placed["status"], placed["note"], placed["total"]) == ("confirmed", note, 50_000)
    assert all(part in reply for part in (placed["number"], note, "https://pay.test/"))
    assert "🧾" not in reply


async def test_without_a_verdict_free_wording_is_asked_for_a_plain_yes(chat):
    text = "oke size nya yg gede ya"
    await chat.recap()

    line = await chat.say(text, consent(text), says("[[order]]"))

    assert await chat.status() == "draft"
    assert line == "Jadi pesan persis seperti di atas? Balas *YA* untuk memesan."
    await chat.say("ya")
    placed = await order(chat.chat_env)
    assert (placed["status"], placed["note"]) == ("confirmed", "")


async def test_a_plain_yes_is_asked_for_twice_at_most(chat):
    await chat.recap()
    replies = [await chat.say("hajar", consent("hajar"), says("Baik")) for _ in range(3)]
    assert ["Balas *YA*" in each for each in replies] == [True, True, False]
    assert (await chat.status(), chat.error["reason"]) == ("draft", "still_unclear")
    assert (await chat.chat_env.conversation())["agreed_at"] is not None


async def test_a_verdict_of_yes_places_the_order_with_the_wish_as_its_note(chat):
    await chat.recap()
    await chat.say("manis ga?", says("Tidak, Kak. Mau dibungkus sekarang?"))
    text = "iya kak, kalo udh siap kabarin ya"
    chat.model.verdicts(YES)

    call = ("confirm_order", {"consent": "iya kak", "note": "kalo udh siap kabarin"})
    await chat.say(text, asks(call), says("🙏"))

    placed = await order(chat.chat_env)
    assert (placed["status"], placed["note"]) == ("confirmed", "kalo udh siap kabarin")
    [asked] = (json.loads(each[1].text) for each in chat.model.checks if "consent" in each[0].text)
    assert (asked["customer"], asked["since"]) == (text, "Tidak, Kak. Mau dibungkus sekarang?")
    assert asked["recap"].startswith("🧾")
    assert "Rp50.000" in asked["recap"]


async def test_a_verdict_of_no_places_nothing_and_shows_the_recap_again(chat):
    await chat.recap()
    chat.model.verdicts(NO)
    reply = await chat.say("oke, saya ambil jam 4", consent("oke"), says("Baik, Kak."))
    assert (await chat.status(), chat.error["code"]) == ("draft", "not_agreed")
    assert reply.startswith("Baik, Kak.\n\n🧾")


async def test_consent_does_not_cover_what_the_model_adds(chat):
    await chat.recap()
    reply = await chat.say(
        "oke, jam 4 ya", asks(ADD_TWO_MORE, QUOTE, CONFIRM, CONFIRM), says("Baik")
    )
    assert await chat.status() == "draft"
    assert "× 4" in reply


async def test_a_yes_that_may_be_a_goodbye_is_asked_back_without_the_agent(chat):
    await chat.recap()
    reply = await chat.say("oh gitu, oke makasih ya kak")
    assert await chat.status() == "draft"
    assert reply == "Jadi pesan persis seperti di atas? Balas *YA* untuk memesan."


@pytest.mark.parametrize(
    ("verdict", "answers", "status"), [(YES, [], "confirmed"), (NO, [says("Sama-sama")], "draft")]
)
async def test_the_checking_model_judges_a_yes_with_thanks(chat, verdict, answers, status):
    await chat.recap()
    chat.model.verdicts(verdict)
    await chat.say("oke makasih kak", *answers)
    assert await chat.status() == status


async def test_code_takes_a_yes_only_to_the_question_of_the_last_reply(chat):
    await chat.recap()
    for reply in ["Lanjut pesan?", "Besok tutup."]:
        await chat.say("melar ga?", says(reply))
    await chat.say("ya", says("Baik"))
    assert await chat.status() == "draft"


async def test_the_question_whether_to_order_reopens_a_recap_after_staff_wrote(chat):
    chat_env = chat.chat_env
    await chat.recap()
    where = (chat_env.tenant, await chat_env.conversation_id())
    await chat_env.people.send_as_staff(*where, "masih ada kak", actor="Ani")
    await chat_env.people.return_to_ai(*where, actor="Ani")
    await chat.deliver()
    await chat.say("melar ga?", says("Tidak. Lanjut pesan?"))

    await chat.say("ya")

    assert await chat.status() == "confirmed"
