"""WhatsApp numbers on the platform's own WAHA server."""

import secrets
from collections.abc import Awaitable, Callable
from dataclasses import dataclass

from pydantic import SecretStr

from commerce_agent.application.services.channels.channel_service import ChannelService
from commerce_agent.domain.entities.channels.channel import (
    Channel,
    ChannelKind,
    hosted_session_prefix,
    was_made_by_setup,
)
from commerce_agent.domain.value_objects.ai_mode import AiMode
from shared.kernel.errors import Conflict
from shared.kernel.ids import TenantId

_MAX_NUMBERS = 10


class NoWahaServer(Conflict):
    code = "no_waha_server"
    message = "This installation has no WAHA server for this shop. Enter the address of your own."


class TooManyNumbers(Conflict):
    code = "too_many_numbers"
    message = "A shop can have at most 10 numbers on this installation's WAHA server."


@dataclass(frozen=True, slots=True, kw_only=True)
class HostedNumbers:
    """Gives shops sessions on WAHA_SERVER_URL.

    The operator offers it to DEFAULT_TENANT and to the shops that were given a set-up link.
    """

    channels: ChannelService
    server: str | None
    api_key: SecretStr | None
    default_tenant: str | None
    fetch: Callable[[str], Awaitable[str | None]]
    """Returns ``None`` if no server answers at a URL."""

    async def is_offered(self, tenant_id: TenantId, slug: str | None) -> bool:
        """Check whether the shop may use the server, should there be one."""
        is_default = slug is not None and slug == self.default_tenant
        return is_default or was_made_by_setup(await self.channels.list(tenant_id))

    async def is_running(self) -> bool:
        return self.server is not None and await self.fetch(f"{self.server}/ping") is not None

    async def add(
        self,
        tenant_id: TenantId,
        slug: str | None,
        name: str,
        *,
        ai_mode: AiMode | None = None,
        allows_demo_model: bool | None = None,
    ) -> Channel:
        """Create a channel with a session of its own, which is not started yet.

        Raises:
            NoWahaServer, TooManyNumbers, ChannelNameTaken, BadText, BadChannel: nothing is changed.
        """
        if self.server is None or not await self.is_offered(tenant_id, slug):
            raise NoWahaServer
        if sum(each.is_hosted for each in await self.channels.list(tenant_id)) >= _MAX_NUMBERS:
            raise TooManyNumbers
        channel, _ = await self.channels.create(
            tenant_id,
            kind=ChannelKind.WAHA,
            name=name,
            session=hosted_session_prefix(tenant_id) + secrets.token_hex(4),
            base_url=self.server,
            api_key=self.api_key.get_secret_value() if self.api_key else None,
            ai_mode=ai_mode,
            allows_demo_model=allows_demo_model,
        )
        return channel
