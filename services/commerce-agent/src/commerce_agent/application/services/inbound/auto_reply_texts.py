"""The owner's answer about her phone's automatic texts, which also settles earlier guesses."""

from collections.abc import Sequence
from dataclasses import dataclass

from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.services.conversations.readings import schedule_reading
from commerce_agent.application.services.inbound.phone_replies import (
    mark_answered,
    mark_read_on_phone,
)
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.services.inbound.auto_replies import ChatLine, match_confirmed
from commerce_agent.domain.value_objects.conversation_state import Owner
from shared.kernel.ids import ChannelId, ConversationId, TenantId


@dataclass(frozen=True, slots=True)
class AutoReplyTexts:
    uow: UnitOfWorkFactory
    announcements: ChangeNotifier

    async def confirm(
        self, tenant_id: TenantId, channel_id: ChannelId, *, greeting_text: str, away_text: str
    ) -> None:
        """Store the phone's automatic texts, and count each other guessed reply as the owner's.

        The texts are stored only once no wrong guess is left, so that the owner is asked again if
        this is interrupted.

        Raises:
            ChannelNotFound, BadText: nothing is changed.
        """
        while True:
            async with self.uow(tenant_id) as uow:
                channel = await uow.channels.get(channel_id)
                channel.confirm_auto_replies(greeting_text=greeting_text, away_text=away_text)
                guessed = await uow.messages.guessed_replies(channel_id)
                typed = {
                    chat_id: own
                    for chat_id, lines in guessed.items()
                    if (own := _typed(lines, (greeting_text, away_text)))
                }
                if not typed:
                    ids = [line.id for lines in guessed.values() for line in lines]
                    await uow.messages.confirm_automatic(ids)
                    await uow.commit()
                    return

            for chat_id, own in typed.items():
                await self._count_as_typed(tenant_id, chat_id, own)

    async def _count_as_typed(
        self, tenant_id: TenantId, conversation_id: ConversationId, replies: Sequence[ChatLine]
    ) -> None:
        """Apply replies as the owner's and have their chat read. It is too late to pause the AI."""
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.find(conversation_id)
            if conversation is None:  # merged or erased
                return
            for reply in replies:
                await uow.messages.unmark_automatic(reply.id)

            last = replies[-1]
            conversation.record_staff_message(last.sent_at)
            await mark_read_on_phone(uow, conversation, until=last.sent_at)
            if conversation.owner is not Owner.AI:
                await mark_answered(uow, conversation, by=last.id, until=last.sent_at)

            await schedule_reading(uow, conversation, at=await uow.now(), by_staff=True)
            conversation.read_back_to(replies[0].sent_at)
            await uow.commit()
        await self.announcements.conversation_changed(tenant_id, conversation_id)


def _typed(lines: Sequence[ChatLine], automatic_texts: Sequence[str]) -> list[ChatLine]:
    return [line for line in lines if not match_confirmed(line.text or "", automatic_texts)]
