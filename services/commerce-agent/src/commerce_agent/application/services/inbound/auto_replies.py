"""Detection of WhatsApp Business automatic replies, whichever webhook is stored first.

The caller holds the conversation's lock and commits.
"""

from collections.abc import Sequence
from datetime import datetime

from commerce_agent.application.services.conversations.assisted_chats import is_mode_chosen
from commerce_agent.application.tasks import turn_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.services.inbound.auto_replies import (
    RECENT_TYPING_WINDOW,
    AutoReply,
    ChatLine,
    classify,
    match_confirmed,
)
from commerce_agent.domain.value_objects.conversation_state import Owner


async def recognise_auto_reply(
    uow: UnitOfWork, conversation: Conversation, reply: ChatLine
) -> AutoReply | None:
    """Decide whether a message from the shop's phone, not stored yet, is automatic."""
    if reply.text is None:
        return None
    recent = await uow.messages.recent_lines(
        conversation.id, since=reply.sent_at - RECENT_TYPING_WINDOW
    )
    # A staff member active in the chat may press send just as the customer does, so timing proves
    # nothing.
    is_attended = any(line.from_shop for line in recent)
    return await _classify(uow, conversation, reply, () if is_attended else recent)


async def correct_early_auto_replies(
    uow: UnitOfWork, conversation: Conversation, message: ChatLine, *, now: datetime
) -> None:
    """Reclassify automatic replies that were stored before the customer's ``message``.

    Without the message that triggered them they looked typed by staff, so they paused the AI.
    """
    if conversation.owner is Owner.AI:
        return
    recent = await uow.messages.recent_lines(
        conversation.id, since=message.sent_at - RECENT_TYPING_WINDOW
    )
    found: dict[ChatLine, AutoReply] = {}
    for reply in (line for line in recent if line.from_shop):
        detection = await _classify(uow, conversation, reply, [*recent, message])
        if detection is None:  # staff are active in the chat
            return
        found[reply] = detection
    if not found:
        return
    for reply, detection in found.items():
        await uow.messages.mark_automatic(conversation.id, reply.id, detection)
    oldest = await uow.messages.first_waiting_since(conversation.id)
    conversation.settle(oldest_waiting=oldest)
    first_arrival = min(reply.received_at for reply in found)
    if conversation.owner is Owner.PAUSED and (conversation.owner_since or now) >= first_arrival:
        conversation.return_to_ai(actor=PLATFORM, at=now)
        if oldest is not None:
            await uow.tx.enqueue(turn_task(conversation.id))


async def _classify(
    uow: UnitOfWork, conversation: Conversation, reply: ChatLine, recent: Sequence[ChatLine]
) -> AutoReply | None:
    if reply.text is None:
        return None
    channel = await uow.channels.get(conversation.channel_id)
    if channel.auto_reply_texts is not None:
        return match_confirmed(reply.text, channel.auto_reply_texts)
    use = await uow.messages.text_use(conversation.channel_id, reply.text, besides=conversation.id)
    return classify(reply, use, recent, has_mode=await is_mode_chosen(uow, conversation))
