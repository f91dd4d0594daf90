"""A turn costs one message: an order's confirmation, and a hand-over with the model's words."""

import re
from functools import partial

import pytest

from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.agent import ask
from tests.support.commerce.consent import chat as chat
from tests.support.commerce.consent import consent
from tests.support.commerce.payments.method_sales import a_sale, recap
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.commerce.sales import order
from tests.support.fakes.scripted_model import asks, says

HAND_OVER = ("hand_over_to_human", {"reason": "upset", "summary": "The parcel was torn"})
SORRY = "Maaf sekali soal paket yang sobek, Kak. Saya teruskan ke tim ya."


@pytest.mark.parametrize(
    ("payment", "how", "deadlines"),
    [("transfer", "BCA *1234567890*", 1), ("cod", "Bayar tunai ke kurir", 0)],
)
async def test_a_plain_yes_is_confirmed_in_one_message_without_a_model(
    open_shop, payment, how, deadlines
):
    model = a_sale(payment)
    async with open_shop(model) as chat_env:
        await recap(chat_env)
        calls = (len(model.calls), len(model.checks))

        [answer] = await ask(chat_env, "ya")

        assert (len(model.calls), len(model.checks)) == calls
        assert how in answer
        assert answer.count(f"*{(await order(chat_env))['number']}*") == answer.count("Rp") == 1
        assert len(re.findall(r"\b\d\d\.\d\d\b", answer)) == deadlines


async def test_a_free_order_is_confirmed_once(chat):
    uow = partial(SqlUnitOfWork, chat.chat_env.work.database)
    await offer_every_method(uow, chat.chat_env.tenant)
    await chat.chat_env.db.execute("UPDATE variants SET price = 0")
    await chat.recap()
    before = len(await chat.chat_env.bubbles())

    await chat.say("ya")
    await chat.chat_env.db.jump(120)
    await chat.chat_env.drain()

    [answer] = (await chat.chat_env.bubbles())[before:]
    assert "Total: Rp0" in answer
    assert ("Tidak ada yang perlu dibayar" in answer) == (await chat.status() == "paid")


async def test_both_marks_of_a_placed_order_give_one_block(chat):
    def both_marks(seen):
        return says(
            "Siap!\n" + "\n".join(re.findall(r"\[\[.+?\]\]", seen[-3].text + seen[-1].text))
        )

    await chat.recap()
    yes = "sip, bungkus buat saya"
    chat.model.verdicts('{"consent": "yes"}')
    reply = await chat.say(yes, consent(yes), both_marks)

    assert reply.startswith("Siap!\n\n✅")
    assert (reply.count("Rp50.000"), reply.count("https://pay.test/")) == (1, 1)


async def test_a_hand_over_keeps_the_models_words(chat):
    await chat.say(
        "paketnya sobek, kecewa banget", asks((HAND_OVER[0], HAND_OVER[1] | {"reply": SORRY}))
    )

    [notice] = await chat.chat_env.bubbles()
    assert notice == SORRY
    assert (await chat.chat_env.conversation())["owner"] == "person"


async def test_a_hand_over_does_not_also_say_that_staff_are_asked(chat):
    question = ("ask_staff", {"question": "Paket sobek diganti?"})

    assert await chat.say("paketnya sobek", asks(question), asks(HAND_OVER, text=SORRY)) == SORRY


async def test_a_hand_over_with_untrue_words_sends_the_fixed_line(chat):
    await chat.say("paketnya sobek", asks(HAND_OVER, text="Kami ganti Rp75.000 ya, Kak."))

    [notice] = await chat.chat_env.bubbles()
    assert notice.startswith("Baik. Percakapan ini kami teruskan")
    assert (await chat.chat_env.conversation())["owner"] == "person"


async def test_a_hand_over_does_not_depend_on_the_checking_model(chat):
    verdict = "no verdict"
    chat.model.verdicts(verdict, verdict)
    await chat.say("paketnya sobek", asks(HAND_OVER, text=SORRY))

    [notice] = await chat.chat_env.bubbles()
    assert notice.startswith("Baik. Percakapan ini kami teruskan")
    assert (await chat.chat_env.conversation())["owner"] == "person"


async def test_a_free_yes_with_its_reply_takes_one_call_of_the_agent(chat):
    await chat.recap()
    calls = len(chat.model.calls)
    checked = len(chat.model.checks)
    chat.model.verdicts('{"consent": "yes"}')
    yes = "cocok, jadikan yang itu"

    answer = await chat.say(
        yes, asks(("confirm_order", {"consent": yes, "reply": "Siap, Kak.\n[[order]]"}))
    )

    assert (len(chat.model.calls), len(chat.model.checks)) == (calls + 1, checked + 2)
    assert answer.startswith("Siap, Kak.")
    assert (answer.count("sudah kami catat"), answer.count("http")) == (1, 1)


async def test_a_yes_that_names_the_recaps_method_beside_another_is_judged(open_shop):
    yes = "yah gabisa cod ya. yaudah transfer gpp, proses aja"
    model = a_sale("transfer", asks(("confirm_order", {"consent": yes, "reply": ""})))
    async with open_shop(model) as chat_env:
        await recap(chat_env)
        model.verdicts('{"consent": "yes"}')

        [answer] = await ask(chat_env, yes)

        assert "BCA *1234567890*" in answer
