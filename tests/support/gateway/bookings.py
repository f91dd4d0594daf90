"""A clothes shop that books couriers at the fake Biteship, with a worker that a test steps."""

from datetime import timedelta

import pytest_asyncio

from commerce_agent.bootstrap import build
from shared.config.settings import CourierSettings
from shared.kernel.tasks import Queue
from shared.messaging.platform import open_queue_runtime
from tests.support.audit.auditor import Auditor
from tests.support.fakes.fake_biteship import KEY, PICK_UP_FROM, FakeBiteship
from tests.support.fakes.scripted_agent import ScriptedAgent
from tests.support.gateway.app import running, settings_for
from tests.support.gateway.packing import PackingShop, ids

COURIER_ACCOUNT = {"api_key": KEY, "origin_postal_code": "40111", "couriers": ["jne", "sicepat"]}
COURIER_ACCOUNT |= PICK_UP_FROM


class BookingShop(PackingShop):
    def __init__(self, api, shop, db, biteship, worker):
        super().__init__(api.must)
        self.api = api
        self.shop = shop
        self.db = db
        self.biteship = biteship
        self.worker = worker

    async def request(self, *orders, **options):
        """Ask for bookings, and return each order's outcome."""
        body = ids(*orders) | {"service": "jne:reg"} | options
        return (await self.must("POST", "/shipments", body))["data"]

    async def book(self, order, **options):
        [outcome] = await self.request(order, **options)
        assert outcome["error"] is None, outcome
        await self.work()
        return await self.shipment(outcome["shipment"])

    async def shipment(self, shipment):
        return await self.must("GET", f"/shipments/{shipment['id']}")

    async def claims(self):
        return await self.worker.work.queue.claim(Queue.CRM_TASKS, 20, wait=timedelta(0))

    async def work(self):
        """Run the tasks that are due. A planned check waits for `poll`, however slow the test."""
        while claims := await self.claims():
            for claim in claims:
                await self.worker.routes[claim.kind].handle(claim)
            await self.db.execute(
                "UPDATE queue_messages SET available_at = now() + interval '1 hour'"
                " WHERE kind = 'shipment.sync' AND available_at > now()"
            )

    async def poll(self, shipment, *, after=timedelta(0)):
        """Run the shipment's planned check, as if ``after`` had passed."""
        await self.db.execute(
            "UPDATE shipments SET requested_at = requested_at - $2::interval,"
            " created_at = created_at - $2::interval, answered_at = answered_at - $2::interval"
            " WHERE id = $1",
            *(shipment["id"], after),
        )
        await self.db.execute(
            "UPDATE queue_messages SET available_at = now() WHERE key = $1", shipment["id"]
        )
        await self.work()
        return await self.shipment(shipment)

    async def notify(self, body):
        path = f"/v1/crm/webhook/couriers/biteship/{self.shop.id}"
        assert (await self.api.http.post(path, content=body)).status_code == 200

    async def move(self, shipment, status, note=""):
        """Let Biteship report a status by its webhook."""
        self.biteship.move(shipment["provider_id"], status, note)
        await self.notify(self.biteship.webhook(shipment["provider_id"]))
        await self.work()
        return await self.shipment(shipment)

    async def tickets(self):
        """Return the problems of the unsolved tickets about shipments, oldest first."""
        rows = await self.db.fetch(
            "SELECT source_key FROM tickets WHERE tenant_id = $1 AND opened_by = 'shipping'"
            " AND status <> 'resolved' ORDER BY number",
            self.shop.id,
        )
        return [row["source_key"].split()[-1] for row in rows]


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def biteship():
    async with FakeBiteship() as server:
        yield server


def _settings(database, biteship):
    couriers = CourierSettings(biteship_server_url=biteship.url)
    return settings_for(database).model_copy(update={"couriers": couriers})


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def http(gateway_db, biteship):
    async with running(_settings(gateway_db, biteship)) as client:
        yield client


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def worker(gateway_db, biteship):
    """The commerce agent. Afterwards, the audit finds nothing in any of the module's shops."""
    settings = _settings(gateway_db, biteship)
    async with (
        open_queue_runtime(settings) as work,
        build(settings, work, ScriptedAgent()) as container,
    ):
        yield container
    assert await Auditor(gateway_db).violations(settled=False) == []


@pytest_asyncio.fixture(loop_scope="session")
async def store(packing_api, shop, gateway_db, biteship, worker):
    biteship.outage = None
    biteship.has_balance = True
    biteship.has_waybills = True
    made = await BookingShop(packing_api, shop, gateway_db, biteship, worker).open()
    await made.must("PUT", "/courier-account", COURIER_ACCOUNT)
    zone = {"name": "Bandung", "area": {"cities": ["Bandung"]}, "fee": 10_000}
    await made.must("PUT", "/delivery-rules", {"zones": [zone]})
    return made
