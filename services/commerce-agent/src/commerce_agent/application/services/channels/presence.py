"""Takes a session online once a night, because WhatsApp unlinks a device that never is.

The phone gets no notifications meanwhile, and WAHA does not end this presence by itself. The duty
to go offline is therefore committed first, and every session check fulfils one that is left.
"""

import asyncio
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final

import structlog

from commerce_agent.application.ports.channels import ChannelServer
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.channels.channel import Channel, ChannelState
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.quiet_hours import end_of_night, shop_offset
from shared.health.presence import MAX_PRESENCE_DELAY
from shared.kernel.errors import DomainError

log = structlog.get_logger()

_ONLINE_SECONDS: Final = 2
_CALL_TIMEOUT_SECONDS: Final = 10
_SPREAD: Final = timedelta(minutes=30)
_LAST_MINUTES: Final = timedelta(minutes=5)
_MAX_UNUSED_RETRY_TIME: Final = timedelta(days=1)
"""A number that was switched off may never answer again."""


def begin_presence_if_due(tenant: Tenant, channel: Channel, now: datetime) -> bool:
    """Note on the channel that it goes online now, if that is due. The caller commits."""
    if (
        channel.ai_mode is None
        or channel.state is not ChannelState.WORKING
        or channel.presence.online_since
    ):
        return False
    due_at = channel.presence.due_at or now
    if channel.presence.due_at is None:
        channel.presence.plan(due_at)

    # A server that is switched off every night must keep its link too.
    is_overdue = now - (channel.presence.tried_since or due_at) > MAX_PRESENCE_DELAY
    if now < due_at or not (is_overdue or _is_shops_time(tenant, now)):
        return False
    channel.presence.begin(now)
    return True


def _is_shops_time(tenant: Tenant, now: datetime) -> bool:
    """Check that the night has lasted for the shop's offset, or is too short for that."""
    night_ends_at = end_of_night(tenant, now)
    if night_ends_at is None:
        return False
    has_lasted = end_of_night(tenant, now - shop_offset(tenant, _SPREAD)) is not None
    return has_lasted or night_ends_at - now < _LAST_MINUTES


@dataclass(frozen=True, slots=True)
class SessionPresence:
    """The presence of one channel whose ``online_since`` is committed."""

    uow: UnitOfWorkFactory
    tenant: Tenant
    channel: Channel
    server: ChannelServer

    async def show(self) -> None:
        """Go online and offline again."""
        try:
            was_online = await self._set(is_online=True)
            await asyncio.sleep(_ONLINE_SECONDS)
        finally:
            is_offline = await self._set(is_online=False)
        if not was_online:
            return  # the request may yet take effect, so the next check goes offline once more

        async with self.uow(self.tenant.id) as uow:
            channel = await uow.channels.get(self.channel.id)
            now = await uow.now()
            channel.presence.plan(end_of_night(self.tenant, now) or now)
            if is_offline:
                channel.presence.end()
            await uow.commit()

    async def end(self) -> None:
        """Go offline after an earlier check has failed to."""
        is_offline = await self._set(is_online=False)

        async with self.uow(self.tenant.id) as uow:
            channel = await uow.channels.get(self.channel.id)
            now = await uow.now()
            is_in_use = channel.active and self.tenant.is_active
            waited = now - (channel.presence.online_since or now)
            if is_offline or (not is_in_use and waited > _MAX_UNUSED_RETRY_TIME):
                channel.presence.end()
            await uow.commit()

    async def _set(self, *, is_online: bool) -> bool:
        try:
            async with asyncio.timeout(_CALL_TIMEOUT_SECONDS):
                await self.server.set_presence(is_online=is_online)
        except (DomainError, TimeoutError) as error:  # a lasting failure is a health problem
            cause = type(error).__name__
            log.warning("presence_not_set", channel_id=str(self.channel.id), cause=cause)
            return False
        return True
