"""LLM jobs: from ``POST`` to the result, compared with FastAPI and Celery.

A hundred clients each send a job with ``?wait=30``, then the next when the result arrives. Both
sides support that request and use the same model client, so no polling interval skews the result.
``celery_stock`` is the peer with an unmodified ChatOpenAI, and ``celery_polled`` is that peer with
clients that poll every 50 ms. ``floor`` is `bench.peers.least_jobs`. Each job makes one call to a
stub model in a separate process, which responds at once or after 200 ms. Latencies exclude that
delay.

CPU covers every process that handles a job: gateway, worker, database, broker and cache for us;
uvicorn, Celery's worker, broker and Redis for the peer. The load generator and the stub are
excluded, and the bare model client's cost is subtracted (the async call that we await, or
single-threaded ``invoke`` for the stock client). Memory is the proportional set size after the
load.
"""

import asyncio
import json
import os
import sys
import time
from collections import defaultdict
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from statistics import median

import httpx2

from bench.audit import audited
from bench.load import Connections, Measured, request_bytes
from bench.machine import CpuMeter, descendants, resident_mib
from bench.peers.bare_model import MAX_TOKENS, MODEL
from bench.peers.stubs import ANSWER
from bench.platform import Platform, Process, python_path, serve_peer
from bench.report import Row, ratios, row
from bench.runner import Options, in_turn
from bench.scenarios.in_flight import Stubs, model_and_waha
from shared.kernel.ids import new_id
from tests.support.servers.postgres import PostgresForTests, TestDatabase
from tests.support.servers.rabbitmq import RabbitForTests
from tests.support.servers.redis import RedisForTests

CLIENTS = 100
SECONDS = 8.0
"""Of each run; every round has one of each engine and model."""
CONNECTIONS = 20
"""To the database, of each of our processes: with the few that are the default, many of a hundred
that ask at once would wait for one longer than the gateway lets anyone wait, and be refused."""
AGAIN_SECONDS = 0.1
"""When who was refused for the moment asks again; a job's time counts from the first try."""
MODELS = {"llm_0ms": 0.0, "llm_200ms": 0.2}
"""Name of a configuration, and seconds that its model takes."""
CALLS = 500
"""Of the bare client and of ours, in each block."""
BLOCKS = 2
"""Of each round."""
_PROMPT = "Apa bedanya kopi arabika dan robusta? Jawab dalam dua kalimat untuk pemula."
_WAIT = 30
_POLL_SECONDS = 0.05


@dataclass(frozen=True, kw_only=True)
class Engine:
    """One way to do jobs. ``services`` are its own processes, ``stores`` the servers they use;
    ``client`` is the way that it calls the bare client, as `bench.peers.model_calls` names it."""

    name: str
    port: int
    path: str
    headers: Sequence[tuple[str, str]]
    client: str
    services: Sequence[Process]
    stores: Sequence[int]
    database: TestDatabase | None = None
    """Ours keep their jobs there."""
    is_polled: bool = False
    """Clients ask for the result again and again, instead of waiting for it."""

    def request(self, config_name: str) -> bytes:
        body = json.dumps(_job(config_name)).encode()
        return request_bytes(self.path if self.is_polled else self._path, body, self.headers)

    def look(self, job_id: str) -> bytes:
        """The request for how a job stands."""
        return request_bytes(f"{self.path}/{job_id}", b"", self.headers, method="GET")

    @property
    def _path(self) -> str:
        return f"{self.path}?wait={_WAIT}"

    async def check(self) -> None:
        """See for once that what comes back is the job with the model's answer."""
        url = f"http://127.0.0.1:{self.port}{self._path}"
        async with httpx2.AsyncClient(trust_env=False, timeout=2 * _WAIT) as client:
            answer = await client.post(url, json=_job(next(iter(MODELS))), headers=self.headers)
        if answer.json().get("result") != ANSWER:
            raise RuntimeError(f"{self.name} answered {answer.text}")

    async def completed(self) -> int:
        """How many of our jobs have; of another's nobody knows."""
        if self.database is None:
            return 0
        query = "SELECT count(*) FROM jobs WHERE status = 'COMPLETED'"
        completed = await self.database.fetchval(query)
        assert isinstance(completed, int)
        return completed

    async def system_prompt(self) -> str:
        """What our worker tells a model before the job's own prompt."""
        assert self.database is not None
        query = "SELECT body FROM prompt_templates WHERE name = $1 AND active AND tenant_id IS NULL"
        return str(await self.database.fetchval(query, "default-assistant"))

    @property
    def pids(self) -> list[int]:
        return [process.pid for process in self.services]


