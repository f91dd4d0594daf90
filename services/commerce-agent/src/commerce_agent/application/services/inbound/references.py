"""Resolves what a customer's message refers to: a quoted message or a numbered choice."""

import re
from collections.abc import Mapping
from typing import Any, Final

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.conversation import Conversation
from shared.channels.events import ContentType, MessageEvent

_NUMBER: Final = re.compile(r"\s*([0-9]{1,2})[.)]?\s*")


async def resolve_references(
    uow: UnitOfWork, channel: Channel, conversation: Conversation, event: MessageEvent
) -> Mapping[str, Any]:
    """Return the message's content, completed with what its channel did not send."""
    content = event.content
    if "quoted" in content and "text" not in content["quoted"]:
        quoted_id = content["quoted"]["id"]
        text = await _text_of(uow, conversation, quoted_id)
        return {**content, "quoted": {"id": quoted_id, "text": text}}
    number = _NUMBER.fullmatch(event.text or "")
    if number and event.content_type is ContentType.TEXT and not channel.capabilities.buttons:
        choices = await uow.sends.find_last_choices(conversation.id)
        if choices and (choice := choices.find_by_number(int(number[1]))):
            return {**content, "row_id": choice.id, "title": choice.title}
    return content


async def _text_of(uow: UnitOfWork, conversation: Conversation, native_id: str) -> str | None:
    if text := await uow.sends.find_text(conversation.id, native_id):
        return text
    message = await uow.messages.find(conversation.channel_id, native_id)
    return message.body if message and message.conversation_id == conversation.id else None
