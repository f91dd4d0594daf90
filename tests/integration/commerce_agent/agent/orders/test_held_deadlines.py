"""Reminders and expiry wait while the order's number is behind, and the lost time is added."""

import random
from datetime import timedelta

import pytest

from commerce_agent.application.services.deadlines.outages import end_wait
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentMethod
from shared.kernel.money import Money
from tests.support.audit.databases import violations
from tests.support.commerce.own_number.coffee_chat import OK
from tests.support.commerce.own_number.coffee_chat import coffee as coffee
from tests.support.commerce.payments.settings import offer_every_method, send_proof
from tests.support.fakes.scripted_model import asks

REMINDER = "Mohon bayar"
EXPIRED = "belum dibayar"
HOUR = timedelta(hours=1)


async def fall_behind(chat, since):
    await chat.chat_env.db.execute("UPDATE channels SET heard_until = $1", since)


async def fail_feed(chat, since):
    await chat.chat_env.db.execute(
        "INSERT INTO bank_feeds (tenant_id, id, token_ciphertext, is_webhook_registered, refreshes,"
        " accounts, poll_at, is_out_of_points, is_token_refused, failing_since)"
        " VALUES ($1, gen_random_uuid(), '', true, false, '[]', now(), false, false, $2)",
        chat.chat_env.tenant,
        since,
    )


async def ordered_before_outage(chat, payment="bank_transfer"):
    """Place an order, whose number hears nothing from 50 minutes before its deadline."""
    await chat.agree(payment)
    order = await chat.order()
    await fall_behind(chat, order.expires_at - timedelta(minutes=50))
    return order


async def catch_up(chat):
    async with chat.uow(chat.chat_env.tenant) as uow:
        for channel in await uow.channels.all():
            await end_wait(uow, channel, at=await uow.now())
        await uow.commit()


async def extensions(chat):
    return await chat.chat_env.count("domain_events", "name = 'order.hold_extended'")


@pytest.mark.quick
async def test_reminder_and_expiry_come_later_by_the_lost_time(coffee):
    deadline = (await ordered_before_outage(coffee)).expires_at
    assert await coffee.at(deadline, minutes=-5) == ""
    assert await coffee.at(deadline, minutes=10) == ""

    await catch_up(coffee)

    assert (await coffee.order()).expires_at == deadline + HOUR
    assert await extensions(coffee) == 1
    assert REMINDER in await coffee.at(deadline, minutes=55)
    assert EXPIRED in await coffee.at(deadline + HOUR)


@pytest.mark.quick
@pytest.mark.parametrize(("earlier", "later"), [(fall_behind, fail_feed), (fail_feed, fall_behind)])
async def test_with_the_number_and_the_feed_behind_the_earlier_start_counts(coffee, earlier, later):
    await coffee.agree("bank_transfer")
    deadline = (await coffee.order()).expires_at
    await earlier(coffee, deadline - timedelta(minutes=50))
    await later(coffee, deadline + timedelta(minutes=5))

    await coffee.at(deadline, minutes=10)
    assert not (await coffee.order()).has_expired

    await catch_up(coffee)
    assert (await coffee.order()).expires_at == deadline + HOUR


async def test_a_proof_found_after_the_deadline_is_in_time(coffee):
    order = await ordered_before_outage(coffee)
    assert await coffee.at(order.expires_at, minutes=10) == ""

    assert await send_proof(coffee.uow, order.tenant_id, order.customer_id)
    await catch_up(coffee)

    assert await coffee.at(order.expires_at, hours=2) == ""
    proven = await coffee.order()
    assert (proven.status, proven.expires_at) == ("confirmed", None)


async def test_a_deadline_before_the_outage_stands(coffee):
    order = await ordered_before_outage(coffee)
    await fall_behind(coffee, order.expires_at)

    assert await coffee.at(order.expires_at + HOUR) == ""
    assert (await coffee.order()).has_expired

    await catch_up(coffee)
    assert EXPIRED in await coffee.at(order.expires_at + 2 * HOUR)


async def test_after_three_days_staff_are_told_instead_of_the_customer(coffee):
    deadline = (await ordered_before_outage(coffee)).expires_at
    assert await coffee.at(deadline, days=3, hours=-1) == ""
    assert (await coffee.order()).holds_stock
    assert "order-hold-open" not in str(await violations(coffee.chat_env.db))

    assert await coffee.at(deadline, days=3) == ""

    assert (await coffee.order()).has_expired
    assert await coffee.chat_env.count("tickets", "source_key LIKE '% expired_unheard'") == 1
    await catch_up(coffee)
    assert await coffee.at(deadline, days=4) == ""


async def test_an_order_without_an_active_number_does_not_wait(coffee):
    order = await ordered_before_outage(coffee)
    await coffee.chat_env.db.execute("UPDATE channels SET active = false")

    await coffee.at(order.expires_at)

    assert (await coffee.order()).has_expired


async def test_a_link_closes_at_its_own_time_and_the_reminder_renews_it(coffee, provider):
    await offer_every_method(coffee.uow, coffee.chat_env.tenant, methods=(PaymentMethod.LINK,))
    order = await ordered_before_outage(coffee, "link")
    assert await coffee.at(order.expires_at, minutes=10) == ""

    await catch_up(coffee)

    remind_at = await coffee.chat_env.db.fetchval(
        "SELECT greatest(available_at, platform_now()) FROM queue_messages"
        " WHERE kind = 'order.notice'"
    )
    assert "http" in await coffee.at(remind_at)
    assert len(provider.pages) == 2


async def test_a_customer_who_asks_during_the_wait_can_still_pay(coffee):
    await offer_every_method(coffee.uow, coffee.chat_env.tenant, methods=(PaymentMethod.LINK,))
    order = await ordered_before_outage(coffee, "link")
    await coffee.at(order.expires_at, minutes=10)
    coffee.waited = order.expires_at - order.confirmed_at  # it dates her message

    reply = await coffee.say("bayarnya gimana", asks(("initiate_payment", {})), OK)
    await catch_up(coffee)

    assert "http" in reply
    assert "held_until" not in str(coffee.shop_data)
    assert (await coffee.order()).expires_at == order.expires_at + HOUR


async def test_the_rest_is_asked_for_after_the_outage_and_keeps_its_day(coffee):
    order = await ordered_before_outage(coffee)
    await ManualPaymentService(coffee.uow, coffee.checks, random.Random()).record(
        order.tenant_id,
        order.id,
        method=ManualMethod.CASH,
        amount=Money(20_000, "IDR"),
        actor="Ani",
        allow_partial=True,
    )
    await coffee.settle()
    due_at = (await coffee.order()).due_at
    await fall_behind(coffee, due_at - timedelta(days=1))

    assert await coffee.at(due_at) == ""
    assert "Rp30.000" in await coffee.after(catch_up(coffee))
    assert (await coffee.order()).due_at == due_at
