"""The channel and the payment account that the environment's settings configure."""

from dataclasses import dataclass, field

import structlog
from pydantic import SecretStr

from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.application.services.channels.channel_service import ChannelService
from commerce_agent.application.services.payments.payment_account_service import (
    PaymentAccountService,
)
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.channels.errors import ChannelNameTaken
from commerce_agent.domain.entities.payments.account import PaymentAccount, PaymentAccountNameTaken
from commerce_agent.domain.value_objects.payments import PaymentProvider
from shared.channels.capabilities import ChannelKind
from shared.kernel.ids import TenantId

log = structlog.get_logger()

NAME = "WhatsApp"
SESSION = "default"


@dataclass(frozen=True, slots=True, kw_only=True)
class DefaultChannel:
    """The seed for one tenant's channel. Other tenants never fall back to these settings."""

    tenants: TenantQueries
    channels: ChannelService
    tenant: str
    """The tenant's slug."""
    server: str
    api_key: SecretStr | None

    kind = "default_channel"

    async def ensure(self) -> None:
        """Create the channel if the tenant has none on this server, or update its API key.

        Safe to run in several gateways at once, because channel names are unique per shop.

        Raises:
            TenantNotFound: the tenant does not exist yet.
            ChannelNameTaken: a channel on another server has the name.
            Conflict: the channel was changed concurrently.
            BadChannel, BadText: the settings are invalid.
        """
        tenant_id = (await self.tenants.named(self.tenant)).id
        existing = await self._on_this_server(tenant_id)
        if not existing:
            await self._create(tenant_id)
        for channel in existing:
            if channel.session == SESSION and channel.deleted_at is None:
                await self._renew_key(channel)

    async def _on_this_server(self, tenant_id: TenantId) -> list[Channel]:
        return [
            channel
            for channel in await self.channels.list(tenant_id, deleted=True)
            if channel.kind is ChannelKind.WAHA and channel.base_url == self.server
        ]

    async def _create(self, tenant_id: TenantId) -> None:
        try:
            channel, _ = await self.channels.create(
                tenant_id,
                kind=ChannelKind.WAHA,
                name=NAME,
                session=SESSION,
                base_url=self.server,
                api_key=self._key(),
            )
        except ChannelNameTaken:
            if not await self._on_this_server(tenant_id):
                raise
            return  # another gateway was faster
        log.info("default_channel_made", tenant_id=str(tenant_id), channel_id=str(channel.id))

    async def _renew_key(self, channel: Channel) -> None:
        key = self._key()
        if key is None or key == await self.channels.api_key(channel.tenant_id, channel.id):
            return
        await self.channels.update(channel.tenant_id, channel.id, api_key=key)
        log.info(
            "default_channel_key_renewed",
            tenant_id=str(channel.tenant_id),
            channel_id=str(channel.id),
        )

    def _key(self) -> str | None:
        return self.api_key.get_secret_value() if self.api_key else None


@dataclass(frozen=True, kw_only=True)
class DefaultPaymentAccount:
    """The seed for one tenant's account. Other tenants never fall back to these settings."""

    tenants: TenantQueries
    accounts: PaymentAccountService
    tenant: str
    """The tenant's slug."""
    provider: PaymentProvider
    is_production: bool
    secret_key: str = field(repr=False)
    webhook_secret: str | None = field(default=None, repr=False)

    kind = "default_payment_account"

    @property
    def name(self) -> str:
        """The account's name. It differs by environment, which an account can never change."""
        name = self.provider.value.capitalize()
        return name if self.is_production else f"{name} (test)"

    async def ensure(self) -> None:
        """Create the account if the tenant has none of this name, or update its keys.

        A new account becomes the default if there is none or it is the sandbox. Safe to run in
        several gateways at once.

        Raises:
            TenantNotFound: the tenant does not exist yet.
            Conflict: the account was changed concurrently, or another account has the name.
            BadPaymentAccount, BadText: the settings are invalid.
        """
        tenant_id = (await self.tenants.named(self.tenant)).id
        existing = await self._find(tenant_id)
        if existing is None:
            existing = await self._create(tenant_id)
        keys = await self.accounts.keys_of(tenant_id, existing.id)
        wanted = (self.secret_key, self.webhook_secret or keys.webhook_secret)
        if (keys.secret_key, keys.webhook_secret) != wanted:
            await self.accounts.update(
                tenant_id,
                existing.id,
                secret_key=self.secret_key,
                webhook_secret=self.webhook_secret,
            )
            log.info("default_payment_account_keys_renewed", account_id=str(existing.id))

    async def _find(self, tenant_id: TenantId) -> PaymentAccount | None:
        for account in await self.accounts.list(tenant_id):
            if (account.name, account.provider) == (self.name, self.provider):
                return account
        return None

    async def _create(self, tenant_id: TenantId) -> PaymentAccount:
        current_default = await self.accounts.default(tenant_id)
        try:
            created = await self.accounts.create(
                tenant_id,
                provider=self.provider,
                name=self.name,
                is_production=self.is_production,
                secret_key=self.secret_key,
                webhook_secret=self.webhook_secret,
                is_default=current_default is None
                or current_default.provider is PaymentProvider.SANDBOX,
            )
        except PaymentAccountNameTaken:
            found = await self._find(tenant_id)
            if found is None:
                raise
            return found  # another gateway was faster
        log.info("default_payment_account_made", account_id=str(created.id))
        return created
