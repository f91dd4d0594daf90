"""One live link per order, whatever happens to the calls that make it."""

import asyncio
from datetime import timedelta

import pytest

from commerce_agent.application.ports.payments.gateway import (
    ProviderRefused,
    ProviderUnavailable,
    TransactionState,
)
from commerce_agent.application.services.payments.payment_service import (
    NoPaymentAccount,
    NothingToPay,
    PaymentTooLate,
)
from commerce_agent.domain.value_objects.payments import PaymentStatus
from commerce_agent.infrastructure.persistence.sweeps import SqlSweeper
from shared.kernel.money import Money
from tests.support.commerce.payments.shop import PRICE, PaymentEnv


@pytest.mark.quick
async def test_an_order_gets_a_page_that_ends_before_its_hold(payment_env: PaymentEnv) -> None:
    order, payment = await payment_env.started()

    assert payment.url == f"https://pay.test/{payment.reference}"
    assert payment.reference.startswith(f"{order.number}-")
    assert payment.amount == order.total == Money(2 * PRICE, "IDR")
    assert order.expires_at is not None
    assert payment.closes_at == order.expires_at - timedelta(minutes=2)
    page = payment_env.provider.pages[payment.reference]
    assert (page.customer_name, page.customer_phone) == ("Sari", "+628123456789")
    assert [(item.code, item.quantity) for item in page.items] == [("AR-250", 2)]


async def test_of_ten_who_ask_at_once_all_get_one_link(payment_env: PaymentEnv) -> None:
    order = await payment_env.confirmed()

    asked = (payment_env.payments.start(payment_env.tenant_id, order.id) for _ in range(10))
    links = {payment.url for payment in await asyncio.gather(*asked)}

    assert len(links) == 1
    assert await payment_env.db.fetchval("SELECT count(*) FROM payments") == 1


async def test_a_page_whose_answer_was_lost_is_made_by_the_worker_under_the_same_name(
    payment_env: PaymentEnv,
) -> None:
    order = await payment_env.confirmed()
    payment_env.provider.answers_are_lost = True
    with pytest.raises(ProviderUnavailable):
        await payment_env.payments.start(payment_env.tenant_id, order.id)
    payment_env.provider.answers_are_lost = False

    await payment_env.later(seconds=16)
    assert await payment_env.work() == ["payment.check"]
    payment = await payment_env.payments.start(payment_env.tenant_id, order.id)

    assert payment.url
    assert payment_env.provider.calls == [f"create {payment.reference}"] * 2


async def test_page_with_a_lost_link_is_expired_and_replaced(
    payment_env: PaymentEnv,
) -> None:
    order = await payment_env.confirmed()
    payment_env.provider.answers_are_lost = True
    with pytest.raises(ProviderUnavailable):
        await payment_env.payments.start(payment_env.tenant_id, order.id)
    payment_env.provider.answers_are_lost = False
    [first] = payment_env.provider.pages
    payment_env.provider.say(first, TransactionState.PENDING)

    payment = await payment_env.payments.start(payment_env.tenant_id, order.id)

    assert payment.reference != first
    assert payment.reference.endswith("-B")
    stands = await payment_env.db.fetch("SELECT reference, status FROM payments ORDER BY id")
    assert [tuple(row) for row in stands] == [(first, "expired"), (payment.reference, "open")]


async def test_work_that_was_lost_with_its_worker_is_found(payment_env: PaymentEnv) -> None:
    order = await payment_env.confirmed()
    payment_env.provider.away = True
    with pytest.raises(ProviderUnavailable):
        await payment_env.payments.start(payment_env.tenant_id, order.id)
    payment_env.provider.away = False
    await payment_env.db.execute("DELETE FROM queue_messages WHERE kind = 'payment.check'")

    await payment_env.later(seconds=60)
    assert await SqlSweeper(payment_env.database).restore_lost_work() == 1
    await payment_env.work()

    assert await payment_env.db.fetchval("SELECT status FROM payments") == "open"


async def test_a_provider_that_makes_no_page_is_shown_to_staff_once_a_day(
    payment_env: PaymentEnv,
) -> None:
    order = await payment_env.confirmed()
    payment_env.provider.refuses_pages = True
    for _ in range(2):
        with pytest.raises(ProviderRefused):
            await payment_env.payments.start(payment_env.tenant_id, order.id)

    assert await payment_env.db.fetchval("SELECT count(*) FROM tickets") == 1
    payment_env.provider.refuses_pages = False
    assert (await payment_env.payments.start(payment_env.tenant_id, order.id)).reference.endswith(
        "-C"
    )


