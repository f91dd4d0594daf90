"""Status webhooks, which tell what became of a send. They arrive in any order and may repeat."""

from commerce_agent.application.services.inbound.result import IngestResult, ignored, stored_result
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.channel import Channel
from commerce_agent.domain.events.conversation_events import SendProgressed
from shared.channels.events import StatusEvent


async def apply_status(
    uow: UnitOfWork, channel: Channel, event: StatusEvent
) -> IngestResult | None:
    """Record a status on its send, or return ``None`` if it belongs to none. The caller commits."""
    send = await uow.sends.find_reported(channel.id, event)
    if send is None:
        return None
    await uow.conversations.find(send.conversation_id)  # the lock that a claim takes
    if not await uow.sends.record_status(send.id, event):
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
