"""Requests to stop messages: typed, tapped, spoken or made in WhatsApp's own settings.

They apply whoever owns the chat.
"""

from datetime import datetime
from uuid import uuid5

from commerce_agent.application.ports.conversations.message_store import (
    MessageResolution,
    PendingVoiceNote,
)
from commerce_agent.application.ports.conversations.send_store import MessagePart, SendKind
from commerce_agent.application.services.conversations.waiting import settle_waiting
from commerce_agent.application.services.inbound.result import IngestResult, ignored, stored_result
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.services.intents.keywords import stop_confirmation_text
from commerce_agent.domain.services.intents.language import choose_language
from commerce_agent.domain.services.intents.stop_request import parse_stop_request
from commerce_agent.domain.value_objects.customers.contact import StopRequest
from commerce_agent.domain.value_objects.ids import MessageId, ReplyId
from shared.channels.events import MarketingPreferenceEvent, MessageEvent


def read_stop_request(event: MessageEvent) -> StopRequest | None:
    """Find a request in a message's text, or in the payload of the button that was tapped."""
    return parse_stop_request(event.text) or parse_stop_request(event.content.get("row_id"))


async def apply_stop_request(
    uow: UnitOfWork,
    conversation: Conversation,
    customer: Customer,
    request: StopRequest,
    *,
    message_id: MessageId,
    text: str | None,
    sent_at: datetime,
    resolution: MessageResolution | None,
) -> None:
    """Stop the messages, and confirm it unless it is old, blocked or in an assisted chat."""
    customer.stop_messages(request.scope, at=sent_at)
    if resolution in (MessageResolution.RECOVERED, MessageResolution.REFUSED):
        return
    if conversation.is_assisted:
        return
    shop = await uow.tenants.get(customer.tenant_id)
    language = choose_language(customer.language, [text or ""], shop.language)
    await uow.sends.add(
        conversation,
        [MessagePart(body=stop_confirmation_text(language, opted_out=customer.opted_out))],
        kind=SendKind.NOTICE,
        reply_id=_confirmation_id(message_id),
    )


async def apply_voice_stop_request(
    uow: UnitOfWork, message_id: MessageId, note: PendingVoiceNote, transcript: str | None
) -> None:
    """Apply a request in a voice note. Call it before writing the message, for the lock order."""
    if (request := parse_stop_request(transcript)) is None:
        return
    conversation = await uow.conversations.get(note.conversation_id)
    stored = await uow.messages.find(conversation.channel_id, note.native_id, direction="in")
    message = (await uow.messages.present([message_id])).get(message_id)
    if stored is None or message is None:  # revoked while we waited for the lock
        return
    await apply_stop_request(
        uow,
        conversation,
        await uow.customers.get(conversation.customer_id),
        request,
        message_id=message_id,
        text=transcript,
        sent_at=message.sent_at,
        resolution=stored.answered_how,
    )
    if request.is_whole_message and stored.answered_how is None:
        await uow.messages.dismiss(message_id)
        await settle_waiting(uow, conversation)


async def apply_edited_stop_request(
    uow: UnitOfWork, conversation: Conversation, message_id: MessageId, text: str, *, at: datetime
) -> None:
    """Apply a request that was edited into a message which still awaits its reply."""
    if (request := parse_stop_request(text)) is None:
        return
    customer = await uow.customers.get(conversation.customer_id)
    if await uow.sends.has(_confirmation_id(message_id)):  # its earlier text was a request too
        customer.stop_messages(request.scope, at=at)
    else:
        await apply_stop_request(
            uow,
            conversation,
            customer,
            request,
            message_id=message_id,
            text=text,
            sent_at=at,
            resolution=None,
        )
    if request.is_whole_message:
        await uow.messages.dismiss(message_id)
        await settle_waiting(uow, conversation)


def _confirmation_id(message_id: MessageId) -> ReplyId:
    return ReplyId(uuid5(message_id, "stop"))


async def apply_marketing_preference(
    uow: UnitOfWork, event: MarketingPreferenceEvent, addresses: tuple[str, ...]
) -> IngestResult:
    """Withdraw consent on a stop. Resuming only lifts Meta's block, and is no consent."""
    if event.allowed:
        return ignored("not_used")
    now = await uow.now()
    customers = await uow.customers.find_by_addresses(addresses)
    for customer in customers:
        customer.withdraw_marketing_consent(at=min(event.sent_at or now, now))
    return stored_result() if customers else ignored("unknown_address")
