"""A refund that Xendit takes on may fail days later: then staff are told, and it is not stuck."""

from collections.abc import AsyncIterator
from typing import TypeAlias

import pytest
import pytest_asyncio

from commerce_agent.domain.entities.payment import Payment, RefundInProgress
from commerce_agent.domain.value_objects.payment_status import PaymentStatus
from tests.integration.commerce_agent.payments.conftest import PRICE, Till
from tests.integration.commerce_agent.payments.wired import wire
from tests.support.fake_xendit import FakeXendit

Paid: TypeAlias = tuple[Till, FakeXendit, Payment]


@pytest_asyncio.fixture(loop_scope="session")
async def paid(till: Till) -> AsyncIterator[Paid]:
    """An order that was paid by Xendit, whose refunds take time."""
    async with wire(till, FakeXendit()) as shop:
        shop.fake.refunds_take_time = True
        order, payment = await shop.till.started()
        shop.fake.pay(payment.reference)
        await shop.till.payments.status(till.tenant_id, order.id)
        yield shop.till, shop.fake, payment


async def test_a_refund_that_fails_later_is_dropped_and_staff_send_it_by_hand(paid: Paid) -> None:
    till, fake, payment = paid
    begun = await till.payments.refund(till.tenant_id, payment.id, actor="Ani")
    assert begun.refund_due is not None
    await till.later(minutes=6)
    await till.work()
    assert await till.tickets() == []

    fake.end_refunds("FAILED", "ACCOUNT_NOT_FOUND")
    await till.later(minutes=6)
    await till.work()

    kept = await till.payment(payment)
    assert (kept.status, kept.refund_due) == (PaymentStatus.PAID, None)
    assert await till.tickets() == ["refund_refused"]
    assert "ACCOUNT_NOT_FOUND" in await till.db.fetchval("SELECT description FROM tickets")
    assert len(fake.made("POST", "/refunds")) == 1

    by_hand = await till.payments.refund(till.tenant_id, payment.id, actor="Ani", by_hand=True)
    assert by_hand.status is PaymentStatus.REFUNDED


async def test_after_a_refund_that_failed_another_one_can_succeed(paid: Paid) -> None:
    till, fake, payment = paid
    await till.payments.refund(till.tenant_id, payment.id, actor="Ani")
    with pytest.raises(RefundInProgress):
        await till.payments.refund(till.tenant_id, payment.id, actor="Ani")
    fake.end_refunds("FAILED")
    await till.later(minutes=6)
    await till.work()

    fake.refunds_take_time = False
    done = await till.payments.refund(till.tenant_id, payment.id, actor="Ani")

    assert done.status is PaymentStatus.REFUNDED
    assert fake.money(payment.reference) == 0


async def test_what_went_back_by_hand_and_at_the_provider_is_shown(paid: Paid) -> None:
    """Staff did not want to wait, and the provider's refund came through after all."""
    till, fake, payment = paid
    await till.payments.refund(till.tenant_id, payment.id, actor="Ani")
    await till.payments.refund(till.tenant_id, payment.id, actor="Ani", by_hand=True)

    fake.end_refunds()
    await till.later(minutes=6)
    await till.work()

    assert await till.money() == {"captured": 2 * PRICE, "refunded": -2 * PRICE}
    assert await till.tickets() == ["refunded_twice"]
