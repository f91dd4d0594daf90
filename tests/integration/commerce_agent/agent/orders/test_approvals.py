"""A large order without prepayment is placed only once staff approve it."""

from dataclasses import replace
from datetime import time

import pytest
import pytest_asyncio

from commerce_agent.application.services.orders.approvals import OrderApprovalService
from commerce_agent.application.services.orders.deposits import DepositService
from commerce_agent.domain.entities.orders.errors import NoApprovalWaiting
from commerce_agent.domain.value_objects.customers.contact import QuietHours
from commerce_agent.domain.value_objects.deposits import DepositSettings
from commerce_agent.domain.value_objects.payments import PaymentMethod
from tests.support.commerce.own_number.coffee_chat import OK
from tests.support.commerce.own_number.coffee_chat import coffee as coffee
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.fakes.scripted_model import asks

WAITS = "perlu dikonfirmasi tim kami"


async def set_limit(chat, amount):
    settings = DepositSettings(approval_above=amount)
    await DepositService(chat.uow).save_settings(chat.chat_env.tenant, settings)


@pytest_asyncio.fixture(loop_scope="session")
async def chat(coffee):
    await set_limit(coffee, 40_000)
    return coffee


async def decide(chat, action):
    service = OrderApprovalService(chat.uow)
    order = await chat.order()
    return await chat.after(getattr(service, action)(order.tenant_id, order.id, actor="Ani"))


def change(**fields):
    return asks(("change_order", fields))


@pytest.mark.quick
async def test_the_yes_is_kept_at_its_price_until_staff_approve(chat):
    assert WAITS in await chat.agree("cash")
    basket = await chat.order()
    assert (basket.awaits_approval, basket.number) == (True, None)
    assert WAITS in await chat.say("jadi gimana kak", asks(("update_basket", {})), OK)
    await chat.chat_env.db.execute("UPDATE variants SET price = price * 2")
    assert await chat.at(basket.created_at, hours=5) == ""

    confirmation = await decide(chat, "approve")

    order = await chat.order()
    assert order.status == "confirmed"
    assert all(each in confirmation for each in (order.number, "Rp50.000", "Bayar tunai"))
    with pytest.raises(NoApprovalWaiting):
        await decide(chat, "approve")


async def test_a_note_with_the_yes_is_kept_and_the_models_reply_is_not_sent(chat):
    await chat.recap_for("cash")

    yes = "ya, atas nama Budi"
    confirm = asks(("confirm_order", {"consent": yes, "reply": "Ditunggu ya"}))

    reply = await chat.say(yes, confirm, OK)

    assert WAITS in reply
    assert "Ditunggu" not in reply
    assert "budi" in (await decide(chat, "approve")).lower()


async def test_a_declined_customer_may_prepay_but_not_ask_for_cash_again(chat):
    await chat.agree("cash")

    assert "transfer bank" in await decide(chat, "decline")
    again = await chat.say("tunai aja lah", asks(("update_basket", {"payment": "cash"})), OK)

    assert "perlu pembayaran di muka" in again
    assert "sudah kami catat" in await chat.say("ya")
    assert not (await chat.order()).is_paid_at_hand_over


async def test_a_shop_with_only_cash_drops_a_declined_basket(chat):
    await offer_every_method(chat.uow, chat.chat_env.tenant, methods=(PaymentMethod.CASH,))
    await chat.agree("cash")

    assert (await decide(chat, "decline")).endswith("belum bisa kami terima.")
    assert (await chat.order()).status == "cancelled"


async def test_a_switch_to_cash_waits_and_its_refusal_keeps_the_order(chat):
    assert "sudah kami catat" in await chat.agree("bank_transfer")

    assert WAITS in await chat.say("ganti tunai bisa?", change(payment="cash"), OK)
    assert "tidak kami ubah" in await decide(chat, "decline")
    assert await chat.chat_env.count("orders", "status = 'confirmed'") == 1


@pytest.mark.parametrize("decision", ["approve", None])
async def test_an_order_is_not_chased_for_a_day_while_its_change_waits(chat, decision):
    async with chat.uow(chat.chat_env.tenant) as uow:
        shop = await uow.tenants.get(chat.chat_env.tenant)
        never_quiet = replace(shop.selling, quiet_hours=QuietHours(time(), time()))
        shop.set_selling_rules(never_quiet, at=await uow.now())
        await uow.commit()
    await chat.agree("bank_transfer")
    deadline = (await chat.order()).expires_at
    await chat.say("ganti tunai bisa?", change(payment="cash"), OK)
    asked_at = (await chat.order()).approval_requested_at

    assert await chat.at(deadline, minutes=-5) == ""
    assert await chat.at(deadline, hours=1) == ""
    assert await chat.chat_env.count("orders", "status = 'confirmed'") == 1

    if decision == "approve":
        assert "sudah kami perbarui" in await decide(chat, decision)
        assert "Mohon bayar" not in await chat.at(asked_at, hours=23)
        return
    assert "Mohon bayar" in await chat.at(asked_at, hours=23)
    assert "belum dibayar" in await chat.at(asked_at, days=1)


async def test_growing_past_the_limit_waits_and_shrinking_does_not(chat):
    await set_limit(chat, 50_000)
    assert "sudah kami catat" in await chat.agree("cash")

    await chat.say("jadi 5", change(items=[{"product": "p1a", "quantity": 5}]), OK)
    assert WAITS in await chat.say("ya")
    assert "sudah kami perbarui" in await decide(chat, "approve")

    reply = await chat.say("jadi 4", change(items=[{"product": "p1a", "quantity": 4}]), OK)
    assert "sudah kami ubah" in reply
    assert await chat.chat_env.count("orders", "status = 'confirmed'") == 1
