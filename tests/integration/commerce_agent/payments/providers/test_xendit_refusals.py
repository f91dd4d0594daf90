"""Xendit rejects one request: the cause reaches staff, or the payment takes another way."""

from datetime import datetime, timedelta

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


async def test_a_refused_expiry_gets_a_shorter_session_and_later_another(shop):
    env = shop.payment_env
    shop.fake.longest_session = timedelta(minutes=45)

    order, payment = await env.started()

    ends_at = datetime.fromisoformat(shop.fake.session(payment.reference)["expires_at"])
    assert (await env.payment(payment)).closes_at.replace(microsecond=0) == ends_at

    shop.fake.longest_session = timedelta.max  # its clock does not move
    shop.fake.end_page(payment.reference)
    await shop.wait(minutes=35)
    second = await env.payments.start(env.tenant_id, order.id)
    shop.fake.pay(second.reference)
    await shop.notify(second.reference)

    assert (len(shop.fake.sessions), shop.fake.invoices) == (2, {})
    assert (await env.standing(order), await env.tickets()) == (("paid", 8, 0), [])


async def test_staff_are_told_if_every_expiry_is_refused(shop):
    shop.fake.longest_session = timedelta(0)

    with pytest.raises(ProviderRefused):
        await shop.payment_env.started()

    assert "expires_at" in await ticket(shop)
    assert shop.fake.invoices == {}


async def test_an_account_without_sessions_never_calls_the_legacy_api(shop):
    shop.fake.fault("/sessions", Status(404, body={"error_code": "NOT_FOUND"}))
    of_her_website = b'{"id": "65f0a1", "external_id": "web-1", "status": "PAID"}'

    with pytest.raises(ProviderRefused):
        await shop.payment_env.started()
    assert "switch on payment sessions" in await ticket(shop)
    await shop.receive(({"x-callback-token": shop.fake.token}, of_her_website))
    await shop.wait(minutes=10)

    assert [call.path for call in shop.fake.calls if "invoices" in call.path] == []
