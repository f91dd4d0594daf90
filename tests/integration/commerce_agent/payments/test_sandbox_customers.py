"""Only simulated customers get a sandbox link, unless the shop has asked for one."""

from collections.abc import AsyncIterator
from dataclasses import replace
from typing import Any, cast

import pytest
import pytest_asyncio

from commerce_agent.application.services.payments.payment_service import NoPaymentAccount
from commerce_agent.domain.value_objects.payments import PaymentProvider
from commerce_agent.infrastructure.payment.payment_gateways import open_payment_gateways
from shared.config.settings import HttpSettings, PlatformSettings
from shared.security.crypto import KeyRing
from tests.support import rows
from tests.support.commerce.payments.shop import PaymentEnv


@pytest_asyncio.fixture(loop_scope="session")
async def shop(payment_env: PaymentEnv) -> AsyncIterator[PaymentEnv]:
    """A shop without a payment account, on a platform with the simulator."""
    await payment_env.db.execute("DELETE FROM payment_accounts")
    settings = PlatformSettings(http=HttpSettings(simulator_enabled=True))
    async with open_payment_gateways(
        settings, payment_env.database, KeyRing(rows.MASTER_KEY)
    ) as gateways:
        yield replace(payment_env, gateways=cast(Any, gateways))


async def writes_through(shop, *kinds):
    for kind in kinds:
        channel = await rows.a_channel(shop.db, shop.tenant_id, kind=kind, name=kind)
        await rows.a_conversation(shop.db, shop.tenant_id, channel, shop.customer_id)


async def test_a_simulated_customer_gets_a_sandbox_link(shop):
    await writes_through(shop, "simulator")

    _, payment = await shop.started()

    assert "/pay/" in payment.url


@pytest.mark.parametrize("kinds", [(), ("waha",), ("simulator", "waha")])
async def test_a_real_customer_gets_no_link(shop, kinds):
    await writes_through(shop, *kinds)
    order = await shop.confirmed()

    with pytest.raises(NoPaymentAccount):
        await shop.payments.start(shop.tenant_id, order.id)
    assert await shop.gateways.accounts.list(shop.tenant_id) == ()

    await shop.gateways.accounts.ensure_sandbox(shop.tenant_id)
    with pytest.raises(NoPaymentAccount):
        await shop.payments.start(shop.tenant_id, order.id)
    assert await shop.db.fetchval("SELECT count(*) FROM payments") == 0


@pytest.mark.parametrize("change", [{"simulated_only": False}, {"is_default": True}, None])
async def test_a_shop_can_ask_for_the_sandbox(shop, change):
    accounts = shop.gateways.accounts
    await writes_through(shop, "waha")
    automatic = await accounts.ensure_sandbox(shop.tenant_id)
    if change:
        await accounts.update(shop.tenant_id, automatic.id, **change)
    else:
        await accounts.create(
            shop.tenant_id,
            provider=PaymentProvider.SANDBOX,
            name="Coba",
            is_production=False,
            secret_key="k",
        )

    _, payment = await shop.started()

    assert "/pay/" in payment.url
