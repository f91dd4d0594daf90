"""WAHA session management: status, start, logout and pairing with a phone."""

import asyncio
from collections.abc import AsyncIterator, Callable, Mapping
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from dataclasses import dataclass, field
from typing import Any, Final

from pydantic import SecretStr

from commerce_agent.application.services.channels.secrets import ChannelSecrets
from commerce_agent.application.tasks import session_check_task
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.channels.errors import ChannelNotFound
from commerce_agent.domain.value_objects.customers.phone import parse_phone
from gateway.application.public_urls import PublicAddresses
from shared.channels.lockouts import Lockout
from shared.kernel.errors import Conflict, Detail
from shared.kernel.ids import ChannelId, TenantId
from shared.security.crypto import KeyRing
from shared.waha.client import ServerVersion, SessionState, WahaClient
from shared.waha.errors import WahaRefused, WahaUnavailable
from shared.waha.recent_chats import RecentChat, read_recent_chats
from shared.waha.session_config import (
    WebhookTarget,
    config_for_mode,
    config_with_needed_events,
    config_with_webhook,
    new_config,
)

WahaClientFactory = Callable[[Channel, str | None], AbstractAsyncContextManager[WahaClient]]
"""Opens a client for a channel's WAHA server, given the channel and its API key."""

_NEXT_STEPS: Final = {
    "missing": "Start the session: POST …/start.",
    "stopped": "Start the session: POST …/start.",
    "starting": "Wait a few seconds. If it stays like this, WhatsApp may have locked out this"
    " version of WAHA: update its image.",
    "scan_qr_code": "Link the phone: scan GET …/qr, or type in the code of POST …/pairing-code.",
    "passkey_required": "Sign the challenge of GET …/passkey/challenge in a browser on"
    " https://web.whatsapp.com, and send the result to POST …/passkey.",
    "passkey_confirmation_required": "Compare GET …/passkey/confirmation with the code on the"
    " phone, then POST …/passkey/confirm.",
    "failed": "Try POST …/restart. If it fails again, POST …/logout and link the phone again.",
}
_LOCKOUT_STEPS: Final = {
    Lockout.BANNED: "WhatsApp has blocked this number for a time. Wait, and do not log out.",
    Lockout.OUTDATED: "WhatsApp refuses this version of WAHA: update its image.",
}
_NOT_RUNNING: Final = ("missing", "stopped")
_START_CHECKS: Final = 20
_START_CHECK_SECONDS: Final = 0.5
_ALREADY_LINKED: Final = "A phone is linked already. To link another one, POST …/logout first."


def next_step(status: str, lockout: str | None = None) -> str | None:
    """Return advice for getting a session to work, or ``None`` if it is working."""
    if status == "working":
        return None
    if lockout is not None:
        return _LOCKOUT_STEPS[Lockout(lockout)]
    return _NEXT_STEPS.get(status, "Ask WAHA for the current status: GET the session by its id.")


class NothingToPair(Conflict):
    code = "nothing_to_pair"
    message = "Only a WAHA number has a session."


@dataclass(frozen=True, slots=True)
class _SessionContext:
    channel: Channel
    api_key: str | None = field(repr=False)
    target: WebhookTarget