def _job(config_name: str) -> dict[str, str]:
    return {"prompt": _PROMPT, "config_name": config_name}


@dataclass(frozen=True, kw_only=True)
class Run:
    """One run; CPU in milliseconds per job, the bare client's included."""

    measured: Measured
    services: float
    stores: float
    around: float
    """Of the clients and the model's stub, which share the machine."""
    added_p50: float
    added_p99: float
    refused: float
    """Of all tries."""
    without_result: int
    """Of our answers those whose job has no result in the database."""


Runs = Mapping[tuple[str, str], list[Run]]


class Jobs:
    name = "jobs"
    title = "Jobs: POST to readable result, beside FastAPI + Celery"

    async def run(self, options: Options) -> list[Row]:
        async with AsyncExitStack() as entered:
            stubs = {
                name: await entered.enter_async_context(model_and_waha(delay))
                for name, delay in MODELS.items()
            }
            urls = {name: stub.model_url for name, stub in stubs.items()}
            engines = await entered.enter_async_context(_engines(options.folder, urls))
            runs, calls = await _alternate(engines, stubs, options)
            memory = {
                name: (resident_mib(descendants(*each.pids)), _memory_of(each.stores))
                for name, each in engines.items()
            }
            violations = [
                await audited(f"jobs.{name}", each.database, drained=True)
                for name, each in engines.items()
                if each.database is not None
            ]
        client = {name: median(calls[each.client]) for name, each in engines.items()}
        load = ", ".join(f"{each:.1f}" for each in os.getloadavg())
        options.notes[self.name] = f"{CLIENTS} clients; load average at the end {load}."
        return [
            *_comparisons("jobs", "ours", runs, client, memory, goals=(4, 1 / 4)),
            *_comparisons("jobs.rabbitmq", "ours_rabbitmq", runs, client, memory, goals=(3, 1 / 3)),
            *_beside("jobs.floor", "floor", "celery", runs, client),
            *_ceilings(runs, calls),
            _without_result(runs),
            *violations,
            *_call_rows(calls),
            *(each for name in engines for each in _figures(name, runs, client, memory)),
        ]


# -- rows ------------------------------------------------------------------------------------------

Memory = Mapping[str, tuple[float, float]]


def _comparisons(
    prefix: str,
    ours: str,
    runs: Runs,
    client: Mapping[str, float],
    memory: Memory,
    *,
    goals: tuple[float, float],
) -> list[Row]:
    both = partial(_over, ours, "celery", runs, client)
    rate, cpu = goals
    most = "services, database, broker and cache, without the bare client's"
    return [
        row(f"{prefix}.vs_celery_rate", both("llm_0ms", "rate"), goal=rate),
        row(f"{prefix}.vs_celery_cpu", both("llm_0ms", "cpu"), goal=cpu, better="lower", note=most),
        row(
            f"{prefix}.vs_celery_added_p50",
            both("llm_200ms", "added_p50"),
            goal=1 / 6,
            better="lower",
            note="with a model of 200 ms",
        ),
        row(
            f"{prefix}.vs_celery_services_cpu",
            both("llm_0ms", "services"),
            better="lower",
            note="without the servers",
        ),
        *_beside(prefix, ours, "celery_stock", runs, client),
        *_beside(prefix, ours, "celery_polled", runs, client),
        row(f"{prefix}.vs_celery_rate_200ms", both("llm_200ms", "rate")),
        row(f"{prefix}.vs_celery_added_p99", both("llm_200ms", "added_p99"), better="lower"),
        row(
            f"{prefix}.vs_celery_memory",
            [memory[ours][0] / memory["celery"][0]],
            better="lower",
            note="services",
        ),
    ]


def _beside(prefix: str, one: str, peer: str, runs: Runs, client: Mapping[str, float]) -> list[Row]:
    """The three figures of the goals, for a pair that has none."""
    at, both = f"{prefix}.vs_{peer}", partial(_over, one, peer, runs, client)
    return [
        row(f"{at}_rate", both("llm_0ms", "rate")),
        row(f"{at}_cpu", both("llm_0ms", "cpu"), better="lower"),
        row(f"{at}_added_p50", both("llm_200ms", "added_p50"), better="lower"),
    ]


