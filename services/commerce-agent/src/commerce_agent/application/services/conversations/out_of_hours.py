"""Out-of-hours replies in conversations that staff own."""

from datetime import datetime, timedelta
from typing import Final
from uuid import uuid5
from zoneinfo import ZoneInfo

from commerce_agent.application.ports.conversations.send_store import MessagePart, SendKind
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.services.customer_texts.system import language_of, out_of_hours_line
from commerce_agent.domain.value_objects.conversation_state import Owner
from commerce_agent.domain.value_objects.ids import ReplyId

_REPLY_NAME: Final = "away {opens}"


async def send_out_of_hours_reply(
    uow: UnitOfWork, conversation: Conversation, customer: Customer, *, at: datetime
) -> None:
    """Tell the customer the next opening time.

    The reply is sent once per closed period, and not if staff were active in that period.
    """
    if conversation.is_assisted:
        return
    if conversation.owner is not Owner.PERSON or not customer.accepts_notifications:
        return
    tenant = await uow.tenants.get(conversation.tenant_id)
    hours = tenant.business_hours
    last_activity = _last_staff_activity(conversation, tenant.service.ai_returns_after)
    opens = hours.next_opening(at)
    if opens == at or (last_activity and hours.next_opening(last_activity) == opens):
        return
    reply_id = ReplyId(uuid5(conversation.id, _REPLY_NAME.format(opens=opens.isoformat())))
    if not await uow.sends.has(reply_id):
        line = out_of_hours_line(
            language_of(customer.preferred_language, tenant.language),
            opens.astimezone(ZoneInfo(tenant.timezone)),
            tenant.service.away,
        )
        await uow.sends.add(
            conversation, [MessagePart(body=line)], kind=SendKind.NOTICE, reply_id=reply_id
        )


def _last_staff_activity(conversation: Conversation, pause: timedelta | None) -> datetime | None:
    """Return the time of the last staff activity: ``ai_returns_at`` minus the pause."""
    if conversation.ai_returns_at is None or pause is None:
        return conversation.owner_since
    return conversation.ai_returns_at - pause
