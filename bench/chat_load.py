"""Shops on a running platform, and customers who write to them. WAHA and the model are stubs."""

import asyncio
import itertools
import json
import tempfile
import time
from collections.abc import AsyncIterator, Iterable, Iterator, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass
from pathlib import Path
from statistics import median
from typing import Any

import httpx2

from bench.load import Connections, request_bytes
from bench.machine import CpuMeter, resident_mib
from bench.platform import Platform
from bench.runner import Options
from bench.scenarios.in_flight import Stubs
from bench.shop import MODEL
from shared.kernel.ids import ChannelId, TenantId, new_id
from tests.support import rows
from tests.support.fakes.waha_webhooks import Webhook, Webhooks
from tests.support.servers.postgres import TestDatabase

BUBBLES = 3
BETWEEN_BUBBLES = 0.4
CHANNELS = 100
TENANTS = 20
LLM_SECONDS = 0.2
QUIET_SECONDS = 2.0
WORKERS = ("commerce-agent", "messenger")
SETTINGS = {
    "MASTER_KEY": rows.MASTER_KEY.get_secret_value(),
    "OUTBOUND_ALLOW_HOSTS": "127.0.0.1",
    "MESSAGE_BUFFER_INITIAL_DELAY": str(QUIET_SECONDS),
    "SEND_PACE_SECONDS": "0",
    "TYPING_SECONDS_PER_CHARACTER": "0",
}


@dataclass(frozen=True, kw_only=True)
class Number:
    """A WhatsApp number that the shops are reached by."""

    tenant: TenantId
    channel: ChannelId
    hooks: Webhooks

    def request(self, webhook: Webhook) -> bytes:
        path = f"/v1/crm/webhook/whatsapp/{self.tenant}/{self.channel}"
        headers = [each for each in webhook.headers.items() if each[0] != "content-type"]
        return request_bytes(path, webhook.body, headers)


@asynccontextmanager
async def a_platform(
    options: Options, settings: dict[str, str], stubs: Stubs, *, shops: int = TENANTS
) -> AsyncIterator[Bench]:
    """Gateway and database with all shops; the workers are started by the parts."""
    folder = Path(tempfile.mkdtemp(dir=options.folder))
    async with Platform(folder, settings=settings) as platform:
        numbers = await _numbers(platform.database, stubs, shops)
        bench = Bench(platform, numbers, stubs)
        watching = asyncio.create_task(bench.watch_connections())
        try:
            yield bench
        finally:
            watching.cancel()
            await asyncio.gather(watching, return_exceptions=True)


