"""Sending of WhatsApp notifications through the API, outside the staff inbox."""

from collections.abc import Sequence
from dataclasses import dataclass

from commerce_agent.application.queries.channel_queries import ChannelQueries
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from shared.channels.choices import Choices
from shared.kernel.errors import Invalid
from shared.kernel.ids import ChannelId, ConversationId, SendId, TenantId


class ChannelRequired(Invalid):
    code = "channel_needed"
    message = "Specify the channel to send from: the shop has no active channel, or more than one."


@dataclass(frozen=True, slots=True)
class WhatsAppSender:
    """A sender of notifications. They do not change the conversation's owner."""

    conversations: ConversationService
    channels: ChannelQueries

    async def to_phone(
        self,
        tenant_id: TenantId,
        phone: str,
        text: str,
        *,
        via: ChannelId | None,
        actor: str,
        choices: Choices | None = None,
    ) -> tuple[ConversationId, Sequence[SendId]]:
        """Send to a phone number, creating the customer and the conversation if needed.

        Raises:
            ChannelRequired: no channel is given and the shop does not have exactly one active.
            RecipientOptedOut: the customer has opted out.
            ChannelNotFound, BadPhone, NothingToSend: an argument is invalid.
        """
        channel = via or await only_active_channel(self.channels, tenant_id)
        conversation = await self.conversations.open(tenant_id, channel, phone=phone)
        return await self.to_conversation(
            tenant_id, conversation.id, text, actor=actor, choices=choices
        )

    async def to_conversation(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        text: str,
        *,
        actor: str,
        choices: Choices | None = None,
    ) -> tuple[ConversationId, Sequence[SendId]]:
        """Send to an existing conversation.

        Raises `ConversationNotFound`, `RecipientOptedOut`, `NothingToSend`.
        """
        sent = await self.conversations.send_notification(
            tenant_id, conversation_id, text, actor=actor, choices=choices
        )
        return conversation_id, sent


async def only_active_channel(channels: ChannelQueries, tenant_id: TenantId) -> ChannelId:
    """Return the shop's active channel. Raises `ChannelRequired` unless there is exactly one."""
    page = await channels.list(tenant_id, limit=200)
    active = [channel.id for channel in page.data if channel.active and not channel.is_test]
    if len(active) != 1:
        raise ChannelRequired(active=len(active))
    return active[0]
