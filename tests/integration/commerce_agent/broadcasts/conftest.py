"""A shop that broadcasts, with the runner driven step by step on the database's clock."""

from dataclasses import dataclass, replace
from functools import partial

import pytest

from commerce_agent.application.services.broadcasts.broadcast_service import BroadcastService
from commerce_agent.domain.entities.broadcast import BroadcastDraft
from commerce_agent.infrastructure.persistence.broadcasts.queries import SqlBroadcastQueries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.chat import ChatEnv as ChatEnv
from tests.support.commerce.chat import chat_env as chat_env
from tests.support.commerce.subscribers import add_subscribers


@dataclass
class Shop:
    chat_env: ChatEnv
    service: BroadcastService
    queries: SqlBroadcastQueries
    ahead: float = 0
    """How far the database's clock has been moved, in seconds."""

    def __getattr__(self, name):
        return getattr(self.chat_env, name)

    def draft(self, **changes):
        draft = BroadcastDraft(
            name="Promo",
            channel_id=self.channel,
            text="Halo {{first_name}}, diskon 20% hari ini!",
            respects_quiet_hours=False,
        )
        return replace(draft, **changes)

    async def subscribers(self, count, channel=None, **options):
        return await add_subscribers(
            self.db, self.tenant, channel or self.channel, count, **options
        )

    async def start(self, **changes):
        """Start a broadcast and release its first recipients."""
        broadcast = await self.service.create(self.tenant, self.draft(**changes), actor="Ani")
        await self.service.schedule(self.tenant, broadcast.id)
        await self.drain()
        return broadcast.id

    async def later(self, seconds=46):
        """Do what is due after a while: by default, the longest pause of an unofficial number."""
        self.ahead += seconds
        await self.db.jump(self.ahead)
        await self.drain()

    async def send(self, steps=1, state="sent", code=None):
        """End the queued messages as the messenger would, and take the next step."""
        for _ in range(steps):
            await self.db.execute(
                "UPDATE sends SET state = $1, error_code = $2, claim_no = 1, native_id = id::text,"
                " ended_at = platform_now() WHERE state = 'pending'",
                *(state, code),
            )
            await self.later()

    async def get(self, broadcast):
        return await self.queries.get(self.tenant, broadcast)

    async def report(self, broadcast):
        return await self.queries.report(self.tenant, broadcast)

    async def queued(self):
        return await self.db.fetch(
            "SELECT s.*, c.address FROM sends s JOIN conversations c ON c.id = s.conversation_id"
            " WHERE s.kind = 'broadcast' AND s.state = 'pending' ORDER BY s.id"
        )


@pytest.fixture
def shop(chat_env):
    database = chat_env.work.database
    service = BroadcastService(partial(SqlUnitOfWork, database))
    return Shop(chat_env, service, SqlBroadcastQueries(database))
