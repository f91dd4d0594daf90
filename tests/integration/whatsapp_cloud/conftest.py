"""A shop on the Cloud API: the gateway, the agent and the messenger around a fake Meta."""

import asyncio
from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from types import SimpleNamespace
from typing import Any

import httpx2
import pytest_asyncio

from commerce_agent.application.services.channels.number_monitor import NumberMonitor
from commerce_agent.application.tasks.number_checks import NUMBER_CHECK_TASK
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.whatsapp_cloud.channel_files import CloudChannelFiles
from commerce_agent.infrastructure.whatsapp_cloud.graph_clients import GraphClients
from commerce_agent.infrastructure.whatsapp_cloud.numbers import GraphCloudNumbers
from messenger.bootstrap import make_routes
from shared.config.settings import HttpSettings, PlatformSettings, SecuritySettings, WahaSettings
from shared.messaging.port import Postpone, Queue, Route
from shared.security.crypto import KeyRing
from shared.security.outbound import safe_transport
from tests.integration.commerce_agent.agent.conftest import (  # noqa: F401
    gateways,
    open_shop,
    provider,
)
from tests.integration.commerce_agent.conversations.conftest import ChatEnv
from tests.integration.gateway.conftest import PEPPER, a_key, running
from tests.support import rows
from tests.support.fakes import fake_meta
from tests.support.fakes import meta_webhooks as hooks
from tests.support.fakes.fake_meta import FakeMeta

CREDENTIALS = {
    "phone_number_id": fake_meta.PHONE_NUMBER_ID,
    "business_account_id": fake_meta.BUSINESS_ACCOUNT_ID,
    "access_token": fake_meta.ACCESS_TOKEN,
    "app_secret": fake_meta.APP_SECRET,
    "verify_token": fake_meta.VERIFY_TOKEN,
}


@dataclass
class CloudShop:
    chat_env: ChatEnv
    meta: FakeMeta
    http: httpx2.AsyncClient
    key: dict[str, str]
    messenger: Any
    channel: Any = None

    @property
    def db(self):
        return self.chat_env.db

    async def api(self, method, path="", **options):
        """Call a route below the shop's channels, or any route given in full."""
        base = "" if path.startswith("/v1") else f"/v1/crm/tenants/{self.chat_env.tenant}/channels"
        return await self.http.request(method, base + path, headers=self.key, **options)

    async def add_number(self, name="Resmi", **changes):
        body = {"kind": "whatsapp_cloud", "name": name, "base_url": self.meta.url}
        return await self.api("POST", json=body | CREDENTIALS | changes)

    async def post(self, *changes):
        """Deliver one webhook and let the agent do all that follows from it."""
        body = hooks.body(*changes)
        url = self.channel["webhook_url"]
        response = await self.http.post(url, content=body, headers=hooks.signed(body))
        assert response.status_code == 200, response.text
        await self.chat_env.drain()

    async def chat(self, *messages):
        """Deliver messages and return the replies that Meta accepted."""
        before = len(self.meta.sent)
        await self.post(hooks.change(messages=list(messages)))
        await self.send_all()
        return self.meta.sent[before:]

    async def notify(self, text="Pesanan siap", **more):
        """Queue a notification and return its send id."""
        body = {"to": f"+{hooks.PHONE}", "channel_id": self.channel["id"], "text": text} | more
        response = await self.api("POST", "/v1/whatsapp/send", json=body)
        assert response.status_code == 202, response.text
        return response.json()["send_ids"][0]

    async def send_all(self):
        """Run the messenger until nothing is due."""
        queue = self.chat_env.work.queue
        while claims := await queue.claim(Queue.WA_MESSAGES, 1, wait=timedelta(0)):
            try:
                await self.messenger[claims[0].kind].handle(claims[0])
            except Postpone as postponed:
                await queue.release(claims[0], delay=postponed.delay)

    async def send_row(self, send_id, *columns):
        [row] = await self.db.fetch("SELECT * FROM sends WHERE id = $1", send_id)
        return tuple(row[column] for column in columns)

    async def sweep_numbers(self):
        """Run the periodic check, and return the number's state."""
        await self.chat_env.container.sweeper.check_numbers()
        await self.chat_env.drain()
        return await self.channel_state()

    async def channel_state(self):
        channel = (await self.api("GET", f"/{self.channel['id']}")).json()
        return channel["state"], channel["problem"]


@pytest_asyncio.fixture(loop_scope="session")
async def meta():
    async with FakeMeta() as server:
        yield server


@pytest_asyncio.fixture(loop_scope="session")
async def shop(test_database, open_shop, meta, tmp_path):  # noqa: F811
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
