"""A gateway and a worker that deliver callbacks to a local receiver."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import timedelta
from typing import Any
from uuid import UUID

import httpx2

from commerce_agent.bootstrap import Container, build
from shared.config.settings import PlatformSettings
from shared.jobs import CALLBACK, callback_task
from shared.kernel.tasks import Claim, ClaimLost, Queue
from shared.messaging.platform import QueueRuntime, open_queue_runtime
from shared.messaging.port import Postpone
from shared.persistence.unit_of_work import Transaction
from tests.support.fakes.receiver import Receiver
from tests.support.fakes.scripted_agent import ScriptedAgent
from tests.support.gateway.app import Shop, a_key, a_shop, running, settings_for
from tests.support.servers.postgres import TestDatabase


@dataclass
class CallbackEnv:
    """A shop with a key, the gateway, and a worker that does its callbacks when told."""

    db: TestDatabase
    http: httpx2.AsyncClient
    shop: Shop
    key: dict[str, str]
    work: QueueRuntime
    container: Container
    receiver: Receiver
    offset: float = 0.0

    async def later(self, seconds: float) -> None:
        self.offset += seconds
        await self.db.jump(self.offset)

    async def get(self, path: str, **params: Any) -> Any:
        answer = await self.http.get(path, params=params, headers=self.key)
        assert answer.status_code == 200, answer.text
        return answer.json()

    async def post(self, path: str, status: int, **body: Any) -> Any:
        answer = await self.http.post(path, json=body, headers=self.key)
        assert answer.status_code == status, answer.text
        return answer.json()

    async def submit(self, url: str | None = None) -> str:
        asked = {"prompt": "Apa kabar?", "config_name": "offline", "metadata": {"nota": 7}}
        job = await self.post("/v1/jobs", 202, **asked, callback_url=url or self.receiver.url)
        return str(job["job_id"])

    async def end(self, job: str, status: str = "COMPLETED") -> None:
        """As a worker does: its end and the work of telling it, in one transaction."""
        for step in ("PROCESSING", status):
            await self.db.execute(
                "UPDATE jobs SET status = $2, run = 1, started_at = platform_now(),"
                " result = CASE $2 WHEN 'COMPLETED' THEN 'Baik \u2014 \U0001f44d' END,"
                " agent_type = CASE $2 WHEN 'COMPLETED' THEN 'main' END,"
                " error_code = CASE $2 WHEN 'FAILED' THEN 'model_refused' END,"
                " error = CASE $2 WHEN 'FAILED' THEN 'Refused.' END,"
                " tokens_in = 12, tokens_out = 30, cost_nanos = 1234500,"
                " finished_at = CASE WHEN $2 <> 'PROCESSING' THEN platform_now() END"
                " WHERE id = $1",
                UUID(job),
                step,
            )
        async with Transaction(self.work.database, self.shop.id) as tx:
            await tx.enqueue(callback_task(UUID(job)))
            await tx.commit()

    async def ended(self, status: str = "COMPLETED", url: str | None = None) -> str:
        job = await self.submit(url)
        await self.end(job, status)
        return job

    async def claim(self) -> Claim | None:
        claims = await self.work.queue.claim(Queue.CRM_TASKS, 1, wait=timedelta(0))
        assert all(claim.kind == CALLBACK for claim in claims)
        return claims[0] if claims else None

    async def tell(self) -> str | None:
        """Do the callback that is due, as the consume loop would; how that ended."""
        claim = await self.claim()
        return None if claim is None else await self.do(claim)

    async def do(self, claim: Claim) -> str:
        try:
            await self.container.routes[CALLBACK].handle(claim)
        except ClaimLost:
            return "lost"
        except Postpone as postponed:
            await self.work.queue.release(claim, delay=postponed.delay)
            return "postponed"
        return "done"

    async def delivery(self, job: str) -> Any:
        (found,) = (await self.get("/v1/webhook-deliveries", job_id=job))["data"]
        return await self.get(f"/v1/webhook-deliveries/{found['id']}")

    async def replay(self, job: str) -> Any:
        delivery = await self.delivery(job)
        return await self.post(f"/v1/webhook-deliveries/{delivery['id']}/replay", 202)


def platform(db: TestDatabase, *allowed: str) -> PlatformSettings:
    settings = settings_for(db)
    security = settings.security.model_copy(update={"outbound_allow_hosts": allowed})
    return settings.model_copy(update={"security": security})


@asynccontextmanager
async def open_callback_env(db: TestDatabase, *allowed: str) -> AsyncIterator[CallbackEnv]:
    settings = platform(db, *allowed)
    async with (
        Receiver() as receiver,
        running(settings) as http,
        open_queue_runtime(settings) as work,
        build(settings, work, ScriptedAgent()) as container,
    ):
        shop = await a_shop(db)
        key = await a_key(db, shop, "jobs:write")
        yield CallbackEnv(db, http, shop, key, work, container, receiver)
