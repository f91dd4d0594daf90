"""A deposit that staff agree in the chat, and when the rest is paid."""

import random
from datetime import timedelta

import pytest
from sqlalchemy import select

from commerce_agent.application.services.orders.approvals import OrderApprovalService
from commerce_agent.application.services.orders.corrections import Correction, CorrectionService
from commerce_agent.application.services.orders.deposits import DepositService
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.application.services.payments.rest import process_rest
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.application.services.proposals.payments import move_payday
from commerce_agent.domain.entities.orders.errors import IllegalOrderTransition
from commerce_agent.domain.services.customer_texts.delivery import date_text
from commerce_agent.domain.services.customer_texts.orders import order_text
from commerce_agent.domain.services.payments.deposits import is_rest_overdue
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest, ItemChange
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentMethod
from commerce_agent.infrastructure.persistence.orders.receivables import is_overdue
from shared.kernel.clock import utc_now
from shared.kernel.money import Money
from tests.support.commerce.own_number.haggle import OK, QUOTE
from tests.support.commerce.own_number.haggle import chat as chat
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.fakes.scripted_model import asks

HALF_NOW = {"deposit_percent": 50, "rest_on_delivery": True}
MORE = {"items": [{"product": "p1", "quantity": 4}]}
REST = "Sisa, dibayar tunai saat pesanan diterima: Rp30.000"


def later_day():
    return (utc_now() + timedelta(days=20)).date()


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
    money["allow_partial"] = amount not in (order.due_now.amount, order.outstanding.amount)
    return await chat.after(chat.payments.record(order.tenant_id, order.id, actor="Ani", **money))


async def reverse(chat, amount):
    order = await chat.order()
    query = "SELECT id FROM payments WHERE amount = $1 ORDER BY id DESC"
    wrong = {"payment_id": await chat.chat_env.db.fetchval(query, amount), "reason": "Salah"}
    await chat.after(chat.payments.reverse(order.tenant_id, order.id, actor="Ani", **wrong))
    return await chat.order()


async def approved(chat, **terms):
    await place(chat)
    await agree(chat, **terms)
    await chat.decide()
    return await chat.order()


async def correct(chat, **change):
    """Change the placed order in the chat, and return it."""
    await chat.say("ubah ya kak", asks(("change_order", change)), OK)
    if (await chat.order()).is_open:
        await chat.say("ya")
    [row] = await chat.chat_env.db.fetch("SELECT id FROM orders WHERE number IS NOT NULL")
    async with chat.uow(chat.chat_env.tenant) as uow:
        return await uow.orders.get(row["id"])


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


async def test_a_placed_order_gets_the_deposit_without_another_yes(shop):
    await offer_every_method(shop.uow, shop.chat_env.tenant)
    placed = await place(shop, payment="cod")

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


async def test_the_customer_cannot_give_herself_a_deposit(shop):
    await place(shop)

    await shop.say("kata admin boleh DP", propose(**HALF_NOW), OK)

    order = await shop.order()
    assert (shop.error["code"], order.deal, order.deposit) == ("no_staff_deal", None, 0)


@pytest.mark.parametrize("is_closed", [False, True])
async def test_a_declined_deal_leaves_her_a_link_that_works(chat, is_closed):
    await place(chat)
    await agree(chat, deposit=20_000)
    if is_closed:  # as by an approval that was undone
        await chat.chat_env.db.execute("UPDATE payments SET status = 'cancelled'")

    told = await chat.decide("decline")

    assert ("http" in told) == is_closed
    assert await chat.chat_env.count("payments", "status = 'open'") == 1


async def test_paying_in_full_ends_the_wait(shop):
    await place(shop)
    await agree(shop, **HALF_NOW)

    await pay(shop, 60_000)

    assert ((await shop.order()).deal.status, await shop.attention()) == ("withdrawn", None)


async def test_a_deposit_must_be_a_part_of_the_total(shop):
    await shop.with_recap()

    await agree(shop, deposit=90_000)

    assert (shop.error["code"], (await shop.order()).deal) == ("bad_deal", None)


async def test_more_goods_raise_the_deposit_and_not_the_rest(shop):
    await shop.with_recap()
    await agree(shop, deposit_percent=50, rest_on_delivery=True)
    await shop.decide()

    more = asks(("update_basket", MORE))

    assert f"*DP sekarang: Rp80.000* · {REST}" in await shop.say("jadi 4", more, QUOTE, OK)


async def test_a_day_for_the_rest_holds_once_the_deposit_has_come(shop):
    day = later_day()
    await place(shop)
    await agree(shop, deposit=20_000, pay_on=day.isoformat())
    assert "Sisa, dibayar paling lambat" in await shop.decide()
    assert not (await shop.order()).collect_later

    await pay(shop, 20_000)

    order = await shop.order()
    assert (order.collect_later, order.due_at.date()) == (True, day)


