"""Connecting a payment provider: keys that it rejects are not kept."""

from dataclasses import dataclass
from itertools import chain, count

from commerce_agent.application.ports.payments.gateway import AccountRefused
from commerce_agent.application.services.payments.account_check import PaymentAccountProbe
from commerce_agent.application.services.payments.payment_account_service import (
    PaymentAccountService,
)
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payment_provider import PaymentProvider
from shared.kernel.errors import DomainError
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True)
class PaymentAccountConnection:
    """Each method returns the error that kept the provider from confirming the keys, if any.

    They raise `AccountRefused` if it rejects them, and the errors of `PaymentAccountService`.
    """

    accounts: PaymentAccountService
    probe: PaymentAccountProbe

    async def connect(
        self,
        tenant_id: TenantId,
        provider: PaymentProvider,
        *,
        is_production: bool,
        secret_key: str,
        webhook_secret: str | None,
    ) -> DomainError | None:
        """Add an account. It becomes the default unless that one takes real money."""
        others = await self.accounts.list(tenant_id)
        title = provider.value.title()
        names = chain([title], (f"{title} {number}" for number in count(2)))
        account = await self.accounts.create(
            tenant_id,
            provider=provider,
            name=next(name for name in names if all(each.name != name for each in others)),
            is_production=is_production,
            secret_key=secret_key,
            webhook_secret=webhook_secret,
            is_default=False,
            uses_invoices=False,  # the console lists the webhooks that sessions need
        )
        problem = await self.probe.ask(tenant_id, account.id)
        if isinstance(problem, AccountRefused):
            await self.accounts.delete(tenant_id, account.id)
            raise problem
        if not any(each.is_default and each.is_production for each in others):
            await self.accounts.update(tenant_id, account.id, is_default=True)
        return problem

    async def replace_keys(
        self,
        tenant_id: TenantId,
        account_id: PaymentAccountId,
        *,
        secret_key: str | None,
        webhook_secret: str | None,
    ) -> DomainError | None:
        """Replace the given keys, and restore the old ones if the provider rejects them."""
        old = await self.accounts.keys_of(tenant_id, account_id)
        await self.accounts.update(
            tenant_id, account_id, secret_key=secret_key, webhook_secret=webhook_secret
        )
        problem = await self.probe.ask(tenant_id, account_id)
        if isinstance(problem, AccountRefused):
            await self.accounts.update(
                tenant_id, account_id, secret_key=old.secret_key, webhook_secret=old.webhook_secret
            )
            raise problem
        return problem
