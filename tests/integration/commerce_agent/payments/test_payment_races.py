"""Those who meet over one order: whoever comes second finds what the first one did."""

import asyncio
from collections.abc import Awaitable

from commerce_agent.application.ports.payments.gateway import TransactionState
from commerce_agent.domain.entities.order import IllegalOrderTransition
from commerce_agent.domain.entities.payment import BadRefund, Payment, RefundInProgress
from commerce_agent.domain.services.optimistic_lock import VersionConflict
from shared.kernel.errors import DomainError
from tests.integration.commerce_agent.payments.conftest import PRICE, Till

TOTAL = 2 * PRICE


async def at_once(*doing: Awaitable[object]) -> list[object]:
    """Everything that was refused is an outcome; anything else is a fault."""
    outcomes = await asyncio.gather(*doing, return_exceptions=True)
    for outcome in outcomes:
        if isinstance(outcome, BaseException) and not isinstance(outcome, DomainError):
            raise outcome
    return outcomes


async def test_of_pay_and_expire_at_the_same_moment_the_goods_go_one_way(till: Till) -> None:
    order, payment = await till.started()
    await till.db.execute("DELETE FROM queue_messages WHERE kind = 'payment.check'")
    till.provider.pay(payment.reference)
    await till.later(minutes=61)
    [hold] = [claim for claim in await till.due() if claim.kind == "order.expire"]

    await at_once(
        till.handlers["order.expire"](hold),
        till.checks.check(till.tenant_id, payment.id),
        till.checks.check(till.tenant_id, payment.id),
    )

    assert await till.standing(order) == ("paid", 8, 0)
    assert await till.money() == {"captured": TOTAL, "allocated": -TOTAL}


async def test_of_cancel_and_pay_at_the_same_moment_the_money_is_not_lost(till: Till) -> None:
    order, payment = await till.started()
    till.provider.pay(payment.reference)

    cancelled, _ = await at_once(
        till.orders.cancel(till.tenant_id, order.id, actor="customer"),
        till.checks.check(till.tenant_id, payment.id),
    )
    await till.work()

    if isinstance(cancelled, IllegalOrderTransition):
        assert await till.standing(order) == ("paid", 8, 0)
        assert await till.money() == {"captured": TOTAL, "allocated": -TOTAL}
    else:
        assert await till.standing(order) == ("cancelled", 10, 0)
        assert await till.money() == {"captured": TOTAL, "unapplied": -TOTAL}
        assert await till.tickets() == ["paid_after_cancellation"]


async def test_two_of_the_staff_who_refund_one_order_refund_it_once(till: Till) -> None:
    order, payment = await till.started()
    till.provider.pay(payment.reference)
    await till.payments.status(till.tenant_id, order.id)

    outcomes = await at_once(
        *(till.payments.refund(till.tenant_id, payment.id, actor=who) for who in ("Rina", "Budi"))
    )

    refused = (BadRefund, RefundInProgress, VersionConflict)
    assert sum(isinstance(each, refused) for each in outcomes) == 1
    assert sum(isinstance(each, Payment) for each in outcomes) == 1
    assert list(till.provider.refunds.values()) == [TOTAL]
    assert await till.standing(order) == ("refunded", 10, 0)


async def test_of_a_refund_and_a_shipment_at_the_same_moment_the_stock_is_right(till: Till) -> None:
    order, payment = await till.started()
    till.provider.pay(payment.reference)
    await till.payments.status(till.tenant_id, order.id)

    _, shipped = await at_once(
        till.payments.refund(till.tenant_id, payment.id, actor="Rina"),
        till.orders.ship(till.tenant_id, order.id),
    )

    has_left = not isinstance(shipped, IllegalOrderTransition)
    assert await till.standing(order) == ("refunded", 8 if has_left else 10, 0)


async def test_an_answer_that_is_overtaken_undoes_nothing(till: Till) -> None:
    """The first question is answered "denied"; while that is on its way the customer pays, and the
    second answer arrives before it."""
    order, payment = await till.started()
    till.provider.say(payment.reference, TransactionState.FAILED)
    answered, go_on = asyncio.Event(), asyncio.Event()
    till.provider.hold_next_answer(answered, go_on)

    slow = asyncio.create_task(till.checks.check(till.tenant_id, payment.id))
    await answered.wait()
    till.provider.pay(payment.reference)
    await till.checks.check(till.tenant_id, payment.id)
    go_on.set()
    await slow

    assert await till.standing(order) == ("paid", 8, 0)
    assert await till.tickets() == []
