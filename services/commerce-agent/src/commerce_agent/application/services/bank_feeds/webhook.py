"""A bank feed's webhook: the gateway verifies it, and a task stores and matches its lines.

The body is never stored, because it has details of the owner's banking sign-in. The task gets only
the lines of the shop's accounts.
"""

from dataclasses import dataclass
from typing import Final
from uuid import UUID

from pydantic import TypeAdapter

from commerce_agent.application.ports.bank_feeds import FeedClient
from commerce_agent.application.services.bank_feeds.credentials import FeedCredentials
from commerce_agent.application.services.bank_lines.matching.service import BankLineService
from commerce_agent.application.tasks import feed_lines_task
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.bank_feeds.feed import BankFeedNotFound
from commerce_agent.domain.value_objects.bank_readings import BankReading
from shared.kernel.ids import TenantId
from shared.kernel.tasks import Claim
from shared.security.crypto import KeyRing

_READING: Final = TypeAdapter(BankReading)


@dataclass(frozen=True, slots=True)
class FeedWebhook:
    uow: UnitOfWorkFactory
    keys: KeyRing
    client: FeedClient
    lines: BankLineService

    async def receive(
        self, tenant_id: TenantId, feed_id: UUID, body: bytes, signature: str | None
    ) -> bool:
        """Enqueue the lines of a genuine webhook. Return false for any other.

        Raises:
            BankFeedNotFound, BadFeedWebhook: nothing is stored.
        """
        async with self.uow(tenant_id) as uow:
            feed = await uow.bank_feeds.find()
            if feed is None or feed.id != feed_id:
                raise BankFeedNotFound
            tenant = await uow.tenants.get(tenant_id)
            secret = FeedCredentials.of(tenant, self.keys).webhook_secret(feed)
            is_genuine = secret is not None and self.client.is_genuine(secret, body, signature)

            at = await uow.now()
            readings = self.client.parse_webhook(body, at=at) if is_genuine else []
            for reading in readings:
                number = reading.account_number
                if number and reading.lines and await uow.money_accounts.find_bank(number):
                    payload = _READING.dump_python(reading, mode="json")
                    await uow.tx.enqueue(feed_lines_task(payload))
            feed.record_webhook(is_genuine=is_genuine, at=at)
            await uow.bank_feeds.save(feed)
            await uow.commit()
        return is_genuine

    async def handle(self, claim: Claim) -> None:
        """Store and match a webhook's lines. Raises `ClaimLost`."""
        await self.lines.add(claim.tenant_id, _READING.validate_python(claim.payload))
        async with self.uow(claim.tenant_id) as uow:
            await uow.commit_task(claim)
