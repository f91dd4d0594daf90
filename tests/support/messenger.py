"""A messenger over a real database, a real queue and a fake WAHA, on a clock that the test sets."""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from random import Random
from typing import Any

import asyncpg

from messenger.bootstrap import make_routes
from shared.cache.memory import MemoryCache
from shared.config.settings import PlatformSettings
from shared.kernel.ids import SendId
from shared.kernel.tasks import Claim, Queue
from shared.messaging.consume import consume
from shared.messaging.port import TaskQueue
from shared.persistence.database import Database
from tests.support import rows
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.servers.postgres import TestDatabase


class OneRound:
    """A queue that is left as soon as nothing is due any more."""

    def __init__(self, inner: TaskQueue, stop: asyncio.Event) -> None:
        self._inner = inner
        self._stop = stop
        self.claims: list[Claim] = []

    async def claim(
        self, queue: Queue, limit: int, *, wait: timedelta, attempts_below: int | None = None
    ) -> Sequence[Claim]:
        claims = await self._inner.claim(
            queue, limit, wait=timedelta(0), attempts_below=attempts_below
        )
        self.claims.extend(claims)
        if not claims:
            self._stop.set()
        return claims

    def __getattr__(self, name: str) -> Any:
        return getattr(self._inner, name)


@dataclass
class SenderEnv:
    """Everything a messenger test touches."""

    db: TestDatabase
    database: Database
    queue: TaskQueue
    waha: FakeWaha
    cache: MemoryCache
    settings: PlatformSettings
    transport: Any
    slept: list[float] = field(default_factory=list)
    now: float = 0.0
    """The process's monotonic clock."""
    conversation: rows.Conversation = None  # type: ignore[assignment]

    async def sleep(self, seconds: float) -> None:
        self.slept.append(seconds)

    @property
    def routes(self) -> Any:
        """A messenger that has just started: nothing remembered from earlier ones."""
        return make_routes(
            self.settings,
            self.database,
            self.cache,
            self.transport,
            monotonic=lambda: self.now,
            sleep=self.sleep,
            random=Random(7),
        )

    async def work(self) -> int:
        """Handle everything that is due, until nothing is; how many claims that took."""
        total = 0
        routes = self.routes
        while True:
            stop = asyncio.Event()
            one_round = OneRound(self.queue, stop)
            await consume(
                one_round,
                [Queue.WA_MESSAGES],
                routes,
                stop=stop,
                settings=self.settings.queue,
            )
            total += len(one_round.claims)
            if not one_round.claims:
                return total

    async def claim(self) -> Claim:
        """Take a row as a messenger would that then does nothing."""
        (claim,) = await self.queue.claim(Queue.WA_MESSAGES, 1, wait=timedelta(0))
        return claim

    async def send(self, send_id: SendId) -> asyncpg.Record:
        (row,) = await self.db.fetch("SELECT * FROM sends WHERE id = $1", send_id)
        return row

    async def states(self, *send_ids: SendId) -> list[str]:
        return [(await self.send(send_id))["state"] for send_id in send_ids]

    async def queued(self, queue: str = "wa_messages") -> list[asyncpg.Record]:
        return await self.db.fetch(
            "SELECT *, available_at - platform_now() AS due_in FROM queue_messages"
            " WHERE queue = $1 ORDER BY position",
            queue,
        )

    async def events(self) -> list[str]:
        found = await self.db.fetch("SELECT name FROM domain_events ORDER BY id")
        return [row["name"] for row in found]
