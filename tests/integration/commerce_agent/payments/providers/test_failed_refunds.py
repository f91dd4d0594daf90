"""A refund that Xendit accepted and that fails days later is reported to staff and can be
resolved."""

from collections.abc import AsyncIterator
from typing import TypeAlias

import pytest
import pytest_asyncio

from commerce_agent.domain.entities.payment import Payment, RefundInProgress
from commerce_agent.domain.value_objects.payments import PaymentStatus
from tests.support.commerce.payments.shop import PRICE, PaymentEnv
from tests.support.commerce.payments.wired_shop import wire
from tests.support.fakes.fake_xendit_payments import FakeXenditPayments

Paid: TypeAlias = tuple[PaymentEnv, FakeXenditPayments, Payment]


@pytest_asyncio.fixture(loop_scope="session")
async def paid(payment_env: PaymentEnv) -> AsyncIterator[Paid]:
    """An order that was paid by Xendit, whose refunds take time."""
    async with wire(payment_env, FakeXenditPayments()) as shop:
        shop.fake.refunds_take_time = True
        order, payment = await shop.payment_env.started()
        shop.fake.pay(payment.reference)
        await shop.payment_env.payments.status(payment_env.tenant_id, order.id)
        yield shop.payment_env, shop.fake, payment


async def test_a_refund_that_fails_later_is_dropped_and_staff_send_it_by_hand(paid: Paid) -> None:
    payment_env, fake, payment = paid
    begun = await payment_env.payments.refund(payment_env.tenant_id, payment.id, actor="Ani")
    assert begun.refund_due is not None
    await payment_env.later(minutes=6)
    await payment_env.work()
    assert await payment_env.tickets() == []

    fake.end_refunds("FAILED", "ACCOUNT_NOT_FOUND")
    await payment_env.later(minutes=6)
    await payment_env.work()

    kept = await payment_env.payment(payment)
    assert (kept.status, kept.refund_due) == (PaymentStatus.PAID, None)
    assert await payment_env.tickets() == ["refund_refused"]
    assert "ACCOUNT_NOT_FOUND" in await payment_env.db.fetchval("SELECT description FROM tickets")
    assert len(fake.made("POST", "/refunds")) == 1

    by_hand = await payment_env.payments.refund(
        payment_env.tenant_id, payment.id, actor="Ani", by_hand=True
    )
    assert by_hand.status is PaymentStatus.REFUNDED


async def test_after_a_refund_that_failed_another_one_can_succeed(paid: Paid) -> None:
    payment_env, fake, payment = paid
    await payment_env.payments.refund(payment_env.tenant_id, payment.id, actor="Ani")
    with pytest.raises(RefundInProgress):
        await payment_env.payments.refund(payment_env.tenant_id, payment.id, actor="Ani")
    fake.end_refunds("FAILED")
    await payment_env.later(minutes=6)
    await payment_env.work()

    fake.refunds_take_time = False
    done = await payment_env.payments.refund(payment_env.tenant_id, payment.id, actor="Ani")

    assert done.status is PaymentStatus.REFUNDED
    assert fake.money(payment.reference) == 0


async def test_refund_both_by_hand_and_at_the_provider_opens_a_ticket(paid: Paid) -> None:
    """Staff did not want to wait, and the provider's refund came through after all."""
    payment_env, fake, payment = paid
    await payment_env.payments.refund(payment_env.tenant_id, payment.id, actor="Ani")
    await payment_env.payments.refund(payment_env.tenant_id, payment.id, actor="Ani", by_hand=True)

    fake.end_refunds()
    await payment_env.later(minutes=6)
    await payment_env.work()

    assert await payment_env.money() == {"captured": 2 * PRICE, "refunded": -2 * PRICE}
    assert await payment_env.tickets() == ["refunded_twice"]