@dataclass(frozen=True, slots=True)
class WhatsAppSessions:
    """Session operations that call WAHA directly, with no database transaction open.

    Every method may raise `ChannelNotFound`, `NothingToPair` and the errors of `WahaClient`.
    """

    uow: UnitOfWorkFactory
    keys: KeyRing
    open_waha: WahaClientFactory
    addresses: PublicAddresses

    async def status(self, tenant_id: TenantId, channel_id: ChannelId) -> SessionState:
        """Return the session's current state."""
        async with self._open(tenant_id, channel_id) as waha:
            return await waha.status()

    async def version(self, tenant_id: TenantId, channel_id: ChannelId) -> ServerVersion:
        """Return the version of the session's server."""
        async with self._open(tenant_id, channel_id) as waha:
            return await waha.version()

    async def observe(self, tenant_id: TenantId, channel_id: ChannelId) -> SessionState:
        """Return the session's state, and have a worker store it if its webhook has not."""
        number = await self._load_context(tenant_id, channel_id)
        async with self._waha(number) as waha:
            state = await waha.status()
        if number.channel.state_for(state.status) is not number.channel.state:
            async with self.uow(tenant_id) as uow:
                await uow.tx.enqueue(session_check_task(channel_id))
                await uow.commit()
        return state

    async def recent_chats(self, tenant_id: TenantId, channel_id: ChannelId) -> list[RecentChat]:
        """List the linked phone's one-to-one chats, latest first. Nothing of them is stored."""
        async with self._open(tenant_id, channel_id) as waha:
            return await read_recent_chats(waha)

    async def find_lid(
        self, tenant_id: TenantId, channel_id: ChannelId, address: str
    ) -> str | None:
        """Return the hidden address under which the linked phone knows a phone address."""
        async with self._open(tenant_id, channel_id) as waha:
            return await waha.lid_of_phone(address)

    async def qr(self, tenant_id: TenantId, channel_id: ChannelId) -> bytes:
        """Return the pairing QR code as PNG. It is valid for about twenty seconds."""
        async with self._pairing(tenant_id, channel_id, "scan_qr_code") as waha:
            return await waha.qr()

    async def pairing_code(self, tenant_id: TenantId, channel_id: ChannelId, phone: str) -> str:
        """Request the code that links this phone number without a QR scan. Raises `BadPhone`."""
        # WhatsApp writes international numbers without their plus.
        number = parse_phone(phone if phone.strip().startswith(("+", "0")) else f"+{phone}")
        async with self._pairing(tenant_id, channel_id, "scan_qr_code") as waha:
            return await waha.pairing_code(str(number))

    async def renew_pairing(self, tenant_id: TenantId, channel_id: ChannelId) -> None:
        """Restart a session whose codes have expired, and wait until it has started."""
        state = await self.reconnect(tenant_id, channel_id)
        for _ in range(_START_CHECKS):
            if state.status != "starting":
                return
            await asyncio.sleep(_START_CHECK_SECONDS)
            state = await self.status(tenant_id, channel_id)

    async def passkey_challenge(self, tenant_id: TenantId, channel_id: ChannelId) -> dict[str, Any]:
        """Get the WebAuthn request options that the account's passkey must sign."""
        async with self._pairing(tenant_id, channel_id, "passkey_required") as waha:
            return await waha.passkey_challenge()

    async def submit_passkey(
        self, tenant_id: TenantId, channel_id: ChannelId, assertion: Mapping[str, Any]
    ) -> SessionState:
        """Send the signed challenge and return the session's new state."""
        async with self._pairing(tenant_id, channel_id, "passkey_required") as waha:
            await waha.submit_passkey(assertion)
        return await self.status(tenant_id, channel_id)

    async def passkey_code(self, tenant_id: TenantId, channel_id: ChannelId) -> str:
        """Get the code that the user compares with the one on the phone."""
        async with self._pairing(tenant_id, channel_id, "passkey_confirmation_required") as waha:
            return await waha.passkey_code()

    async def confirm_passkey(self, tenant_id: TenantId, channel_id: ChannelId) -> SessionState:
        """Confirm that both codes match and return the session's new state."""
        async with self._pairing(tenant_id, channel_id, "passkey_confirmation_required") as waha:
            await waha.confirm_passkey()
        return await self.status(tenant_id, channel_id)

    async def start(self, tenant_id: TenantId, channel_id: ChannelId) -> SessionState:
        """Configure the session's webhook, start the session and return its state.

        A missing session is created. One that already has this webhook is left unchanged. If the
        webhook is missing or has another secret, the session is reconfigured, which restarts it.
        """
        number = await self._load_context(tenant_id, channel_id)
        async with self._waha(number) as waha:
            await _configure(waha, number)
            state = await waha.status()
            if state.status not in _NOT_RUNNING:
                return state
            await waha.start()
            return await waha.status()

    async def reconnect(self, tenant_id: TenantId, channel_id: ChannelId) -> SessionState:
        """Start the session as `start` does, or restart it if it was running."""
        before = await self.status(tenant_id, channel_id)
        state = await self.start(tenant_id, channel_id)
        return state if before.status in _NOT_RUNNING else await self.restart(tenant_id, channel_id)

    async def restart(self, tenant_id: TenantId, channel_id: ChannelId) -> SessionState:
        """Restart the session without logging it out."""
        number = await self._load_context(tenant_id, channel_id)
        async with self.uow(tenant_id) as uow:
            channel = await uow.channels.get(channel_id)
            # First, or the session's check would restart it again while it starts.
            if channel.unable_to_send_since or channel.problem:
                channel.record_restart(await uow.now())
                await uow.commit()
        async with self._waha(number) as waha:
            await waha.restart()
            return await waha.status()

    async def logout(self, tenant_id: TenantId, channel_id: ChannelId) -> SessionState:
        """Unlink the phone. Conversations and the session's configuration stay."""
        async with self._open(tenant_id, channel_id) as waha:
            try:
                await waha.logout()
            except WahaRefused as error:
                if error.data.get("status") != 404:  # a missing session has no phone to unlink
                    raise
            return await waha.status()

    @asynccontextmanager
    async def _open(self, tenant_id: TenantId, channel_id: ChannelId) -> AsyncIterator[WahaClient]:
        async with self._waha(await self._load_context(tenant_id, channel_id)) as waha:
            yield waha

    @asynccontextmanager
    async def _pairing(
        self, tenant_id: TenantId, channel_id: ChannelId, expected: str
    ) -> AsyncIterator[WahaClient]:
        """Open a client for a pairing step. If the step fails, the error says what to do next."""
        async with self._open(tenant_id, channel_id) as waha:
            try:
                yield waha
            except (WahaRefused, WahaUnavailable) as error:
                if "status" not in error.data:  # WAHA did not respond
                    raise
                status = (await waha.status()).status
                if status == expected:
                    advice = "Check the input and try again, or POST …/restart and scan GET …/qr."
                    kind = WahaRefused if isinstance(error, WahaRefused) else WahaUnavailable
                    raise kind(
                        Detail("%(cause)s. %(advice)s", cause=error.detail, advice=advice),
                        **error.data,
                    ) from error
                raise WahaRefused(
                    Detail(
                        "This step needs the status %(expected)s, but the session is %(status)s."
                        " %(advice)s",
                        expected=expected,
                        status=status,
                        advice=next_step(status) or _ALREADY_LINKED,
                    ),
                    **error.data,
                    session_status=status,
                ) from error

    async def _load_context(self, tenant_id: TenantId, channel_id: ChannelId) -> _SessionContext:
        async with self.uow(tenant_id) as uow:
            channel = await uow.channels.get(channel_id)
            tenant = await uow.tenants.get(tenant_id)
        if channel.deleted_at is not None:
            raise ChannelNotFound
        if not channel.capabilities.pairing:
            raise NothingToPair
        secrets = ChannelSecrets.of(tenant, self.keys)
        target = WebhookTarget(
            self.addresses.webhook(tenant_id, channel_id),
            SecretStr(secrets.webhook_secret(channel)),
        )
        return _SessionContext(channel, secrets.api_key(channel), target)

    def _waha(self, number: _SessionContext) -> AbstractAsyncContextManager[WahaClient]:
        return self.open_waha(number.channel, number.api_key)


async def _configure(waha: WahaClient, number: _SessionContext) -> None:
    engine = (await waha.version()).engine

    def completed(config: Mapping[str, Any]) -> Mapping[str, Any]:
        if number.channel.ai_mode is not None:
            config = config_for_mode(config, engine=engine) or config
        tenant_id = number.channel.tenant_id
        return config_with_needed_events(config, engine=engine, tenant_id=tenant_id) or config

    current = await waha.config()
    if current is None:
        current = dict(await _create(waha, completed(new_config(number.target))))
    wanted = completed(config_with_webhook(current, number.target) or current)
    if wanted != current:
        await waha.replace_config(wanted)


async def _create(waha: WahaClient, config: Mapping[str, Any]) -> Mapping[str, Any]:
    """Create the session and return its configuration, tolerating a concurrent creation."""
    try:
        await waha.create(config)
    except WahaRefused:
        existing = await waha.config()
        if existing is None:
            raise
        return existing
    return config