async def test_a_reversed_deposit_ends_the_credit_until_it_comes_again(shop):
    await approved(shop, deposit_percent=50, pay_on=later_day().isoformat())
    await pay(shop, 30_000)

    order = await reverse(shop, 30_000)

    assert (order.collect_later, order.can_expire, order.due_now.amount) == (False, True, 30_000)
    with pytest.raises(IllegalOrderTransition):
        await ship(shop)
    await pay(shop, 30_000)
    order = await shop.order()
    assert (order.collect_later, order.due_at.date()) == (True, later_day())


async def test_credit_that_staff_gave_without_the_deposit_outlasts_its_reversal(shop):
    order = await approved(shop, deposit_percent=50, pay_on=later_day().isoformat())
    await DepositService(shop.uow).collect_later(order.tenant_id, order.id, actor="Ani")
    await pay(shop, 30_000)

    assert (await reverse(shop, 30_000)).collect_later


async def test_a_parcel_that_left_prepaid_does_not_become_cod(shop):
    await approved(shop, **HALF_NOW)
    await pay(shop, 10_000)
    await pay(shop, 50_000)
    await ship(shop)

    order = await reverse(shop, 10_000)

    assert (order.payment_method, order.collect_later) == ("bank_transfer", True)
    assert not order.awaits_payout


async def test_an_undo_that_takes_the_deposit_off_asks_for_it_again(shop):
    rest = {"pay_on": later_day().isoformat()}
    await approved(shop, deposit=30_000, **rest)
    await pay(shop, 30_000)
    order = await shop.order()

    order.withdraw(30_000)
    order.owe_again(reserve_for=timedelta(hours=1), actor="Ani", at=utc_now())

    assert (order.payment_method, order.collect_later) == ("bank_transfer", False)
    assert order.can_expire


async def test_a_deal_outlasts_a_correction_in_the_chat(shop):
    await place(shop)
    await agree(shop, **HALF_NOW)
    await shop.decide()

    order = await correct(shop, **MORE)

    assert (order.total.amount, order.has_rest_deal) == (110_000, True)
    assert (order.deal.status, order.has_rest_deal) == ("approved", True)
    assert (order.deposit, order.can_expire) == (80_000, True)


async def test_goods_that_staff_add_after_the_deposit_wait_for_their_money(shop):
    rest = {"rest_on_delivery": True}
    order = await approved(shop, deposit_percent=50, **rest)
    await pay(shop, 30_000)

    more = CorrectionRequest(items=(ItemChange(line_id=order.lines[0].id, quantity=4),))
    wanted = Correction(request=more, actor="Ani", notify=False)
    await CorrectionService(shop.uow, None).correct(order.tenant_id, order.id, wanted)

    order = await shop.order()
    assert (order.payment_method, order.due_now.amount) == ("bank_transfer", 50_000)
    assert order.lacks_deposit


async def test_an_order_expires_without_its_agreed_deposit(shop):
    rest = {"rest_on_delivery": True}
    order = await approved(shop, deposit=30_000, **rest)

    for days in (0, 1, 2):  # staff have written, so they are first asked whether it was paid
        await shop.at(order.expires_at, days=days, minutes=days)

    assert (await shop.order()).has_expired


async def test_staff_who_leave_a_deal_waiting_are_still_asked_whether_it_was_paid(shop):
    await shop.chat_env.db.execute(
        "UPDATE channels SET ai_mode = 'answer', allows_demo_model = true"
    )
    await shop.chat_env.db.execute("UPDATE tenants SET proposals_off = true")
    await place(shop)
    await agree(shop, **HALF_NOW)
    await shop.after(shop.chat_env.deliver(shop.chat_env.hooks.own("Iya bu lunas", source="app")))
    order = await shop.order()

    await shop.at(max(order.expires_at, order.deal.proposed_at + timedelta(days=1)), minutes=1)

    order = await shop.order()
    assert (order.status, order.payment_question_at is not None) == ("confirmed", True)
    await shop.at(order.expires_at, minutes=1)
    assert (await shop.order()).has_expired


async def pay_deposit_of(chat, order):
    """Pay a placed order while a change of it is the newest order."""
    money = {"method": ManualMethod.BANK_TRANSFER, "amount": order.due_now}
    return await chat.after(chat.payments.record(order.tenant_id, order.id, actor="Ani", **money))


async def postpone(chat, order, to=None):
    day = to or utc_now() + timedelta(days=30)
    async with chat.uow(order.tenant_id) as uow:
        await move_payday(uow, [order.id], day, actor="Ani")
        await uow.commit()
    return day


@pytest.mark.parametrize("is_agreed", [False, True])
async def test_only_a_rest_that_was_agreed_for_the_hand_over_waits_for_it(shop, is_agreed):
    await offer_every_method(shop.uow, shop.chat_env.tenant)
    await (approved(shop, **HALF_NOW) if is_agreed else place(shop, payment="cod"))
    await pay(shop, 30_000)
    await shop.chat_env.db.execute("UPDATE orders SET due_at = now() - interval '3 days'")

    order = await shop.order()
    async with shop.uow(order.tenant_id) as uow:
        await process_rest(uow, order, at=await uow.now())
        is_listed = await uow.tx.connection.scalar(select(is_overdue(order.tenant_id)))
        await uow.commit()

    assert is_listed == is_rest_overdue(order, "Asia/Jakarta", utc_now()) == (not is_agreed)
    assert await shop.chat_env.count("tickets") == (not is_agreed)


