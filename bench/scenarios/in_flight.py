"""Concurrent turns: a thousand turns waiting for a slow model in one worker process.

Turns arrive at a steady rate that keeps the target number in flight. Ideally each is committed
exactly the model's delay after it arrives. Anything more is the added delay: claim, lease, reads,
prompt, journal, check and commit, plus the process's other work. Arrival and commit times come from
the database's clock. The model runs in a separate process.

Memory is measured separately, as the growth after a warm-up while all turns wait at once. An
in-process model needs no HTTP client; over HTTP, each turn also holds a connection and its buffers.
"""

import asyncio
import json
import os
import sys
from collections.abc import AsyncIterator, Mapping
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from functools import partial

import httpx2

from bench.audit import audited
from bench.machine import cpu_seconds
from bench.report import Row, percentile, row
from bench.runner import Options
from bench.shop import Shop, a_shop, open_conversations
from tests.support import rows
from tests.support.servers.postgres import PostgresForTests, TestDatabase
from tests.support.servers.redis import RedisForTests
from tests.support.waiting import until

TURNS = 1000
"""In flight at once."""
DELAY = 30.0
"""Seconds that the model takes."""
WARM_UP = 50
TIMEOUT_SECONDS = 280
"""Seconds that everything of one part may take, the turns included."""
_LIMITS = (
    "LLM_CHAT_TIMEOUT_SECONDS",
    "LLM_DEFAULT_TIMEOUT_SECONDS",
    "TURN_DEADLINE_SECONDS",
)
ASKED = "Halo kak, ada kopi susu?"


@dataclass(frozen=True, kw_only=True)
class Load:
    turns: int
    delay: float

    @property
    def per_second(self) -> float:
        return self.turns / self.delay


class InFlight:
    name = "in-flight"
    title = "In flight: turns that wait for a slow model in one worker process"

    async def run(self, options: Options) -> list[Row]:
        load = Load(turns=100, delay=5.0) if options.quick else Load(turns=TURNS, delay=DELAY)
        found: list[Row] = []
        async with AsyncExitStack() as entered:
            redis = entered.enter_context(RedisForTests(private=True))
            server = await entered.enter_async_context(
                PostgresForTests(private=True, embedded=True)
            )
            postmaster = server.pid
            quick = await entered.enter_async_context(model_and_waha(0))
            for http in (False, True):
                options.say(f"memory of {load.turns} waiting turns, {_client(http)}")
                found.append(await _memory(server, redis, load, quick, http=http))
            options.say(f"{load.turns} turns in flight for {load.delay:g} s")
            slow = await entered.enter_async_context(model_and_waha(load.delay))
            found += await _rate(server, redis, load, slow.model_url, postmaster)
        options.notes[self.name] = (
            f"{load.turns} turns in flight, the model takes {load.delay:g} s, "
            f"{load.per_second:.1f} turns/s arrive for {2 * load.delay:g} s; the second half is "
            "counted. What dominates: the CPU of a turn's statements here and in PostgreSQL; "
            "leases are renewed together, every 10 s. A waiting turn's memory is mostly its "
            "graph run, then its coroutines and its prompt. With HTTP, the request's body, headers "
            "and connection come on top."
        )
        return found


def _client(http: bool) -> str:
    return "with the HTTP client" if http else "without HTTP client"


# -- memory ----------------------------------------------------------------------------------------


