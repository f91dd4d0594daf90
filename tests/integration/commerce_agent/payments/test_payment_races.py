"""Concurrent operations on one order: the second sees the result of the first."""

import asyncio

from commerce_agent.application.ports.payments.gateway import TransactionState
from commerce_agent.domain.entities.orders.errors import IllegalOrderTransition
from commerce_agent.domain.entities.payment import BadRefund, Payment, RefundInProgress
from commerce_agent.domain.services.optimistic_lock import VersionConflict
from tests.support.commerce.payments.receipts import at_once
from tests.support.commerce.payments.shop import PRICE, PaymentEnv

TOTAL = 2 * PRICE


async def test_of_pay_and_expire_at_the_same_moment_the_goods_go_one_way(
    payment_env: PaymentEnv,
) -> None:
    order, payment = await payment_env.started()
    await payment_env.db.execute("DELETE FROM queue_messages WHERE kind = 'payment.check'")
    payment_env.provider.pay(payment.reference)
    await payment_env.later(minutes=61)
    [hold] = [claim for claim in await payment_env.due() if claim.kind == "order.expire"]

    await at_once(
        payment_env.handlers["order.expire"](hold),
        payment_env.checks.check(payment_env.tenant_id, payment.id),
        payment_env.checks.check(payment_env.tenant_id, payment.id),
    )

    assert await payment_env.standing(order) == ("paid", 8, 0)
    assert await payment_env.money() == {"captured": TOTAL, "allocated": -TOTAL}


async def test_of_cancel_and_pay_at_the_same_moment_the_money_is_not_lost(
    payment_env: PaymentEnv,
) -> None:
    order, payment = await payment_env.started()
    payment_env.provider.pay(payment.reference)

    cancelled, _ = await at_once(
        payment_env.orders.cancel(payment_env.tenant_id, order.id, actor="customer"),
        payment_env.checks.check(payment_env.tenant_id, payment.id),
    )
    await payment_env.work()

    if isinstance(cancelled, IllegalOrderTransition):
        assert await payment_env.standing(order) == ("paid", 8, 0)
        assert await payment_env.money() == {"captured": TOTAL, "allocated": -TOTAL}
    else:
        assert await payment_env.standing(order) == ("cancelled", 10, 0)
        assert await payment_env.money() == {"captured": TOTAL, "unapplied": -TOTAL}
        assert await payment_env.tickets() == ["paid_after_cancellation"]


async def test_two_of_the_staff_who_refund_one_order_refund_it_once(
    payment_env: PaymentEnv,
) -> None:
    order, payment = await payment_env.started()
    payment_env.provider.pay(payment.reference)
    await payment_env.payments.status(payment_env.tenant_id, order.id)

    outcomes = await at_once(
        *(
            payment_env.payments.refund(payment_env.tenant_id, payment.id, actor=who)
            for who in ("Rina", "Budi")
        )
    )

    refused = (BadRefund, RefundInProgress, VersionConflict)
    assert sum(isinstance(each, refused) for each in outcomes) == 1
    assert sum(isinstance(each, Payment) for each in outcomes) == 1
    assert list(payment_env.provider.refunds.values()) == [TOTAL]
    assert await payment_env.standing(order) == ("refunded", 10, 0)


async def test_of_a_refund_and_a_shipment_at_the_same_moment_the_stock_is_right(
    payment_env: PaymentEnv,
) -> None:
    order, payment = await payment_env.started()
    payment_env.provider.pay(payment.reference)
    await payment_env.payments.status(payment_env.tenant_id, order.id)

    _, shipped = await at_once(
        payment_env.payments.refund(payment_env.tenant_id, payment.id, actor="Rina"),
        payment_env.orders.ship(payment_env.tenant_id, order.id),
    )

    has_left = not isinstance(shipped, IllegalOrderTransition)
    assert await payment_env.standing(order) == ("refunded", 8 if has_left else 10, 0)


async def test_an_answer_that_is_overtaken_undoes_nothing(payment_env: PaymentEnv) -> None:
    """The first question is answered "denied"; while that is on its way the customer pays, and the
    second answer arrives before it."""
    order, payment = await payment_env.started()
    payment_env.provider.say(payment.reference, TransactionState.FAILED)
    answered = asyncio.Event()
    go_on = asyncio.Event()
    payment_env.provider.hold_next_answer(answered, go_on)

    slow = asyncio.create_task(payment_env.checks.check(payment_env.tenant_id, payment.id))
    await answered.wait()
    payment_env.provider.pay(payment.reference)
    await payment_env.checks.check(payment_env.tenant_id, payment.id)
    go_on.set()
    await slow

    assert await payment_env.standing(order) == ("paid", 8, 0)
    assert await payment_env.tickets() == []
