"""Seed for the default tenant's payment accounts, defined in the settings."""

from dataclasses import dataclass, field

import structlog

from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.application.services.payments.payment_account_service import (
    PaymentAccountService,
)
from commerce_agent.domain.entities.payment_account import PaymentAccount, PaymentAccountNameTaken
from commerce_agent.domain.value_objects.payment_provider import PaymentProvider
from shared.kernel.ids import TenantId

log = structlog.get_logger()


@dataclass(frozen=True, kw_only=True)
class DefaultPaymentAccount:
    """The seed for one tenant's account. Other tenants never fall back to these settings."""

    tenants: TenantQueries
    accounts: PaymentAccountService
    tenant: str
    """The tenant's slug."""
    provider: PaymentProvider
    is_production: bool
    secret_key: str = field(repr=False)
    webhook_secret: str | None = field(default=None, repr=False)

    thing = "default_payment_account"

    @property
    def name(self) -> str:
        """The account's name. It differs by environment, which an account can never change."""
        name = self.provider.value.capitalize()
        return name if self.is_production else f"{name} (test)"

    async def ensure(self) -> None:
        """Create the account if the tenant has none of this name, or update its keys.

        A new account becomes the default if there is none or it is the sandbox. Safe to run in
        several gateways at once.

        Raises:
            TenantNotFound: the tenant does not exist yet.
            Conflict: the account was changed concurrently, or another account has the name.
            BadPaymentAccount, BadText: the settings are invalid.
        """
        tenant_id = (await self.tenants.named(self.tenant)).id
        existing = await self._find(tenant_id)
        if existing is None:
            existing = await self._create(tenant_id)
        keys = await self.accounts.keys_of(tenant_id, existing.id)
        wanted = (self.secret_key, self.webhook_secret or keys.webhook_secret)
        if (keys.secret_key, keys.webhook_secret) != wanted:
            await self.accounts.update(
                tenant_id,
                existing.id,
                secret_key=self.secret_key,
                webhook_secret=self.webhook_secret,
            )
            log.info("default_payment_account_keys_renewed", account_id=str(existing.id))

    async def _find(self, tenant_id: TenantId) -> PaymentAccount | None:
        for account in await self.accounts.list(tenant_id):
            if (account.name, account.provider) == (self.name, self.provider):
                return account
        return None

    async def _create(self, tenant_id: TenantId) -> PaymentAccount:
        current_default = await self.accounts.default(tenant_id)
        try:
            created = await self.accounts.create(
                tenant_id,
                provider=self.provider,
                name=self.name,
                is_production=self.is_production,
                secret_key=self.secret_key,
                webhook_secret=self.webhook_secret,
                is_default=current_default is None
                or current_default.provider is PaymentProvider.SANDBOX,
            )
        except PaymentAccountNameTaken:
            found = await self._find(tenant_id)
            if found is None:
                raise
            return found  # another gateway was faster
        log.info("default_payment_account_made", account_id=str(created.id))
        return created