async def _memory(
    server: PostgresForTests, redis: RedisForTests, load: Load, stubs: Stubs, *, http: bool
) -> Row:
    """Measure the growth of the process per turn, while all turns wait for the model."""
    db = await server.database()
    shop = await a_shop(db, llm_url=stubs.model_url if http else None)
    settings = {
        "BENCH_MODEL": "http" if http else "waits",
        **dict.fromkeys(_LIMITS, str(TIMEOUT_SECONDS)),
    }
    async with a_worker(db, redis, load, settings) as worker:

        async def all_wait(count: int) -> bool:
            held = await stubs.held() if http else (await worker.tell("waiting"))["waiting"]
            return held == count

        await worker.tell("answer")
        await open_conversations(db, shop, WARM_UP, text=ASKED)
        await _answered(db, WARM_UP)
        before = await worker.tell("wait")
        await stubs.hold()
        for opened in range(0, load.turns, WARM_UP):  # not all at once: each finds a connection
            more = min(WARM_UP, load.turns - opened)
            await open_conversations(db, shop, more, text=ASKED)
            await until(partial(all_wait, opened + more), seconds=TIMEOUT_SECONDS)
        during = await worker.tell("memory")
    await stubs.go_on()
    kib = (during["resident_kib"] - before["resident_kib"]) / load.turns
    name = "memory_with_http" if http else "memory"
    return row(f"in_flight.{name}", [kib], unit="KiB", note="per turn")


# -- rate and delay --------------------------------------------------------------------------------


async def _rate(
    server: PostgresForTests, redis: RedisForTests, load: Load, model_url: str, postmaster: int
) -> list[Row]:
    db = await server.database()
    shop = await a_shop(db, llm_url=model_url)
    async with a_worker(db, redis, load, {"BENCH_MODEL": "http"}) as worker:
        await open_conversations(db, shop, WARM_UP, text=ASKED)
        await _answered(db, WARM_UP)
        await db.execute("UPDATE messages SET kind = 'reaction'")  # not counted
        used = cpu_seconds([worker.pid]), cpu_seconds([postmaster])
        arrived = await _arrive(db, shop, load)
        await _answered(db, WARM_UP + arrived)
        mine = cpu_seconds([worker.pid])
        theirs = cpu_seconds([postmaster])
    added, share = await _judge(db, load)
    return [
        row("in_flight.rate", [share], note="of the ideal, when all are in flight"),
        row("in_flight.added_p95", [percentile(added, 0.95) * 1000], unit="ms"),
        row("in_flight.added_p50", [percentile(added, 0.5) * 1000], unit="ms"),
        row(
            "in_flight.cpu",
            [(mine - used[0]) / arrived * 1000],
            unit="ms",
            note=f"per turn; the database's {(theirs - used[1]) / arrived * 1000:.1f} ms",
        ),
        await audited("in_flight", db, drained=False),  # no messenger runs
    ]


async def _arrive(db: TestDatabase, shop: Shop, load: Load) -> int:
    """Let turns arrive evenly for twice the model's delay."""
    loop = asyncio.get_running_loop()
    began = loop.time()
    arrived = 0
    while (elapsed := loop.time() - began) < 2 * load.delay:
        due = int(elapsed * load.per_second) - arrived
        if due:
            await open_conversations(db, shop, due, text=ASKED)
            arrived += due
        await asyncio.sleep(0.05)
    return arrived


async def _judge(db: TestDatabase, load: Load) -> tuple[list[float], float]:
    """Added delays in order, and how much of the ideal rate was reached, from when the first
    turns were due: from then on the wanted number is in flight."""
    found = await db.fetch(
        """
        SELECT extract(epoch FROM s.created_at - m.received_at)::float AS took,
               extract(epoch FROM m.received_at - min(m.received_at) OVER ())::float AS arrived,
               extract(epoch FROM s.created_at - min(m.received_at) OVER ())::float AS committed
        FROM messages m JOIN sends s ON s.tenant_id = m.tenant_id AND s.reply_id = m.answered_by
        WHERE m.kind = 'message'
        """
    )
    full = [each for each in found if each["arrived"] >= load.delay / 2]
    within = [each for each in found if load.delay <= each["committed"] < 2 * load.delay]
    ideal = [each for each in found if each["arrived"] < load.delay]
    return sorted(each["took"] - load.delay for each in full), len(within) / len(ideal)


# -- processes -------------------------------------------------------------------------------------


