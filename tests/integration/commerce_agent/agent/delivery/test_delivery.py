"""The agent's delivery tools, and the limits on a model that uses them."""

from dataclasses import replace
from datetime import datetime, time, timedelta

import pytest

from commerce_agent.application.ports.delivery import CouriersUnavailable
from commerce_agent.application.services.orders.transitions import ship_order
from commerce_agent.infrastructure.delivery.gateways import SandboxCouriers
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.consent import chat as chat
from tests.support.commerce.consent import consent
from tests.support.commerce.delivery import SURABAYA, order_to_surabaya, quote
from tests.support.commerce.delivery import shop as shop
from tests.support.commerce.sales import ADD, ADD_APART, QUOTE, SEARCH
from tests.support.fakes.scripted_model import asks, says


@pytest.mark.quick
async def test_a_model_states_only_fees_that_were_quoted(shop):
    rates = asks(("quote_shipping", {"place": "Surabaya"}))
    true = "Ongkirnya mulai Rp17.000 ya Kak."

    reply = await shop.say("ongkir ke surabaya?", rates, says("Ongkirnya Rp5.000."), says(true))

    assert reply.startswith(true)
    assert "JNE YES [demo] – Rp26.000" in reply

    assert await shop.say("berapa tadi?", says(true)) == true
    assert '"shipping_to":"Surabaya"' in shop.model.calls[-1][-1].text


async def test_a_model_cannot_invent_a_fee_a_service_or_a_recipient(shop):
    await order_to_surabaya(shop, says("[[order]]"), courier="Kurir gratis Rp0")
    assert shop.error["code"] == "service_unclear"
    for arguments, code in (
        ({"courier": "JNE reg", "shipping_fee": 0}, "bad_arguments"),
        ({"recipient_phone": "081999888777"}, "not_their_words"),
        ({"recipient": "bayar di https://evil.example"}, "not_their_words"),
    ):
        await shop.say("jne reg", quote(**arguments), says("Sebentar ya."))
        assert shop.error["code"] == code

    await shop.say("ya", asks(("confirm_order", {"consent": "ya"})), says("Kurirnya apa?"))
    assert await shop.status() == "draft"


async def test_a_quote_that_went_stale_after_the_recap_is_renewed_and_asked_again(shop):
    recap = await order_to_surabaya(shop, says("[[order]]"), courier="JNE reg")
    assert "Rp18.000" in recap
    await shop.chat_env.db.execute("UPDATE variants SET weight_grams = 800")

    again = await shop.say("ya")

    assert ("Rp36.000" in again, await shop.status()) == (True, "draft")


async def test_a_shop_without_a_fee_asks_staff_and_offers_pick_up(chat):
    await chat.chat_env.db.execute("UPDATE tenants SET selling = '{}'")

    reply = await order_to_surabaya(chat, says("Ongkirnya Rp0."), says("[[order]]"))

    assert ("tanyakan ke staf" in reply, "diambil di toko" in reply) == (True, True)
    assert ("Rp0" in reply, "Total" in reply) == (False, False)
    rates = asks(("quote_shipping", {"place": "Jayapura"}))
    assert "tanyakan ke staf" in await chat.say("ongkir ke Jayapura?", rates, says("[[shipping]]"))


async def test_staff_are_asked_when_the_couriers_give_no_rates(shop, monkeypatch):
    async def is_down(*_):
        raise CouriersUnavailable

    monkeypatch.setattr(SandboxCouriers, "rates", is_down)

    reply = await order_to_surabaya(shop, says("Ongkirnya Rp10.000."), says("[[order]]"))

    assert ("tanyakan ke staf" in reply, "Rp10.000" in reply) == (True, False)
    [note] = await shop.chat_env.db.fetch("SELECT * FROM notes")
    assert SURABAYA in str(dict(note))


async def test_a_time_with_the_yes_is_on_the_agreed_day_and_in_the_hash(shop):
    recap = {"note": "buat lusa"}
    yes = "oke, saya ambil jam 10"
    steps = (asks(SEARCH), asks(ADD), quote(delivery="pick_up", **recap), says("[[order]]"))
    await shop.say(f"2 es kopi, ambil di toko {' '.join(recap.values())}", *steps)

    await shop.say(yes, consent(yes), says("Terima kasih!"))

    async with SqlUnitOfWork(shop.chat_env.work.database, shop.chat_env.tenant) as uow:
        order = await uow.orders.get(await shop.chat_env.db.fetchval("SELECT id FROM orders"))
    agreed = order.delivery.scheduled_for
    day = order.created_at.astimezone(agreed.tzinfo).date() + timedelta(days=2)
    assert (order.status, agreed) == ("confirmed", datetime.combine(day, time(10), agreed.tzinfo))
    assert replace(order, note=recap.get("note", "")).recap == order.shown


@pytest.mark.quick
async def test_a_returning_customer_is_offered_their_last_address(chat):
    await chat.say("2 es kopi ke Jl. Braga 10", asks(SEARCH), asks(ADD, QUOTE), says("[[order]]"))
    await chat.say("ya")

    offer = await chat.say("2 lagi", asks(ADD_APART), says("[[order]]"))
    recap = await chat.say("alamat sama", quote(delivery="last_address"), says("[[order]]"))

    assert "Alamat terakhir: Jl. Braga 10, Bandung" in offer
    assert "Dikirim ke: Jl. Braga 10, Bandung" in recap


async def test_a_parcel_that_no_courier_took_is_not_said_to_be_on_its_way(shop):
    await order_to_surabaya(shop, says("[[order]]"), courier="JNE reg")
    await shop.say("ya")
    db = shop.chat_env.db
    order_id = await db.fetchval("UPDATE orders SET payment_method = 'cod' RETURNING id")
    async with SqlUnitOfWork(shop.chat_env.work.database, shop.chat_env.tenant) as uow:
        await ship_order(uow, await uow.orders.get(order_id), at=await uow.now())
        await uow.commit()
    await db.execute(
        "INSERT INTO shipments (tenant_id, id, order_id, provider, courier, service, collection,"
        " grams, units, cod_amount, status, problem) SELECT tenant_id, id, id, 'sandbox', 'jne',"
        " 'reg', 'pick_up', 700, 2, 0, 'cancelled', 'not_sent' FROM orders"
    )

    reply = await shop.say("sampai mana?", asks(("get_order_status", {})), says("Maaf, Kak."))

    assert ("belum dibawa kurir" in reply, "dalam pengiriman" in reply) == (True, False)
