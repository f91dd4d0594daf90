"""The payment accounts that the settings name: the default tenant's."""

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
    """Seeds one tenant; the settings are nobody else's fallback."""

    tenants: TenantQueries
    accounts: PaymentAccountService
    tenant: str
    """Slug of the tenant that gets it."""
    provider: PaymentProvider
    is_production: bool
    secret_key: str = field(repr=False)
    webhook_secret: str | None = field(default=None, repr=False)

    thing = "default_payment_account"

    @property
    def name(self) -> str:
        """One for each environment: an account keeps its own for life."""
        name = self.provider.value.capitalize()
        return name if self.is_production else f"{name} (test)"

    async def ensure(self) -> None:
        """Make the account if the tenant has none of this name, else take changed keys over.

        New payments go to it if they went nowhere, or to the sandbox. Any number of gateways may
        do this at once.

        Raises:
            TenantNotFound: there is no such tenant (yet).
            Conflict: somebody changed the account meanwhile, or its name belongs to another.
            BadPaymentAccount, BadText: the settings do not make an account.
        """
        tenant_id = (await self.tenants.named(self.tenant)).id
        present = await self._find(tenant_id)
        if present is None:
            present = await self._create(tenant_id)
        keys = await self.accounts.keys_of(tenant_id, present.id)
        wanted = (self.secret_key, self.webhook_secret or keys.webhook_secret)
        if (keys.secret_key, keys.webhook_secret) != wanted:
            await self.accounts.update(
                tenant_id,
                present.id,
                secret_key=self.secret_key,
                webhook_secret=self.webhook_secret,
            )
            log.info("default_payment_account_keys_renewed", account_id=str(present.id))

    async def _find(self, tenant_id: TenantId) -> PaymentAccount | None:
        for account in await self.accounts.list(tenant_id):
            if (account.name, account.provider) == (self.name, self.provider):
                return account
        return None

    async def _create(self, tenant_id: TenantId) -> PaymentAccount:
        chosen = await self.accounts.default(tenant_id)
        try:
            made = await self.accounts.create(
                tenant_id,
                provider=self.provider,
                name=self.name,
                is_production=self.is_production,
                secret_key=self.secret_key,
                webhook_secret=self.webhook_secret,
                is_default=chosen is None or chosen.provider is PaymentProvider.SANDBOX,
            )
        except PaymentAccountNameTaken:
            found = await self._find(tenant_id)
            if found is None:
                raise
            return found  # another gateway was faster
        log.info("default_payment_account_made", account_id=str(made.id))
        return made
