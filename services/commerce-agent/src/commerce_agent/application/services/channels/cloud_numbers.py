"""Cloud API numbers: their set-up at Meta, and the periodic check of their health and limit."""

import hmac
import re
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Final
from uuid import UUID

import structlog

from commerce_agent.application.ports.channels import CloudNumbers, NumberCheck
from commerce_agent.application.services.channels.secrets import ChannelSecrets
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.channels.channel import Channel, ChannelState
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.value_objects.customers.phone import BadPhone, Phone, parse_phone
from shared.kernel.errors import Conflict, Forbidden, Invalid, Unavailable
from shared.kernel.ids import ChannelId, TenantId
from shared.kernel.tasks import Claim
from shared.security.crypto import KeyRing

_PIN: Final = re.compile(r"[0-9]{6}")


class HandshakeRefused(Forbidden):
    code = "handshake_refused"
    message = "The verify token is not the one saved for this number."


class NotCloudNumber(Conflict):
    code = "not_cloud_number"
    message = "This number does not use Meta's Cloud API."


class BadPin(Invalid):
    code = "bad_pin"
    message = "The PIN must be six digits."


@dataclass(frozen=True, slots=True)
class CloudSetup:
    """Every method raises `ChannelNotFound`."""

    uow: UnitOfWorkFactory
    keys: KeyRing
    meta: CloudNumbers

    async def verify_token(self, tenant_id: TenantId, channel_id: ChannelId) -> str:
        """Return the token to enter at Meta. Raises `NotCloudNumber`."""
        tenant, channel = await self._load(tenant_id, channel_id)
        return ChannelSecrets.of(tenant, self.keys).verify_token(channel) or ""

    async def accept_handshake(
        self, tenant_id: TenantId, channel_id: ChannelId, token: str
    ) -> None:
        """Record that Meta knows the webhook. Raises `HandshakeRefused`."""
        async with self.uow(tenant_id) as uow:
            channel = await uow.channels.get(channel_id)
            secrets = ChannelSecrets.of(await uow.tenants.get(tenant_id), self.keys)
            saved = secrets.verify_token(channel)
            if saved is None or not hmac.compare_digest(saved.encode(), token.encode()):
                raise HandshakeRefused
            if channel.webhook_verified_at is None:
                channel.record_handshake(at=await uow.now())
            await uow.commit()

    async def check(self, tenant_id: TenantId, channel_id: ChannelId) -> NumberCheck:
        """Test the settings and health at Meta, subscribe to the account and store the result.

        Raises:
            NotCloudNumber: the channel is of another kind.
            MetaUnavailable: nothing is stored.
        """
        result = await self.meta.connect(*await self._load(tenant_id, channel_id))
        async with self.uow(tenant_id) as uow:
            channel = await uow.channels.get(channel_id)
            now = await uow.now()
            channel.record_number(_phone(result.phone))
            channel.record_messaging_limit(result.messaging_limit or channel.messaging_limit)
            if result.problem is None and result.is_limited and channel.is_restricted(now):
                result = replace(result, problem=channel.problem, detail=channel.problem_detail)
            if result.problem is None:
                channel.recover(as_of=now, at=now)
            else:
                channel.fail(
                    result.problem,
                    detail=result.detail,
                    only_templates=channel.only_templates_fail,
                    as_of=now,
                    at=now,
                )
            await uow.commit()
        return result

    async def register(self, tenant_id: TenantId, channel_id: ChannelId, pin: str) -> NumberCheck:
        """Register the number with its two-step verification PIN, and test it. The PIN is not kept.

        Raises `BadPin`, `NotCloudNumber`, `MetaRefused`, `MetaUnavailable`.
        """
        tenant, channel = await self._load(tenant_id, channel_id)
        if not _PIN.fullmatch(pin):
            raise BadPin
        await self.meta.register(tenant, channel, pin)
        return await self.check(tenant_id, channel_id)

    async def _load(self, tenant_id: TenantId, channel_id: ChannelId) -> tuple[Tenant, Channel]:
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            channel = await uow.channels.get(channel_id)
        if channel.business_account_id is None:
            raise NotCloudNumber
        return tenant, channel


def _phone(displayed: str | None) -> Phone | None:
    try:
        return parse_phone("+" + displayed.removeprefix("+")) if displayed else None
    except BadPhone:  # Meta's test numbers are outside the numbering plans
        return None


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
            tenant = await uow.tenants.get(claim.tenant_id)
            asked_at = await uow.now()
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
            await uow.commit_task(claim)


def _apply(channel: Channel, result: NumberCheck, now: datetime) -> None:
    channel.record_messaging_limit(result.messaging_limit or channel.messaging_limit)
    as_of = now - _QUIET_PERIOD
    if result.problem is not None:
        # replies may still go out, and must not end an outage that the next check would restart
        channel.fail(result.problem, detail=result.detail, only_templates=True, as_of=as_of, at=now)
    elif channel.state is ChannelState.FAILED:
        if not channel.is_restricted(now):
            channel.recover(as_of=now if channel.problem_until else as_of, at=now)
        elif not result.is_limited:
            channel.recover(as_of=as_of, at=now)
