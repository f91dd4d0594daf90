"""Connecting a shop to Moota, and disconnecting it."""

import secrets
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final

import structlog

from commerce_agent.application.ports.bank_feeds import (
    WEBHOOK_PREFIX,
    FeedBank,
    FeedClient,
    FeedRequestRefused,
    FeedTokenRefused,
    FeedUnavailable,
)
from commerce_agent.application.services.bank_feeds.credentials import FeedCredentials
from commerce_agent.application.services.bank_feeds.polling import banks_of_shop
from commerce_agent.application.services.deadlines.outages import end_feed_wait
from commerce_agent.application.tasks import feed_poll_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.bank_feeds.feed import BadBankFeed, BankFeed, BankFeedNotFound
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.value_objects.text import require_secret
from shared.kernel import limits
from shared.kernel.errors import Detail
from shared.kernel.ids import TenantId, new_id
from shared.security.crypto import KeyRing

log = structlog.get_logger()

_FEED_ERRORS: Final = (FeedRequestRefused, FeedTokenRefused, FeedUnavailable)


@dataclass(frozen=True, slots=True)
class BankFeedService:
    """Secrets are passed as plain text and stored encrypted."""

    uow: UnitOfWorkFactory
    keys: KeyRing
    client: FeedClient
    base_url: str
    is_reachable: bool
    """The feed can call ``base_url``. Otherwise lines come only by polling."""

    def webhook_url(self, feed: BankFeed) -> str:
        return f"{self.base_url}{WEBHOOK_PREFIX}{feed.tenant_id}/{feed.id}"

    async def find(self, tenant_id: TenantId) -> BankFeed | None:
        async with self.uow(tenant_id) as uow:
            return await uow.bank_feeds.find()

    async def get(self, tenant_id: TenantId) -> BankFeed:
        """Raises `BankFeedNotFound`."""
        async with self.uow(tenant_id) as uow:
            return await _get(uow)

    async def connect(
        self,
        tenant_id: TenantId,
        *,
        token: str | None = None,
        webhook_secret: str | None = None,
        refreshes: bool | None = None,
    ) -> BankFeed:
        """Check the token, save the feed and register its webhook. ``None`` keeps a saved value.

        A new feed switches the unique codes on for transfers. If the webhook cannot be registered,
        the feed is saved all the same, and the owner can create the webhook herself.

        Raises:
            BadBankFeed, BadText, FeedTokenRefused, FeedUnavailable: nothing is changed.
        """
        if webhook_secret is not None:
            require_secret(webhook_secret, field="webhook_secret")
        token = await self._usable_token(tenant_id, token)
        banks = await self.client.banks(token)

        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            credentials = FeedCredentials.of(tenant, self.keys)
            feed = await _find_or_start(uow, tenant, credentials, token)
            if webhook_secret is not None:
                ciphertext = credentials.encrypt_webhook_secret(webhook_secret, feed.id)
                feed.enter_webhook_secret(ciphertext)
            if refreshes is not None:
                feed.switch_refreshes(on=refreshes)
            await _take_accounts(uow, feed, banks)
            await uow.bank_feeds.save(feed)
            await uow.tx.enqueue(feed_poll_task())
            await uow.commit()

        if not self.is_reachable:
            return feed
        return await self._register_webhook(feed, credentials)

    async def poll_now(self, tenant_id: TenantId) -> None:
        """Fetch new lines in the background. Raises `BankFeedNotFound`."""
        async with self.uow(tenant_id) as uow:
            await _get(uow)
            await uow.tx.enqueue(feed_poll_task())
            await uow.commit()

    async def disconnect(self, tenant_id: TenantId) -> None:
        """Delete the credentials and the webhook. Lines stay. Raises `BankFeedNotFound`."""
        async with self.uow(tenant_id) as uow:
            feed = await _get(uow)
            token = FeedCredentials.of(await uow.tenants.get(tenant_id), self.keys).token(feed)
            await end_feed_wait(uow, feed, at=await uow.now())
            await uow.bank_feeds.delete()
            await uow.commit()

        try:
            await self.client.set_webhook(token, self.webhook_url(feed), None)
        except _FEED_ERRORS as error:  # the webhook's address no longer exists
            log.warning("bank_feed_webhook_left", tenant_id=str(tenant_id), error=error.code)

    async def _usable_token(self, tenant_id: TenantId, token: str | None) -> str:
        """Return the given token, or else the saved one."""
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            feed = await uow.bank_feeds.find()
        if tenant.currency != "IDR":
            raise BadBankFeed("Moota reads only accounts in rupiah.")

        if token is not None:
            token = token.strip().removeprefix("Bearer ")
            require_secret(token, field="token", max_length=limits.FEED_TOKEN)
            return token
        if feed is None:
            raise BadBankFeed("Enter the API token from Moota.", field="token")
        return FeedCredentials.of(tenant, self.keys).token(feed)

    async def _register_webhook(self, feed: BankFeed, credentials: FeedCredentials) -> BankFeed:
        secret = credentials.webhook_secret(feed) or secrets.token_hex(16)
        try:
            await self.client.set_webhook(credentials.token(feed), self.webhook_url(feed), secret)
        except _FEED_ERRORS as error:
            log.warning(
                "bank_feed_webhook_refused", tenant_id=str(feed.tenant_id), error=error.code
            )
            is_registered = False
        else:
            is_registered = True

        async with self.uow(feed.tenant_id) as uow:
            feed = await _get(uow)
            new_secret = None
            if is_registered and credentials.webhook_secret(feed) != secret:
                new_secret = credentials.encrypt_webhook_secret(secret, feed.id)
            feed.record_registration(is_registered=is_registered, new_secret=new_secret)
            await uow.bank_feeds.save(feed)
            await uow.commit()
        return feed


async def _get(uow: UnitOfWork) -> BankFeed:
    feed = await uow.bank_feeds.find()
    if feed is None:
        raise BankFeedNotFound
    return feed


async def _find_or_start(
    uow: UnitOfWork, tenant: Tenant, credentials: FeedCredentials, token: str
) -> BankFeed:
    """Return the shop's feed with this token."""
    if feed := await uow.bank_feeds.find():
        if credentials.token(feed) != token:
            feed.replace_token(credentials.encrypt_token(token, feed.id))
        return feed

    at = await uow.now()
    tenant.set_payment_settings(tenant.payment_settings.with_transfer_codes(), at=at)
    feed_id = new_id()
    return BankFeed(
        id=feed_id,
        tenant_id=tenant.id,
        token_ciphertext=credentials.encrypt_token(token, feed_id),
        poll_at=at,
    )


async def _take_accounts(uow: UnitOfWork, feed: BankFeed, banks: Sequence[FeedBank]) -> None:
    """Give the feed those of its banks that are the shop's. Raises `BadBankFeed` if none is."""
    if not banks:
        raise BadBankFeed("Moota has no bank account yet. Add yours in Moota first.")
    own = await banks_of_shop(uow, banks)
    if not own:
        message = Detail(
            "None of the accounts in Moota (%(numbers)s) is among your payment methods. "
            "Add it there first.",
            numbers=", ".join(bank.number for bank in banks),
        )
        raise BadBankFeed(message)

    at = await uow.now()
    accounts = [replace(feed.account(bank.number, at=at), is_active=bank.is_active) for bank in own]
    await end_feed_wait(uow, feed, at=at)
    feed.record_connection(accounts, at=at)
