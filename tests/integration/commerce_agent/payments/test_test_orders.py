"""Orders from a test channel move no stock and no real money."""

from dataclasses import replace

import pytest
import pytest_asyncio

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.services.payments.payment_service import NoPaymentAccount
from commerce_agent.application.services.payments.sandbox_page import SandboxAction, SandboxPage
from commerce_agent.domain.value_objects.payments import PaymentProvider
from commerce_agent.infrastructure.payment.payment_gateways import open_payment_gateways
from commerce_agent.infrastructure.payment.sandbox_client import notification
from shared.config.settings import PlatformSettings
from shared.security.crypto import KeyRing
from tests.support import rows


@pytest_asyncio.fixture(loop_scope="session")
async def shop(payment_env):
    """A shop whose customer writes through a test channel."""
    await payment_env.db.execute("DELETE FROM payment_accounts")
    await writes_through(payment_env, "simulator")
    await payment_env.db.execute("UPDATE channels SET is_test = true")
    await rows.mark_test_customers(payment_env.db)
    keys = KeyRing(rows.MASTER_KEY)
    async with open_payment_gateways(PlatformSettings(), payment_env.database, keys) as gateways:
        yield replace(payment_env, gateways=gateways)


async def writes_through(shop, kind):
    channel = await rows.a_channel(shop.db, shop.tenant_id, kind=kind, name=kind)
    await rows.a_conversation(shop.db, shop.tenant_id, channel, shop.customer_id)


async def test_it_is_paid_in_the_sandbox_beside_a_live_account_and_counts_nowhere(shop):
    accounts = shop.gateways.accounts
    sandbox = await accounts.sandbox_for_tests(shop.tenant_id)
    live = await accounts.create(
        shop.tenant_id,
        provider=PaymentProvider.MIDTRANS,
        name="Midtrans",
        is_production=True,
        secret_key="Mid-server-abc",
    )
    assert live.is_default

    order, payment = await shop.started()

    assert (order.is_test, payment.account_id) == (True, sandbox.id)
    assert await shop.standing(order) == ("confirmed", 10, 0)

    page = SandboxPage(shop.gateways.providers.sandbox, accounts, notification)
    await page.act(payment.url.rpartition("/")[2], SandboxAction.PAY)
    await shop.checks.check(shop.tenant_id, payment.id)
    assert await shop.standing(order) == ("paid", 10, 0)
    assert await shop.spent() == (0, 0)

    await shop.payments.refund(shop.tenant_id, payment.id, actor="owner")
    assert await shop.standing(order) == ("refunded", 10, 0)
    assert await shop.db.fetchval("SELECT count(order_id) FROM stock_movements") == 0


async def test_it_cannot_order_more_than_there_is(shop):
    with pytest.raises(OutOfStock):
        await shop.confirmed(quantity=11)


async def test_a_customer_of_a_real_number_orders_for_real_and_gets_no_sandbox_link(shop):
    accounts = shop.gateways.accounts
    sandbox = await accounts.sandbox_for_tests(shop.tenant_id)
    await accounts.update(shop.tenant_id, sandbox.id, is_default=True)
    assert (await shop.orders.open_draft(shop.tenant_id, shop.customer_id)).is_test
    await writes_through(shop, "waha")

    order = await shop.confirmed()

    assert not order.is_test
    assert await shop.standing(order) == ("confirmed", 10, 2)
    with pytest.raises(NoPaymentAccount):
        await shop.payments.start(shop.tenant_id, order.id)
