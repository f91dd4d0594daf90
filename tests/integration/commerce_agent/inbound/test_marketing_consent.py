"""Customers give and withdraw marketing consent with keywords."""

import time

import pytest

from commerce_agent.domain.services.intents.marketing_consent import SUBSCRIBED, UNSUBSCRIBED
from commerce_agent.domain.services.intents.opt_out import stop_confirmation_text


async def state(desk):
    (row,) = await desk.db.fetch("SELECT marketing_consent_source, opted_out FROM customers")
    return tuple(row)


@pytest.mark.parametrize(
    ("texts", "expected"),
    [
        (["halo", "ya", "langganan promo?", "ada promo"], (None, False)),
        (["*Langganan promo*"], ("chat", False)),
        (["subscribe offers", "STOP"], (None, True)),
        (["subscribe offers", "STOP", "START"], (None, False)),
        (["STOP", "langganan promo"], ("chat", False)),
    ],
)
async def test_only_the_keyword_gives_consent(desk, texts, expected):
    await desk.hears(*texts)

    assert await state(desk) == expected


async def test_stopping_offers_keeps_notifications_and_needs_no_model(desk):
    await desk.hears("LANGGANAN PROMO", "stop promo")

    assert await state(desk) == (None, False)
    assert await desk.bubbles() == [SUBSCRIBED["id"], UNSUBSCRIBED["id"]]
    assert set((await desk.answered()).values()) == {"nothing_to_answer"}


async def test_consent_written_before_a_stop_does_not_count_when_it_arrives_later(desk):
    now = time.time()
    await desk.deliver(desk.hooks.message("STOP", at=now))
    await desk.drain()
    await desk.deliver(desk.hooks.message("langganan promo", at=now - 20))
    await desk.drain()

    assert await state(desk) == (None, True)


@pytest.mark.parametrize("silence", ["staff", "paused"])
async def test_a_request_among_quick_messages_applies_while_the_ai_is_silent(desk, silence):
    await desk.hears("langganan promo")
    await desk.all_sent()
    if silence == "staff":
        await desk.people.take_over(desk.tenant, await desk.conversation_id(), actor="Sari")
    else:
        await desk.db.execute("UPDATE tenants SET ai_paused_at = platform_now()")

    await desk.hears("halo", "stop kak, jangan chat lagi", "capek")
    await desk.drain()

    assert await state(desk) == (None, True)
    told = stop_confirmation_text("id", opted_out=True)
    send_id = await desk.db.fetchval("SELECT id FROM sends WHERE body = $1", told)
    assert await desk.claim_send(send_id) == "claimed"


async def test_the_rest_of_a_message_is_answered_after_the_confirmation(desk):
    text = "Please stop the offers. Where is my order?"
    await desk.hears("langganan promo", text)
    await desk.drain()

    assert await state(desk) == (None, False)
    assert (await desk.bubbles())[1:] == [UNSUBSCRIBED["en"], f"Jawaban untuk: {text}"]


async def test_a_customer_who_stopped_everything_is_not_promised_order_updates(desk):
    await desk.hears("stop", "stop promo")

    assert await desk.bubbles() == [stop_confirmation_text("id", opted_out=True)] * 2
