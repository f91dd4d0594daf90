"""The periodic check of a WAHA session, which stores its state and keeps it as it should be."""

import asyncio
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final
from uuid import UUID

import structlog

from commerce_agent.application.ports.channels import ChannelServer, ChannelServers, SessionState
from commerce_agent.application.services.channels.presence import (
    SessionPresence,
    begin_presence_if_due,
)
from commerce_agent.application.services.channels.shutdown import SessionShutdown
from commerce_agent.application.tasks import repair_task
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.channels.channel import Channel, ChannelState
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.inbound.alias_rules import read_phone
from shared.kernel.errors import Conflict, DomainError
from shared.kernel.ids import ChannelId
from shared.kernel.tasks import Claim
from shared.waha.errors import WahaTooOld, WahaUnavailable

log = structlog.get_logger()

CHECK_ATTEMPTS: Final = 2
"""One failed request is no outage."""
CHECK_TIMEOUT: Final = timedelta(seconds=10)


@dataclass(frozen=True, slots=True)
class _Reading:
    """A session's state, and what keeps a restart from helping."""

    session: SessionState
    obstacle: str | None = None


@dataclass(frozen=True, slots=True)
class SessionMonitor:
    """Handles ``session.check`` tasks. What one check leaves undone, the next one does."""

    uow: UnitOfWorkFactory
    servers: ChannelServers

    async def handle(self, claim: Claim) -> None:
        async with self.uow(claim.tenant_id) as uow:
            tenant = await uow.tenants.get(claim.tenant_id)
            channel = await uow.channels.find(ChannelId(UUID(claim.key)))

        if channel is not None:
            async with self.servers.open(tenant, channel) as server:
                if server is not None:
                    with suppress(Conflict):  # something newer has been stored
                        await self._look_after(tenant, channel, server)

        async with self.uow(claim.tenant_id) as uow:
            await uow.commit_task(claim)

    async def _look_after(self, tenant: Tenant, channel: Channel, server: ChannelServer) -> None:
        if _is_in_use(tenant, channel):
            await self._check(tenant, channel, server)
        if channel.presence.online_since:
            await SessionPresence(self.uow, tenant, channel, server).end()
        if not _is_in_use(tenant, channel) and channel.shutdown.finished_at is None:
            await SessionShutdown(self.uow, channel, server).run()

    async def _check(self, tenant: Tenant, before: Channel, server: ChannelServer) -> None:
        # a stop that seemed to fail may have worked
        if was_stopped := before.shutdown.finished_at or before.shutdown.failing_since:
            with suppress(DomainError):  # it is then restarted like any session that has stopped
                await server.start()
        reading = await _read(server)

        async with self.uow(before.tenant_id) as uow:
            channel = await uow.channels.get(before.id)
            if (channel.version, channel.state) != (before.version, before.state):
                return  # the reading may be older than that change
            now = await uow.now()
            channel.observe(reading.session.status, at=now, phone=read_phone(reading.session.phone))
            channel.record_obstacle(reading.obstacle)
            if was_stopped:
                channel.shutdown.reset()
                channel.record_restart(now)  # so that it has time to connect
            is_behind = before.state is not ChannelState.WORKING or channel.is_catching_up
            if channel.state is ChannelState.WORKING and is_behind:
                await uow.tx.enqueue(repair_task(channel.id))
            is_restarting = _is_restart_due(channel, reading, now)
            if is_restarting:
                channel.record_restart(now)
            goes_online = not is_restarting and begin_presence_if_due(tenant, channel, now)
            await uow.commit()

        if is_restarting:
            await _restart(channel, server)
        elif goes_online:
            await SessionPresence(self.uow, tenant, channel, server).show()


def _is_in_use(tenant: Tenant, channel: Channel) -> bool:
    return channel.active and tenant.is_active


async def _read(server: ChannelServer) -> _Reading:
    """Ask for the session's state. A session that cannot be asked counts as missing."""
    obstacle = WahaUnavailable.message
    for _ in range(CHECK_ATTEMPTS):
        try:
            async with asyncio.timeout(CHECK_TIMEOUT.total_seconds()):
                return await _ask(server)
        except DomainError as error:
            obstacle = error.message
        except TimeoutError:
            continue
    return _Reading(SessionState(status="missing"), obstacle)


async def _ask(server: ChannelServer) -> _Reading:
    session = await server.state()
    if session.status == "missing":
        return _Reading(session, "WAHA has no such session.")
    # Such a server forgets the webhook when it stops, so only reconnecting helps.
    if session.status == "stopped" and await server.is_too_old():
        return _Reading(session, WahaTooOld.message)
    return _Reading(session)


def _is_restart_due(channel: Channel, reading: _Reading, now: datetime) -> bool:
    if reading.obstacle is not None or not channel.restarts.allows_another(now):
        return False
    is_working = channel.state is ChannelState.WORKING
    return (is_working and reading.session.needs_configuration) or channel.needs_restart(now)


async def _restart(channel: Channel, server: ChannelServer) -> None:
    log.info("session_restarting", channel_id=str(channel.id), restarts=channel.restarts.count)
    try:
        await server.restart()
    except DomainError as error:  # it is tried again after the backoff, and an outage is alerted
        log.warning("session_not_restarted", channel_id=str(channel.id), reason=error.code)
