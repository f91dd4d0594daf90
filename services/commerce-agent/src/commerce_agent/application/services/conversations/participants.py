"""Taking part in a conversation because of something else: a note that calls, a ticket."""

from collections.abc import Collection

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.events.conversation_events import ParticipantJoined
from commerce_agent.domain.value_objects.ids import UserId
from shared.kernel.ids import ConversationId


async def ensure_participant(
    uow: UnitOfWork, conversation_id: ConversationId, members: Collection[UserId], *, actor: str
) -> None:
    """Who takes part already goes on doing so; the caller commits."""
    at = await uow.now()
    for member in await uow.participants.join(conversation_id, members, actor=actor):
        uow.tx.record(
            ParticipantJoined(
                tenant_id=uow.tx.tenant_id,
                conversation_id=conversation_id,
                occurred_at=at,
                member_id=member,
                actor=actor,
            )
        )