@dataclass(frozen=True, kw_only=True)
class Stubs:
    """Servers that cost next to nothing."""

    model_url: str
    waha_url: str
    client: httpx2.AsyncClient

    async def hold(self) -> None:
        """Let the model answer nobody from now on."""
        await self._ask("hold")

    async def held(self) -> int:
        """How many requests wait for `go_on`."""
        return await self._ask("held")

    async def go_on(self) -> None:
        """Let the model answer those that wait, and all others again."""
        await self._ask("go")

    async def _ask(self, what: str) -> int:
        answer = await self.client.get(self.model_url.removesuffix("/v1") + f"/{what}")
        return int(answer.content)


@asynccontextmanager
async def model_and_waha(delay: float, module: str = "stubs") -> AsyncIterator[Stubs]:
    """A process with both; the model takes ``delay`` seconds."""
    process = await _python(["-m", f"bench.peers.{module}", str(delay)], os.environ)
    assert process.stdout is not None
    model, waha = (await process.stdout.readline()).split()
    try:
        async with httpx2.AsyncClient(trust_env=False, timeout=30) as client:
            yield Stubs(
                model_url=f"http://127.0.0.1:{model.decode()}/v1",
                waha_url=f"http://127.0.0.1:{waha.decode()}",
                client=client,
            )
    finally:
        process.kill()
        await process.wait()


class WorkerProcess:
    """A child that runs `bench.scenarios.in_flight_worker`."""

    def __init__(self, process: asyncio.subprocess.Process) -> None:
        self.pid = process.pid
        self._process = process

    async def tell(self, command: str) -> Mapping[str, float]:
        """Give a command; what it holds then."""
        assert self._process.stdin is not None
        assert self._process.stdout is not None
        self._process.stdin.write(command.encode() + b"\n")
        line = await self._process.stdout.readline()
        answer: Mapping[str, float] = json.loads(line)
        return answer


@asynccontextmanager
async def a_worker(
    db: TestDatabase, redis: RedisForTests, load: Load, settings: Mapping[str, str]
) -> AsyncIterator[WorkerProcess]:
    environment = {
        **{name: os.environ[name] for name in ("PATH", "HOME", "LANG") if name in os.environ},
        "PYTHONPATH": os.pathsep.join(sys.path),
        "DATABASE_URL": db.url,
        "REDIS_URL": redis.url,
        "MASTER_KEY": rows.MASTER_KEY.get_secret_value(),
        "OUTBOUND_ALLOW_HOSTS": "127.0.0.1",
        "WORKER_CONCURRENCY": str(load.turns + load.turns // 5),
        "LLM_PROVIDER_CONCURRENCY": str(load.turns + load.turns // 5),
        "LLM_CHAT_TIMEOUT_SECONDS": str(load.delay + 20),
        "LLM_DEFAULT_TIMEOUT_SECONDS": str(load.delay + 20),
        **settings,
    }
    process = await _python(["-m", "bench.scenarios.in_flight_worker"], environment)
    assert process.stdout is not None
    if (await process.stdout.readline()).strip() != b"ready":
        raise RuntimeError("the worker did not start")
    try:
        yield WorkerProcess(process)
    finally:
        process.kill()
        await process.wait()


async def _python(
    arguments: list[str], environment: Mapping[str, str]
) -> asyncio.subprocess.Process:
    return await asyncio.create_subprocess_exec(
        sys.executable,
        *arguments,
        env=dict(environment),
        stdin=asyncio.subprocess.PIPE,
        stdout=asyncio.subprocess.PIPE,
    )


async def _replies(db: TestDatabase) -> int:
    count = await db.fetchval("SELECT count(DISTINCT reply_id) FROM sends WHERE kind = 'ai'")
    assert isinstance(count, int)
    return count


async def _answered(db: TestDatabase, count: int) -> None:
    async def all_are() -> bool:
        return await _replies(db) >= count

    await until(all_are, seconds=TIMEOUT_SECONDS)
