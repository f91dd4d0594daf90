"""The end of a number's wait for the messages that it missed."""

from datetime import datetime

from commerce_agent.application.services.channels.held_deadlines import add_lost_time
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.channels.channel import Channel


async def end_wait(uow: UnitOfWork, channel: Channel, *, at: datetime) -> None:
    """End the wait of a number that has caught up or is switched off. The caller commits."""
    if channel.heard_until is None:
        return

    await add_lost_time(uow, channel.id, since=channel.heard_until, at=at)
    channel.end_wait()
