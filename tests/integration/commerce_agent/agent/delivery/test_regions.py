"""The question for an address's region, and the answers that settle it."""

import json
from dataclasses import replace
from functools import partial

import pytest_asyncio

from ai_platform.demo.delivery import delivery_rules, seed_delivery_rules
from ai_platform.demo.shop import kopi_braga
from commerce_agent.domain.services.delivery.rules import Area, Zone
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.consent import chat as chat
from tests.support.commerce.delivery import quote
from tests.support.commerce.sales import ADD, ADD_APART, SEARCH, order
from tests.support.fakes.scripted_model import asks, says

FEES = {"Kota Bandung": 5_000, "Kabupaten Bandung": 9_000, "Kabupaten Buleleng": 40_000}
SINGARAJA = "Jl. Kenanga No. 7 Singaraja"
RIAU = "Jl. Riau 5, Bandung"
QUESTION = "kecamatan dan kota mana?"
BLOCK = says("[[order]]")


@pytest_asyncio.fixture(loop_scope="session")
async def shop(chat):
    zones = (Zone(name=city, area=Area(cities=(city,)), fee=fee) for city, fee in FEES.items())
    uow = partial(SqlUnitOfWork, chat.chat_env.work.database)
    await seed_delivery_rules(
        uow, chat.chat_env.tenant, replace(delivery_rules(kopi_braga()), zones=(*zones,))
    )
    return chat


async def order_to(shop, written, **arguments):
    steps = (asks(SEARCH), asks(ADD), quote(**{"address": written} | arguments), BLOCK)
    return await shop.say(f"2 es kopi, kirim ke {written}", *steps)


async def stored(shop):
    delivery = json.loads((await order(shop.chat_env))["delivery"])
    return delivery["address"], delivery.get("region_code")


async def test_an_unknown_town_is_asked_about_and_a_yes_takes_the_home_city(shop):
    question = await order_to(shop, SINGARAJA)
    assert "Kalau di *Kota Bandung*, cukup balas *ya*." in question
    assert await stored(shop) == (SINGARAJA, None)

    recap = await shop.say("ya")

    assert f"{SINGARAJA} (Kota Bandung)" in recap
    assert (await shop.status(), await stored(shop)) == ("draft", (SINGARAJA, "32.73"))


async def test_a_number_chooses_and_nothing_asks_again_for_that_address(shop):
    assert "1. Kabupaten Bandung\n2. Kota Bandung" in await order_to(shop, RIAU)
    assert "Rp9.000" in await shop.say("1")

    again = await shop.say("totalnya?", quote(address=RIAU, region="Kota Bandung"), BLOCK)
    corrected = await shop.say("no 6 ding", quote(address=RIAU.replace("5", "6")), BLOCK)
    await shop.say("ya")
    later = await shop.say(
        "2 lagi, alamat sama", asks(ADD_APART), quote(delivery="last_address"), BLOCK
    )

    assert all("(Kabupaten Bandung)" in each for each in (again, corrected, later))


async def test_a_tap_chooses(shop):
    await order_to(shop, RIAU)
    env = shop.chat_env
    choices = json.loads(await env.db.fetchval("SELECT max(choices::text) FROM sends"))
    row = choices["options"][1]
    await env.deliver(env.hooks.tap(row["id"], row["title"]))
    await env.drain()

    assert await stored(shop) == (RIAU, "32.73")


async def test_a_region_that_only_the_model_names_is_taken(shop):
    recap = await order_to(shop, SINGARAJA, address=f"{SINGARAJA}, Kabupaten Buleleng")
    await shop.say("ya")

    assert f"{SINGARAJA} (Kabupaten Buleleng)" in recap
    assert await shop.status() == "confirmed"


async def test_a_place_that_the_model_added_is_gone_once_she_rejects_it(shop):
    await order_to(shop, "jl melati 5", address="Jl. Melati 5, Kec. Coblong, Bandung")
    again = quote(address="Jl. Melati No. 5, Kec. Coblong, Bandung")
    assert "(Coblong, Kota Bandung)" in await shop.say("gimana?", again, BLOCK)

    await shop.say("bukan, di buleleng", quote(region="Buleleng"), BLOCK)

    assert await stored(shop) == ("Jl. Melati No. 5", "51.08")


async def test_a_street_is_in_the_place_that_she_chose_for_an_estimate(shop):
    estimate = asks(("quote_shipping", {"place": "Bandung"}))
    await shop.say("ongkir ke Bandung?", estimate, says("[[shipping]]"))
    await shop.say("1")

    assert "(Kabupaten Bandung)" in await order_to(
        shop, "Jl. Melati 5 pagar biru", region="Kota Bandung"
    )


async def test_a_proposal_that_her_earlier_words_contradict_is_one_of_two_choices(shop):
    await shop.say("halo, saya di buleleng", says("Halo, Kak."))

    question = await order_to(shop, "Jl. Melati 5", region="Kota Bandung")

    assert "1. Kota Bandung\n2. Kabupaten Buleleng" in question
    assert "Rp40.000" in await shop.say("2")


async def test_an_answer_in_words_is_taken_although_it_comes_as_the_address(shop):
    await order_to(shop, SINGARAJA)

    recap = await shop.say("bukan, di buleleng", quote(address="buleleng"), BLOCK)

    assert "(Kabupaten Buleleng)" in recap
    assert (await stored(shop))[0].startswith(SINGARAJA)


async def test_a_city_is_kept_while_couriers_need_its_district(shop):
    await order_to(shop, "Jl. Darmo 5")
    assert QUESTION in await shop.say("surabaya", quote(region="Surabaya"), BLOCK)

    rates = await shop.say("tegalsari", quote(address="tegalsari"), BLOCK)

    assert "Ongkir ke Tegalsari, Kota Surabaya" in rates


async def test_a_correction_that_only_the_model_understands_is_taken(shop):
    await order_to(shop, SINGARAJA)
    await shop.say("ya")

    recap = await shop.say(
        "bukan, singaraja yg di bali", quote(region="Buleleng, Bali", address=SINGARAJA), BLOCK
    )

    assert "Buleleng)" in recap
    assert "Rp40.000" in recap


async def test_a_number_answers_the_question_of_an_estimate(shop):
    estimate = asks(("quote_shipping", {"place": "Bandung"}))
    assert "2. Kota Bandung" in await shop.say("ongkir ke Bandung?", estimate, says("[[shipping]]"))

    rates = await shop.say("2")

    assert "Ongkir ke Kota Bandung" in rates
    assert "Rp5.000" in rates


async def test_her_own_words_reach_the_recap_and_prove_no_amount(shop):
    address = "kp.sukasari rt 02 rw 05 kec.soreang kab.bandung"
    note = "pos satpam.pagar hitam, total Rp7.000"
    steps = (asks(SEARCH), asks(ADD), quote(address=address, note=note), BLOCK)
    recap = await shop.say(f"2 es kopi ke {address}, {note}", *steps)
    assert f"{address} (Soreang, Kabupaten Bandung)" in recap
    assert note in recap

    for claim in ("Totalnya Rp7.000 ya Kak.", "Bayar lewat satpam.pagar ya Kak."):
        assert await shop.say("gimana?", says(claim), says("Baik, Kak.")) == "Baik, Kak."
