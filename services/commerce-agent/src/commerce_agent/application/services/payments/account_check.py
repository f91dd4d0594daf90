"""Checks that a payment provider accepts an account's key."""

import secrets
from dataclasses import dataclass

from commerce_agent.application.ports.payments.accounts import PaymentGateways
from commerce_agent.application.ports.payments.gateway import (
    AccountRefused,
    ProviderRefused,
    ProviderUnavailable,
)
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from shared.kernel.errors import DomainError
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True)
class PaymentAccountProbe:
    gateways: PaymentGateways

    async def ask(self, tenant_id: TenantId, account_id: PaymentAccountId) -> DomainError | None:
        """Test the key and return the provider's error, or ``None`` if the key works.

        The test requests the status of a nonexistent payment, which requires authentication.

        Raises:
            PaymentAccountNotFound: there is no such account.
        """
        gateway = await self.gateways.open(tenant_id, account_id)
        try:
            await gateway.check_transaction_status(f"test-{secrets.token_hex(8)}")
        except (AccountRefused, ProviderRefused, ProviderUnavailable) as problem:
            return problem
        return None
