"""The periodic check of a Cloud API number: its health and its messaging limit."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final
from uuid import UUID

import structlog

from commerce_agent.application.ports.channels.cloud_numbers import CloudNumbers, NumberCheck
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.channel import Channel, ChannelState
from shared.kernel.errors import Unavailable
from shared.kernel.ids import ChannelId
from shared.messaging.port import Claim

log = structlog.get_logger()

_QUIET_PERIOD: Final = timedelta(hours=1)
"""Meta can call a number healthy while its messages fail. A failure outweighs that for this long,
or each check would end the outage and the next message would alert staff again."""


@dataclass(frozen=True, slots=True)
class NumberMonitor:
    """Handles ``channel.check`` tasks. If Meta cannot be reached, the next sweep asks again."""

    uow: UnitOfWorkFactory
    meta: CloudNumbers

    async def handle(self, claim: Claim) -> None:
        async with self.uow(claim.tenant_id) as uow:
            tenant, asked_at = await uow.tenants.get(claim.tenant_id), await uow.now()
            channel = await uow.channels.get(ChannelId(UUID(claim.key)))
        # only the full test shows that a wrong setting has been corrected
        ask = self.meta.connect if channel.state is ChannelState.FAILED else self.meta.read_health
        result = None
        try:
            result = await ask(tenant, channel)
        except Unavailable as error:
            log.warning("number_not_checked", channel_id=claim.key, reason=error.code)
        async with self.uow(claim.tenant_id) as uow:
            current = await uow.channels.get(channel.id)
            if result is not None and current.version == channel.version:
                _apply(current, result, asked_at)
            uow.tx.finish_with_commit(claim)
            await uow.commit()


def _apply(channel: Channel, result: NumberCheck, now: datetime) -> None:
    channel.messaging_limit = result.messaging_limit or channel.messaging_limit
    as_of = now - _QUIET_PERIOD
    if result.problem is not None:
        # replies may still go out, and must not end an outage that the next check would restart
        channel.fail(result.problem, detail=result.detail, only_templates=True, as_of=as_of, at=now)
    elif channel.state is ChannelState.FAILED:
        if not channel.is_restricted(now):
            channel.recover(as_of=now if channel.problem_until else as_of, at=now)
        elif not result.is_limited:
            channel.recover(as_of=as_of, at=now)
