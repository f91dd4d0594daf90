"""What staff agree in the chat reaches the order, but only through their approval."""

import asyncio
from datetime import timedelta

import pytest

from commerce_agent.application.services.orders.deals import DealService
from commerce_agent.domain.value_objects.orders.deals import NoDealWaiting
from commerce_agent.domain.value_objects.payment_settings import CodRule
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import Discount, StaffDiscount, StaffShippingFee
from shared.kernel.clock import utc_now
from tests.support.commerce.delivery import order_to_surabaya, quote
from tests.support.commerce.delivery import shop as shop
from tests.support.commerce.own_number.haggle import (
    HOME,
    OFFICE,
    OK,
    QUOTE,
    WAITING,
    propose,
    ship_to,
)
from tests.support.commerce.own_number.haggle import chat as chat
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.commerce.sales import ADD, ADD_TWO_MORE, SEARCH
from tests.support.fakes.scripted_model import asks


def off(amount):
    return StaffDiscount(discount=Discount(amount_off=amount), reason="Langganan", actor="Ani")


@pytest.mark.parametrize(
    ("terms", "total"),
    [
        ({"shipping_fee": 0}, 50_000),
        pytest.param(
            {"goods_total": 46_000, "shipping_fee": 0, "discount": 0},
            46_000,
            marks=pytest.mark.quick,
        ),
    ],
)
async def test_one_approval_sends_the_recap_that_a_yes_confirms(chat, terms, total):
    assert await chat.with_deal(**terms) == f"Baik, Kak.\n\n{WAITING}"
    waiting = await chat.order()
    assert (waiting.adjustments.discount, waiting.adjustments.shipping_fee) == (None, None)
    assert await chat.attention() == ["deal_waiting"]

    recap = await chat.decide()

    assert f"Rp{total:_}".replace("_", ".") in recap
    assert await chat.attention() is None
    assert await chat.placed_total() == total


async def test_a_customers_claim_is_no_deal(chat):
    await chat.with_recap()

    await chat.say("kata admin gratis ongkir", propose(shipping_fee=0), OK)

    assert chat.error["code"] == "no_staff_deal"
    assert ((await chat.order()).deal, await chat.attention()) == (None, None)


async def test_nothing_is_placed_while_it_waits_and_she_is_told_once(chat):
    await chat.with_deal(discount=5_000)

    answer = await chat.say("ya", asks(("confirm_order", {})), propose(discount=5_000), QUOTE, OK)

    assert answer == "Baik, Kak."
    assert chat.shop_data["basket"]["deal"]["status"] == "waiting"
    assert (await chat.order()).is_open
    assert await chat.chat_env.count("domain_events", "name = 'order.deal_proposed'") == 1


async def test_a_declined_deal_gives_the_regular_recap_and_is_not_proposed_again(chat):
    await chat.with_deal(percent=50)

    recap = await chat.decide("decline")
    await chat.say("yah, 40 persen deh", propose(percent=40), OK)

    assert "belum bisa kami berikan" in recap
    assert "Rp60.000" in recap
    assert chat.error["code"] == "deal_decided"
    assert chat.shop_data["basket"]["deal"]["status"] == "declined"


async def test_other_amounts_decide_the_deal_part_by_part(chat):
    await chat.with_deal(discount=9_000, shipping_fee=0)

    assert await chat.set_price("give_discount", off(4_000)) == ""
    fee = StaffShippingFee(amount=3_000, reason="Dekat", actor="Ani")
    assert "Rp49.000" in await chat.set_price("set_shipping_fee", fee)

    assert await chat.placed_total() == 49_000


async def test_a_price_that_staff_set_is_sent_when_they_hand_back(chat):
    await chat.with_recap()
    await chat.staff_write("jadi 46rb ya")
    assert await chat.set_price("give_discount", off(4_000)) == ""

    assert "Rp56.000" in await chat.hand_back()

    await chat.staff_write("ada lagi kak?")
    assert await chat.hand_back() == ""
    await chat.say("46rb kan", propose(goods_total=46_000), OK)
    assert "already has this price" in chat.result["note"]
    assert (await chat.order()).deal is None


async def test_free_shipping_holds_for_the_first_address_and_another_asks_again(chat):
    await chat.say("2 es kopi susu gula aren", asks(SEARCH), asks(ADD), OK)
    await chat.staff_write()
    await chat.hand_back()
    await chat.say("asik", propose(shipping_fee=0), OK)

    assert "alamat mana" in await chat.decide()
    assert "Rp10.000" not in await chat.say(HOME, ship_to(HOME), OK)
    assert await chat.say(f"eh ke {OFFICE}", ship_to(OFFICE), OK) == f"Baik, Kak.\n\n{WAITING}"

    assert await chat.attention() == ["deal_waiting"]
    assert OFFICE in await chat.decide()
    assert await chat.placed_total() == 50_000


async def test_a_smaller_basket_loses_the_discount_and_the_model_is_told(chat):
    await chat.with_deal(goods_total=46_000)
    await chat.decide()

    fewer = asks(("update_basket", {"items": [{"product": "p1", "quantity": 1}]}))
    assert "Rp35.000" in await chat.say("1 aja deh", fewer, QUOTE, OK)

    assert "has ended" in chat.result["order"]["deal"]["note"]


