"""Ordinary replies while a broadcast of 10,000 messages goes out, against none.

One Cloud API number carries both. The broadcast runs at its highest pace, and each of its messages
is followed by three status webhooks: sent, delivered and read. Meanwhile customers write one
message each, at random moments. Latency runs from the webhook to the call that sends the reply.

The baseline is measured half before and half after the broadcast, so that the tables' growth is in
both. ``p95`` is what a customer waits; ``own_p95`` leaves out the message buffer and the model.
"""

import asyncio
import itertools
import time
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack
from random import Random
from typing import Any

import httpx2

from bench.audit import audited
from bench.chat_load import LLM_SECONDS, NO_PACE, QUIET_SECONDS, SETTINGS, WORKERS
from bench.platform import Platform
from bench.report import Row, percentile, row
from bench.runner import Options
from bench.scenarios.in_flight import Stubs, model_and_waha
from bench.shop import MODEL, a_shop
from shared.kernel.ids import ChannelId, TenantId
from tests.support import rows
from tests.support.commerce.subscribers import add_subscribers
from tests.support.fakes import meta_webhooks
from tests.support.servers.redis import RedisForTests
from tests.support.waiting import until

MESSAGES = 10_000
PER_MINUTE = 600
CUSTOMERS_PER_SECOND = 2.0
BASELINE_SECONDS = 120.0
"""Of each half."""
WARM_UP_SECONDS = 3.0
SUBSCRIBER_PREFIX = "62813"


class Broadcast:
    name = "broadcast"
    title = "Ordinary replies during a broadcast on the same number"

    async def run(self, options: Options) -> list[Row]:
        scale = options.scale * (0.02 if options.quick else 1)
        count, seconds = max(10, round(MESSAGES * scale)), max(8, BASELINE_SECONDS * scale)
        async with AsyncExitStack() as entered:
            redis = entered.enter_context(RedisForTests(private=True))
            stubs = await entered.enter_async_context(model_and_waha(LLM_SECONDS))
            settings = {**SETTINGS, **NO_PACE, "REDIS_URL": redis.url}
            platform = await entered.enter_async_context(
                Platform(options.folder, settings=settings)
            )
            http = await entered.enter_async_context(
                httpx2.AsyncClient(
                    base_url=f"http://127.0.0.1:{platform.port}", trust_env=False, timeout=30
                )
            )
            shop = await _open_shop(platform, stubs, http, count)
            options.say(f"{count} messages at {PER_MINUTE} a minute, and 2 × {seconds:g} s without")
            await shop.replies_during(lambda: asyncio.sleep(WARM_UP_SECONDS))
            alone = await shop.replies_during(lambda: asyncio.sleep(seconds))
            during = await shop.replies_during(shop.broadcast)
            alone += await shop.replies_during(lambda: asyncio.sleep(seconds))
            audit = await audited(self.name, platform.database, drained=True)
        options.notes[self.name] = (
            f"{count} broadcast messages with three status webhooks each; {len(during)} replies "
            f"during it and {len(alone)} without, {CUSTOMERS_PER_SECOND:g} a second. Typing is 0."
        )
        return [
            *_compare("p95", alone, during, goal=1.1),
            *_compare("own_p95", alone, during, less=QUIET_SECONDS + LLM_SECONDS),
            row("broadcast.sent", [shop.sent / count], goal=1.0, note="of all recipients"),
            row("broadcast.rate", [shop.sent / shop.seconds * 60], unit="/min"),
            audit,
        ]


def _compare(
    name: str,
    alone: list[float],
    during: list[float],
    *,
    less: float = 0,
    goal: float | None = None,
) -> list[Row]:
    base, loaded = ((percentile(sorted(each), 0.95) - less) * 1000 for each in (alone, during))
    return [
        row(f"broadcast.{name}.alone", [base], unit="ms", better="lower"),
        row(f"broadcast.{name}.during", [loaded], unit="ms", better="lower"),
        row(f"broadcast.{name}.ratio", [loaded / base], goal=goal, better="lower"),
    ]