async def _numbers(db: TestDatabase, stubs: Stubs, shops: int) -> Sequence[Number]:
    await db.execute(
        "INSERT INTO llm_configs (id, name, provider, model, base_url, temperature, max_tokens)"
        " VALUES ($1, $2, 'openai_compatible', 'fake', $3, 0, 1024)",
        new_id(),
        MODEL,
        stubs.model_url,
    )
    found: list[Number] = []
    for shop in range(shops):
        tenant = await rows.a_tenant(db, name=f"Kopi {shop}", llm_config_name=MODEL)
        for number in range(max(1, CHANNELS // shops)):
            session = f"s{shop}-{number}"
            secret = f"secret of {shop}-{number}"
            channel = await rows.a_channel(
                db, tenant, session=session, base_url=stubs.waha_url, webhook_secret=secret
            )
            hooks = Webhooks(session=session, secret=secret)
            found.append(Number(tenant=tenant, channel=channel, hooks=hooks))
    return found


class Bench:
    """Writes as customers do, and sees what comes of it."""

    def __init__(self, platform: Platform, numbers: Sequence[Number], stubs: Stubs) -> None:
        self.platform = platform
        self.most_connections = 0
        self._numbers = numbers
        self._stubs = stubs
        self._chats = itertools.count(1)

    async def start_workers(self) -> None:
        """Start the commerce agent and the messenger, and wait for their heartbeats."""
        for service in WORKERS:
            self.platform.start(service)
        beats = [self.platform.folder / "run" / f"{name}.heartbeat" for name in WORKERS]
        async with asyncio.timeout(120):
            while not all(beat.exists() for beat in beats):
                for process in self.platform.processes.values():
                    process.check()
                await asyncio.sleep(0.1)

    async def write(self, count: int, *, bubbles: int, rate: float | None) -> dict[str, float]:
        """Start ``rate`` conversations a second, or all at once. Return when each last wrote."""
        return await self.send(self._bubbles(count, bubbles, rate))

    async def send_receipts(self, rate: float) -> int:
        """Send the webhooks that follow each reply: its echo, "delivered" and "read"."""
        numbers = {number.channel: number for number in self._numbers}
        sent = await self.platform.database.fetch(
            "SELECT s.channel_id, c.address, s.native_id, s.body FROM sends s"
            " JOIN conversations c ON (c.tenant_id, c.id) = (s.tenant_id, s.conversation_id)"
        )
        planned = []
        for index, (channel, chat, native_id, body) in enumerate(sent):
            number = numbers[channel]
            echo = number.hooks.own(body, source="api", chat=chat, native_id=native_id)
            acks = [number.hooks.ack(native_id, level, chat=chat) for level in (2, 3)]
            for step, webhook in enumerate([echo, *acks]):
                at = index / rate + step * BETWEEN_BUBBLES
                planned.append((at, chat, number.request(webhook)))
        await self.send(planned)
        return len(sent)

    async def send(self, planned: Iterable[tuple[float, str, bytes]]) -> dict[str, float]:
        """Send each request at its second. Return when each chat last wrote."""
        written = sorted(planned, key=lambda each: each[0])
        gateway = Connections("127.0.0.1", self.platform.port)
        last: dict[str, float] = {}
        most = asyncio.Semaphore(64)
        began = time.monotonic()

        async def send(chat: str, request: bytes) -> None:
            async with most:
                last[chat] = time.monotonic()
                status = await gateway.ask(request)
            if status != 200:
                raise RuntimeError(f"a webhook was answered {status}")

        async with asyncio.TaskGroup() as group:
            for at, chat, request in written:
                if (wait := began + at - time.monotonic()) > 0:
                    await asyncio.sleep(wait)
                group.create_task(send(chat, request))
        gateway.close()
        return last

    def _bubbles(
        self, count: int, bubbles: int, rate: float | None
    ) -> Iterator[tuple[float, str, bytes]]:
        for number in range(count):
            chat = f"62{next(self._chats):010d}@c.us"
            shop = self._numbers[number % len(self._numbers)]
            for bubble in range(bubbles):
                at = 0.0 if rate is None else number / rate + bubble * BETWEEN_BUBBLES
                said = shop.hooks.message(f"Ada kopi susu, kak? ({bubble + 1})", chat=chat)
                yield at, chat, shop.request(said)

    async def drained(self, *, within: float) -> bool:
        """Wait until nothing is left to do; ``False``: the time was up first."""
        ends = time.monotonic() + within
        while time.monotonic() < ends:
            if not await self._number("SELECT count(*) FROM queue_messages"):
                return True
            await asyncio.sleep(0.5)
        return False

    async def stored(self) -> int:
        return await self._number("SELECT count(*) FROM inbox_events WHERE state <> 'received'")

    async def stored_bytes(self) -> int:
        """Return the size of the database's tables and indexes."""
        return await self._number("SELECT pg_database_size(current_database())")

    async def _number(self, query: str) -> int:
        number = await self.platform.database.fetchval(query)
        assert isinstance(number, int)
        return number

    async def called(self) -> dict[str, list[tuple[str, float]]]:
        """What WAHA was told to send, by chat."""
        async with httpx2.AsyncClient(trust_env=False, timeout=30) as client:
            answer = await client.get(f"{self._stubs.waha_url}/ledger")
        ledger: list[Any] = json.loads(answer.content)
        calls: dict[str, list[tuple[str, float]]] = {}
        for chat, text, at in ledger:
            calls.setdefault(chat, []).append((text, at))
        return calls

    def cpu_meter(self) -> CpuMeter:
        """Start measuring the CPU time of each service and of the database."""
        services = {name: [each.pid] for name, each in self.platform.processes.items()}
        return CpuMeter(**services, postgresql=[self.platform.postgres.pid])

    def watch_memory(self) -> Memory:
        return Memory([self.platform.processes[name].pid for name in WORKERS])

    async def watch_connections(self) -> None:
        """Remember the most connections that our services had at once."""
        query = "SELECT count(*) FROM pg_stat_activity WHERE usename = 'platform_app'"
        while True:
            self.most_connections = max(self.most_connections, await self._number(query))
            await asyncio.sleep(1)


class Memory:
    """Memory of processes, sampled while they work."""

    def __init__(self, pids: Sequence[int]) -> None:
        self._pids = pids
        self._samples: list[float] = []
        self._task = asyncio.create_task(self._sample())

    async def _sample(self) -> None:
        while True:
            self._samples.append(resident_mib(self._pids))
            await asyncio.sleep(1)

    def grown(self) -> float:
        """The median of the second half over that of the first; the first third does not count."""
        self._task.cancel()
        warm = self._samples[len(self._samples) // 3 :]
        half = len(warm) // 2
        return median(warm[half:]) / median(warm[: max(half, 1)])
