"""A machine is stopped and a buyer is not, and staff learn of every turn that hits a limit."""

import pytest

from commerce_agent.application.services.turns.policy import MAX_MODEL_CALLS, MAX_TOOL_CALLS
from commerce_agent.domain.services.customer_texts.system import hand_over_line, staff_asked_text
from tests.support.commerce.consent import QUOTE
from tests.support.commerce.consent import chat as chat
from tests.support.commerce.sales import ADD, SEARCH
from tests.support.fakes.scripted_model import asks, says

ALL_CALLS = asks(*[SEARCH] * MAX_TOOL_CALLS)


@pytest.mark.quick
async def test_a_machine_is_handed_over_although_the_model_searches_each_time(chat):
    text = "Tiket #{} sudah kami buat"
    for number in range(5):
        await chat.say(text.format(number), asks(SEARCH), "Baik" + "!" * number)

    assert await chat.say(text.format(5)) == hand_over_line("id")

    env = chat.chat_env
    assert (await env.conversation())["pause_detail"] == "too_many_replies"
    await env.people.return_to_ai(env.tenant, await env.conversation_id(), actor="rina")
    assert await chat.say(text.format(6), "Baik.") == "Baik."


@pytest.mark.parametrize(
    "calls",
    [
        [asks(("update_basket", {"nonsense": 1}))] * MAX_MODEL_CALLS,
        [says("", tokens=(20, 1024))] * 2,
    ],
    ids=["model calls", "output tokens"],
)
async def test_staff_get_the_request_that_hit_a_limit(chat, calls):
    assert await chat.say("wajik 3", *calls) == staff_asked_text("wajik 3", "id")

    assert (await chat.chat_env.conversation())["promised_at"] is not None
    assert await chat.chat_env.count("notes", "body LIKE '%wajik 3%'") == 1
    assert await chat.chat_env.count("turns", "reason = 'caps'") == 1


async def test_a_recap_that_was_ready_at_the_limit_is_sent_too(chat):
    calls = asks(SEARCH, ADD, QUOTE, *[SEARCH] * MAX_TOOL_CALLS)

    reply = await chat.say("2 es kopi susu dan wajik, ambil di toko", calls, asks(SEARCH))

    assert reply.startswith("Soal “2 es kopi susu dan wajik, ambil di toko” sudah")
    assert "Rp50.000" in reply


async def test_a_limit_hands_over_if_the_words_would_tell_staff_nothing(chat):
    assert await chat.say("??", ALL_CALLS, asks(SEARCH)) == hand_over_line("id")
    assert (await chat.chat_env.conversation())["owner"] == "person"
