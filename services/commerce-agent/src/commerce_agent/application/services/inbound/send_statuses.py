"""Statuses and receipts, which report what became of a send, in any order and repeatedly.

A message that WhatsApp accepted and then failed is sent again, or its chat needs a person. Callers
commit.
"""

from datetime import timedelta
from typing import Final

from commerce_agent.application.ports.conversations.send_store import EchoedSend
from commerce_agent.application.services.inbound.result import IngestResult, ignored, stored_result
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.events.conversation_events import SendProgressed
from shared.channels.attention import Attention
from shared.channels.events import StatusEvent
from shared.kernel.errors import Conflict

_RESEND_DELAYS: Final = (timedelta(seconds=3), timedelta(seconds=10))
"""The wait before each resend. Their number is the limit."""


async def apply_status(
    uow: UnitOfWork, channel: Channel, event: StatusEvent
) -> IngestResult | None:
    """Record a status on its send, or return ``None`` if it belongs to none."""
    send = await uow.sends.record_charge(channel.id, event)
    if send is None:
        return None
    if not await _record(uow, send, event):
        return ignored("duplicate")
    uow.tx.record(
        SendProgressed(
            tenant_id=channel.tenant_id,
            conversation_id=send.conversation_id,
            occurred_at=await uow.now(),
            send_id=send.id,
            ack=event.level,
            error_code=event.error_code,
        )
    )
    return stored_result(send.conversation_id)


async def apply_ack(
    uow: UnitOfWork, channel: Channel, native_id: str, level: int
) -> list[EchoedSend]:
    """Record a bare receipt and return its sends. An error has no cause, so it is final."""
    status = StatusEvent(
        session="",
        native_id=native_id,
        chat=None,
        from_me=True,
        level=level,
        error_code=Attention.NOT_DELIVERED.value if level < 0 else None,
    )
    if level >= 0 and (sends := await uow.sends.acknowledge(channel.id, native_id, level)):
        return sends
    send = await uow.sends.find_reported(channel.id, status)
    if send is None:
        return []
    await _record(uow, send, status)
    return [send]


async def _record(uow: UnitOfWork, send: EchoedSend, status: StatusEvent) -> bool:
    """Apply a status under the lock that a claim takes. Return ``False`` if it is nothing new."""
    conversation = await uow.conversations.find(send.conversation_id)
    if conversation is None:  # merged or erased just now: the event is applied again
        raise Conflict
    if status.is_temporary and await uow.sends.resend(send.id, status, delays=_RESEND_DELAYS):
        return True
    if not await uow.sends.record_status(send.id, status):
        return False
    await _update_attention(uow, conversation, send, has_failed=status.level < 0)
    return True


async def _update_attention(
    uow: UnitOfWork, conversation: Conversation, send: EchoedSend, *, has_failed: bool
) -> None:
    if not has_failed and Attention.NOT_DELIVERED not in conversation.attention:
        return
    undelivered = await uow.sends.undelivered(conversation.id)
    if has_failed and send.id in undelivered:
        conversation.need_attention(Attention.NOT_DELIVERED, at=await uow.now())
    elif not undelivered:  # a later receipt has shown that it arrived after all
        conversation.drop_attention(Attention.NOT_DELIVERED)
