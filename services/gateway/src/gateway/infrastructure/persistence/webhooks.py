"""SQL that finds the channel or payment account behind a webhook's address.

Secrets are decrypted in memory only.
"""

from collections.abc import Sequence
from dataclasses import dataclass

import structlog
from sqlalchemy import text

from commerce_agent.application.services.payments.payment_account_service import (
    PaymentAccountSecrets,
)
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.payments.account import PaymentAccount
from commerce_agent.domain.entities.tenant import TenantNotFound
from commerce_agent.infrastructure.payment.payment_gateways import PaymentProviders
from gateway.application.ports.webhooks import Endpoint, PaymentEndpoint
from shared.kernel.ids import ChannelId, TenantId
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.security.crypto import DecryptionFailed, KeyRing, TenantCipher

log = structlog.get_logger()

_CHANNELS = text(
    """
    SELECT t.wrapped_key, c.id, c.webhook_secret_ciphertext AS present,
           c.previous_webhook_secret_ciphertext AS previous
    FROM tenants t LEFT JOIN channels c ON c.tenant_id = t.id AND c.active
    WHERE t.id = :tenant ORDER BY c.id
    """
)


class SqlEndpointSource:
    def __init__(self, database: Database, keys: KeyRing) -> None:
        self._database = database
        self._keys = keys

    async def of_tenant(self, tenant_id: TenantId) -> Sequence[Endpoint] | None:
        async with system_transaction(self._database, SystemRole.INGEST) as connection:
            rows = (await connection.execute(_CHANNELS, {"tenant": tenant_id})).all()
        if not rows:
            return None
        cipher = self._keys.tenant(tenant_id, rows[0].wrapped_key)
        return [
            Endpoint(ChannelId(row.id), _secrets(cipher, row.id, row.present, row.previous))
            for row in rows
            if row.id is not None
        ]


def _secrets(
    cipher: TenantCipher, channel_id: ChannelId, present: bytes, previous: bytes | None
) -> tuple[str, ...]:
    columns = {"webhook_secret_ciphertext": present, "previous_webhook_secret_ciphertext": previous}
    secrets = []
    for column, ciphertext in columns.items():
        if ciphertext is None:
            continue
        try:
            secrets.append(
                cipher.decrypt(ciphertext, table="channels", column=column, row=channel_id)
            )
        except DecryptionFailed:  # skip only this secret; other channels still work
            log.error("webhook_secret_undecipherable", channel_id=str(channel_id), column=column)
    return tuple(secrets)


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
