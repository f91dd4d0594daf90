"""Payments that staff record. The `till` fixture audits ledger and stock after each test."""

import asyncio
import random

import pytest

from commerce_agent.application.ports.stock import OutOfStock
from commerce_agent.application.services.payments.manual_payments import (
    AlreadyPaid,
    AmountTooHigh,
    AmountTooLow,
    ManualPaymentService,
    NothingToReverse,
)
from commerce_agent.application.services.payments.payment_service import NothingToPay
from commerce_agent.domain.value_objects.payment_method import ManualMethod
from shared.kernel.money import CurrencyMismatch, Money
from tests.integration.commerce_agent.payments.conftest import PRICE

TOTAL = 2 * PRICE


def service(till):
    return ManualPaymentService(till.orders.uow, till.checks, random.Random())


def record(till, order, amount=TOTAL, currency="IDR", **more):
    money = Money(amount, currency)
    return service(till).record(
        till.tenant_id, order.id, method=ManualMethod.CASH, amount=money, actor="Dewi", **more
    )


def reverse(till, order):
    return service(till).reverse(till.tenant_id, order.id, reason="wrong order", actor="Budi")


async def test_concurrent_taps_pay_once_and_close_the_link(till):
    order, link = await till.started()

    results = await asyncio.gather(*(record(till, order) for _ in range(4)), return_exceptions=True)

    assert sum(isinstance(each, AlreadyPaid) for each in results) == 3
    assert await till.standing(order) == ("paid", 8, 0)
    assert await till.money() == {"captured": TOTAL, "allocated": -TOTAL}
    assert await till.spent() == (1, TOTAL)
    assert till.provider.calls[-1] == f"expire {link.reference}"
    notices = await till.db.fetch("SELECT key FROM queue_messages WHERE kind = 'order.notice'")
    assert f"order.paid {order.id}" in [row["key"] for row in notices]


async def test_a_wrong_amount_or_a_cancelled_order_books_nothing(till):
    order = await till.confirmed()
    for error, amount, currency in (
        (AmountTooLow, TOTAL - 1, "IDR"),
        (AmountTooHigh, TOTAL + 1, "IDR"),
        (CurrencyMismatch, TOTAL, "USD"),
    ):
        with pytest.raises(error):
            await record(till, order, amount, currency)
    await till.orders.cancel(till.tenant_id, order.id, actor="Dewi")
    with pytest.raises(NothingToPay):
        await record(till, order)

    assert await till.money() == {}


async def test_an_accepted_overpayment_is_owed_and_refunded_by_hand(till):
    order = await till.confirmed()
    payment = await record(till, order, TOTAL + 500, allow_overpayment=True)
    assert await till.money() == {"captured": TOTAL + 500, "allocated": -TOTAL, "unapplied": -500}
    assert await till.tickets() == ["surplus"]

    await till.payments.refund(till.tenant_id, payment.id, amount=500, actor="Dewi")
    assert await till.standing(order) == ("paid", 8, 0)
    with pytest.raises(NothingToReverse):
        await reverse(till, order)
    await till.payments.refund(till.tenant_id, payment.id, actor="Dewi")

    assert await till.standing(order) == ("refunded", 10, 0)
    assert "payment.check" not in await till.work()
    assert till.provider.calls == []


async def test_an_expired_order_is_paid_only_while_its_stock_lasts(till):
    first, second = await till.confirmed(), await till.confirmed()
    await till.later(hours=2)
    await till.work()
    await till.confirmed(7)

    await record(till, first)
    with pytest.raises(OutOfStock):
        await record(till, second)

    assert await till.standing(first) == ("paid", 8, 7)
    assert await till.money() == {"captured": TOTAL, "allocated": -TOTAL}


async def test_reconciliation_skips_a_recorded_payment(till):
    await record(till, await till.confirmed())
    day = await till.db.fetchval(
        "SELECT (p.created_at AT TIME ZONE t.timezone)::date FROM payments p, tenants t"
    )

    async with till.orders.uow(till.tenant_id) as uow:
        assert await uow.reconciliations.next(day) is None


async def test_a_reversed_order_waits_again_unless_it_has_left(till):
    order = await till.confirmed()
    await record(till, order)

    reversed_ = await reverse(till, order)
    assert (reversed_.reversed_by, reversed_.reversal_reason) == ("Budi", "wrong order")
    assert await till.standing(order) == ("confirmed", 10, 2)
    assert (await till.money(), await till.spent()) == ({}, (0, 0))
    with pytest.raises(NothingToReverse):
        await reverse(till, order)

    await record(till, order)
    await till.orders.ship(till.tenant_id, order.id)
    await reverse(till, order)
    assert await till.standing(order) == ("refunded", 8, 0)