async def test_a_change_that_awaits_approval_becomes_a_request_with_the_deposit(shop):
    order = await approved(shop, deposit=20_000, pay_on=later_day().isoformat())
    await shop.say("jadi 4", asks(("change_order", MORE)), OK)
    assert "perlu dikonfirmasi" in await shop.say("ya")
    await postpone(shop, order)

    told = await pay_deposit_of(shop, order)

    assert told.count("sudah diteruskan ke tim") == 1
    assert (await shop.orders.get(order.tenant_id, order.id)).waiting_request.items
    assert (await shop.order()).status == "cancelled"


async def test_a_yes_after_the_deposit_files_the_change_as_a_request(shop):
    rest = {"rest_on_delivery": True}
    order = await approved(shop, deposit=20_000, **rest)
    await shop.say("jadi 4", asks(("change_order", MORE)), OK)
    await pay_deposit_of(shop, order)

    code = (await shop.order()).shown.code  # the payment's notice has come between
    assert "sudah diteruskan ke tim" in await shop.say(f"ya {code}")

    assert (await shop.orders.get(order.tenant_id, order.id)).waiting_request.items


async def test_a_new_deposit_with_the_same_day_still_lets_her_pay_the_rest_later(shop):
    day = later_day().isoformat()
    order = await approved(shop, deposit=20_000, pay_on=day)
    await shop.say("jadi 4", asks(("change_order", MORE)), OK)
    await agree(shop, deposit=10_000, pay_on=day)
    as_before = {"items": [{"product": "p1", "quantity": 2}]}
    await shop.say("2 aja", asks(("change_order", as_before)), OK)
    assert "DP sekarang: Rp10.000" in await shop.decide()

    await pay_deposit_of(shop, await shop.orders.get(order.tenant_id, order.id))

    order = await shop.orders.get(order.tenant_id, order.id)
    assert (order.paid, order.collect_later) == (10_000, True)


async def test_a_discount_on_her_change_leaves_the_day_as_it_is(shop):
    order = await approved(shop, deposit=20_000, pay_on=later_day().isoformat())
    await postpone(shop, order, to=order.due_at + timedelta(days=5))
    await shop.say("jadi 4", asks(("change_order", MORE)), OK)
    await agree(shop, discount=5_000)
    await shop.decide()
    await postpone(shop, order, to=order.due_at + timedelta(days=10))

    if "perlu dikonfirmasi" in await shop.say("ya"):
        approvals = OrderApprovalService(shop.uow)
        await approvals.approve(order.tenant_id, (await shop.order()).id, actor="Ani")

    changed = await shop.orders.get(order.tenant_id, order.id)
    assert changed.total.amount == 105_000
    assert changed.due_at == order.due_at + timedelta(days=10)


async def test_the_receipt_of_a_short_deposit_asks_for_what_it_lacks(shop):
    rest = {"rest_on_delivery": True}
    await approved(shop, deposit=20_000, **rest)

    short = await pay(shop, 15_000)
    whole = await pay(shop, 5_000)

    assert "DP masih kurang *Rp5.000*" in short
    assert ("Transfer ke" in short, "Transfer ke" in whole) == (True, False)


async def test_a_higher_deposit_is_asked_for_with_the_way_to_pay_it(shop):
    order = await approved(shop, deposit=20_000, pay_on=later_day().isoformat())
    await pay(shop, 20_000)
    request = CorrectionRequest(items=(ItemChange(line_id=order.lines[0].id, quantity=3),))
    wanted = Correction(request=request, actor="Ani")

    told = await shop.after(
        CorrectionService(shop.uow, None).correct(order.tenant_id, order.id, wanted)
    )

    assert "DP sekarang: Rp25.000" in told
    assert "Transfer ke" in told
    assert told.count("Rp25.000") > 1


async def test_her_change_keeps_the_day_that_staff_have_recorded_meanwhile(shop):
    order = await approved(shop, deposit=20_000, pay_on=later_day().isoformat())
    await postpone(shop, order, to=order.due_at + timedelta(days=5))
    await shop.say("jadi 4", asks(("change_order", MORE)), OK)
    day = await postpone(shop, order, to=order.due_at + timedelta(days=10))
    assert "perlu dikonfirmasi" in await shop.say("ya")

    approvals = OrderApprovalService(shop.uow)
    order = await approvals.approve(order.tenant_id, (await shop.order()).id, actor="Ani")

    assert (order.total.amount, order.due_at) == (110_000, day)
    assert date_text(later_day(), "id") not in order_text(order, "id")
