"""Tool results during a sale, and the number of model calls that an order takes."""

from tests.support.commerce.consent import chat as chat
from tests.support.commerce.sales import ADD, SEARCH
from tests.support.fakes.scripted_model import asks, says


def quote(reply, delivery="pick_up"):
    return ("update_basket", {"delivery": delivery, "reply": reply})


async def test_an_order_takes_two_calls_and_the_next_turn_sees_it(chat):
    reply = await chat.say("2 es kopi, ambil", asks(SEARCH), asks(ADD, quote("Siap:\n[[order]]")))
    assert reply.startswith("Siap:")
    assert "Balas *YA*" in reply

    answer = "Es Kopi Susu Gula Aren Rp25.000, totalnya Rp50.000."
    assert await chat.say("berapa tadi?", says(answer)) == answer

    data = chat.model.calls[-1][-1].text
    assert '{"basket":{"lines":[{"product":"p1a"' in data
    assert '{"products_shown_earlier":[{"code":"p1"' in data
    assert len({call[0].text for call in chat.model.calls}) == 1
    assert len({tuple(names) for names in chat.model.offered}) == 1


async def test_a_reply_written_in_advance_is_dropped_if_a_call_fails_or_it_is_false(chat):
    unsent = asks(ADD, quote("Siap dikirim!", "shipping"))
    reply = await chat.say("2 es kopi, kirim", asks(SEARCH), unsent, says("Alamatnya?"))
    assert "Siap dikirim" not in reply

    reply = await chat.say("ambil saja", asks(quote("Cuma Rp1.000!")), says("Ini ya:"))
    assert reply.startswith("Ini ya:")
    assert "draft was not sent" in chat.model.calls[-1][-1].text
