"""Xendit rejects one request: the cause reaches staff, or the payment takes another way."""

import pytest
import pytest_asyncio

from commerce_agent.application.ports.payments.gateway import AccountRefused, ProviderRefused
from tests.support.commerce.payments.methods import started
from tests.support.commerce.payments.wired_shop import wire
from tests.support.fakes.fake_waha import Delay, Status
from tests.support.fakes.fake_xendit_payments import FakeXenditPayments


@pytest_asyncio.fixture(loop_scope="session")
async def shop(payment_env):
    async with wire(payment_env, FakeXenditPayments()) as wired:
        yield wired


async def ticket(shop):
    [row] = await shop.payment_env.db.fetch("SELECT * FROM tickets")
    return str(dict(row))


@pytest.mark.parametrize(
    ("code", "error", "reason"),
    [
        ("PARTIAL_REFUND_NOT_SUPPORTED", ProviderRefused, "PARTIAL_REFUND_NOT_SUPPORTED"),
        ("REQUEST_FORBIDDEN_ERROR", AccountRefused, "does not accept this key"),
    ],
)
async def test_a_forbidden_refund_names_its_cause(shop, code, error, reason):
    _, payment = await started(shop, "dynamic_qris")
    shop.fake.pay(payment.reference)
    await shop.notify(payment.reference)
    listing = Delay(0)
    shop.fake.fault("/refunds", listing, Status(403, body={"error_code": code, "message": "no"}))

    with pytest.raises(error):
        await shop.payment_env.payments.refund(
            shop.payment_env.tenant_id, payment.id, amount=1000, actor="Ani"
        )

    assert reason in await ticket(shop)


async def test_a_code_that_cannot_be_cancelled_gets_a_ticket(shop):
    order, _ = await started(shop, "dynamic_qris")
    shop.fake.fault("/cancel", Status(400, body={"error_code": "INELIGIBLE_TRANSACTION"}))

    await shop.payment_env.orders.cancel(shop.payment_env.tenant_id, order.id, actor="Ani")

    assert "It can still be paid" in await ticket(shop)


async def test_a_session_that_would_last_too_long_becomes_an_invoice(shop):
    shop.fake.fault("/sessions", Status(400, body={"error_code": "INVALID_EXPIRY_DATE"}))
    order, payment = await shop.payment_env.started()

    shop.fake.pay(payment.reference)
    await shop.notify(payment.reference)

    assert (shop.fake.sessions, await shop.payment_env.standing(order)) == ({}, ("paid", 8, 0))
