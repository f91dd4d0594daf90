"""Staff's decisions on the chats that are paused because they look personal."""

from dataclasses import dataclass
from datetime import datetime

from commerce_agent.application.services.conversations.assisted_chats import (
    review_pause,
)
from commerce_agent.application.services.conversations.contact_modes import ContactModeService
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.value_objects.ai_mode import AiMode
from gateway.domain.entities.api_key import Caller, Scope
from shared.kernel.errors import Conflict
from shared.kernel.ids import ConversationId, TenantId
from shared.persistence.unit_of_work import all_or_nothing


class ChatNotPaused(Conflict):
    code = "chat_not_paused"
    message = "This chat no longer waits for a decision."


class ChatHasNewMessages(Conflict):
    code = "chat_has_new_messages"
    message = "A chat has new messages. Check them for a sale first."


@dataclass(frozen=True, slots=True)
class PersonalChats:
    """Decisions hold for the contact. Each raises `ConversationNotFound` and `ChatNotPaused`."""

    uow: UnitOfWorkFactory
    contacts: ContactModeService

    async def allow_reading(self, tenant_id: TenantId, conversation_id: ConversationId) -> None:
        """Read what came during the pause, and never ask about this contact again."""
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            if conversation.personal_since is None:
                raise ChatNotPaused
            chats = await uow.conversations.of_customers([conversation.customer_id])
            customer = await uow.customers.get(conversation.customer_id)
            customer.keep_readable()
            for chat in chats:
                await review_pause(uow, chat)
            await uow.commit()

    async def make_private(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        caller: Caller,
        *,
        erase: bool,
        shown_until: datetime | None = None,
    ) -> None:
        """Make the contact private, unless they have ordered since the chat was listed.

        Raises `ChatHasNewMessages` for a message after ``shown_until``, which may be an order.
        """
        if erase:
            caller.require(Scope.TENANT_WRITE)
        async with all_or_nothing():
            async with self.uow(tenant_id) as uow:
                conversation = await uow.conversations.get(conversation_id)
                await review_pause(uow, conversation)
                if conversation.personal_since is None:
                    raise ChatNotPaused
                last_at = conversation.last_message_at
                if shown_until and last_at and last_at > shown_until:
                    raise ChatHasNewMessages
                await uow.commit()
            await self.contacts.set_mode(
                tenant_id, conversation.customer_id, AiMode.PRIVATE, erase=erase, actor=caller.name
            )
