"""Management of a shop's WhatsApp channels, real and simulated."""

import secrets
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import overload

from commerce_agent.application.services.channels.secrets import (
    API_KEY,
    PREVIOUS_WEBHOOK_SECRET,
    VERIFY_TOKEN,
    WEBHOOK_SECRET,
    ChannelSecrets,
)
from commerce_agent.application.services.deadlines.outages import end_wait
from commerce_agent.application.tasks import session_check_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.channels.channel import Channel, was_made_by_setup
from commerce_agent.domain.entities.channels.errors import BadChannel, ChannelNotFound
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.domain.value_objects.text import require_secret
from shared.channels.capabilities import ChannelKind
from shared.kernel.clock import Clock
from shared.kernel.ids import ChannelId, TenantId, new_id
from shared.security.crypto import KeyRing

_FIELD_NAMES = {API_KEY: "api_key", WEBHOOK_SECRET: "app_secret", VERIFY_TOKEN: "verify_token"}


def new_webhook_secret() -> str:
    """Generate a 256-bit secret that an operator can copy into WAHA's configuration."""
    return secrets.token_urlsafe(32)


@dataclass(frozen=True, slots=True)
class ChannelService:
    """Creates and updates channels. Secrets are passed as plain text and stored encrypted."""

    uow: UnitOfWorkFactory
    keys: KeyRing
    now: Clock
    new_secret: Callable[[], str] = new_webhook_secret
    follow_mode: Callable[[TenantId, ChannelId], Awaitable[None]] | None = None
    """Stops replies in progress. Without it, a chat follows a new mode at its next turn."""

    async def create(
        self,
        tenant_id: TenantId,
        *,
        kind: ChannelKind,
        name: str,
        session: str,
        base_url: str | None = None,
        api_key: str | None = None,
        is_test: bool = False,
        business_account_id: str | None = None,
        app_secret: str | None = None,
        verify_token: str | None = None,
        ai_mode: AiMode | None = None,
        allows_demo_model: bool | None = None,
    ) -> tuple[Channel, str]:
        """Connect a WhatsApp number.

        In a shop made through the set-up link, every simulator is a test channel. For a Cloud API
        number, ``session`` is the phone number id and ``api_key`` the access token.

        Returns:
            The channel and its webhook signing secret.

        Raises:
            BadChannel, BadText: the settings are invalid.
            ChannelNameTaken: the shop has a channel with this name.
        """
        if (app_secret is None) is (kind is ChannelKind.WHATSAPP_CLOUD):
            raise BadChannel("a whatsapp_cloud channel needs an app_secret, and no other has one")
        channel_id = ChannelId(new_id())
        secret = self.new_secret() if app_secret is None else app_secret
        async with self.uow(tenant_id) as uow:
            cipher = ChannelSecrets.of(await uow.tenants.get(tenant_id), self.keys)
            channel = Channel.create(
                channel_id=channel_id,
                tenant_id=tenant_id,
                kind=kind,
                name=name,
                session=session,
                base_url=base_url,
                webhook_secret_ciphertext=_encrypt(cipher, secret, WEBHOOK_SECRET, channel_id),
                api_key_ciphertext=_encrypt(cipher, api_key, API_KEY, channel_id),
                business_account_id=business_account_id,
                verify_token_ciphertext=_encrypt(cipher, verify_token, VERIFY_TOKEN, channel_id),
                is_test=is_test or was_made_by_setup(await uow.channels.all()),
                at=self.now(),
            )
            channel.set_ai_mode(ai_mode, allows_demo_model=allows_demo_model, at=self.now())
            uow.channels.add(channel)
            await uow.commit()
        return channel, secret

    async def get(self, tenant_id: TenantId, channel_id: ChannelId) -> Channel:
        """Raises `ChannelNotFound`, also for a deleted number."""
        async with self.uow(tenant_id) as uow:
            channel = await uow.channels.get(channel_id)
        if channel.deleted_at is not None:
            raise ChannelNotFound
        return channel

    async def list(self, tenant_id: TenantId, *, deleted: bool = False) -> tuple[Channel, ...]:
        """List the shop's channels, oldest first. ``deleted`` includes those."""
        async with self.uow(tenant_id) as uow:
            channels = await uow.channels.all()
        return tuple(each for each in channels if deleted or each.deleted_at is None)

    async def update(
        self,
        tenant_id: TenantId,
        channel_id: ChannelId,
        *,
        name: str | None = None,
        session: str | None = None,
        base_url: str | None = None,
        api_key: str | None = None,
        active: bool | None = None,
        expected_version: int | None = None,
        business_account_id: str | None = None,
        app_secret: str | None = None,
        verify_token: str | None = None,
        ai_mode: AiMode | None = None,
        allows_demo_model: bool | None = None,
    ) -> Channel:
        """Update a channel, as `Channel.update` describes.

        Raises:
            ChannelNotFound, ChannelNameTaken, BadChannel, BadText, VersionConflict: nothing is
                changed.
        """
        async with self.uow(tenant_id) as uow:
            channel = await uow.channels.get(channel_id)
            expect_version(channel.version, expected_version)
            if app_secret is not None and channel.kind is not ChannelKind.WHATSAPP_CLOUD:
                raise BadChannel("only a whatsapp_cloud channel has an app_secret")
            cipher = ChannelSecrets.of(await uow.tenants.get(tenant_id), self.keys)
            channel.update(
                at=self.now(),
                name=name,
                session=session,
                base_url=base_url,
                api_key_ciphertext=_encrypt(cipher, api_key, API_KEY, channel_id),
                active=active,
                business_account_id=business_account_id,
                webhook_secret_ciphertext=_encrypt(cipher, app_secret, WEBHOOK_SECRET, channel_id),
                verify_token_ciphertext=_encrypt(cipher, verify_token, VERIFY_TOKEN, channel_id),
            )
            channel.set_ai_mode(ai_mode, allows_demo_model=allows_demo_model, at=self.now())
            if active is not None:
                await _follow_switch(uow, channel)
            await uow.commit()
        if self.follow_mode and (ai_mode is not None or allows_demo_model is not None):
            await self.follow_mode(tenant_id, channel_id)
        return channel

    async def delete(
        self, tenant_id: TenantId, channel_id: ChannelId, *, expected_version: int | None = None
    ) -> None:
        """Delete a number, have its phone unlinked, and keep its chats.

        Raises:
            ChannelNotFound, BadChannel, VersionConflict: nothing is changed.
        """
        async with self.uow(tenant_id) as uow:
            channel = await uow.channels.get(channel_id)
            expect_version(channel.version, expected_version)
            channel.delete(at=self.now())
            await _follow_switch(uow, channel)
            await uow.commit()

    async def restore(
        self, tenant_id: TenantId, channel_id: ChannelId, *, name: str, api_key: str | None
    ) -> None:
        """Take a deleted number into use again, so that its chats go on.

        Raises:
            ChannelNotFound, ChannelNameTaken, BadText: nothing is changed.
        """
        async with self.uow(tenant_id) as uow:
            cipher = ChannelSecrets.of(await uow.tenants.get(tenant_id), self.keys)
            channel = await uow.channels.get(channel_id)
            sealed = _encrypt(cipher, api_key, API_KEY, channel_id)
            channel.restore(name=name, api_key_ciphertext=sealed, at=self.now())
            await uow.commit()

    async def dismiss_mode_offer(self, tenant_id: TenantId, channel_id: ChannelId) -> None:
        """Stop asking for the number's mode. Raises `ChannelNotFound`."""
        async with self.uow(tenant_id) as uow:
            channel = await uow.channels.get(channel_id)
            channel.dismiss_mode_offer()
            await uow.commit()

    async def rotate_secret(self, tenant_id: TenantId, channel_id: ChannelId) -> str:
        """Generate a new webhook secret. The old one is accepted until `end_rotation`."""
        secret = self.new_secret()
        async with self.uow(tenant_id) as uow:
            channel = await uow.channels.get(channel_id)
            cipher = ChannelSecrets.of(await uow.tenants.get(tenant_id), self.keys)
            channel.rotate_secret(
                new=cipher.encrypt(secret, column=WEBHOOK_SECRET, channel_id=channel_id),
                previous=cipher.encrypt(
                    cipher.webhook_secret(channel),
                    column=PREVIOUS_WEBHOOK_SECRET,
                    channel_id=channel_id,
                ),
                at=self.now(),
            )
            await uow.commit()
        return secret

    async def end_rotation(self, tenant_id: TenantId, channel_id: ChannelId) -> Channel:
        """Stop accepting the previous webhook secret."""
        async with self.uow(tenant_id) as uow:
            channel = await uow.channels.get(channel_id)
            channel.end_rotation()
            await uow.commit()
        return channel

    async def api_key(self, tenant_id: TenantId, channel_id: ChannelId) -> str | None:
        """Return the API key of the channel's server. Raises `ChannelNotFound`."""
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            channel = await uow.channels.get(channel_id)
        return ChannelSecrets.of(tenant, self.keys).api_key(channel)

    async def webhook_secret(self, tenant_id: TenantId, channel_id: ChannelId) -> str:
        """Return the current webhook secret, for the simulator and the CLI."""
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            channel = await uow.channels.get(channel_id)
        return ChannelSecrets.of(tenant, self.keys).webhook_secret(channel)


async def _follow_switch(uow: UnitOfWork, channel: Channel) -> None:
    """Follow a number that was switched on or off."""
    if not channel.active and channel.catch_up.heard_until is not None:
        await end_wait(uow, channel, at=await uow.now())
    if channel.capabilities.pairing:
        await uow.tx.enqueue(session_check_task(channel.id))


@overload
def _encrypt(cipher: ChannelSecrets, secret: str, column: str, channel_id: ChannelId) -> bytes: ...
@overload
def _encrypt(cipher: ChannelSecrets, secret: None, column: str, channel_id: ChannelId) -> None: ...
def _encrypt(
    cipher: ChannelSecrets, secret: str | None, column: str, channel_id: ChannelId
) -> bytes | None:
    if secret is None:
        return None
    require_secret(secret, field=_FIELD_NAMES[column])
    return cipher.encrypt(secret, column=column, channel_id=channel_id)
