"""Requests to stop that reach the agent: in a voice note, or in words that only a model knows."""

import pytest

from commerce_agent.domain.services.intents.keywords import stop_confirmation_text
from tests.support.commerce.agent import ask
from tests.support.commerce.voice_notes import open_chat as open_chat
from tests.support.commerce.voice_notes import server as server
from tests.support.fakes.fake_transcription import voice_note
from tests.support.fakes.scripted_model import ScriptedModel, asks, says


async def state(chat_env):
    (row,) = await chat_env.db.fetch(
        "SELECT marketing_consent_at IS NOT NULL, marketing_withdrawn_at IS NOT NULL, opted_out"
        " FROM customers"
    )
    return tuple(row)


@pytest.mark.parametrize(("scope", "opted_out"), [("marketing", False), ("all", True)])
async def test_the_model_withdraws_consent_and_code_confirms_it(open_shop, scope, opted_out):
    model = ScriptedModel(asks(("stop_messages", {"scope": scope})), says("Maaf ya, Kak."))
    async with open_shop(model) as chat_env:
        await chat_env.hears("langganan promo")

        reply = "\n".join(
            await ask(chat_env, "hp saya bunyi terus gara-gara toko ini, sudahi saja")
        )

        assert stop_confirmation_text("id", opted_out=opted_out) in reply
        assert await state(chat_env) == (False, True, opted_out)


async def test_the_model_cannot_undo_a_stop(open_shop):
    calls = [("stop_messages", {"scope": scope}) for scope in ("none", "marketing")]
    async with open_shop(ScriptedModel(asks(*calls), says("Baik, Kak."))) as chat_env:
        await chat_env.hears("STOP")

        await ask(chat_env, "boleh deh dikabari")

        assert await state(chat_env) == (False, True, True)


async def test_a_request_that_code_has_confirmed_is_not_confirmed_again(open_shop):
    model = ScriptedModel(asks(("stop_messages", {"scope": "marketing"})), says("Ukuran apa, Kak?"))
    async with open_shop(model) as chat_env:
        replies = await ask(chat_env, "Stop promo ya. Ada kemeja?")

        assert replies == [stop_confirmation_text("id", opted_out=False), "Ukuran apa, Kak?"]


async def test_a_spoken_request_needs_no_model(open_chat):
    async with open_chat() as customer:
        await customer.chat_env.hears("langganan promo")

        reply = await customer.says(voice_note("Halo kak, tolong jangan kirim promo lagi ya."))

        assert reply == stop_confirmation_text("id", opted_out=False)
        assert await state(customer.chat_env) == (False, True, False)
        assert await customer.chat_env.bubbles("ai") == []
        assert (await customer.chat_env.conversation())["first_unanswered_at"] is None
