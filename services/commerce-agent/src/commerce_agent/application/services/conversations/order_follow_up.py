"""Syncs a conversation with its customer's orders when no turn does."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Final
from uuid import UUID

from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.ports.conversations.send_store import UnannouncedOrder
from commerce_agent.application.services.conversations.assisted_chats import (
    review_pause,
)
from commerce_agent.application.services.conversations.hand_over import language_for
from commerce_agent.application.services.conversations.readings import schedule_after_order
from commerce_agent.application.services.conversations.recorded_proposals import close_recorded
from commerce_agent.application.services.notifications.confirmations import (
    announce_placed,
    mark_reply_as_confirmation,
)
from commerce_agent.application.tasks import FOLLOW_UP_DELAY, follow_up_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.events.order_events import OrderEvent
from commerce_agent.domain.value_objects.conversation_state import Owner
from shared.kernel.ids import ConversationId
from shared.kernel.tasks import Claim
from shared.messaging.port import Postpone

MAX_DELAY: Final = timedelta(minutes=1)


async def update_chat_states(uow: UnitOfWork, events: Sequence[OrderEvent]) -> None:
    """Update the state of the customers' conversations, and leave the rest to a task."""
    for customer_id in {each.customer_id for each in events}:
        for conversation_id in await uow.conversations.follow_orders(customer_id):
            await uow.tx.enqueue(follow_up_task(conversation_id))


@dataclass(frozen=True, slots=True)
class OrderFollowUp:
    """Announces placed orders that no reply announced (``order.follow_up``, per conversation).

    The reply that announces an order can be lost after the order is committed: staff take over, or
    the customer deletes their yes. This task is committed with the order and announces it then.
    """

    uow: UnitOfWorkFactory
    announcements: ChangeNotifier

    async def handle(self, claim: Claim) -> None:
        """Update the chat's state and proposals, and announce orders that no reply has.

        Raises:
            ClaimLost: another worker did.
            Postpone: the AI's own reply is still on its way.
        """
        conversation_id = ConversationId(UUID(claim.key))
        async with self.uow(claim.tenant_id) as uow:
            conversation = await uow.conversations.find(conversation_id)
            if conversation is not None:
                unannounced = await uow.sends.unannounced_orders(conversation)
                is_replying = conversation.owner is Owner.AI and (
                    conversation.first_unanswered_at is not None
                    or any(each.is_queued for each in unannounced)
                )
                if unannounced and is_replying:
                    waited = await uow.now() - unannounced[0].placed_at
                    await _mark_delayed_replies(uow, conversation, unannounced, waited=waited)
                    await uow.commit()
                    raise Postpone(min(max(waited / 2, FOLLOW_UP_DELAY), MAX_DELAY))
                if unannounced:
                    await announce_placed(uow, conversation, await language_for(uow, conversation))
                await uow.conversations.follow_orders(conversation.customer_id)
                await close_recorded(uow, conversation)
                await review_pause(uow, conversation)
                await schedule_after_order(uow, conversation)
            await uow.commit_task(claim)
        await self.announcements.conversation_changed(claim.tenant_id, conversation_id)


async def _mark_delayed_replies(
    uow: UnitOfWork,
    conversation: Conversation,
    unannounced: Sequence[UnannouncedOrder],
    *,
    waited: timedelta,
) -> None:
    """Have confirmations that an outage holds up checked, since their orders may change."""
    channel = await uow.channels.get(conversation.channel_id)
    if channel.unable_to_send_since is None and waited < MAX_DELAY:
        return

    language = await language_for(uow, conversation)
    for each in unannounced:
        order = await uow.orders.get(each.order_id)
        await mark_reply_as_confirmation(uow, conversation, order, language)
