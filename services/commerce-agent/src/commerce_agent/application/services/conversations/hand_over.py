"""Hand-over of a conversation to staff, and its return to the AI, shared by all triggers."""

from datetime import datetime, timedelta
from typing import Final
from zoneinfo import ZoneInfo

from commerce_agent.application.ports.conversations.message_store import MessageResolution
from commerce_agent.application.ports.turns.store import TurnOutcome
from commerce_agent.application.services.conversations.assisted_chats import apply_mode
from commerce_agent.application.services.conversations.held_files import release_files
from commerce_agent.application.services.notifications.confirmations import announce_placed
from commerce_agent.application.services.notifications.orders import send_notification
from commerce_agent.application.tasks import deal_task, turn_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.conversations.ownership import HandOver
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.services.ai_modes import STAFF_ACTIVE_FOR
from commerce_agent.domain.services.customer_texts.system import (
    away_line,
    hand_over_line,
    language_of,
)
from commerce_agent.domain.services.delivery.schedule import opening_hours
from commerce_agent.domain.services.quiet_hours import AWAKE_FOR, after_quiet_hours
from commerce_agent.domain.services.turn_rules import MAX_MESSAGE_AGE
from commerce_agent.domain.value_objects.ids import ReplyId
from shared.kernel.ids import new_id

_TIME_TO_REPLY: Final = timedelta(minutes=15)
"""The part of a channel's service window that must be left after quiet hours."""


async def return_conversation(
    uow: UnitOfWork, conversation: Conversation, *, actor: str, at: datetime
) -> None:
    """Return a conversation to the AI, with a note on the period that staff handled.

    Pending messages get a turn, and a basket that staff have priced gets its recap. If no person
    caused the return, old messages wait until quiet hours end. An assisted chat stays paused.

    Raises:
        NotOwnedByPerson: the AI has it already.
    """
    tenant = await uow.tenants.get(conversation.tenant_id)
    note = _return_note(conversation, actor=actor, at=at, zone=ZoneInfo(tenant.timezone))
    was_assisted = conversation.is_assisted or conversation.waits_for_mode
    answers_from = await apply_mode(uow, conversation, at=at)
    conversation.return_to_ai(actor=actor, at=at, note=note)
    if conversation.is_assisted:
        conversation.schedule_return_to_ai(answers_from)
        return
    if was_assisted:
        await _leave_old_messages(uow, conversation, tenant, at)
    if await uow.messages.first_waiting_since(conversation.id) is not None:
        await release_files(uow, await uow.messages.recent_from_customer(conversation.id, None))
        morning = await _morning_for(uow, conversation, tenant, at) if actor == PLATFORM else None
        if morning is not None:
            conversation.count_unanswered_from(morning)
        await uow.tx.enqueue(turn_task(conversation.id, available_at=morning))
    basket = await uow.orders.find_draft(conversation.customer_id)
    if basket is not None and (basket.waiting_deal or basket.recap_due_since):
        await uow.tx.enqueue(deal_task(basket.id))
    elif order := await uow.orders.find_with_waiting_deal(conversation.customer_id):
        await uow.tx.enqueue(deal_task(order.id))


async def _leave_old_messages(
    uow: UnitOfWork, conversation: Conversation, tenant: Tenant, at: datetime
) -> None:
    """Leave to staff what has waited for long in an assisted chat."""
    until = at - MAX_MESSAGE_AGE
    if tenant.restore is not None:  # the old server may have answered what came before
        until = max(until, tenant.restore.restored_at)
    if not await uow.messages.settle(conversation.id, MessageResolution.RECOVERED, until=until):
        return
    conversation.keep_waiting_for_staff()
    oldest = await uow.messages.first_waiting_since(conversation.id)
    conversation.settle(oldest_waiting=oldest)
    if oldest is None:
        await uow.turns.end_open(conversation.id, TurnOutcome.NOTHING_LEFT)


async def _morning_for(
    uow: UnitOfWork, conversation: Conversation, tenant: Tenant, at: datetime
) -> datetime | None:
    """Return the end of quiet hours, if the pending messages should wait for it.

    They do not wait if the customer wrote within `AWAKE_FOR`, or if the channel's service window
    would close first.
    """
    morning = after_quiet_hours(tenant, at)
    if morning == at:
        return None
    if await uow.messages.last_customer_message_at(conversation.id, within=AWAKE_FOR):
        return None

    channel = await uow.channels.get(conversation.channel_id)
    window = channel.capabilities.service_window
    if window is None:
        return morning
    # A reply at night is better than one that WhatsApp refuses in the morning.
    max_age = window - (morning - at) - _TIME_TO_REPLY
    written_at = await uow.messages.last_customer_message_at(conversation.id, within=max_age)
    return morning if written_at else None


