"""The poll of a shop's bank feed (``bank_feed.poll``), which finds the lines that were missed."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

import structlog

from commerce_agent.application.ports.bank_feeds import (
    FeedBank,
    FeedClient,
    FeedOutOfPoints,
    FeedRequestRefused,
    FeedTokenRefused,
    FeedUnavailable,
)
from commerce_agent.application.services.bank_feeds.credentials import FeedCredentials
from commerce_agent.application.services.bank_lines.matching.service import BankLineService
from commerce_agent.application.services.deadlines.outages import end_feed_wait
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.bank_feeds.feed import BankFeed, FeedAccount
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.bank_lines.dating import BankCalendar
from commerce_agent.domain.value_objects.bank_readings import BankReading, LineSource
from shared.kernel.tasks import Claim
from shared.security.crypto import KeyRing

log = structlog.get_logger()


async def banks_of_shop(uow: UnitOfWork, banks: Iterable[FeedBank]) -> list[FeedBank]:
    """Keep the shop's accounts, each once. The owner may have private ones at the feed too."""
    active_last = sorted(banks, key=lambda bank: bank.is_active)
    by_number = {bank.number: bank for bank in active_last if bank.number}
    return [bank for bank in by_number.values() if await uow.money_accounts.find_bank(bank.number)]


@dataclass(frozen=True, slots=True)
class FeedPolling:
    uow: UnitOfWorkFactory
    keys: KeyRing
    client: FeedClient
    lines: BankLineService

    async def handle(self, claim: Claim) -> None:
        """Store each account's recent lines, and the state of the feed.

        Raises:
            ClaimLost: another worker took over the task.
        """
        async with self.uow(claim.tenant_id) as uow:
            tenant = await uow.tenants.get(claim.tenant_id)
            polled = await uow.bank_feeds.find()

        accounts = None
        is_token_refused = False
        try:
            accounts = await self._poll(tenant, polled) if polled else None
        except (FeedTokenRefused, FeedUnavailable) as error:
            log.warning("bank_feed_poll_failed", tenant_id=str(tenant.id), error=error.code)
            is_token_refused = isinstance(error, FeedTokenRefused)

        async with self.uow(claim.tenant_id) as uow:
            feed = await uow.bank_feeds.find()
            # A token that was replaced meanwhile has its own poll.
            if feed and polled and feed.token_ciphertext == polled.token_ciphertext:
                at = await uow.now()
                if accounts is None:
                    feed.record_failure(is_token_refused=is_token_refused, at=at)
                else:
                    await end_feed_wait(uow, feed, at=at)
                    feed.record_poll(accounts, at=at)
                await uow.bank_feeds.save(feed)
            await uow.commit_task(claim)

    async def _poll(self, tenant: Tenant, feed: BankFeed) -> list[FeedAccount]:
        token = FeedCredentials.of(tenant, self.keys).token(feed)
        all_banks = await self.client.banks(token)
        async with self.uow(tenant.id) as uow:
            banks = await banks_of_shop(uow, all_banks)
            needs_refresh = await uow.bank_feeds.needs_refresh()
            at = await uow.now()

        # The present reading comes first: the next one may have a transfer that this one lacks.
        accounts = [await self._read(tenant, feed, token, bank, at) for bank in banks]
        if needs_refresh:
            await self._refresh(tenant, token, banks, at)
        return accounts

    async def _read(
        self, tenant: Tenant, feed: BankFeed, token: str, bank: FeedBank, at: datetime
    ) -> FeedAccount:
        """Store an account's lines. ``bank`` was fetched before them, so they cover its reading."""
        account = replace(feed.account(bank.number, at=at), is_active=bank.is_active)
        first_day = BankCalendar.of(tenant).day_of(account.poll_from())
        found = await self.client.lines(token, bank, first_day=first_day, at=at)

        reading = BankReading(source=LineSource.FEED, lines=found.lines, account_number=bank.number)
        if found.is_complete and bank.read_at is not None:
            account = replace(account, read_at=min(bank.read_at, at))
            reading = replace(reading, complete_from=first_day, complete_until=account.read_at)
        await self.lines.add(tenant.id, reading)
        return replace(account, has_unreadable_line=found.has_unreadable_line)

    async def _refresh(
        self, tenant: Tenant, token: str, banks: Sequence[FeedBank], at: datetime
    ) -> None:
        """Ask for a new reading. Without one, a transfer waits for the next or for a person."""
        is_out_of_points = False
        for bank in banks:
            if not bank.is_active:
                continue
            try:
                await self.client.refresh(token, bank)
            except FeedRequestRefused as error:
                log.warning("bank_feed_refresh_refused", tenant_id=str(tenant.id), **error.data)
                is_out_of_points = is_out_of_points or isinstance(error, FeedOutOfPoints)

        async with self.uow(tenant.id) as uow:
            if feed := await uow.bank_feeds.find():
                feed.record_refresh(is_out_of_points=is_out_of_points, at=at)
                await uow.bank_feeds.save(feed)
            await uow.commit()
