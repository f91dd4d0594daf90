"""The fixtures of the conversation tests."""

import pytest_asyncio

from shared.channels.addresses import phone_of
from tests.support.commerce.chat import chat_env as chat_env
from tests.support.commerce.chat import open_chat_env
from tests.support.commerce.chat import waha_env as waha_env
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.fakes.waha_webhooks import SHOP


@pytest_asyncio.fixture(loop_scope="session")
async def gows():
    async with FakeWaha(engine="GOWS") as server:
        yield server


@pytest_asyncio.fixture(loop_scope="session")
async def own_number(test_database, gows):
    """A number in the mode ``answer`` that has read its history until an hour ago."""
    async with open_chat_env(test_database, waha=gows) as env:
        await env.db.execute(
            "UPDATE channels SET ai_mode = 'answer', allows_demo_model = true, phone = $1,"
            " history_watermark = now() - interval '1 hour'",
            phone_of(SHOP),
        )
        yield env
