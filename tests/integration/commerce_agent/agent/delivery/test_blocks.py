"""What the shipping block and the checkout tell a customer, and what they leave out."""

import json
from functools import partial

import pytest_asyncio

from ai_platform.demo.delivery import seed_delivery_rules
from commerce_agent.domain.services.delivery.rules import Area, DeliveryRules, Zone
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.consent import chat as chat
from tests.support.commerce.delivery import SURABAYA, order_to_surabaya, quote
from tests.support.commerce.sales import ADD, SEARCH, order, results
from tests.support.fakes.scripted_model import asks, says

ZONES = (
    Zone(name="Sekitar", area=Area(cities=("Kota Surabaya",)), fee=10_000),
    Zone(name="Jauh", area=Area(cities=("Kabupaten Sleman",)), fee=15_000, fee_per_kg=5_000),
)
BLOCK = says("[[order]]")
PHONE_QUESTION = "nomor HP penerimanya?"


async def set_rules(chat, rules):
    uow = partial(SqlUnitOfWork, chat.chat_env.work.database)
    await seed_delivery_rules(uow, chat.chat_env.tenant, rules)


@pytest_asyncio.fixture(loop_scope="session")
async def shop(chat):
    await set_rules(chat, DeliveryRules(zones=ZONES))
    return chat


@pytest_asyncio.fixture(loop_scope="session")
async def username(shop):
    """A customer whose phone number is not known."""
    shop.address = "99000000000001@lid"
    return shop


def rates(place):
    return asks(("quote_shipping", {"place": place}))


async def test_an_estimate_is_one_line_with_the_place(shop):
    place = "Sleman"
    assert (
        await shop.say(f"ongkir ke {place}?", rates(place), says("[[shipping]]"))
        == "🚚 *Ongkir ke Kabupaten Sleman* mulai dari: Rp15.000"
    )
    assert "name" not in results(shop.model.calls[-1])[-1]["rates"][0]


async def test_a_flat_fee_leaves_out_a_place_that_holds_a_claim(chat):
    assert "*Ongkir*" in await chat.say(
        "ongkir ke jogja?", rates("Jogja cuma Rp1.000"), says("[[shipping]]")
    )


async def test_an_estimate_never_goes_with_a_recap(shop):
    calls = [quote(address=SURABAYA), rates("Sleman")]

    reply = await shop.say(f"2 es kopi ke {SURABAYA}", asks(SEARCH), asks(ADD), *calls, BLOCK)

    assert "Ongkir: Rp10.000" in reply
    assert ("🚚" in reply, "Sekitar" in reply + str(shop.model.calls[-1])) == (False, False)


async def test_a_number_is_asked_for_before_the_recap_of_a_delivery(username):
    question = await order_to_surabaya(username, BLOCK)
    assert (PHONE_QUESTION in question, "🧾" in question) == (True, False)

    recap = await username.say("0812 3456 7890", quote(recipient_phone="081234567890"), BLOCK)
    await username.say("ya")

    assert "Penerima: +6281234567890" in recap
    placed = await order(username.chat_env)
    assert placed["status"] == "confirmed"
    assert json.loads(placed["delivery"])["recipient_phone"] == "+6281234567890"


async def test_no_number_is_asked_for_a_declined_address_or_a_pick_up(username):
    address = "Jl. Sentani 9, Abepura, Jayapura"
    steps = (asks(SEARCH), asks(ADD), quote(address=address), BLOCK)
    assert "di luar area" in await username.say(f"2 es kopi ke {address}", *steps)

    assert "🧾" in await username.say("ambil aja", quote(delivery="pick_up"), BLOCK)


async def test_a_customer_of_the_simulator_needs_no_number(username):
    await username.chat_env.hears(f"2 es kopi, kirim ke {SURABAYA}", chat=username.address)
    await username.chat_env.db.execute("UPDATE channels SET kind = 'simulator'")
    username.model.script(asks(SEARCH), asks(ADD), quote(address=SURABAYA), BLOCK)

    await username.chat_env.drain()

    assert "🧾" in (await username.chat_env.bubbles())[-1]