async def test_only_an_order_that_waits_for_money_can_be_paid(payment_env: PaymentEnv) -> None:
    draft = await payment_env.orders.open_draft(payment_env.tenant_id, payment_env.customer_id)
    with pytest.raises(NothingToPay) as refused:
        await payment_env.payments.start(payment_env.tenant_id, draft.id)
    assert refused.value.data == {"status": "draft"}

    order = await payment_env.confirmed()
    payment_env.gateways.accounts.clear()
    with pytest.raises(NoPaymentAccount):
        await payment_env.payments.start(payment_env.tenant_id, order.id)
    assert await payment_env.db.fetchval("SELECT count(*) FROM payments") == 0


async def test_payment_started_just_before_expiry_extends_the_hold_once(
    payment_env: PaymentEnv,
) -> None:
    order = await payment_env.confirmed()
    await payment_env.later(minutes=58)
    payment = await payment_env.payments.start(payment_env.tenant_id, order.id)
    assert payment.closes_at - payment.created_at == timedelta(minutes=6)

    await payment_env.later(minutes=6, seconds=10)
    await payment_env.work()
    assert (await payment_env.payment(payment)).status is PaymentStatus.EXPIRED
    with pytest.raises(PaymentTooLate):
        await payment_env.payments.start(payment_env.tenant_id, order.id)
    await payment_env.later(minutes=2)
    await payment_env.work()
    assert await payment_env.standing(order) == ("expired", 10, 0)


async def test_a_customer_who_says_to_have_paid_is_checked_at_once(payment_env: PaymentEnv) -> None:
    order, payment = await payment_env.started()
    before = await payment_env.payments.status(payment_env.tenant_id, order.id)
    assert (before.order.status, before.is_fresh) == ("confirmed", True)

    payment_env.provider.pay(payment.reference)
    after = await payment_env.payments.status(payment_env.tenant_id, order.id)

    assert (after.order.status, after.is_fresh) == ("paid", True)
    assert await payment_env.standing(order) == ("paid", 8, 0)


async def test_while_the_provider_is_away_the_customer_hears_what_we_know(
    payment_env: PaymentEnv,
) -> None:
    order, payment = await payment_env.started()
    payment_env.provider.pay(payment.reference)
    payment_env.provider.away = True

    standing = await payment_env.payments.status(payment_env.tenant_id, order.id)

    assert (standing.order.status, standing.is_fresh) == ("confirmed", False)


async def test_a_refund_whose_answer_was_lost_happens_once(payment_env: PaymentEnv) -> None:
    order, payment = await payment_env.started()
    payment_env.provider.pay(payment.reference)
    await payment_env.payments.status(payment_env.tenant_id, order.id)
    payment_env.provider.answers_are_lost = True
    with pytest.raises(ProviderUnavailable):
        await payment_env.payments.refund(
            payment_env.tenant_id, payment.id, amount=50_000, actor="Rina"
        )
    payment_env.provider.answers_are_lost = False

    await payment_env.later(minutes=6)
    await payment_env.work()

    refunded = await payment_env.payment(payment)
    assert (refunded.status, refunded.balance.refunded) == ("partly_refunded", 50_000)
    assert list(payment_env.provider.refunds.values()) == [50_000]
    assert await payment_env.standing(order) == ("paid", 8, 0)
    assert await payment_env.tickets() == []


async def test_refund_refused_by_the_provider_can_be_recorded_by_hand(
    payment_env: PaymentEnv,
) -> None:
    order, payment = await payment_env.started()
    payment_env.provider.pay(payment.reference)
    await payment_env.payments.status(payment_env.tenant_id, order.id)
    payment_env.provider.refuses_refunds = True
    with pytest.raises(ProviderRefused):
        await payment_env.payments.refund(payment_env.tenant_id, payment.id, actor="Rina")
    assert await payment_env.tickets() == ["refund_refused"]
    assert await payment_env.standing(order) == ("paid", 8, 0)

    await payment_env.payments.refund(
        payment_env.tenant_id, payment.id, actor="Rina", reason="transfer BCA", by_hand=True
    )
    await payment_env.later(minutes=6)
    await payment_env.work()

    assert await payment_env.standing(order) == ("refunded", 10, 0)
    assert (await payment_env.payment(payment)).by_hand == 2 * PRICE
