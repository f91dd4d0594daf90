"""A gateway whose Biteship is the fake."""

import pytest_asyncio

from shared.config.settings import CourierSettings
from tests.support.fakes.fake_biteship import FakeBiteship
from tests.support.gateway.app import running, settings_for
from tests.support.gateway.console import agent as agent
from tests.support.gateway.console import owner as owner
from tests.support.gateway.orders import orders_api as orders_api


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def biteship():
    async with FakeBiteship() as server:
        yield server


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def http(gateway_db, biteship):
    couriers = CourierSettings(biteship_server_url=biteship.url)
    async with running(
        settings_for(gateway_db).model_copy(update={"couriers": couriers})
    ) as client:
        yield client
