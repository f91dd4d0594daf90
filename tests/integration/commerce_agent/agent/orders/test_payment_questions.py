"""Once staff have written since an order, they are asked before its customer is chased."""

import random
from datetime import timedelta

import pytest

from commerce_agent.application.services.deadlines.payment_questions import (
    PaymentQuestionService,
    wait_for_staff,
)
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.domain.entities.proposals.content import (
    PaymentBasis,
    ProposedPayment,
)
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentMethod
from shared.kernel.money import Money
from tests.support.commerce.own_number.coffee_chat import OK
from tests.support.commerce.own_number.coffee_chat import coffee as coffee
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.fakes.scripted_model import asks

REMINDER = "Mohon bayar"


async def ordered(chat, payment="bank_transfer", *, mode="answer", source="app"):
    """Place an order, after which the shop writes from its phone."""
    env = chat.chat_env
    await chat.agree(payment)
    await env.db.execute("UPDATE tenants SET proposals_off = true WHERE id = $1", env.tenant)
    await env.db.execute("UPDATE channels SET ai_mode = $1, allows_demo_model = true", mode)
    await env.deliver(env.hooks.own("Iya bu lunas, makasih", source=source))
    await chat.settle()
    return await chat.order()


async def not_yet(chat, order):
    return await chat.after(
        PaymentQuestionService(chat.uow).answer_unpaid(order.tenant_id, order.id)
    )


@pytest.mark.quick
async def test_reminder_and_expiry_wait_for_one_day(coffee):
    deadline = (await ordered(coffee)).expires_at

    assert await coffee.at(deadline, minutes=-5) == ""
    assert (await coffee.order()).payment_question_at is not None
    assert await coffee.at(deadline, hours=23) == ""
    assert (
        await coffee.chat_env.count(
            "queue_messages", "kind LIKE 'order.%' AND available_at <= platform_now()"
        )
        == 0
    )

    assert REMINDER in await coffee.at(deadline, days=1, minutes=-5)
    assert "belum dibayar" in await coffee.at(deadline, days=1)
    assert (await coffee.order()).has_expired


async def propose(chat, order, content):
    async with chat.uow(order.tenant_id) as uow:
        proposal = Proposal.create(
            tenant_id=order.tenant_id,
            conversation_id=await chat.chat_env.conversation_id(),
            content=content,
            quoted_ids=(),
            at=order.confirmed_at,
        )
        uow.proposals.add(proposal)
        await uow.commit()


def paid(order, basis=PaymentBasis.STAFF):
    return ProposedPayment(
        order_id=order.id,
        amount=order.total,
        method=None,
        paid_at=order.confirmed_at,
        paid_before=Money(0, "IDR"),
        basis=basis,
    )


async def test_an_order_waits_for_its_card_for_a_week(coffee):
    order = await ordered(coffee)
    await propose(coffee, order, paid(order))

    for days in range(7):
        assert await coffee.at(order.expires_at, days=days, minutes=-5) == ""
    assert (await coffee.order()).holds_stock

    assert REMINDER in await coffee.at(order.confirmed_at, days=7, minutes=1)
    assert "belum dibayar" in await coffee.at(order.expires_at, days=8)
    assert (await coffee.order()).has_expired


async def test_a_customers_claim_holds_no_order_for_a_second_day(coffee):
    order = await ordered(coffee)
    await propose(coffee, order, paid(order, PaymentBasis.CUSTOMER))

    for days in (0, 1):
        await coffee.at(order.expires_at, days=days)

    assert (await coffee.order()).has_expired


async def test_nothing_waits_for_a_message_that_no_person_typed(coffee):
    deadline = (await ordered(coffee, source="api")).expires_at

    assert REMINDER in await coffee.at(deadline, minutes=-5)
    assert "belum dibayar" in await coffee.at(deadline)


async def test_not_yet_reminds_once_and_gives_the_full_time_to_pay(coffee):
    order = await ordered(coffee)
    assert await coffee.at(order.expires_at, hours=1) == ""

    assert REMINDER in await not_yet(coffee, order)
    assert await not_yet(coffee, order) == ""

    assert await coffee.at(order.expires_at, hours=3.9) == ""
    assert "belum dibayar" in await coffee.at(order.expires_at, hours=4)


async def test_the_agent_says_that_staff_check_and_its_deadline_holds(coffee):
    env = coffee.chat_env
    order = await ordered(coffee)
    async with coffee.uow(env.tenant) as uow:
        await wait_for_staff(
            uow, await uow.orders.get(order.id), at=order.confirmed_at - timedelta(seconds=2)
        )
        await uow.commit()
    await coffee.after(
        env.people.return_to_ai(env.tenant, await env.conversation_id(), actor="Ani")
    )

    reply = await coffee.say("udah lunas kan", asks(("check_payment_status", {})), OK)
    await not_yet(coffee, order)

    assert "kami cek dulu ke tim" in reply
    assert (await coffee.order()).expires_at == order.expires_at + timedelta(days=1)


async def test_a_link_that_closed_during_the_wait_is_renewed(coffee, provider):
    await offer_every_method(coffee.uow, coffee.chat_env.tenant, methods=(PaymentMethod.LINK,))
    order = await ordered(coffee, "link")
    assert await coffee.at(order.expires_at, hours=1) == ""

    assert "http" in await not_yet(coffee, order)
    assert len(provider.pages) == 2


@pytest.mark.parametrize("writes_again", [True, False])
async def test_the_rest_waits_only_for_a_message_after_the_deposit(coffee, writes_again):
    env = coffee.chat_env
    order = await ordered(coffee)
    await ManualPaymentService(coffee.uow, coffee.checks, random.Random()).record(
        env.tenant,
        order.id,
        method=ManualMethod.CASH,
        amount=Money(20_000, "IDR"),
        actor="Ani",
        allow_partial=True,
    )
    if writes_again:
        await env.deliver(env.hooks.own("Sisanya juga sudah ya"))
    await coffee.settle()

    when_due = await coffee.at((await coffee.order()).due_at)
    when_answered = await not_yet(coffee, order)

    assert ("Rp30.000" in when_due, "Rp30.000" in when_answered) == (not writes_again, writes_again)
