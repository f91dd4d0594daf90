"""Edits whose webhooks were lost. They show as a changed text in a chat's history.

Only some engines write an edit into the message that they keep. The others go on showing the first
text, which therefore never counts as an edit.
"""

from datetime import timedelta
from hashlib import sha256
from typing import Any, Final

from commerce_agent.application.services.conversations.masking import mask_event
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.channels.channel import Channel
from shared.channels.events import MessageEvent
from shared.waha.parsing import parse_message

EDIT_WINDOW: Final = timedelta(minutes=15)
"""The time for which WhatsApp lets a message be edited."""


async def find_missed_edit(
    uow: UnitOfWork, channel: Channel, payload: dict[str, Any]
) -> dict[str, Any] | None:
    """Return the payload of a ``message.edited``, if a stored message has a text that is new."""
    event = parse_message(payload, session=channel.session)
    if not isinstance(event, MessageEvent) or event.text is None or event.sent_at is None:
        return None
    direction = "out" if event.from_me else "in"
    stored = await uow.messages.find(channel.id, event.native_id, direction=direction)
    if stored is None or stored.original is None or stored.is_revoked:
        return None

    texts = {event.text, mask_event(event).text}
    if stored.content_type != event.content_type or texts & {stored.original, stored.body}:
        return None
    if texts & {edit.body for edit in await uow.messages.list_edits(stored)}:
        return None

    edit_id = f"{event.native_id}-{sha256(event.text.encode()).hexdigest()[:12]}"
    return payload | {
        "id": f"{str(event.from_me).lower()}_{event.chat}_{edit_id}",
        "editedMessageId": event.native_id,
        "body": event.text,
        # The history does not say when it was edited, so it gets the latest possible time.
        "timestamp": (event.sent_at + EDIT_WINDOW).timestamp(),
    }