def _over(
    one: str, peer: str, runs: Runs, client: Mapping[str, float], model: str, figure: str
) -> list[float]:
    """A figure of one engine over its peer's, round by round."""
    mine, theirs = (
        [_own(run, figure, client[name]) for run in runs[name, model]] for name in (one, peer)
    )
    return ratios(mine, theirs)


def _own(run: Run, figure: str, client: float) -> float:
    """A figure of one run, CPU without the bare client's."""
    return {
        "rate": run.measured.rate,
        "cpu": run.services + run.stores - client,
        "services": run.services - client,
        "added_p50": run.added_p50,
        "added_p99": run.added_p99,
    }[figure]


def _ceilings(runs: Runs, calls: Mapping[str, Sequence[float]]) -> list[Row]:
    """What nobody can pass: a worker of one process, were all but the client's call free; and this
    machine, were our services and their servers free."""
    celery = median(run.measured.rate for run in runs["celery", "llm_0ms"])
    cores = os.cpu_count() or 1
    return [
        row(
            "jobs.client_alone_vs_celery_rate",
            [1000 / each / celery for each in calls["same_call"]],
            note="calls of the bare client in a second of one core, over Celery's jobs in a second",
        ),
        row(
            "jobs.machine_vs_celery_rate",
            [cores * 1000 / run.around / celery for run in runs["ours", "llm_0ms"]],
            note="jobs in a second for which all cores carry clients, stub and nothing of ours, "
            "over Celery's",
        ),
    ]


def _without_result(runs: Runs) -> Row:
    missing = sum(run.without_result for each in runs.values() for run in each)
    note = "ours: answers less jobs with a result in the database"
    return row("jobs.answers_without_result", [abs(missing)], goal=0, better="lower", note=note)


def _call_rows(calls: Mapping[str, Sequence[float]]) -> list[Row]:
    beyond = [mine - same for mine, same in zip(calls["ours"], calls["same_call"], strict=True)]
    bare = [mine - same for mine, same in zip(calls["ours"], calls["ainvoke"], strict=True)]
    return [
        row(
            "jobs.resilience_cpu_ms",
            beyond,
            unit="ms",
            goal=0.3,
            better="lower",
            note="ours less the same coroutine of the same model",
        ),
        row(
            "jobs.resilience_cpu_ms_beyond_ainvoke",
            bare,
            unit="ms",
            better="lower",
            note="ours less the client as anyone calls it",
        ),
        *(
            row(f"jobs.call.{name}.cpu", each, unit="ms", better="lower")
            for name, each in calls.items()
        ),
    ]


def _figures(name: str, runs: Runs, client: Mapping[str, float], memory: Memory) -> list[Row]:
    prefix = f"jobs.{name}"
    services, stores = memory[name]
    rows = [
        row(
            f"{prefix}.memory",
            [services],
            unit="MiB",
            better="lower",
            note=f"services; their servers {stores:,.0f}",
        )
    ]
    for model in MODELS:
        each = runs[name, model]
        at = f"{prefix}.{model}"
        cpu = [_own(run, "cpu", client[name]) for run in each]
        parts = (
            f"services {median(run.services for run in each):.1f} + servers "
            f"{median(run.stores for run in each):.1f} - client {client[name]:.1f}"
        )
        rows += [
            row(f"{at}.rate", [run.measured.rate for run in each], unit="jobs/s"),
            row(f"{at}.added_p50", [run.added_p50 for run in each], unit="ms", better="lower"),
            row(f"{at}.added_p99", [run.added_p99 for run in each], unit="ms", better="lower"),
            row(f"{at}.cpu", cpu, unit="ms/job", better="lower", note=parts),
            row(f"{at}.refused", [run.refused for run in each], better="lower", note="told 503"),
        ]
    return rows


# -- runs ------------------------------------------------------------------------------------------


