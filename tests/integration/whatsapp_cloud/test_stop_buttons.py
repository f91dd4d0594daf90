"""Buttons that ask to stop, from Meta's webhook to the confirmation."""

import pytest

from commerce_agent.domain.services.intents.keywords import UNSUBSCRIBED
from tests.support.fakes.meta_webhooks import message, tap, text


@pytest.mark.parametrize(
    "tapped",
    [
        lambda: message("button", {"payload": "STOP_PROMOTIONS", "text": "Cukup"}),
        lambda: tap("b2", "Stop promo ya"),
    ],
)
async def test_a_button_ends_consent_and_is_confirmed(shop, tapped):
    await shop.chat(text("LANGGANAN PROMO"))

    [reply] = await shop.chat(tapped())

    assert reply.json["text"]["body"] == UNSUBSCRIBED["id"]
    [row] = await shop.db.fetch("SELECT marketing_consent_at, opted_out FROM customers")
    assert tuple(row) == (None, False)
