"""Pausing and resuming the AI for a whole shop.

The shop's flag stops new turns: the worker pauses a conversation instead of answering it. Replies
already in progress are stopped by a change of owner, exactly as by a takeover.
"""

from dataclasses import dataclass

from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.services.conversations.hand_over import return_conversation
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True)
class AiPauseService:
    """Both methods are idempotent, and a repeated call completes an interrupted one."""

    uow: UnitOfWorkFactory
    announcements: ChangeNotifier

    async def pause(self, tenant_id: TenantId, *, actor: str) -> None:
        """Pause the AI. After this returns, no further AI message is handed to WhatsApp."""
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            tenant.pause_ai(actor=actor, at=await uow.now())
            await uow.commit()
        # Read after the commit: a turn that missed the flag has begun by now, so it is found.
        async with self.uow(tenant_id) as uow:
            in_progress = await uow.conversations.ids_with_pending_reply()
        for conversation_id in in_progress:
            async with self.uow(tenant_id) as uow:
                conversation = await uow.conversations.find(conversation_id)
                if conversation is not None and await uow.tenants.is_ai_paused():
                    conversation.pause(at=await uow.now(), whole_shop=True)
                    await uow.commit()
            await self.announcements.conversation_changed(tenant_id, conversation_id)

    async def resume(self, tenant_id: TenantId, *, actor: str) -> None:
        """Resume the AI. It answers those who still wait; conversations of staff stay theirs."""
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            tenant.resume_ai(actor=actor, at=await uow.now())
            await uow.commit()
        async with self.uow(tenant_id) as uow:
            paused = await uow.conversations.ids_waiting_for_shop_resume()
        for conversation_id in paused:
            async with self.uow(tenant_id) as uow:
                conversation = await uow.conversations.find(conversation_id)
                if conversation is not None and conversation.waits_for_shop_resume:
                    await return_conversation(uow, conversation, actor=actor, at=await uow.now())
                    await uow.commit()
            await self.announcements.conversation_changed(tenant_id, conversation_id)
