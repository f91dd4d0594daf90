"""An order is cancelled on a clear yes, and otherwise code asks its own question."""

import json

import pytest

from tests.support.commerce.consent import chat as chat
from tests.support.commerce.sales import order
from tests.support.fakes.scripted_model import asks, says

CANCEL = ("cancel_order", {})
YES = '{"consent": "yes"}'
NO = '{"consent": "no"}'


async def statuses(chat):
    found = await chat.chat_env.db.fetch("SELECT status FROM orders ORDER BY created_at")
    return [row["status"] for row in found]


async def open_change(chat):
    """Place an order and begin to change it. Returns the order's number."""
    await chat.place()
    number = (await order(chat.chat_env))["number"]
    await chat.say("mau ubah", asks(("change_order", {})), says("[[order]]"))
    return number


async def test_without_a_clear_verdict_code_asks_and_takes_the_yes_itself(chat):
    await chat.place()
    before = await chat.status()

    question = await chat.say("aduh ga jadi deh", asks(CANCEL), says("Baik, Kak."))

    assert question.endswith("Balas *YA* untuk membatalkan.")
    assert await chat.status() == before
    await chat.say("iya tolong")
    assert await chat.status() == "cancelled"
    assert await chat.chat_env.db.fetchval("SELECT sum(reserved) FROM variants") == 0


async def test_the_checking_model_takes_a_yes_with_a_reason(chat):
    await chat.place()
    await chat.say("salah pesan", says("Mau saya batalkan?"))
    chat.model.verdicts(YES)

    await chat.say("iya, saya ga butuh lagi", asks(CANCEL), says("Baik."))

    placed = await order(chat.chat_env)
    assert placed["status"] == "cancelled"
    [asked] = (json.loads(each[1].text) for each in chat.model.checks if "consent" in each[0].text)
    assert (asked["shop"], asked["customer"]) == ("Mau saya batalkan?", "iya, saya ga butuh lagi")
    assert placed["number"] in asked["order"]


async def test_a_verdict_of_no_cancels_nothing_and_asks_nothing(chat):
    await chat.place()
    chat.model.verdicts(NO)
    reply = await chat.say("batalin pesanannya", asks(CANCEL), says("Baik."))
    assert (await chat.status(), reply) == ("confirmed", "Baik.")


async def test_a_yes_to_the_models_own_question_needs_a_verdict(chat):
    await chat.recap()
    await chat.say("hmm", says("Mau saya batalkan pesanannya?"))
    reply = await chat.say("iya", asks(("confirm_order", {}), CANCEL), says("Baik."))
    assert await chat.status() == "draft"
    assert reply.endswith("Balas *YA* untuk membatalkan.")


async def test_another_answer_to_the_question_keeps_the_order(chat):
    await chat.place()
    await chat.say("ga jadi deh", asks(CANCEL), says("Baik."))
    await chat.say("oke lanjut", says("Baik, pesanannya tetap."))
    await chat.say("ya", says("Siap."))
    assert await chat.status() == "confirmed"


async def test_a_question_of_the_model_after_the_block_takes_the_yes_from_code(chat):
    await chat.recap()
    await chat.say("ga jadi deh", asks(CANCEL), says("[[order]]\nAtau mau ganti menu?"))
    await chat.say("iya", says("Mau ganti apa?"))
    assert await chat.status() == "draft"


@pytest.mark.parametrize(
    ("words", "verdict", "status"),
    [("batalkan pesanannya", "no verdict", "confirmed"), ("batalkan pesanannya", YES, "cancelled")],
)
async def test_beside_a_change_only_a_verdict_cancels_the_order(chat, words, verdict, status):
    number = await open_change(chat)
    chat.model.verdicts(verdict)

    await chat.say(words, asks(("cancel_order", {"order": number})), says("Baik, Kak."))

    assert (await statuses(chat))[0] == status


async def test_the_yes_cancels_the_order_that_was_asked_about(chat):
    number = await open_change(chat)
    question = await chat.say("ga jadi", asks(("cancel_order", {"order": number})), says("Baik."))
    assert number in question

    await chat.say("ya")

    assert (await statuses(chat))[0] == "cancelled"
