"""A gateway in this process, over a database that the command line can reach too."""

from collections.abc import AsyncIterator

import httpx2
import pytest
import pytest_asyncio

from tests.support.gateway.app import Shop, a_shop, running, settings_for
from tests.support.servers import fork_server
from tests.support.servers.postgres import PostgresForTests, TestDatabase


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def gateway_db(postgres: PostgresForTests) -> AsyncIterator[TestDatabase]:
    async with postgres.borrow() as database:
        yield database


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def http(gateway_db: TestDatabase) -> AsyncIterator[httpx2.AsyncClient]:
    async with running(settings_for(gateway_db)) as client:
        yield client


@pytest_asyncio.fixture(loop_scope="session")
async def shop(gateway_db: TestDatabase) -> Shop:
    return await a_shop(gateway_db)


@pytest.fixture(scope="session")
def command_server() -> None:
    """For tests that run their commands in threads, with which the kernel would end the server."""
    fork_server.start()
