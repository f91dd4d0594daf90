"""Adding participants to a conversation: directly, by a mention or through a ticket."""

from collections.abc import Collection

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.events.conversation_events import ParticipantJoined
from commerce_agent.domain.value_objects.ids import UserId
from shared.kernel.ids import ConversationId


async def ensure_participant(
    uow: UnitOfWork, conversation_id: ConversationId, members: Collection[UserId], *, actor: str
) -> None:
    """Add the members who are not participants yet. The caller commits."""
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
