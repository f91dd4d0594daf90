"""Voice notes and pictures that wait until a model may read their chat.

No task exists for them meanwhile. They are held and released under the chat's lock.
"""

from collections.abc import Iterable
from datetime import datetime
from typing import Final

from commerce_agent.application.ports.conversations.message_store import PendingMessage
from commerce_agent.application.tasks import schedule_matching, schedule_transcription
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.services.text.message_text import TRANSCRIPT
from commerce_agent.domain.value_objects.catalogue.shown import SHOWS
from commerce_agent.domain.value_objects.ids import MessageId

HELD_BACK: Final = {"problem": "held_back"}
"""The transcript or the match of a message whose chat no model could read yet."""
_RELEASED_AT: Final = "released_at"


async def lock_chat_of(uow: UnitOfWork, message_id: MessageId) -> Conversation | None:
    """Lock a message's chat, following it through a merge. ``None`` if the message is gone."""
    while conversation_id := await uow.messages.conversation_of(message_id):
        if conversation := await uow.conversations.find(conversation_id):
            return conversation
    return None


async def release_files(uow: UnitOfWork, messages: Iterable[PendingMessage]) -> None:
    """Start the transcriptions and matches that were held back for these messages."""
    for message in messages:
        for key, schedule in ((TRANSCRIPT, schedule_transcription), (SHOWS, schedule_matching)):
            is_removed = "problem" in message.content.get("file", ())
            if message.content.get(key) == HELD_BACK and not is_removed:
                now = await uow.now()
                await uow.messages.add_content(message.id, {_RELEASED_AT: now.isoformat()})
                await schedule(uow, message.id)


def pending_since(message: PendingMessage) -> datetime:
    """Return the time from which a wait for a message's file or transcript counts."""
    released_at = message.content.get(_RELEASED_AT)
    return datetime.fromisoformat(released_at) if released_at else message.sent_at
