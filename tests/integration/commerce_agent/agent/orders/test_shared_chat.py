"""One message from the phone answers the AI's question and leaves it the chat."""

import json

import pytest
import pytest_asyncio

from commerce_agent.application.services.turns.runner import TurnRun
from tests.support.commerce.own_number.haggle import OK, propose
from tests.support.commerce.own_number.haggle import chat as chat
from tests.support.fakes.scripted_model import asks, says

ASK = asks(("ask_staff", {"question": "Esnya bisa dipisah?"}))
CONFIRM = asks(("confirm_order", {}))
ANSWER = "bisa kak, dipisah"
YES = '{"consent": "yes"}'
NO = '{"consent": "no"}'


async def set_mode(chat, mode):
    await chat.chat_env.db.execute(
        "UPDATE channels SET ai_mode = $1, allows_demo_model = true", mode
    )


async def she_types(chat, text):
    assert await chat.send([chat.chat_env.hooks.own(text)]) == ""


async def owner(chat):
    return (await chat.chat_env.conversation())["owner"]


@pytest_asyncio.fixture(loop_scope="session")
async def asked(chat):
    """A chat with an open recap, in which the AI has asked staff a question."""
    await set_mode(chat, "answer")
    await chat.with_recap()
    await chat.say("esnya bisa dipisah?", ASK, OK)
    return chat


@pytest.mark.quick
async def test_after_her_answer_a_yes_places_the_order(asked):
    await she_types(asked, ANSWER)
    assert (await asked.chat_env.conversation())["promised_at"] is None
    asked.model.verdicts(YES)

    await asked.say("ya", CONFIRM, OK)

    assert await asked.status() == "confirmed"
    [check] = (each[1].text for each in asked.model.checks if '"recap"' in each[0].text)
    assert json.loads(check)["staff"] == ANSWER
    assert await asked.say("norek nya mana", OK)


async def test_a_second_message_takes_over(asked):
    await she_types(asked, ANSWER)
    await she_types(asked, "apa kabar bu")

    assert await owner(asked) == "paused"


async def test_in_doubt_the_recap_is_shown_again(asked):
    await she_types(asked, "bisa, tambah 2rb")
    asked.model.verdicts(YES)

    assert "Ringkasan" in await asked.say("ya", CONFIRM, OK)
    assert await asked.status() == "draft"
    assert await asked.placed_total() == 60_000


async def test_her_price_becomes_a_deal_even_if_the_model_first_overlooks_it(asked):
    await she_types(asked, "bisa, ongkir gratis")
    await asked.say("asik", says("Lanjut pesan?"))
    asked.model.verdicts(NO)

    reply = await asked.say("ya", propose(shipping_fee=0), OK)

    assert reply == "Baik, Kak.\n\nRingkasan pesanannya menyusul di sini ya, Kak."
    assert (await asked.order()).adjustments.shipping_fee is None
    await asked.decide()
    assert await asked.placed_total() == 50_000


@pytest.mark.parametrize(
    ("mode", "action", "total"),
    [("answer", "approve", 50_000), ("assist", "approve", None)],
)
async def test_deciding_a_deal_continues_the_sale_where_the_ai_answers(asked, mode, action, total):
    await she_types(asked, "bisa, ongkir gratis")
    await asked.say("asik", propose(shipping_fee=0), OK)
    await she_types(asked, "sebentar ya")
    assert await owner(asked) == "paused"
    await set_mode(asked, mode)

    recap = await asked.decide(action)

    if total is None:
        assert (recap, await owner(asked)) == ("", "paused")
    else:
        assert await asked.placed_total() == total


async def test_a_draft_is_redone_with_her_answer_in_view(asked, monkeypatch):
    env = asked.chat_env
    commit = TurnRun._commit

    async def she_is_faster(*arguments):
        monkeypatch.setattr(TurnRun, "_commit", commit)
        await env.deliver(env.hooks.own(ANSWER))
        await env.do(await env.claim("inbox.waha"))
        return await commit(*arguments)

    monkeypatch.setattr(TurnRun, "_commit", she_is_faster)

    assert await asked.say("gimana kak", ASK, says("Sebentar, Kak."), OK) == "Baik, Kak."
    assert ANSWER in [each.text for each in asked.model.calls[-1]]


async def test_an_unsent_reply_is_redone_too(asked):
    env = asked.chat_env
    asked.model.script(says("Sebentar, Kak."))
    await env.hears("gimana kak")
    await env.drain()
    await env.deliver(env.hooks.own(ANSWER))
    await env.drain()

    unsent = await env.db.fetchval("SELECT id FROM sends WHERE state = 'pending'")
    assert await env.claim_send(unsent) == "cancelled"
    assert await asked.send([], OK) == "Baik, Kak."


async def test_a_confirmed_away_message_does_not_end_the_recap(chat):
    env = chat.chat_env
    await set_mode(chat, "answer")
    await env.db.execute("UPDATE channels SET greeting_text = '', away_text = 'Kami tutup'")
    await chat.with_recap()

    await chat.send([env.hooks.message("ya"), env.hooks.own("Kami tutup")])

    assert await chat.status() == "confirmed"
