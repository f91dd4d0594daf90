"""The end of a message's wait for a reply that it no longer needs."""

from commerce_agent.application.ports.turns.store import TurnOutcome
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation


async def settle_waiting(uow: UnitOfWork, conversation: Conversation) -> None:
    """Update a conversation after a message stopped waiting, and end a turn that has none left."""
    oldest = await uow.messages.first_waiting_since(conversation.id)
    conversation.settle(oldest_waiting=oldest)
    if oldest is None:
        await uow.turns.end_open(conversation.id, TurnOutcome.NOTHING_LEFT)
