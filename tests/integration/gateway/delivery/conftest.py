"""A gateway whose Biteship is the fake."""

import pytest_asyncio

from shared.config.settings import CourierSettings
from tests.integration.gateway.conftest import running, settings_for
from tests.integration.gateway.console.conftest import agent as agent
from tests.integration.gateway.console.conftest import owner as owner
from tests.integration.gateway.test_orders_rest import orders_api as orders_api
from tests.support.fakes.fake_biteship import FakeBiteship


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
