"""Hand-over of a conversation to staff, shared by all of its triggers."""

from datetime import datetime
from zoneinfo import ZoneInfo

from commerce_agent.application.ports.conversations.message_store import MessageResolution
from commerce_agent.application.ports.conversations.send_store import MessagePart, SendKind
from commerce_agent.application.ports.turns.store import TurnOutcome
from commerce_agent.application.services.conversations.return_to_ai import schedule_return_to_ai
from commerce_agent.application.services.notifications.order_placed import announce_placed
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation, HandOver
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.services.customer_texts.system import (
    away_line,
    hand_over_line,
    language_of,
)
from commerce_agent.domain.value_objects.ids import ReplyId
from shared.kernel.ids import new_id


async def hand_over_to_staff(
    uow: UnitOfWork, conversation: Conversation, handover: HandOver
) -> None:
    """Make staff the owner, end the open turn and notify the customer.

    Pending messages are left to staff. The caller commits.
    """
    at = await uow.now()
    conversation.hand_over(handover, at=at)
    await schedule_return_to_ai(uow, conversation, at=at)
    await _auto_assign(uow, conversation, at=at)
    reply_id = ReplyId(new_id())
    await uow.messages.settle(
        conversation.id, MessageResolution.HANDED_OVER, by=reply_id, with_unclaimed=True
    )
    await uow.turns.end_open(conversation.id, TurnOutcome.HANDED_OVER)
    tenant = await uow.tenants.get(conversation.tenant_id)
    language = await language_for(uow, conversation)
    await announce_placed(uow, conversation, language)
    opens = tenant.business_hours.next_opening(at)
    if opens > at:
        local_opening = opens.astimezone(ZoneInfo(tenant.timezone))
        line = away_line(language, local_opening, tenant.service.away)
    else:
        line = hand_over_line(language, tenant.hours_text())
    await uow.sends.add(
        conversation, [MessagePart(body=line)], kind=SendKind.NOTICE, reply_id=reply_id
    )


async def _auto_assign(uow: UnitOfWork, conversation: Conversation, *, at: datetime) -> None:
    """Assign an unassigned conversation round-robin to the next available member."""
    team = (conversation.handover and conversation.handover.team) or conversation.team
    if conversation.assignee is None:
        member = await uow.members.next_in_turn(team or None)
        conversation.assign(member.id if member else None, team, actor=PLATFORM, at=at)


async def language_for(uow: UnitOfWork, conversation: Conversation) -> str:
    """Return the language for system messages in this conversation."""
    customer = await uow.customers.get(conversation.customer_id)
    tenant = await uow.tenants.get(conversation.tenant_id)
    return language_of(customer.language, tenant.language)
