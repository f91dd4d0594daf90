from collections.abc import AsyncIterator
from datetime import timedelta

import pytest
import pytest_asyncio

from shared.config.settings import QueueSettings
from tests.support.queue_bench import Bench, MemoryBench, SqlBench, open_bench, quick
from tests.support.servers.postgres import TestDatabase
from tests.support.servers.rabbitmq import RabbitForTests


@pytest.fixture
def memory_bench() -> Bench:
    return MemoryBench()


@pytest_asyncio.fixture(loop_scope="session")
async def postgres_bench(test_database: TestDatabase) -> AsyncIterator[SqlBench]:
    async with open_bench(test_database, QueueSettings(**quick())) as opened:
        yield opened


@pytest_asyncio.fixture(loop_scope="session")
async def rabbitmq_bench(
    test_database: TestDatabase, rabbitmq_server: RabbitForTests
) -> AsyncIterator[SqlBench]:
    """All work goes by the broker."""
    async with (
        rabbitmq_server.queues(**quick(queue_hint_after_seconds=timedelta(0))) as settings,
        open_bench(test_database, settings) as opened,
    ):
        yield opened


@pytest_asyncio.fixture(loop_scope="session")
async def relief_bench(
    test_database: TestDatabase, rabbitmq_server: RabbitForTests
) -> AsyncIterator[SqlBench]:
    """Only tasks that stay unclaimed for a second are announced."""
    async with (
        rabbitmq_server.queues(**quick(queue_hint_after_seconds=timedelta(seconds=1))) as settings,
        open_bench(test_database, settings) as opened,
    ):
        yield opened


@pytest_asyncio.fixture(loop_scope="session")
async def broker_first_bench(
    test_database: TestDatabase, rabbitmq_server: RabbitForTests
) -> AsyncIterator[SqlBench]:
    """The default: every task is announced, and PostgreSQL is the fallback."""
    async with (
        rabbitmq_server.queues(**quick()) as settings,
        open_bench(test_database, settings) as opened,
    ):
        yield opened


RABBITMQ, RELIEF, BROKER_FIRST = (
    pytest.param(name, marks=pytest.mark.rabbitmq)
    for name in ("rabbitmq", "relief", "broker_first")
)
"""Relief and broker-first claim rows as PostgreSQL alone does and differ in their wake-ups, so
`bench` omits them."""


@pytest.fixture(params=["memory", "postgres", RABBITMQ])
def bench(request: pytest.FixtureRequest) -> Bench:
    """Every keeper of the port's promises."""
    opened: Bench = request.getfixturevalue(f"{request.param}_bench")
    return opened


@pytest.fixture(params=["memory", "postgres"])
def steady_bench(request: pytest.FixtureRequest) -> Bench:
    """Those whose order nothing disturbs: a relay writes to rows, and a row that is being written
    to is passed over."""
    opened: Bench = request.getfixturevalue(f"{request.param}_bench")
    return opened


@pytest.fixture(params=["postgres", RABBITMQ, RELIEF, BROKER_FIRST])
def sql_bench(request: pytest.FixtureRequest) -> SqlBench:
    """Those that keep their rows in PostgreSQL."""
    opened: SqlBench = request.getfixturevalue(f"{request.param}_bench")
    return opened
