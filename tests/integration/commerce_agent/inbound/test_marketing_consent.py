"""Customers give and withdraw marketing consent with keywords."""

import time

import pytest

from commerce_agent.domain.services.intents.keywords import (
    SUBSCRIBED,
    UNSUBSCRIBED,
    stop_confirmation_text,
)


async def state(chat_env):
    (row,) = await chat_env.db.fetch("SELECT marketing_consent_source, opted_out FROM customers")
    return tuple(row)


@pytest.mark.parametrize(
    ("texts", "expected"),
    [
        (["halo", "ya", "langganan promo?", "ada promo"], (None, False)),
        (["*Langganan promo*"], ("chat", False)),
        (["subscribe offers", "STOP", "START"], (None, False)),
        (["STOP", "langganan promo"], ("chat", False)),
    ],
)
async def test_only_the_keyword_gives_consent(chat_env, texts, expected):
    await chat_env.hears(*texts)

    assert await state(chat_env) == expected


async def test_stopping_offers_keeps_notifications_and_needs_no_model(chat_env):
    await chat_env.hears("LANGGANAN PROMO", "stop promo")

    assert await state(chat_env) == (None, False)
    assert await chat_env.bubbles() == [SUBSCRIBED["id"], UNSUBSCRIBED["id"]]
    assert set((await chat_env.answered()).values()) == {"nothing_to_answer"}


async def test_consent_written_before_a_stop_does_not_count_when_it_arrives_later(chat_env):
    now = time.time()
    await chat_env.deliver(chat_env.hooks.message("STOP", at=now))
    await chat_env.drain()
    await chat_env.deliver(chat_env.hooks.message("langganan promo", at=now - 20))
    await chat_env.drain()

    assert await state(chat_env) == (None, True)


@pytest.mark.parametrize("silence", ["staff", "paused"])
async def test_a_request_among_quick_messages_applies_while_the_ai_is_silent(chat_env, silence):
    await chat_env.hears("langganan promo")
    await chat_env.all_sent()
    if silence == "staff":
        await chat_env.people.take_over(
            chat_env.tenant, await chat_env.conversation_id(), actor="Sari"
        )
    else:
        await chat_env.db.execute("UPDATE tenants SET ai_paused_at = platform_now()")

    await chat_env.hears("halo", "stop kak, jangan chat lagi", "capek")
    await chat_env.drain()

    assert await state(chat_env) == (None, True)
    told = stop_confirmation_text("id", opted_out=True)
    send_id = await chat_env.db.fetchval("SELECT id FROM sends WHERE body = $1", told)
    assert await chat_env.claim_send(send_id) == "claimed"


async def test_the_rest_of_a_message_is_answered_after_the_confirmation(chat_env):
    text = "Please stop the offers. Where is my order?"
    await chat_env.hears("langganan promo", text)
    await chat_env.drain()

    assert await state(chat_env) == (None, False)
    assert (await chat_env.bubbles())[1:] == [UNSUBSCRIBED["en"], f"Jawaban untuk: {text}"]


async def test_a_customer_who_stopped_everything_is_not_promised_order_updates(chat_env):
    await chat_env.hears("stop", "stop promo")

    assert await chat_env.bubbles() == [stop_confirmation_text("id", opted_out=True)] * 2