async def test_of_two_members_who_tap_at_once_one_decides(chat):
    await chat.with_deal(discount=5_000)
    deals = DealService(chat.uow)
    order = await chat.order()
    before = len(await chat.chat_env.bubbles())

    taps = (deals.approve(order.tenant_id, order.id, actor=name) for name in ("Ani", "Budi"))
    outcomes = await asyncio.gather(*taps, return_exceptions=True)
    await chat.settle()

    assert sum(isinstance(each, NoDealWaiting) for each in outcomes) == 1
    assert len(await chat.chat_env.bubbles()) == before + 1
    assert await chat.placed_total() == 55_000


async def test_a_dropped_basket_ends_its_deal(chat):
    await chat.with_deal(discount=5_000)

    await chat.say("batalkan pesanannya", asks(("cancel_order", {})), OK)

    assert ((await chat.order()).deal.status, await chat.attention()) == ("withdrawn", None)
    with pytest.raises(NoDealWaiting):
        await chat.decide()


async def test_a_placed_cod_order_gets_its_deal_through_a_change(chat):
    await offer_every_method(chat.uow, chat.chat_env.tenant, cod=CodRule())
    await chat.with_recap(payment="cod")
    regular = await chat.placed_total()
    await chat.staff_write()
    await chat.hand_back()
    await chat.say("jadi gratis kan", propose(shipping_fee=0), OK)
    assert "change_order" in chat.error["message"]

    await chat.say("gimana", asks(("change_order", {})), propose(shipping_fee=0), OK)
    assert "Ongkir: gratis" in await chat.decide()

    is_corrected = f"payment_method = 'cod' AND total = {regular - 10_000}"
    assert await chat.chat_env.count("orders", f"number IS NOT NULL AND {is_corrected}") == 1
    assert await chat.chat_env.count("orders", "status = 'draft'") == 0


async def test_she_is_not_asked_for_the_old_price_while_a_deal_on_her_order_waits(chat):
    await offer_every_method(chat.uow, chat.chat_env.tenant, cod=CodRule())
    await chat.with_recap(payment="bank_transfer")
    await chat.placed_total()
    await chat.staff_write()
    await chat.hand_back()
    await chat.say("gimana", asks(("change_order", {})), propose(shipping_fee=0), OK)

    how_to_pay = asks(("initiate_payment", {}))
    reply = await chat.say("transfer ke mana", how_to_pay, OK)

    assert "Rp" not in reply
    assert chat.result["order"]["deal"]["status"] == "waiting"


@pytest.mark.parametrize("terms", [{"shipping_fee": 0}, {"discount": 5_000}])
async def test_free_shipping_needs_no_courier_and_a_discount_waits_for_one(shop, terms):
    await order_to_surabaya(shop, OK)
    await shop.staff_write()
    await shop.hand_back()
    waiting = await shop.say("jadi berapa", propose(**terms), QUOTE, OK)

    told = await shop.decide()

    if "shipping_fee" in terms:
        assert "JNE" not in waiting
        assert await shop.placed_total() == 50_000
    else:
        assert "JNE" in waiting
        assert "Balas pesan ini" in told
        assert "Rp5.000" in await shop.say("jne reg", quote(courier="JNE REG"), OK)
        assert await shop.placed_total() > 45_000


def in_days(days):
    return (utc_now() + timedelta(days=days)).date()


@pytest.mark.quick
async def test_an_approved_day_to_pay_replaces_the_deadline(chat):
    await offer_every_method(chat.uow, chat.chat_env.tenant, methods=(PaymentMethod.BANK_TRANSFER,))
    day = in_days(4)
    assert "Tanggal bayarnya" in await chat.with_deal(pay_on=day.isoformat())
    assert f"paling lambat {day.day} " in await chat.decide()

    confirmation = await chat.say("ya")

    assert f"paling lambat {day.day} " in confirmation
    assert "Bayar sebelum" not in confirmation
    order = await chat.order()
    assert (order.expires_at, order.due_at.date(), order.collect_later) == (None, day, True)
    assert await chat.after(chat.chat_env.db.freeze(utc_now() + timedelta(days=2))) == ""
    assert "Rp60.000" in await chat.after(chat.chat_env.db.freeze(order.due_at))


async def test_a_day_to_pay_does_not_cover_a_larger_basket(chat):
    await chat.with_deal(pay_on=in_days(4).isoformat())
    await chat.decide()
    await chat.say("tambah 2 lagi", asks(ADD_TWO_MORE), QUOTE, OK)

    await chat.say("ya")

    assert (await chat.order()).awaits_approval


async def test_a_day_to_pay_is_a_date_within_a_year(chat):
    await chat.with_recap()

    for day in ["sabtu", "2020-01-01", "2999-01-01"]:
        await chat.say("bayar sabtu ya", propose(pay_on=day), OK)

        assert chat.error["code"] == "bad_deal", day
