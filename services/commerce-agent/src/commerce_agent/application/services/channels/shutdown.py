"""Stops the session of a number that is not in use, and unlinks that of a deleted one.

A running session stores the phone's chats, and retries every webhook that the gateway refuses.
Each session check tries again until this has worked.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Final

import structlog

from commerce_agent.application.ports.channels import ChannelServer
from commerce_agent.application.tasks import session_check_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.events.tenant_events import TenantResumed, TenantSuspended
from shared.kernel.errors import DomainError

log = structlog.get_logger()

_MAX_RETRY_TIME: Final = timedelta(days=1)
"""For a shop's own server, which may be gone for good."""


async def check_shop_sessions(uow: UnitOfWork, event: TenantSuspended | TenantResumed) -> None:
    """Have a shop's sessions stopped or started at once."""
    for channel in await uow.channels.all():
        if channel.active and channel.capabilities.pairing:
            if isinstance(event, TenantSuspended):
                channel.shutdown.reset()
            await uow.tx.enqueue(session_check_task(channel.id))


@dataclass(frozen=True, slots=True)
class SessionShutdown:
    """The shutdown of one unused number's session."""

    uow: UnitOfWorkFactory
    channel: Channel
    server: ChannelServer

    async def run(self) -> None:
        """Shut the session down and store the outcome. Raises `Conflict`."""
        async with self.uow(self.channel.tenant_id) as uow:
            numbers = await uow.channels.all()
        try:
            is_stopped = await self._shut_down(numbers)
        except DomainError as error:  # a lasting failure is a health problem
            log.warning("session_not_stopped", channel_id=str(self.channel.id), reason=error.code)
            is_stopped = None

        async with self.uow(self.channel.tenant_id) as uow:
            channel = await uow.channels.get(self.channel.id)
            if (channel.active, channel.deleted_at) != (
                self.channel.active,
                self.channel.deleted_at,
            ):
                return  # that change has asked for another check
            now = await uow.now()
            has_tried_enough = now - (channel.shutdown.failing_since or now) > _MAX_RETRY_TIME
            if is_stopped is None and (self.server.is_platform_server or not has_tried_enough):
                channel.shutdown.fail(now)
            else:
                channel.record_shutdown(is_stopped=bool(is_stopped), at=now)
            await uow.commit()

    async def _shut_down(self, numbers: Sequence[Channel]) -> bool:
        """Return whether the session is stopped, and not left running for somebody else."""
        channel = self.channel
        if any(_uses_session_of(other, channel) for other in numbers):
            return False
        session = await self.server.state()
        if session.serves_others:
            await self.server.configure()
            return False

        if channel.deleted_at:
            await self.server.unlink()
        elif session.status not in ("missing", "stopped"):
            await self.server.stop()
        return True


def _uses_session_of(other: Channel, unused: Channel) -> bool:
    is_same_session = (other.base_url, other.session) == (unused.base_url, unused.session)
    if unused.deleted_at:  # a number that is only switched off keeps its phone linked
        return is_same_session and other.deleted_at is None
    return is_same_session and other.active and not unused.active
