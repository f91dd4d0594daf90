"""A whole sale at every provider: from the link to money that went back, over the wire."""

from collections.abc import AsyncIterator
from contextlib import aclosing
from dataclasses import replace
from functools import partial
from typing import Any, cast

import pytest
import pytest_asyncio

from commerce_agent.application.ports.payments.stores import SandboxState
from commerce_agent.application.services.payments.payment_account_service import (
    PaymentAccountService,
)
from commerce_agent.application.services.payments.webhooks import PaymentWebhookHandler
from commerce_agent.domain.value_objects.payments import PaymentProvider
from commerce_agent.infrastructure.payment.payment_gateways import (
    PaymentProviders,
    StoredPaymentGateways,
)
from commerce_agent.infrastructure.payment.provider_http import ProviderHttp
from commerce_agent.infrastructure.payment.sandbox_payments import SqlSandboxPayments
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.inbox import InboxEvent, InboxWriter
from shared.kernel.clock import utc_now
from shared.kernel.money import Money
from shared.security.crypto import KeyRing
from tests.support import rows
from tests.support.commerce.payments.shop import PaymentEnv
from tests.support.fakes.fake_midtrans import FakeMidtrans
from tests.support.fakes.fake_provider import FakeProvider
from tests.support.fakes.fake_xendit_payments import FakeXenditPayments


@pytest_asyncio.fixture(loop_scope="session")
async def providers() -> AsyncIterator[dict[PaymentProvider, FakeProvider]]:
    async with FakeMidtrans() as midtrans, FakeXenditPayments() as xendit:
        yield {PaymentProvider.MIDTRANS: midtrans, PaymentProvider.XENDIT: xendit}


@pytest.mark.quick
@pytest.mark.parametrize("provider", PaymentProvider)
async def test_an_order_is_paid_and_refunded_and_both_books_say_the_same(
    provider: PaymentProvider,
    providers: dict[PaymentProvider, FakeProvider],
    payment_env: PaymentEnv,
) -> None:
    sandbox = SqlSandboxPayments(payment_env.database)
    uow = partial(SqlUnitOfWork, payment_env.database)
    accounts = PaymentAccountService(uow, KeyRing(rows.MASTER_KEY), utc_now)
    fake = providers.get(provider)
    account = await accounts.create(
        payment_env.tenant_id,
        provider=provider,
        name="Toko",
        is_production=False,
        secret_key=fake.key if fake else "kunci",
        webhook_secret=fake.token if isinstance(fake, FakeXenditPayments) else None,
        is_default=True,
    )
    hosts = [each.host for each in providers.values()]
    async with aclosing(ProviderHttp(hosts)) as http:
        gateways = StoredPaymentGateways(
            accounts=accounts,
            providers=PaymentProviders(
                http=http,
                sandbox=sandbox,
                base_url="http://toko",
                midtrans_server=providers[PaymentProvider.MIDTRANS].url,
                xendit_server=providers[PaymentProvider.XENDIT].url,
            ),
            has_sandbox=False,
        )
        selling = replace(payment_env, gateways=cast(Any, gateways))
        selling.handlers[f"inbox.{provider}"] = PaymentWebhookHandler(uow, gateways).handle

        order, payment = await selling.started()
        if fake is not None:
            fake.pay(payment.reference)
            headers, body = fake.webhook(payment.reference)
        else:
            page = await sandbox.find(payment_env.tenant_id, account.id, payment.reference)
            assert page is not None
            await sandbox.set_state(page, SandboxState.PAID, paid=page.amount)
            headers = {}
            body = f'{{"order_id":"{payment.reference}"}}'.encode()
        async with InboxWriter(payment_env.database) as inbox:
            await inbox.accept(
                InboxEvent(payment_env.tenant_id, provider, account.id, body, headers)
            )
        await selling.work()
        paid = await selling.standing(order)
        await selling.payments.refund(payment_env.tenant_id, payment.id, actor="Ani")
        await selling.work()

    assert paid == ("paid", 8, 0)
    assert (await selling.standing(order))[0] == "refunded"
    if fake is not None:
        moved = [(each.kind, each.amount) for each in fake.ledger]
        assert moved == [("captured", 130_000), ("refunded", 130_000)]
    else:
        page = await sandbox.find(payment_env.tenant_id, account.id, payment.reference)
        assert page is not None
        assert (page.paid, page.refunded) == (Money(130_000, "IDR"),) * 2
