"""Webhook endpoints of payment accounts. Secrets are decrypted in memory only."""

from collections.abc import Sequence
from dataclasses import dataclass

import structlog

from commerce_agent.application.services.payments.account_secrets import PaymentAccountSecrets
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.payment_account import PaymentAccount
from commerce_agent.domain.entities.tenant import TenantNotFound
from commerce_agent.infrastructure.payment.payment_gateways import PaymentProviders
from gateway.application.ports.payment_endpoints import PaymentEndpoint
from shared.kernel.ids import TenantId
from shared.security.crypto import DecryptionFailed, KeyRing

log = structlog.get_logger()


@dataclass(frozen=True, slots=True)
class StoredPaymentEndpoints:
    """Implements `PaymentEndpointSource`."""

    uow: UnitOfWorkFactory
    keys: KeyRing
    providers: PaymentProviders

    async def of_tenant(self, tenant_id: TenantId) -> Sequence[PaymentEndpoint]:
        async with self.uow(tenant_id) as uow:
            try:
                tenant = await uow.tenants.get(tenant_id)
            except TenantNotFound:
                return ()
            accounts = await uow.payment_accounts.all()
        secrets = PaymentAccountSecrets.of(tenant, self.keys)
        return [endpoint for account in accounts for endpoint in self._endpoint(secrets, account)]

    def _endpoint(
        self, secrets: PaymentAccountSecrets, account: PaymentAccount
    ) -> Sequence[PaymentEndpoint]:
        try:
            gateway = self.providers.connect(secrets.opened(account))
        except DecryptionFailed:  # reject only this account's webhooks
            log.error("payment_account_undecipherable", account_id=str(account.id))
            return ()
        return (PaymentEndpoint(account.id, account.provider, gateway),)
