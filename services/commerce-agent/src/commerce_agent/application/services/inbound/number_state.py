"""What webhooks show about a number. The caller commits.

Statuses arrive late, repeat and overtake each other. So Meta's counts from the time at which its
message was sent, and WAHA's only has the session checked.
"""

from datetime import timedelta
from typing import Final

from commerce_agent.application.services.inbound.result import IngestResult, ignored, stored_result
from commerce_agent.application.tasks import repair_task, session_check_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.channels.channel import Channel, ChannelState
from commerce_agent.domain.services.inbound.alias_rules import read_phone
from shared.channels.events import (
    LockoutEvent,
    MessagingLimitEvent,
    SessionStatusEvent,
    StatusEvent,
)

_BRIEF_RECONNECTION: Final = timedelta(seconds=10)
"""A check that meets ``starting`` begins an outage, so it lets this time pass."""


async def follow_session_status(
    uow: UnitOfWork, channel: Channel, event: SessionStatusEvent
) -> IngestResult:
    """Have a session checked. A simulator has no server to ask, so its status is stored."""
    state = ChannelState(event.status)
    now = await uow.now()
    if event.is_restricted is not None:
        channel.report_restriction(is_active=event.is_restricted, until=event.until, at=now)
    if not channel.capabilities.pairing:
        channel.report_state(state, at=now, phone=read_phone(event.phone), problem=event.problem)
        return stored_result()

    delay = _BRIEF_RECONNECTION if state is ChannelState.STARTING else timedelta(0)
    await uow.tx.enqueue(session_check_task(channel.id, delay=delay))
    # WAHA may have restarted between two checks, and forgotten its retries.
    if state is channel.state is ChannelState.WORKING:
        await uow.tx.enqueue(repair_task(channel.id))
    return stored_result()


async def follow_lockout(uow: UnitOfWork, channel: Channel, event: LockoutEvent) -> IngestResult:
    """Store why WhatsApp refuses a session. If that is over, the check removes it again."""
    channel.report_lockout(event.lockout, event.until)
    await uow.tx.enqueue(session_check_task(channel.id))
    return stored_result()


async def clear_problem_if_sent(uow: UnitOfWork, channel: Channel, status: StatusEvent) -> None:
    """Mark the number as working if a message has gone out since its last problem."""
    if status.level < 0 or channel.state is ChannelState.WORKING:
        return
    send = await uow.sends.find_reported(channel.id, status)
    if send and send.claimed_at and (send.is_template or not channel.only_templates_fail):
        channel.recover(as_of=send.claimed_at, at=await uow.now())


async def apply_account_event(
    uow: UnitOfWork, channel: Channel, event: SessionStatusEvent
) -> IngestResult:
    """Apply the start or the end of a problem to the numbers that it concerns."""
    now = await uow.now()
    send = await uow.sends.find_reported(channel.id, event.cause) if event.cause else None
    if send and send.claimed_at and channel.has_recovered_since(send.claimed_at):
        return ignored("outdated")
    for number in await _numbers_named(uow, event.session):
        if event.problem is not None:
            number.fail(
                event.problem,
                detail=event.detail,
                until=event.until,
                only_templates=send is not None and send.is_template,
                as_of=now,
                at=now,
            )
        elif number.problem in event.ends:
            number.recover(as_of=now, at=now)
    return stored_result()


async def follow_messaging_limit(uow: UnitOfWork, event: MessagingLimitEvent) -> IngestResult:
    for number in await _numbers_named(uow, event.session):
        number.record_messaging_limit(event.limit)
    return stored_result()


async def _numbers_named(uow: UnitOfWork, session: str) -> list[Channel]:
    """List the number with this id, or all numbers of the account with this id."""
    return [each for each in await uow.channels.all() if each.is_named(session)]
