"""A shop whose payments go over HTTP to a fake provider."""

from collections.abc import AsyncIterator
from contextlib import aclosing, asynccontextmanager
from dataclasses import dataclass, replace
from functools import partial
from typing import Any, cast

from commerce_agent.application.services.payments.payment_account_service import (
    PaymentAccountService,
)
from commerce_agent.application.services.payments.webhooks import PaymentWebhookHandler
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.value_objects.payments import PaymentProvider
from commerce_agent.infrastructure.payment.payment_gateways import (
    PaymentProviders,
    StoredPaymentGateways,
)
from commerce_agent.infrastructure.payment.provider_http import ProviderHttp
from commerce_agent.infrastructure.payment.sandbox_payments import SqlSandboxPayments
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.health.service_failures import service_watch
from shared.inbox import InboxEvent, InboxWriter
from shared.kernel.clock import utc_now
from shared.security.crypto import KeyRing
from tests.support import rows
from tests.support.commerce.payments.shop import PaymentEnv
from tests.support.fakes.fake_provider import FakeProvider
from tests.support.fakes.fake_xendit import FakeXendit


@dataclass
class WiredShop[F: FakeProvider]:
    payment_env: PaymentEnv
    fake: F

    async def receive(self, webhook: tuple[dict[str, str], bytes]) -> None:
        """Store a webhook as the gateway does, and run the worker."""
        headers, body = webhook
        account = self.payment_env.account
        async with InboxWriter(self.payment_env.database) as inbox:
            await inbox.accept(
                InboxEvent(account.tenant_id, account.provider, account.id, body, headers)
            )
        await self.payment_env.work()

    async def notify(self, reference: str, /, **changes: Any) -> None:
        await self.receive(self.fake.webhook(reference, **changes))

    async def invoiced(self) -> tuple[Order, Payment]:
        """An order with an open Xendit invoice, as an upgrade leaves it."""
        order, payment = await self.payment_env.started()
        del self.fake.sessions[payment.provider_id]
        invoice = self.fake.add_invoice(payment.reference, payment.amount.amount)
        await self.payment_env.db.execute(
            "UPDATE payments SET provider_id = $1 WHERE id = $2", invoice.id, payment.id
        )
        return order, await self.payment_env.payment(payment)

    async def wait(self, **time: float) -> None:
        """Let time pass, and run the worker."""
        await self.payment_env.later(**time)
        await self.payment_env.work()


@asynccontextmanager
async def wire[F: FakeProvider](payment_env: PaymentEnv, fake: F) -> AsyncIterator[WiredShop[F]]:
    """Start the fake, and make an account there the shop's default."""
    uow = partial(SqlUnitOfWork, payment_env.database)
    accounts = PaymentAccountService(uow, KeyRing(rows.MASTER_KEY), utc_now)
    token = fake.token if isinstance(fake, FakeXendit) else None
    account = await accounts.create(
        payment_env.tenant_id,
        provider=PaymentProvider.XENDIT if token else PaymentProvider.MIDTRANS,
        name="Toko",
        is_production=False,
        secret_key=fake.key,
        webhook_secret=token,
        is_default=True,
    )
    async with fake, aclosing(ProviderHttp([fake.host])) as http:
        providers = PaymentProviders(
            http=http,
            sandbox=SqlSandboxPayments(payment_env.database),
            base_url="https://toko.test",
            midtrans_server=fake.url,
            xendit_server=fake.url,
        )
        gateways = StoredPaymentGateways(
            accounts=accounts,
            providers=providers,
            has_sandbox=False,
            watch=service_watch(payment_env.database),
        )
        wired = replace(payment_env, account=account, gateways=cast(Any, gateways))
        wired.handlers[f"inbox.{account.provider}"] = PaymentWebhookHandler(uow, gateways).handle
        yield WiredShop(wired, fake)