async def _open_shop(
    platform: Platform, stubs: Stubs, http: httpx2.AsyncClient, subscribers: int
) -> "_Shop":
    db, tenant = platform.database, TenantId(platform.tenant_id)
    await a_shop(db, llm_url=stubs.model_url)  # for its model configuration
    await db.execute("UPDATE tenants SET llm_config_name = $1", MODEL)
    channel = await rows.a_cloud_channel(db, tenant, base_url=stubs.waha_url)
    await add_subscribers(db, tenant, channel, subscribers)
    await db.execute("ANALYZE")
    for service in WORKERS:
        platform.start(service)
    for service in WORKERS:
        await platform.at_work(service)
    return _Shop(platform, stubs, http, channel)


class _Shop:
    """Plays the customers, Meta's status webhooks, and the staff member who broadcasts."""

    def __init__(
        self, platform: Platform, stubs: Stubs, http: httpx2.AsyncClient, channel: ChannelId
    ) -> None:
        self._platform, self._stubs, self._http, self._channel = platform, stubs, http, channel
        self._phones = (f"62812{number:07}" for number in itertools.count())
        self._random = Random(1)
        self._answered_at: dict[str, float] = {}
        self.sent, self.seconds = 0, 0.0

    async def replies_during(self, activity: Callable[[], Awaitable[None]]) -> list[float]:
        """Let customers write while the activity lasts. Return the seconds that each waited."""
        asked_at: dict[str, float] = {}
        async with asyncio.TaskGroup() as group:
            receipts = group.create_task(self._confirm_messages(group))
            running = asyncio.ensure_future(activity())
            while not running.done():
                phone = next(self._phones)
                asked_at[phone] = time.monotonic()
                question = meta_webhooks.text("Ada kopi susu, kak?", sender=phone)
                group.create_task(self._webhook(messages=[question]))
                await asyncio.sleep(self._random.expovariate(CUSTOMERS_PER_SECOND))
            await running
            await until(lambda: asked_at.keys() <= self._answered_at.keys())
            receipts.cancel()
        await until(self._is_idle)
        return [self._answered_at[phone] - at for phone, at in asked_at.items()]

    async def broadcast(self) -> None:
        body = {"name": "Promo", "channel_id": str(self._channel), "text": "Halo {{first_name}}!"}
        pace = {"per_minute": PER_MINUTE, "respects_quiet_hours": False}
        created = await self._api("POST", "", body | pace)
        began = time.monotonic()
        found = await self._api("POST", f"/{created['id']}/schedule", {})
        while found["status"] in ("scheduled", "running"):
            await asyncio.sleep(2)  # as the console's progress bar does
            found = await self._api("GET", f"/{created['id']}")
        self.sent, self.seconds = found["progress"]["sent"], time.monotonic() - began

    async def _confirm_messages(self, group: asyncio.TaskGroup) -> None:
        """Note the time of each reply, and send the statuses of each broadcast message."""
        while True:
            await asyncio.sleep(0.1)
            ledger = await self._stubs.client.get(f"{self._stubs.waha_url}/ledger")
            for to, message_id, at in ledger.json():
                phone = to.lstrip("+")
                self._answered_at.setdefault(phone, at)
                if phone.startswith(SUBSCRIBER_PREFIX):
                    group.create_task(self._statuses(phone, message_id))

    async def _statuses(self, phone: str, message_id: str) -> None:
        for name in ("sent", "delivered", "read"):
            await asyncio.sleep(self._random.random())
            status = meta_webhooks.status(message_id, name) | {"recipient_id": phone}
            await self._webhook(statuses=[status])

    async def _webhook(self, **value: Any) -> None:
        body = meta_webhooks.body(meta_webhooks.change(**value))
        url = f"/v1/crm/webhook/whatsapp-cloud/{self._platform.tenant_id}/{self._channel}"
        answer = await self._http.post(url, content=body, headers=meta_webhooks.signed(body))
        answer.raise_for_status()

    async def _api(self, method: str, path: str, body: Any = None) -> Any:
        headers = {"Authorization": f"Bearer {self._platform.api_key}"}
        url = f"/v1/crm/tenants/{self._platform.tenant_id}/broadcasts{path}"
        answer = await self._http.request(method, url, json=body, headers=headers)
        return answer.raise_for_status().json()

    async def _is_idle(self) -> bool:
        query = "SELECT count(*) FROM queue_messages WHERE available_at < now() + interval '9 s'"
        return not await self._platform.database.fetchval(query)
