"""The journal says what each tool call did."""

import json

import pytest

from tests.support.commerce.consent import chat as chat
from tests.support.fakes.scripted_model import asks, says


@pytest.mark.quick
async def test_the_steps_of_a_sale_store_what_happened(chat):
    await chat.place()
    calls = asks(
        ("search_products", {"query": "xylophone"}),
        ("update_basket", {"items": [{"product": "p99", "quantity": 1}]}),
        ("create_ticket", {"description": "Bocor", "subject": "Paket"}),
        ("ask_staff", {"question": "Ada xylophone?"}),
    )
    await chat.say("ada xylophone?", calls, says("Baik, Kak."))
    await chat.say("aduh ga jadi deh", asks(("cancel_order", {})), says("Baik."))
    await chat.say("iya tolong")

    rows = await chat.chat_env.db.fetch(
        "SELECT body::text FROM turn_steps WHERE kind = 'tool' ORDER BY turn_id, step, call"
    )
    bodies = [json.loads(row["body"]) for row in rows]
    assert [(body["action"], body["outcome"]) for body in bodies] == [
        ("search_products", "done"),
        ("change_basket", "done"),
        ("quote_total", "showed_recap"),
        ("confirm_order", "placed"),
        ("initiate_payment", "done"),
        ("search_products", "nothing"),
        ("change_basket", "refused"),
        ("create_ticket", "done"),
        ("ask_staff", "asked_staff"),
        ("cancel_order", "refused"),
        ("cancel_order", "cancelled"),
    ]
