"""Opens the payment providers, and the client of each of a shop's accounts."""

from collections.abc import AsyncIterator
from contextlib import aclosing, asynccontextmanager
from dataclasses import dataclass
from functools import partial
from typing import assert_never
from urllib.parse import urlsplit

from commerce_agent.application.ports.payments.accounts import AccountKeys, webhook_path
from commerce_agent.application.ports.payments.gateway import PaymentGateway
from commerce_agent.application.ports.payments.stores import SandboxPayments
from commerce_agent.application.services.payments.payment_account_service import (
    PaymentAccountService,
)
from commerce_agent.domain.entities.payments.account import PaymentAccount
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payments import PaymentProvider
from commerce_agent.infrastructure.payment.default_gateway import PaymentClient, with_defaults
from commerce_agent.infrastructure.payment.midtrans_client import MidtransClient
from commerce_agent.infrastructure.payment.provider_http import ProviderHttp
from commerce_agent.infrastructure.payment.sandbox_client import SandboxClient
from commerce_agent.infrastructure.payment.sandbox_payments import SqlSandboxPayments
from commerce_agent.infrastructure.payment.watched_gateway import WatchedGateway
from commerce_agent.infrastructure.payment.xendit_client import XenditClient
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.config.settings import PlatformSettings
from shared.health.service_calls import UNWATCHED, OutsideService, ServiceCall, ServiceWatch
from shared.health.service_failures import service_watch
from shared.kernel.clock import utc_now
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.security.crypto import KeyRing


def _is_public_https(url: str) -> bool:
    """Midtrans delivers to HTTPS on the standard port only."""
    parts = urlsplit(url)
    return parts.scheme == "https" and parts.port in (None, 443) and "." in (parts.hostname or "")


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentProviders:
    """The factory for all payment providers' clients."""

    http: ProviderHttp
    sandbox: SandboxPayments
    base_url: str
    """The gateway's external URL."""
    midtrans_server: str | None = None
    xendit_server: str | None = None
    """Override the providers' base URLs."""

    def _midtrans_notification_url(self, account: AccountKeys) -> str | None:
        """Return the account's webhook URL, unless Midtrans could not deliver to it.

        An internal address must not replace the dashboard's, which may lead here through a tunnel.
        """
        if not self.base_url or not (self.midtrans_server or _is_public_https(self.base_url)):
            return None
        return self.base_url + webhook_path(account.provider, account.tenant_id, account.account_id)

    def connect(self, account: AccountKeys) -> PaymentGateway:
        """Create a client with this account's keys."""
        return with_defaults(self._client(account), is_production=account.is_production)

    def _client(self, account: AccountKeys) -> PaymentClient:
        """Add a case here for a new provider. The type checker reports a missing one."""
        match account.provider:
            case PaymentProvider.MIDTRANS:
                return MidtransClient(
                    self.http,
                    server_key=account.secret_key,
                    signature_key=account.webhook_secret,
                    is_production=account.is_production,
                    server=self.midtrans_server,
                    notification_url=self._midtrans_notification_url(account),
                )
            case PaymentProvider.XENDIT:
                return XenditClient(
                    self.http,
                    secret_key=account.secret_key,
                    callback_token=account.webhook_secret,
                    is_production=account.is_production,
                    server=self.xendit_server,
                )
            case PaymentProvider.SANDBOX:
                return SandboxClient(
                    self.sandbox,
                    tenant_id=account.tenant_id,
                    account_id=account.account_id,
                    key=account.secret_key,
                    base_url=self.base_url,
                )
            case _:
                assert_never(account.provider)


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredPaymentGateways:
    """A `PaymentGateways` that uses the shops' stored accounts."""

    accounts: PaymentAccountService
    providers: PaymentProviders
    has_sandbox: bool
    """If true, a shop without a payment account gets a sandbox account."""
    watch: ServiceWatch = UNWATCHED

    async def default(self, tenant_id: TenantId) -> PaymentAccount | None:
        if self.has_sandbox:
            return await self.accounts.ensure_sandbox(tenant_id)
        return await self.accounts.default(tenant_id)

    async def for_tests(self, tenant_id: TenantId) -> PaymentAccount:
        return await self.accounts.sandbox_for_tests(tenant_id)

    def connect(self, keys: AccountKeys) -> PaymentGateway:
        return self.providers.connect(keys)

    async def open(self, tenant_id: TenantId, account_id: PaymentAccountId) -> PaymentGateway:
        keys = await self.accounts.keys_of(tenant_id, account_id)
        gateway = self.providers.connect(keys)
        if keys.provider is PaymentProvider.SANDBOX:
            return gateway

        name = keys.provider.title()
        call = ServiceCall(tenant_id, OutsideService.PAYMENTS, subject_id=account_id, name=name)
        return WatchedGateway(gateway, self.watch, call)


_PROVIDER_HOSTS = (
    "app.midtrans.com:443",
    "api.midtrans.com:443",
    "app.sandbox.midtrans.com:443",
    "api.sandbox.midtrans.com:443",
    "api.xendit.co:443",
)
"""No shop chooses these, so HTTPS_PROXY gets them by name, also where there is no local DNS."""


@asynccontextmanager
async def open_payment_gateways(
    settings: PlatformSettings, database: Database, keys: KeyRing
) -> AsyncIterator[StoredPaymentGateways]:
    """Open the payment gateways, and close their connections on exit."""
    async with aclosing(ProviderHttp([*settings.payment_hosts, *_PROVIDER_HOSTS])) as http:
        yield StoredPaymentGateways(
            accounts=PaymentAccountService(partial(SqlUnitOfWork, database), keys, utc_now),
            providers=PaymentProviders(
                http=http,
                sandbox=SqlSandboxPayments(database),
                base_url=settings.http.base_url,
                midtrans_server=settings.payments.midtrans_server_url,
                xendit_server=settings.payments.xendit_server_url,
            ),
            has_sandbox=settings.http.simulator_enabled,
            watch=service_watch(database),
        )
