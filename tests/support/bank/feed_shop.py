"""A shop whose bank the fake Moota reads, with a worker that a test steps."""

from datetime import timedelta
from functools import partial
from uuid import UUID

import httpx2
import pytest_asyncio

from commerce_agent.bootstrap import build
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.config.settings import PaymentSettings
from shared.health.checks import read_health
from shared.kernel.tasks import Queue
from shared.messaging.platform import open_queue_runtime
from tests.support.bank.fake_moota import NUMBER, TOKEN, FakeMoota
from tests.support.commerce.payments.settings import send_proof
from tests.support.fakes.scripted_agent import ScriptedAgent
from tests.support.gateway.app import running, settings_for

ACCOUNT = {"bank": "BCA", "number": NUMBER, "holder": "Sekar Ayu"}


class FeedShop:
    def __init__(self, api, shop, db, moota, worker):
        self.api = api
        self.id = shop.id
        self.db = db
        self.moota = moota
        self.worker = worker

    async def connect(self, **fields):
        """Connect, and run the first poll."""
        await self.api.must("PUT", "/bank-feed", {"token": TOKEN} | fields)
        await self.work()
        return await self.feed()

    async def feed(self):
        return await self.api.must("GET", "/bank-feed")

    async def order(self):
        """Place a transfer order. The feed has not been asked to read the bank for it yet."""
        return await self.api.confirmed()

    async def prove(self, order, photo=b"photo"):
        uow = partial(SqlUnitOfWork, self.worker.work.database)
        assert await send_proof(uow, self.id, UUID(order["customer_id"]), photo)

    async def status(self, order):
        return (await self.api.must("GET", f"/orders/{order['id']}"))["status"]

    async def amounts(self):
        rows = await self.db.fetch("SELECT amount FROM bank_lines WHERE tenant_id = $1", self.id)
        return sorted(row["amount"] for row in rows)

    async def work(self):
        """Sweep, and run the tasks that are due."""
        await self.worker.sweeper.poll_bank_feeds()
        queue = self.worker.work.queue
        while claims := await queue.claim(Queue.CRM_TASKS, 20, wait=timedelta(0)):
            for claim in claims:
                await self.worker.routes[claim.kind].handle(claim)

    async def poll(self):
        """Run the planned poll now, and return the feed's problem."""
        await self.db.execute("UPDATE bank_feeds SET poll_at = platform_now()")
        await self.work()
        return (await self.feed())["problem"]

    async def post(self, url, headers, body):
        return await self.api.http.post(httpx2.URL(url).path, content=body, headers=headers)

    async def notify(self, lines):
        """Deliver the webhook for these lines, and store them."""
        assert (await self.post(*self.moota.webhook(lines))).status_code == 200
        await self.work()

    async def health(self):
        health = await read_health(self.worker.work.database, None)
        return [p.kind for p in health.of_shop((), self.id) if p.kind.is_about_feed]


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def moota():
    async with FakeMoota() as server:
        yield server


def _settings(database, moota):
    payments = PaymentSettings(moota_server_url=moota.url)
    return settings_for(database).model_copy(update={"payments": payments})


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def http(gateway_db, moota):
    async with running(_settings(gateway_db, moota)) as client:
        yield client


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def worker(gateway_db, moota):
    settings = _settings(gateway_db, moota)
    async with (
        open_queue_runtime(settings) as work,
        build(settings, work, ScriptedAgent()) as container,
    ):
        yield container


@pytest_asyncio.fixture(loop_scope="session")
async def store(orders_api, shop, gateway_db, moota, worker):
    await gateway_db.execute("DELETE FROM bank_feeds; DELETE FROM queue_messages")
    moota.reset()
    moota.calls.clear()
    moota.key = TOKEN
    moota.outage = None
    methods = {"methods": ["bank_transfer"], "bank_accounts": [ACCOUNT]}
    await orders_api.must("PUT", "/payment-methods", methods)
    return FeedShop(orders_api, shop, gateway_db, moota, worker)
