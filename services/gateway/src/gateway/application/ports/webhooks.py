"""Ports that find the channel or payment account behind a webhook's address."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Protocol

from commerce_agent.application.ports.payments.gateway import PaymentGateway
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payments import PaymentProvider
from shared.kernel.ids import ChannelId, TenantId


@dataclass(frozen=True, slots=True)
class Endpoint:
    """A channel's webhook endpoint. It has two secrets during a rotation."""

    channel_id: ChannelId
    secrets: tuple[str, ...] = field(repr=False)


class EndpointSource(Protocol):
    async def of_tenant(self, tenant_id: TenantId) -> Sequence[Endpoint] | None:
        """Return the endpoints of active channels by id, or ``None`` for an unknown tenant."""
        ...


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
