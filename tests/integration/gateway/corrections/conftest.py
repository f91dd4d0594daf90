"""A gateway whose Biteship is the fake, and a shop whose books add up after every test."""

from functools import partial

import pytest_asyncio

from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.config.settings import CourierSettings
from shared.messaging.platform import open_queue_runtime
from tests.support.fakes.fake_biteship import FakeBiteship
from tests.support.gateway.app import running, settings_for
from tests.support.gateway.console import agent as agent
from tests.support.gateway.console import owner as owner
from tests.support.gateway.corrections import CorrectingShop
from tests.support.gateway.packing import packing_api as packing_api


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def settings(gateway_db):
    async with FakeBiteship() as server:
        couriers = CourierSettings(biteship_server_url=server.url)
        yield settings_for(gateway_db).model_copy(update={"couriers": couriers})


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def http(settings):
    async with running(settings) as client:
        yield client


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def runtime(settings):
    async with open_queue_runtime(settings) as opened:
        yield opened


@pytest_asyncio.fixture(loop_scope="session")
async def clothes(packing_api, shop, gateway_db, runtime):
    uow = partial(SqlUnitOfWork, runtime.database)
    made = await CorrectingShop(packing_api, shop, gateway_db, uow, runtime.queue).open()
    yield made
    assert await made.audit() == []
