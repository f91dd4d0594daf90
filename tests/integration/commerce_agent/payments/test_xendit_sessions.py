"""Payment links of a new Xendit account, which are payment sessions."""

from collections.abc import AsyncIterator

import pytest
import pytest_asyncio

from commerce_agent.application.services.payments.account_check import PaymentAccountProbe
from tests.integration.commerce_agent.payments.conftest import Till
from tests.integration.commerce_agent.payments.wired import WiredShop, wire
from tests.support.fake_xendit_payments import FakeXenditPayments

Shop = WiredShop[FakeXenditPayments]
PAID_ONCE = {"captured": 130_000, "allocated": -130_000}


@pytest_asyncio.fixture(loop_scope="session")
async def shop(till: Till) -> AsyncIterator[Shop]:
    async with wire(till, FakeXenditPayments()) as wired:
        yield wired


async def use_invoices(shop, wanted):
    till = shop.till
    await till.gateways.accounts.update(till.tenant_id, till.account.id, uses_invoices=wanted)


@pytest.mark.parametrize("step", [1, -1], ids=["session first", "capture first"])
async def test_the_two_webhooks_of_one_payment_count_once(shop: Shop, step):
    _, payment = await shop.till.started()
    assert (payment.provider_id[:3], shop.fake.invoices) == ("ps-", {})
    shop.fake.pay(payment.reference)

    for build in [shop.fake.webhook, shop.fake.capture_webhook][::step]:
        await shop.receive(build(payment.reference))

    assert (await shop.till.money(), await shop.till.tickets()) == (PAID_ONCE, [])


async def test_a_capture_that_the_status_does_not_confirm_pays_nothing(shop: Shop):
    order, payment = await shop.till.started()
    shop.fake.choose(payment.reference)

    await shop.receive(shop.fake.capture_webhook(payment.reference, status="SUCCEEDED"))

    assert await shop.till.standing(order) == ("confirmed", 10, 2)
    assert await shop.till.tickets() == ["unconfirmed"]


async def test_cancelling_closes_the_session_and_its_account_and_late_money_is_seen(shop: Shop):
    till, fake = shop.till, shop.fake
    order, payment = await till.started()
    fake.choose(payment.reference, "BCA_VIRTUAL_ACCOUNT")

    await till.orders.cancel(till.tenant_id, order.id, actor="Ani")
    closed = (fake.session(payment.reference), fake.request(payment.reference))
    assert [each["status"] for each in closed] == ["CANCELED", "CANCELED"]

    fake.pay(payment.reference)
    await shop.wait(minutes=6)
    assert await till.tickets() == ["paid_after_cancellation"]


async def test_refunds_from_here_and_from_the_dashboard_add_up(shop: Shop):
    _, payment = await shop.till.started()
    shop.fake.pay(payment.reference)
    await shop.notify(payment.reference)

    await shop.till.payments.refund(shop.till.tenant_id, payment.id, amount=5_000, actor="Ani")
    await shop.receive(shop.fake.refund_in_dashboard(payment.reference, 700))

    assert (await shop.till.payment(payment)).balance.refunded == 5_700
    assert await shop.till.tickets() == ["refunded_elsewhere"]


async def test_an_open_invoice_is_still_paid_after_the_account_moves_to_sessions(shop: Shop):
    await use_invoices(shop, True)
    _, payment = await shop.till.started()
    await use_invoices(shop, False)

    shop.fake.pay(payment.reference)
    await shop.notify(payment.reference)

    assert (shop.fake.sessions, await shop.till.money()) == ({}, PAID_ONCE)


async def test_the_key_test_reaches_xendit(shop: Shop):
    probe, account = PaymentAccountProbe(shop.till.gateways), shop.till.account
    assert await probe.ask(account.tenant_id, account.id) is None

    shop.fake.key = "another"
    assert (await probe.ask(account.tenant_id, account.id)).code == "payment_account_refused"