async def _alternate(
    engines: Mapping[str, Engine], stubs: Mapping[str, Stubs], options: Options
) -> tuple[Runs, Mapping[str, Sequence[float]]]:
    """Each in every round, first once for nothing: connections, caches and code get warm.

    The bare client has its turn in each round: what is taken off must be of the same minutes.
    """
    calls: dict[str, list[float]] = defaultdict(list)
    runs: dict[tuple[str, str], list[Run]] = defaultdict(list)
    for engine in engines.values():
        for model in MODELS:
            await _load(engine, model, stubs[model], options.seconds(3))
    for number in range(options.rounds):
        for way, spent in (await _model_calls(stubs["llm_0ms"].model_url, options)).items():
            calls[way] += spent
        for model in MODELS:
            for name in in_turn(engines, number):
                runs[name, model].append(
                    await _load(engines[name], model, stubs[model], options.seconds(SECONDS))
                )
            rates = ", ".join(
                f"{name} {runs[name, model][-1].measured.rate:,.0f}" for name in engines
            )
            options.say(f"round {number + 1}, {model}: {rates} jobs/s")
    return runs, calls


async def _load(engine: Engine, model: str, stub: Stubs, seconds: float) -> Run:
    before = await engine.completed()
    meter = CpuMeter(services=engine.pids, stores=engine.stores, stub=[stub.pid])
    began = time.process_time()
    measured, refused = await _clients(engine, engine.request(model), seconds)
    clients = time.process_time() - began
    used = meter.read()
    completed = await engine.completed() - before
    for process in engine.services:
        process.check()
    if measured.accepted != measured.count:
        told = engine.services[0].log.read_text(errors="replace")[-2000:]
        raise RuntimeError(f"{engine.name}: {measured.statuses}\n{told}")
    delay = MODELS[model] * 1000
    return Run(
        measured=measured,
        services=used["services"] / measured.accepted * 1000,
        stores=used["stores"] / measured.accepted * 1000,
        around=(clients + used["stub"]) / measured.accepted * 1000,
        added_p50=measured.milliseconds(0.5) - delay,
        added_p99=measured.milliseconds(0.99) - delay,
        refused=refused / (refused + measured.count),
        without_result=measured.accepted - completed if engine.database else 0,
    )


async def _clients(engine: Engine, request: bytes, seconds: float) -> tuple[Measured, int]:
    """A hundred clients for so long, and how often one was told to come again (503)."""
    measured, refused = Measured(), 0
    began = time.perf_counter()
    pool = Connections("127.0.0.1", engine.port)

    async def one() -> None:
        nonlocal refused
        connection = await pool.open()
        while (asked := time.perf_counter()) < began + seconds:
            while (status := await connection.ask(request)) == 503:
                refused += 1
                await asyncio.sleep(AGAIN_SECONDS)
            if engine.is_polled:
                look = engine.look(json.loads(connection.body)["job_id"])
                while b'"SUCCESS"' not in connection.body:
                    await asyncio.sleep(_POLL_SECONDS)
                    status = await connection.ask(look)
            measured.latencies.append(time.perf_counter() - asked)
            measured.statuses[status] = measured.statuses.get(status, 0) + 1
        connection.transport.close()

    await asyncio.gather(*(one() for _ in range(CLIENTS)))
    measured.seconds = time.perf_counter() - began
    return measured, refused


async def _model_calls(url: str, options: Options) -> Mapping[str, Sequence[float]]:
    argv = [url, str(options.count(CALLS)), str(BLOCKS)]
    process = await asyncio.create_subprocess_exec(
        *(sys.executable, "-m", "bench.peers.model_calls", *argv),
        env={"PATH": os.environ["PATH"], "PYTHONPATH": python_path()},
        stdout=asyncio.subprocess.PIPE,
    )
    output, _ = await process.communicate()
    if process.returncode != 0:
        raise RuntimeError("the calls of the model failed")
    calls: dict[str, list[float]] = json.loads(output)
    return calls


def _memory_of(pids: Sequence[int]) -> float:
    return resident_mib(descendants(*pids))


# -- engines ---------------------------------------------------------------------------------------


