"""Lookup interface for WhatsApp webhook endpoints and their signing secrets."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Protocol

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
