"""WhatsApp numbers on the platform's own WAHA server."""

import secrets
from collections.abc import Awaitable, Callable
from dataclasses import dataclass

from pydantic import SecretStr

from commerce_agent.application.services.channels.channel_service import ChannelService
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.channels.server_address import hosted_session_prefix
from commerce_agent.domain.value_objects.ai_mode import AiMode
from shared.channels.capabilities import ChannelKind
from shared.kernel.demo import DEMO_SLUGS
from shared.kernel.errors import Conflict
from shared.kernel.ids import TenantId
from shared.persistence.unit_of_work import all_or_nothing

_MAX_NUMBERS = 10


class NoWahaServer(Conflict):
    code = "no_waha_server"
    message = "This installation has no WAHA server for this shop. Enter the address of your own."


class TooManyNumbers(Conflict):
    code = "too_many_numbers"
    message = "A shop can have at most 10 numbers on this installation's WAHA server."


@dataclass(frozen=True, slots=True, kw_only=True)
class HostedNumbers:
    """Gives shops sessions on WAHA_SERVER_URL."""

    channels: ChannelService
    server: str | None
    api_key: SecretStr | None
    default_tenant: str | None
    fetch: Callable[[str], Awaitable[str | None]]
    """Returns ``None`` if no server answers at a URL."""

    async def is_offered(self, tenant_id: TenantId, slug: str | None) -> bool:
        """Check whether the shop may use the server. A demo shop's sign-in is often passed on."""
        return slug == self.default_tenant or slug not in DEMO_SLUGS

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

        A deleted one is used again, or the shop would have two chats with each customer.

        Raises:
            NoWahaServer, TooManyNumbers, ChannelNameTaken, BadText, BadChannel: nothing is changed.
        """
        if self.server is None or not await self.is_offered(tenant_id, slug):
            raise NoWahaServer
        numbers = await self.channels.list(tenant_id, deleted=True)
        if sum(each.is_hosted and not each.deleted_at for each in numbers) >= _MAX_NUMBERS:
            raise TooManyNumbers
        api_key = self.api_key.get_secret_value() if self.api_key else None

        deleted = {
            each.deleted_at: each.id
            for each in numbers
            if each.deleted_at and each.is_hosted and each.base_url == self.server
        }
        if deleted:
            latest = deleted[max(deleted)]
            async with all_or_nothing():
                await self.channels.restore(tenant_id, latest, name=name, api_key=api_key)
                return await self.channels.update(
                    tenant_id, latest, ai_mode=ai_mode, allows_demo_model=allows_demo_model
                )

        channel, _ = await self.channels.create(
            tenant_id,
            kind=ChannelKind.WAHA,
            name=name,
            session=hosted_session_prefix(tenant_id) + secrets.token_hex(4),
            base_url=self.server,
            api_key=api_key,
            ai_mode=ai_mode,
            allows_demo_model=allows_demo_model,
        )
        return channel
