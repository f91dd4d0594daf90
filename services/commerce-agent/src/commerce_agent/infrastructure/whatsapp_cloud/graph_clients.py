"""Graph API clients for a shop's Cloud API numbers."""

from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import timedelta

from commerce_agent.application.services.channels.secrets import ChannelSecrets
from commerce_agent.domain.entities.channel import Channel
from commerce_agent.domain.entities.tenant import Tenant
from shared.security.crypto import KeyRing
from shared.security.outbound import open_client
from shared.whatsapp_cloud.graph import GraphClient


@dataclass(frozen=True, slots=True)
class GraphClients:
    """Opens Graph API clients with SSRF protection."""

    keys: KeyRing
    allow_hosts: Sequence[str]
    timeout: timedelta

    @asynccontextmanager
    async def open(self, tenant: Tenant, channel: Channel) -> AsyncIterator[GraphClient]:
        """Open a client with the channel's token. Raises `BadChannel` for another kind."""
        account = ChannelSecrets.of(tenant, self.keys).cloud_account(channel)
        async with open_client(self.allow_hosts, timeout=self.timeout) as http:
            yield GraphClient(http, account, self.timeout)
