"""Test chats with a shop's real agent."""

from contextlib import suppress
from dataclasses import dataclass, replace

from commerce_agent.application.services.channels.channel_service import ChannelService
from commerce_agent.domain.entities.channels.channel import PLAYGROUND_SESSION, Channel
from commerce_agent.domain.entities.channels.errors import ChannelNameTaken
from gateway.application.ports.simulated_phone import Chat, SimulatedShop
from gateway.application.services.whatsapp.simulator import (
    Deliver,
    NoSimulator,
    NoSuchPhone,
    SimulatorService,
    Text,
)
from shared.channels.capabilities import ChannelKind
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True)
class Playground:
    """Chats on a test channel, which a shop that has none gets with its first message.

    Messages take the same way as a customer's, so persona, tools and guardrails are the real ones.
    """

    channels: ChannelService
    simulator: SimulatorService

    async def send(
        self, tenant_id: TenantId, chat: str | None, text: str, *, name: str, deliver: Deliver
    ) -> str:
        """Send a message as a test customer called ``name``, and return the chat's address.

        Without ``chat``, a new chat begins. Raises `NoSuchPhone`, `NoSimulator`, `Unavailable`.
        """
        shop = await self._shop(await self._find(tenant_id) or await self._create(tenant_id))
        chat = chat or (await self.simulator.add_customer(shop, name=name, phone=None)).address
        await self.simulator.send(shop, chat, Text(text), deliver)
        return chat

    async def read(self, tenant_id: TenantId, chat: str) -> Chat:
        """Return a test chat. Raises `NoSuchPhone`."""
        channel = await self._find(tenant_id)
        if channel is None:
            raise NoSuchPhone
        return await self.simulator.chat(await self._shop(channel), chat)

    async def _find(self, tenant_id: TenantId) -> Channel | None:
        channels = await self.channels.list(tenant_id)
        return next((each for each in channels if each.is_test and each.active), None)

    async def _create(self, tenant_id: TenantId) -> Channel:
        with suppress(ChannelNameTaken):  # created concurrently
            await self.channels.create(
                tenant_id,
                kind=ChannelKind.SIMULATOR,
                name="AI playground",
                session=PLAYGROUND_SESSION,
                is_test=True,
            )
        channel = await self._find(tenant_id)
        if channel is None:
            raise NoSimulator("The channel “AI playground” is switched off.")
        return channel

    async def _shop(self, channel: Channel) -> SimulatedShop:
        shop = await self.simulator.shop(str(channel.tenant_id))
        return replace(shop, channel_id=channel.id, session=channel.session, is_test=True)
