"""A file or a transcript that arrives after its chat was read without it."""

from commerce_agent.application.services.conversations.readings import schedule_reading
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.value_objects.ids import MessageId


async def read_again_if_missed(uow: UnitOfWork, message_id: MessageId) -> None:
    """Schedule another reading. Call it before writing the message, for the lock order."""
    conversation_id = await uow.file_readings.find_chat_missing(message_id)
    conversation = await uow.conversations.find(conversation_id) if conversation_id else None
    if conversation is not None:
        await schedule_reading(uow, conversation, at=await uow.now(), by_staff=True)
