"""A shop on the Cloud API: the gateway, the agent and the messenger around a fake Meta."""

import asyncio
from datetime import timedelta
from functools import partial
from types import SimpleNamespace

import pytest_asyncio

from commerce_agent.application.services.channels.cloud_numbers import NumberMonitor
from commerce_agent.application.tasks import NUMBER_CHECK_TASK
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.whatsapp_cloud import (
    CloudChannelFiles,
    GraphClients,
    GraphCloudNumbers,
)
from messenger.bootstrap import make_routes
from shared.config.settings import HttpSettings, PlatformSettings, SecuritySettings, WahaSettings
from shared.messaging.port import Route
from shared.security.crypto import KeyRing
from shared.security.outbound import safe_transport
from tests.support import rows
from tests.support.commerce.agent import gateways as gateways
from tests.support.commerce.agent import open_shop as open_shop
from tests.support.commerce.agent import provider as provider
from tests.support.commerce.cloud_shop import CloudShop
from tests.support.fakes.fake_meta import FakeMeta
from tests.support.gateway.app import PEPPER, a_key, running


@pytest_asyncio.fixture(loop_scope="session")
async def meta():
    async with FakeMeta() as server:
        yield server


@pytest_asyncio.fixture(loop_scope="session")
async def shop(test_database, open_shop, meta, tmp_path):
    hosts = (meta.host,)
    settings = PlatformSettings(
        database=test_database.settings,
        security=SecuritySettings(
            master_key=rows.MASTER_KEY, api_key_pepper=PEPPER, outbound_allow_hosts=hosts
        ),
        http=HttpSettings(media_dir=tmp_path, simulator_enabled=True),
        waha=WahaSettings(send_pace_seconds=0),
    )
    graph = GraphClients(KeyRing(rows.MASTER_KEY), hosts, timedelta(seconds=5))
    files = CloudChannelFiles(graph)
    async with (
        open_shop(media_dir=tmp_path, resources={"files": files}) as chat_env,
        running(settings) as http,
        safe_transport(hosts) as transport,
    ):
        messenger = make_routes(
            settings,
            chat_env.work.database,
            chat_env.cache,
            transport,
            sleep=lambda _: asyncio.sleep(0),
        )
        monitor = NumberMonitor(
            partial(SqlUnitOfWork, chat_env.work.database), GraphCloudNumbers(graph)
        )
        chat_env.container.routes[NUMBER_CHECK_TASK] = Route(handle=monitor.handle)
        key = await a_key(test_database, SimpleNamespace(id=chat_env.tenant))
        opened = CloudShop(chat_env, meta, http, key, messenger)
        created = await opened.add_number()
        assert created.status_code == 201, created.text
        opened.channel = created.json()
        yield opened
