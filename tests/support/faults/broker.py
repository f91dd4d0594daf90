"""RabbitMQ behind a fault proxy."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import timedelta

from shared.config.settings import QueueSettings
from shared.kernel.tasks import Queue
from shared.messaging.topology import queue_name
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.faults.live_platform import Live, open_live
from tests.support.servers.fault_proxy import FaultProxy
from tests.support.servers.postgres import TestDatabase
from tests.support.servers.rabbitmq import RabbitForTests
from tests.support.waiting import until

BROKER_ONLY = timedelta(0)
"""QUEUE_HINT_AFTER_SECONDS with which workers claim only what the broker announces."""

EVERY = 0.2
"""Seconds between two messages of customers."""

LEADERLESS = 30.0
"""The same where a queue does not answer: we find that out in five seconds, and so does the broker
when it is told to delete it."""


@dataclass(frozen=True, kw_only=True)
class Wired:
    """A platform whose hints pass the proxy on their way; the test asks the broker directly."""

    live: Live
    broker: RabbitForTests
    proxy: FaultProxy
    names: tuple[str, ...]
    """The queues somebody consumes."""

    async def consumers(self) -> list[int]:
        """How many the broker counts, queue by queue."""
        return [(await self.broker.counts(name))[1] for name in self.names]

    async def is_attached(self) -> bool:
        return await self.consumers() == [1, 1]


@asynccontextmanager
async def wired(
    broker: RabbitForTests, db: TestDatabase, waha: FakeWaha, **queue: object
) -> AsyncIterator[Wired]:
    async with (
        broker.queues() as named,
        FaultProxy.before(broker.url) as proxy,
        open_live(db, waha, queue=_through(proxy, named) | queue) as live,
    ):
        names = (queue_name(named, Queue.CRM_TASKS), queue_name(named, Queue.WA_MESSAGES))
        made = Wired(live=live, broker=broker, proxy=proxy, names=names)
        await until(made.is_attached)
        yield made


def _through(proxy: FaultProxy, named: QueueSettings) -> dict[str, object]:
    assert named.rabbitmq_url is not None
    address = proxy.address(named.rabbitmq_url.get_secret_value())
    return {
        "rabbitmq_url": address,
        "rabbitmq_task_queue": named.rabbitmq_task_queue,
        "rabbitmq_crm_queue": named.rabbitmq_crm_queue,
        "rabbitmq_wa_queue": named.rabbitmq_wa_queue,
    }
