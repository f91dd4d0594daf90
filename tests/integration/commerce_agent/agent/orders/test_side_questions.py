"""A side question that the agent cannot answer goes to staff, and the sale goes on."""

from tests.support.commerce.consent import QUOTE
from tests.support.commerce.consent import chat as chat
from tests.support.commerce.sales import ADD, SEARCH
from tests.support.fakes.scripted_model import asks, says

WRONG = (says("Untungnya Rp77.123."), says("Untungnya Rp78.123."))


async def test_the_recap_stays_open_after_two_refused_drafts(chat):
    question = "untungku brp per gelas"
    await chat.recap()
    await chat.say(question, *WRONG)

    assert await chat.chat_env.db.fetchval("SELECT question FROM knowledge_questions") == question
    await chat.say("ok lanjut")
    assert await chat.status() == "confirmed"


async def test_a_chat_that_keeps_failing_goes_to_a_person(chat):
    for topic in ("untung", "modal"):
        assert "tanyakan ke tim" in await chat.say(f"berapa {topic}?", *WRONG)
        assert (await chat.chat_env.conversation())["owner"] == "ai"

    assert (await chat.say("berapa laba?", *WRONG)).count("ke tim") == 1
    assert (await chat.chat_env.conversation())["owner"] == "person"


async def test_words_that_do_not_announce_the_hand_over_are_replaced(chat):
    hand_over = ("hand_over_to_human", {"reason": "Nego", "summary": "Nego", "reply": "Wah, oke."})
    chat.model.verdicts('{"unsupported": ["Wah, oke."]}')

    reply = await chat.say("bisa nego?", asks(hand_over))

    assert "a person will answer" in chat.model.checks[-1][0].text
    assert ("Wah" in reply, "ke tim kami" in reply) == (False, True)


async def test_a_hand_over_sends_no_recap(chat):
    hand_over = ("hand_over_to_human", {"reason": "Nego", "summary": "Nego", "reply": "Baik."})
    steps = (asks(SEARCH), asks(ADD), asks(QUOTE), asks(hand_over))
    assert "*YA*" not in await chat.say("2 es kopi susu gula aren, ambil di toko, nego", *steps)
