"""Schedules the agent's reading of a chat for the time when it has gone quiet."""

from datetime import datetime, timedelta
from typing import Final

from commerce_agent.application.tasks import reading_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.services.ai_modes import chat_mode
from commerce_agent.domain.value_objects.conversation_state import Owner

QUIET_TIME: Final = timedelta(minutes=3)


async def schedule_reading(
    uow: UnitOfWork, conversation: Conversation, *, at: datetime, by_staff: bool = False
) -> None:
    """Follow a new or changed message. A chat that only the AI answers needs no reading."""
    channel = await uow.channels.get(conversation.channel_id)
    customer = await uow.customers.get(conversation.customer_id)
    if chat_mode(channel, customer) is None or customer.blocked:
        return
    is_shared = by_staff or conversation.owner is not Owner.AI or conversation.reading_due_at
    if is_shared or await uow.proposals.of_conversation(conversation.id):
        conversation.await_reading(at=at + QUIET_TIME)
        await uow.tx.enqueue(reading_task(conversation.id, at + QUIET_TIME))
