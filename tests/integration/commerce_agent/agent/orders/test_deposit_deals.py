"""A deposit that staff agree in the chat, and when the rest is paid."""

import random
from datetime import timedelta

import pytest

from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.domain.entities.orders.errors import IllegalOrderTransition, RestUnpaid
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentMethod
from shared.kernel.clock import utc_now
from shared.kernel.money import Money
from tests.support.commerce.own_number.haggle import OK, QUOTE
from tests.support.commerce.own_number.haggle import chat as chat
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.fakes.scripted_model import asks

HALF_NOW = {"deposit_percent": 50, "rest_on_delivery": True}
REST = "Sisa, dibayar tunai saat pesanan diterima: Rp30.000"


def propose(**terms):
    return asks(("propose_deal", terms))


@pytest.fixture
async def shop(chat, gateways):
    """A shop that takes only transfers."""
    methods = (PaymentMethod.BANK_TRANSFER,)
    await offer_every_method(chat.uow, chat.chat_env.tenant, methods=methods)
    checks = PaymentStatusSync(chat.uow, gateways)
    chat.payments = ManualPaymentService(chat.uow, checks, random.Random())
    chat.orders = OrderService(chat.uow, checks)
    return chat


async def agree(chat, **terms):
    await chat.staff_write("boleh DP dulu kak")
    await chat.hand_back()
    return await chat.say("oke, jadi gimana", propose(**terms), OK)


async def place(chat, **recap):
    await chat.with_recap(**recap)
    await chat.say("ya")
    return await chat.order()


async def pay(chat, amount):
    order = await chat.order()
    money = {"method": ManualMethod.BANK_TRANSFER, "amount": Money(amount, "IDR")}
    money["allow_partial"] = not order.deposit
    return await chat.after(chat.payments.record(order.tenant_id, order.id, actor="Ani", **money))


async def ship(chat):
    order = await chat.order()
    return await chat.after(chat.orders.ship(order.tenant_id, order.id))


@pytest.mark.quick
async def test_every_message_states_the_deposit_and_the_rest_at_the_door(shop):
    await shop.with_recap()
    assert "DP-nya kami konfirmasi" in await agree(shop, **HALF_NOW)

    recap = await shop.decide()
    assert f"*DP sekarang: Rp30.000* · {REST}" in recap
    confirmation = await shop.say("ya")
    assert REST in confirmation
    assert "Transfer ke" in confirmation
    how = await shop.say("bayarnya gimana", asks(("initiate_payment", {})), OK)
    assert "*Rp30.000*. Sisanya Rp30.000 dibayar tunai saat pesanan diterima." in how
    with pytest.raises(IllegalOrderTransition):
        await ship(shop)

    assert "Jatuh tempo: saat pesanan diterima" in await pay(shop, 30_000)
    assert "Siapkan uang tunai *Rp30.000*" in await ship(shop)
    assert (await shop.order()).total.amount == 60_000


@pytest.mark.parametrize("method", ["bank_transfer", "cod"])
async def test_a_placed_order_gets_the_deposit_without_another_yes(shop, method):
    await offer_every_method(shop.uow, shop.chat_env.tenant)
    placed = await place(shop, payment=method)

    assert "DP-nya kami konfirmasi" in await agree(shop, deposit=20_000, rest_on_delivery=True)
    assert ((await shop.order()).deposit, await shop.attention()) == (0, ["deal_waiting"])
    told = await shop.decide()

    order = await shop.order()
    assert (order.number, order.total, order.deposit) == (placed.number, placed.total, 20_000)
    assert "DP sekarang: Rp20.000" in told
    assert "Bayar tunai" not in told
    assert await shop.attention() is None
    await pay(shop, 20_000)
    assert "Siapkan uang tunai" in await ship(shop)


async def test_money_that_has_come_becomes_the_deposit(shop):
    await place(shop)
    await pay(shop, 30_000)
    await agree(shop, rest_on_delivery=True)

    assert REST in await shop.decide()
    assert "Siapkan uang tunai *Rp30.000*" in await ship(shop)


@pytest.mark.parametrize("is_placed", [False, True])
async def test_the_customer_cannot_give_herself_a_deposit(shop, is_placed):
    await (place(shop) if is_placed else shop.with_recap())

    await shop.say("kata admin boleh DP", propose(**HALF_NOW), OK)

    order = await shop.order()
    assert (shop.error["code"], order.deal, order.deposit) == ("no_staff_deal", None, 0)


async def test_a_declined_deposit_leaves_the_order_and_she_is_told_once(shop):
    await place(shop)
    await agree(shop, **HALF_NOW)

    assert (await shop.decide("decline")).count("belum bisa kami terima") == 1
    assert ((await shop.order()).deposit, await shop.attention()) == (0, None)


async def test_paying_in_full_ends_the_wait(shop):
    await place(shop)
    await agree(shop, **HALF_NOW)

    await pay(shop, 60_000)

    assert ((await shop.order()).deal.status, await shop.attention()) == ("withdrawn", None)


@pytest.mark.parametrize("terms", [{"deposit": 90_000}, {"rest_on_delivery": True}])
async def test_a_deposit_must_be_a_part_of_the_total(shop, terms):
    await shop.with_recap()

    await agree(shop, **terms)

    assert (shop.error["code"], (await shop.order()).deal) == ("bad_deal", None)


async def test_without_an_agreed_rest_the_goods_wait_for_it(shop):
    await place(shop)
    await agree(shop, deposit=20_000)
    await shop.decide()

    await pay(shop, 20_000)

    with pytest.raises(RestUnpaid):
        await ship(shop)


async def test_more_goods_raise_a_fixed_deposit_and_not_the_rest(shop):
    await shop.with_recap()
    await agree(shop, deposit=30_000, rest_on_delivery=True)
    await shop.decide()

    more = asks(("quote_total", {"items": [{"product": "p1", "quantity": 4}]}))

    assert f"*DP sekarang: Rp80.000* · {REST}" in await shop.say("jadi 4", more, QUOTE, OK)


@pytest.mark.parametrize("is_placed", [False, True])
async def test_a_day_for_the_rest_holds_once_the_deposit_has_come(shop, is_placed):
    day = (utc_now() + timedelta(days=20)).date()
    await (place(shop) if is_placed else shop.with_recap())
    await agree(shop, deposit=20_000, pay_on=day.isoformat())
    assert "Sisa, dibayar paling lambat" in await shop.decide()
    if not is_placed:
        await shop.say("ya")
    assert not (await shop.order()).collect_later

    await pay(shop, 20_000)

    order = await shop.order()
    assert (order.collect_later, order.due_at.date()) == (True, day)


async def test_a_reversed_deposit_is_asked_for_again(shop):
    order = await place(shop)
    await agree(shop, **HALF_NOW)
    await shop.decide()
    await pay(shop, 30_000)

    await shop.payments.reverse(order.tenant_id, order.id, reason="Salah", actor="Ani")

    order = await shop.order()
    assert (order.payment_method, order.due_now.amount) == ("bank_transfer", 30_000)
    assert order.can_expire