@asynccontextmanager
async def _engines(folder: Path, urls: Mapping[str, str]) -> AsyncIterator[Mapping[str, Engine]]:
    """All at once: who has nothing to do costs next to nothing. Each has servers of its own but for
    the broker, and a cache."""
    async with AsyncExitStack() as entered:
        broker = entered.enter_context(RabbitForTests(private=True))
        engines = [
            await _ours(entered, folder, "ours", urls),
            await _ours(entered, folder, "ours_rabbitmq", urls, broker),
        ]
        prompt = await engines[0].system_prompt()
        celery = await _celery(entered, folder, urls, broker, prompt)
        stock = replace(celery, name="celery_stock", path="/stock/jobs", client="invoke")
        engines += [celery, stock, replace(stock, name="celery_polled", is_polled=True)]
        engines.append(await _floor(entered, folder, urls, prompt))
        for engine in engines:
            await engine.check()
        yield {engine.name: engine for engine in engines}


async def _ours(
    entered: AsyncExitStack,
    folder: Path,
    name: str,
    urls: Mapping[str, str],
    broker: RabbitForTests | None = None,
) -> Engine:
    redis = entered.enter_context(RedisForTests(private=True))
    settings = {
        "REDIS_URL": redis.url,
        "OUTBOUND_ALLOW_HOSTS": "127.0.0.1",
        "WORKER_CONCURRENCY": str(CLIENTS),
        "DATABASE_POOL_SIZE": str(CONNECTIONS),
        "LLM_PROVIDER_CONCURRENCY": str(CLIENTS),
        **({"RABBITMQ_URL": broker.url} if broker else {}),
    }
    own = folder / name
    own.mkdir()
    platform = await entered.enter_async_context(Platform(own, settings=settings))
    for config_name, url in urls.items():
        await platform.database.execute(
            "INSERT INTO llm_configs (id, name, provider, model, base_url, temperature, max_tokens)"
            " VALUES ($1, $2, 'openai_compatible', $3, $4, 0, $5)",
            new_id(),
            config_name,
            MODEL,
            url,
            MAX_TOKENS,
        )
    worker = platform.start("llm-worker")
    await platform.at_work("llm-worker")
    return Engine(
        name=name,
        port=platform.port,
        path="/v1/jobs",
        headers=[("Authorization", f"Bearer {platform.api_key}")],
        client="same_call",
        services=[platform.processes["gateway"], worker],
        stores=[platform.postgres.pid, redis.pid, *([broker.pid] if broker else [])],
        database=platform.database,
    )


async def _floor(
    entered: AsyncExitStack, folder: Path, urls: Mapping[str, str], system_prompt: str
) -> Engine:
    postgres = await entered.enter_async_context(PostgresForTests(private=True, embedded=True))
    database = await postgres.database()
    environment = {
        "DATABASE_URL": database.url,
        "BENCH_TENANT": str(new_id()),
        "BENCH_MODELS": json.dumps(urls),
        "BENCH_SYSTEM_PROMPT": system_prompt,
    }
    argv = ["-m", "bench.peers.least_jobs.worker"]
    worker = Process(argv, folder / "floor-worker.log", environment)
    entered.callback(worker.stop)
    api, port = await serve_peer(
        entered, "bench.peers.least_jobs.api", folder / "floor-api.log", environment
    )
    return Engine(
        name="floor",
        port=port,
        path="/jobs",
        headers=[],
        client="same_call",
        services=[api, worker],
        stores=[postgres.pid],
        database=database,
    )


async def _celery(
    entered: AsyncExitStack,
    folder: Path,
    urls: Mapping[str, str],
    broker: RabbitForTests,
    system_prompt: str,
) -> Engine:
    redis = entered.enter_context(RedisForTests(private=True))
    environment = {
        "RABBITMQ_URL": broker.url,
        "REDIS_URL": redis.url,
        "BENCH_MODELS": json.dumps(urls),
        "BENCH_SYSTEM_PROMPT": system_prompt,
    }
    worker = Process(
        ["-m", "celery", "-A", "bench.peers.celery_jobs", "worker", "--loglevel", "WARNING",
         "--pool", "threads", "-c", str(CLIENTS),
         "--without-gossip", "--without-mingle", "--without-heartbeat"],
        folder / "celery-worker.log",
        environment,
    )  # fmt: skip
    entered.callback(worker.stop)
    api, port = await serve_peer(
        entered, "bench.peers.celery_jobs_api", folder / "celery-api.log", environment
    )
    return Engine(
        name="celery",
        port=port,
        path="/same/jobs",
        headers=[],
        client="same_call",
        services=[api, worker],
        stores=[redis.pid, broker.pid],
    )
