"""Lookup interface for the webhook endpoints of payment accounts."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Protocol

from commerce_agent.application.ports.payments.gateway import PaymentGateway
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payment_provider import PaymentProvider
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True)
class PaymentEndpoint:
    """An account's webhook; its gateway holds the secrets."""

    account_id: PaymentAccountId
    provider: PaymentProvider
    gateway: PaymentGateway


class PaymentEndpointSource(Protocol):
    async def of_tenant(self, tenant_id: TenantId) -> Sequence[PaymentEndpoint]:
        """Return the tenant's endpoints, ordered by account id.

        Inactive accounts are included, because their open payments must still complete.
        """
        ...
