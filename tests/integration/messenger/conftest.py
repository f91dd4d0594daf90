"""A messenger over a real database, a real queue and a fake WAHA; its time belongs to the test."""

from collections.abc import AsyncIterator
from pathlib import Path

import pytest
import pytest_asyncio

from shared.cache.memory import MemoryCache
from shared.config.settings import HttpSettings, PlatformSettings, SecuritySettings
from shared.messaging.queues import open_queue
from shared.messaging.waker import open_waker
from shared.persistence.database import open_database
from shared.security.outbound import safe_transport
from tests.support import rows
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.fakes.waha_webhooks import Engine
from tests.support.messenger import SenderEnv
from tests.support.servers.postgres import TestDatabase


@pytest.fixture
def engine() -> Engine:
    return "NOWEB"


@pytest_asyncio.fixture(loop_scope="session")
async def waha(engine: Engine) -> AsyncIterator[FakeWaha]:
    async with FakeWaha(engine=engine) as server:
        yield server


@pytest_asyncio.fixture(loop_scope="session")
async def sender_env(
    test_database: TestDatabase, waha: FakeWaha, tmp_path: Path
) -> AsyncIterator[SenderEnv]:
    settings = PlatformSettings(
        database=test_database.settings,
        http=HttpSettings(media_dir=tmp_path),
        security=SecuritySettings(master_key=rows.MASTER_KEY, outbound_allow_hosts=(waha.host,)),
    )
    async with (
        open_waker(settings.database) as waker,
        open_database(settings.database, waker) as database,
        open_queue(settings.queue, database, waker) as queue,
        safe_transport((waha.host,)) as transport,
    ):
        sender_env = SenderEnv(
            db=test_database,
            database=database,
            queue=queue,
            waha=waha,
            cache=MemoryCache(),
            settings=settings,
            transport=transport,
        )
        tenant = await rows.a_tenant(test_database)
        channel = await rows.a_channel(test_database, tenant, base_url=waha.url)
        sender_env.conversation = await rows.a_conversation(test_database, tenant, channel)
        yield sender_env
