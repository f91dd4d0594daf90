"""Changes of whom the AI answers, and how chats follow them."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from typing import Final

from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.services.conversations.assisted_chats import apply_mode
from commerce_agent.application.services.conversations.hand_over import return_conversation
from commerce_agent.application.services.conversations.readings import (
    retry_failed_readings,
)
from commerce_agent.application.tasks import timer_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.events.tenant_events import TenantUpdated
from commerce_agent.domain.services.ai_modes import STAFF_ACTIVE_FOR, chat_mode
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.domain.value_objects.ids import CustomerId
from shared.kernel.ids import ChannelId, ConversationId, TenantId

_SHOP_FIELDS: Final = frozenset({"llm_config_name", "profile", "service", "timezone"})
"""The shop's settings that hold its model and its hours."""


@dataclass(frozen=True, slots=True)
class AiModeService:
    """After a method returns, no AI message against the mode is handed to WhatsApp."""

    uow: UnitOfWorkFactory
    announcements: ChangeNotifier

    async def set_number_mode(
        self,
        tenant_id: TenantId,
        channel_id: ChannelId,
        mode: AiMode | None,
        *,
        allows_demo_model: bool | None = None,
        awaits_private_contacts: bool | None = None,
        actor: str,
    ) -> None:
        """Choose whom the AI answers on a number. ``None`` leaves a setting unchanged.

        Raises:
            ChannelNotFound, BadChannel: nothing is changed.
        """
        async with self.uow(tenant_id) as uow:
            channel = await uow.channels.get(channel_id)
            channel.set_ai_mode(
                mode,
                allows_demo_model=allows_demo_model,
                awaits_private_contacts=awaits_private_contacts,
                at=await uow.now(),
            )
            await uow.commit()
        await self.follow_number(tenant_id, channel_id, actor=actor)

    async def follow_number(
        self, tenant_id: TenantId, channel_id: ChannelId, *, actor: str = PLATFORM
    ) -> None:
        """Update a number's chats after a change of its mode was committed."""
        # A turn that missed the new mode has begun by now, so it is found.
        async with self.uow(tenant_id) as uow:
            in_progress = await uow.conversations.ids_with_pending_reply()
            await _follow_later(uow, await uow.conversations.ids_following_mode(channel_id))
            await uow.commit()
        for conversation_id in in_progress:
            async with self.uow(tenant_id) as uow:
                if conversation := await uow.conversations.find(conversation_id):
                    await follow_mode(uow, conversation, at=await uow.now(), actor=actor)
                    await uow.commit()
            await self.announcements.conversation_changed(tenant_id, conversation_id)

    async def follow_contact(self, tenant_id: TenantId, customer_id: CustomerId) -> None:
        """Update a contact's chats after a change of its mode was committed."""
        async with self.uow(tenant_id) as uow:
            conversations = await uow.conversations.of_customers([customer_id])
            for conversation in conversations:
                await follow_mode(uow, conversation, at=await uow.now())
            await uow.commit()
        for conversation in conversations:
            await self.announcements.conversation_changed(tenant_id, conversation.id)


async def follow_mode(
    uow: UnitOfWork,
    conversation: Conversation,
    *,
    at: datetime,
    actor: str = PLATFORM,
    has_new_message: bool = False,
) -> None:
    """Pause the AI in a chat or return the chat to it, as its mode says. The caller commits."""
    await apply_mode(uow, conversation, at=at)
    if conversation.is_assisted or not conversation.waits_for_mode:
        return
    channel = await uow.channels.get(conversation.channel_id)
    customer = await uow.customers.get(conversation.customer_id)
    is_waiting = has_new_message or conversation.first_unanswered_at is not None
    active_until = conversation.staff_wrote_at and conversation.staff_wrote_at + STAFF_ACTIVE_FOR
    if chat_mode(channel, customer) is AiMode.AFTER_HOURS and not is_waiting:
        conversation.assist(at=at, until=None)  # or every chat would change owner twice a day
    elif active_until is not None and active_until > at:
        conversation.schedule_return_to_ai(active_until)
    else:
        await return_conversation(uow, conversation, actor=actor, at=at)


async def follow_shop_settings(uow: UnitOfWork, event: TenantUpdated) -> None:
    """Check the assisted chats again after the shop's model or hours have changed."""
    if _SHOP_FIELDS.intersection(event.fields):
        await _follow_later(uow, await uow.conversations.ids_waiting_for_mode())
    if "llm_config_name" in event.fields:
        await retry_failed_readings(uow, is_new_model=True)


async def _follow_later(uow: UnitOfWork, conversation_ids: Iterable[ConversationId]) -> None:
    for conversation_id in conversation_ids:
        await uow.tx.enqueue(timer_task(conversation_id))
