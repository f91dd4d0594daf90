"""The step after linking in which the owner picks her private contacts."""

from dataclasses import dataclass

from commerce_agent.application.services.conversations.ai_modes import AiModeService
from commerce_agent.application.tasks import earlier_task
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from shared.kernel.ids import ChannelId, TenantId


@dataclass(frozen=True, slots=True)
class PrivateContactStep:
    uow: UnitOfWorkFactory
    modes: AiModeService

    async def private_addresses(self, tenant_id: TenantId) -> set[str]:
        """Return the addresses of all who are private already."""
        async with self.uow(tenant_id) as uow:
            return await uow.private_contacts.addresses()

    async def finish(self, tenant_id: TenantId, channel_id: ChannelId, *, actor: str) -> None:
        """Let models read the number. Chats that began meanwhile get their earlier messages."""
        async with self.uow(tenant_id) as uow:
            channel = await uow.channels.get(channel_id)
            if not channel.awaits_private_contacts:
                return
            chats = await uow.history.chats_without_earlier(channel_id)
        # First, so that the turns which the next step starts wait for these messages.
        for conversation_id in chats if channel.first_linked_at else ():
            async with self.uow(tenant_id) as uow:
                if conversation := await uow.conversations.find(conversation_id):
                    conversation.request_earlier(at=await uow.now())
                    await uow.tx.enqueue(earlier_task(conversation_id))
                    await uow.commit()
        await self.modes.set_number_mode(
            tenant_id, channel_id, None, awaits_private_contacts=False, actor=actor
        )
