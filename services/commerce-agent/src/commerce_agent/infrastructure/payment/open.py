"""Wire up the payment gateways for any process that needs them."""

from collections.abc import AsyncIterator
from contextlib import aclosing, asynccontextmanager
from functools import partial

from commerce_agent.application.services.payments.payment_account_service import (
    PaymentAccountService,
)
from commerce_agent.infrastructure.payment.payment_gateways import (
    PaymentProviders,
    StoredPaymentGateways,
)
from commerce_agent.infrastructure.payment.provider_http import ProviderHttp
from commerce_agent.infrastructure.payment.sandbox_payments import SqlSandboxPayments
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.config.settings import PlatformSettings
from shared.kernel.clock import utc_now
from shared.persistence.database import Database
from shared.security.crypto import KeyRing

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
        )
