"""Customers give and withdraw marketing consent with keywords."""

import time

import pytest

from commerce_agent.domain.services.intents.marketing_consent import SUBSCRIBED, UNSUBSCRIBED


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
