"""An order's address with its region and its own pin."""

import json
from dataclasses import replace
from functools import partial

from ai_platform.demo.delivery import delivery_rules, seed_delivery_rules
from ai_platform.demo.shop import kopi_braga
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.consent import chat as chat
from tests.support.commerce.delivery import SURABAYA, order_to_surabaya, quote
from tests.support.commerce.delivery import shop as shop
from tests.support.commerce.payments.method_sales import Photos, send_photo
from tests.support.commerce.sales import ADD, ADD_APART, SEARCH
from tests.support.fakes.scripted_model import ScriptedModel, asks, says

DEPOK = "Jl. Margonda no. 4, Depok"
BOGOR = "Jl. Pajajaran 10, Kota Bogor"
RECAP = says("[[order]]")


async def pins(chat):
    rows = await chat.chat_env.db.fetch("SELECT delivery::text FROM orders ORDER BY created_at")
    found = (json.loads(each["delivery"]).get("location") for each in rows)
    return [pin and [pin["latitude"], pin["longitude"]] for pin in found]


async def test_a_pin_stays_with_its_corrected_address_and_passes_to_no_other(chat):
    text = f"2 es kopi ke {DEPOK} https://maps.google.com/?q=-6.4,106.8"
    await chat.say(text, asks(SEARCH), asks(ADD), quote(address=DEPOK), RECAP)
    corrected = quote(address=DEPOK.replace("4", "5"))
    first = await chat.say("no. 5, bukan 4", quote(address="no. 5"), corrected, RECAP)
    await chat.say("ya")

    second = await chat.say(
        f"2 lagi ke ibuku di {BOGOR}", asks(ADD_APART), quote(address=BOGOR), RECAP
    )

    assert "Jl. Margonda no. 5, Depok · 📍 Memakai titik peta" in first
    assert "titik peta" not in second
    assert await pins(chat) == [[-6.4, 106.8], None]


async def test_the_last_address_is_that_of_an_order_placed_in_the_same_turn(chat):
    await chat.say(f"2 es kopi ke {BOGOR}", asks(SEARCH), asks(ADD), quote(address=BOGOR), RECAP)
    await chat.say("ya")
    text = f"2 dan 2 lagi, terpisah, ke {DEPOK} https://maps.google.com/?q=-6.4,106.8"
    await chat.say(text, asks(ADD_APART), quote(address=DEPOK, more_follows=True), RECAP)

    reply = await chat.say("ya", asks(ADD_APART), quote(delivery="last_address"), RECAP)

    assert (DEPOK in reply, BOGOR in reply) == (True, False)
    assert await pins(chat) == [None, [-6.4, 106.8], [-6.4, 106.8]]


async def test_the_recap_confirms_an_address_from_a_screenshot(open_shop, tmp_path):
    address = f"{SURABAYA} 60241"
    read = quote(address=address, recipient_phone="081234567811", courier="JNE reg")
    model = ScriptedModel(asks(SEARCH), asks(ADD), read, RECAP)
    async with open_shop(model, media_dir=tmp_path, resources={"files": Photos()}) as env:
        await env.db.execute("UPDATE llm_configs SET sees_images = true")
        uow = partial(SqlUnitOfWork, env.work.database)
        await seed_delivery_rules(uow, env.tenant, replace(delivery_rules(kopi_braga()), zones=()))

        recap = await send_photo(env, "2 es kopi ke sini, jne reg")

    assert f"{address} (Wonokromo, Kota Surabaya)" in recap
    assert "81234567811" in recap


async def test_the_recap_and_its_digest_name_the_priced_region(shop):
    recap = await order_to_surabaya(shop, RECAP, courier="JNE reg")
    assert f"{SURABAYA} (Wonokromo, Kota Surabaya)" in recap

    await shop.say("ya")

    async with SqlUnitOfWork(shop.chat_env.work.database, shop.chat_env.tenant) as uow:
        order = await uow.orders.get(await shop.chat_env.db.fetchval("SELECT id FROM orders"))
    assert (order.status, order.recap) == ("confirmed", order.shown)
    assert replace(order, delivery=replace(order.delivery, region="")).recap != order.shown