async def schedule_return_to_ai(
    uow: UnitOfWork, conversation: Conversation, *, at: datetime
) -> None:
    """Restart the timer for the return to the AI, after staff activity."""
    if conversation.waits_for_mode:  # its mode sets the timer
        return
    pause = (await uow.tenants.get(conversation.tenant_id)).service.ai_returns_after
    if pause is not None and conversation.is_assisted:
        closing = await apply_mode(uow, conversation, at=at)
        if closing is not None and closing > at:  # a reply by day must not silence the evening
            pause = min(pause, max(closing - at, STAFF_ACTIVE_FOR))
    conversation.schedule_return_to_ai(None if pause is None else at + pause)


def _return_note(conversation: Conversation, *, actor: str, at: datetime, zone: ZoneInfo) -> str:
    if actor == PLATFORM and conversation.is_hand_over_unanswered:
        return (
            "Staff have not answered your hand-over yet, and still see it. Help as far as you can,"
            " and do not hand the same matter over again."
        )

    since = conversation.owner_since
    span = f"from {since.astimezone(zone):%d %b %H:%M} to " if since else "until "
    return (
        f"The shop's staff had this conversation {span}{at.astimezone(zone):%d %b %H:%M}"
        f" ({conversation.owner_reason}), then {actor} gave it back to you. What they agreed with"
        " the customer holds. If that is a price, fee or deposit, give it to propose_deal."
    )


async def hand_over_to_staff(
    uow: UnitOfWork,
    conversation: Conversation,
    handover: HandOver,
    *,
    words: str = "",
    language: str | None = None,
) -> None:
    """Make staff the owner, end the open turn and notify the customer in one message.

    ``words`` announce it in ``language``, in place of the fixed line. Pending messages are
    left to staff. The caller commits.
    """
    at = await uow.now()
    conversation.hand_over(handover, at=at)
    await schedule_return_to_ai(uow, conversation, at=at)
    await _auto_assign(uow, conversation, at=at)
    reply_id = ReplyId(new_id())
    await uow.messages.settle(
        conversation.id, MessageResolution.HANDED_OVER, by=reply_id, with_unclaimed=True
    )
    await uow.turns.hand_over(conversation.id, handover, reply_id)
    await announce_staff(uow, conversation, words=words, language=language, reply_id=reply_id)


async def announce_staff(
    uow: UnitOfWork,
    conversation: Conversation,
    *,
    words: str = "",
    language: str | None = None,
    reply_id: ReplyId | None = None,
    is_repeat: bool = False,
) -> None:
    """Tell the customer that staff will answer, in one message with any unannounced order.

    With ``is_repeat`` the customer knows already, and only such an order is announced.
    """
    at = await uow.now()
    tenant = await uow.tenants.get(conversation.tenant_id)
    language = language or await language_for(uow, conversation)
    line = _hand_over_text(tenant, language, words, at=at)
    has_order = await announce_placed(uow, conversation, language, then=line, reply_id=reply_id)
    if not (has_order or is_repeat):
        await send_notification(uow, conversation, line, [], reply_id=reply_id)


def _hand_over_text(tenant: Tenant, language: str, words: str, *, at: datetime) -> str:
    """Build the hand-over message. It mentions time only if the shop may be closed."""
    hours = opening_hours(tenant.business_hours, tenant.profile.hours)
    opens = hours.next_opening(at)
    if opens > at:
        local_opening = opens.astimezone(ZoneInfo(tenant.timezone))
        return away_line(language, local_opening, tenant.service.away, words=words)

    # Code cannot read all hours in free text, so it quotes them at night.
    may_be_closed = hours.is_always and after_quiet_hours(tenant, at) > at
    return hand_over_line(language, tenant.profile.hours if may_be_closed else "", words=words)


async def _auto_assign(uow: UnitOfWork, conversation: Conversation, *, at: datetime) -> None:
    """Assign an unassigned conversation round-robin to the next available member."""
    team = (conversation.handover and conversation.handover.team) or conversation.team
    if conversation.assignee is None:
        member = await uow.members.next_round_robin(team or None)
        conversation.assign(member.id if member else None, team, actor=PLATFORM, at=at)


async def language_for(uow: UnitOfWork, conversation: Conversation) -> str:
    """Return the language for system messages in this conversation."""
    customer = await uow.customers.get(conversation.customer_id)
    tenant = await uow.tenants.get(conversation.tenant_id)
    return language_of(customer.preferred_language, tenant.language)
