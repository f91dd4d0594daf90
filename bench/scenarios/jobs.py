"""LLM jobs from ``POST`` to the result, beside their floor and FastAPI with Celery.

``bench/README.md`` has the method.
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
from pathlib import Path
from statistics import median

import httpx2

from bench.audit import audited
from bench.load import Connections, Measured, request_bytes
from bench.machine import CpuMeter
from bench.peers.bare_model import MAX_TOKENS, MODEL
from bench.peers.stubs import ANSWER
from bench.platform import Platform, Process, python_path, serve_peer
from bench.report import Row, invariant, ratios, row
from bench.runner import Options, in_turn
from bench.scenarios.in_flight import model_and_waha
from shared.kernel.ids import new_id
from tests.support.servers.postgres import PostgresForTests, TestDatabase
from tests.support.servers.rabbitmq import RabbitForTests
from tests.support.servers.redis import RedisForTests

CLIENTS = 100
SECONDS = 8.0
"""Of each run; every round has one of each engine and model."""
CONNECTIONS = 20
"""The pool size of our processes. With the default, many of the clients would get 503."""
AGAIN_SECONDS = 0.1
"""The pause after a 503. A job's time counts from the first try."""
MODELS = {"llm_0ms": 0.0, "llm_200ms": 0.2}
"""Name of a configuration, and seconds that its model takes."""
CALLS = 500
"""Of the bare client and of ours, in each block."""
BLOCKS = 2
"""Of each round."""
PROMPT = "Apa bedanya kopi arabika dan robusta? Jawab dalam dua kalimat untuk pemula."
_WAIT = 30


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

    def request(self, config_name: str) -> bytes:
        body = json.dumps(_job(config_name)).encode()
        return request_bytes(self._path, body, self.headers)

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
    return {"prompt": PROMPT, "config_name": config_name}


@dataclass(frozen=True, kw_only=True)
class Run:
    """One run; CPU in milliseconds per job, the bare client's included."""

    measured: Measured
    services: float
    stores: float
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
            runs, calls = await _alternate(engines, urls["llm_0ms"], options)
            violations = [
                await audited(f"jobs.{name}", each.database, drained=True)
                for name, each in engines.items()
                if each.database is not None
            ]
        client = {name: median(calls[each.client]) for name, each in engines.items()}
        load = ", ".join(f"{each:.1f}" for each in os.getloadavg())
        options.notes[self.name] = f"{CLIENTS} clients; load average at the end {load}."
        return [
            row("jobs.vs_floor_rate", _rate_ratios(runs, "floor")),
            row("jobs.vs_celery_rate", _rate_ratios(runs, "celery")),
            _without_result(runs),
            *violations,
            *_call_rows(calls),
            *(each for name in engines for each in _figures(name, runs, client[name])),
        ]


# -- rows ------------------------------------------------------------------------------------------


def _rate_ratios(runs: Runs, peer: str) -> list[float]:
    """Return our rate over a peer's with an instant model, round by round."""
    ours, theirs = ([run.measured.rate for run in runs[name, "llm_0ms"]] for name in ("ours", peer))
    return ratios(ours, theirs)


def _without_result(runs: Runs) -> Row:
    missing = sum(run.without_result for each in runs.values() for run in each)
    note = "ours: answers less jobs with a result in the database"
    return invariant("jobs.answers_without_result", abs(missing), note=note)


def _call_rows(calls: Mapping[str, Sequence[float]]) -> list[Row]:
    beyond = [mine - same for mine, same in zip(calls["ours"], calls["same_call"], strict=True)]
    return [
        row(
            "jobs.resilience_cpu_ms",
            beyond,
            unit="ms",
            note="ours less the same coroutine of the same model",
        ),
        *(row(f"jobs.call.{name}.cpu", each, unit="ms") for name, each in calls.items()),
    ]


def _figures(name: str, runs: Runs, client: float) -> list[Row]:
    rows = []
    for model in MODELS:
        each = runs[name, model]
        at = f"jobs.{name}.{model}"
        cpu = [run.services + run.stores - client for run in each]
        parts = (
            f"services {median(run.services for run in each):.1f} + servers "
            f"{median(run.stores for run in each):.1f} - client {client:.1f}"
        )
        rows += [
            row(f"{at}.rate", [run.measured.rate for run in each], unit="jobs/s"),
            row(f"{at}.added_p50", [run.added_p50 for run in each], unit="ms"),
            row(f"{at}.added_p99", [run.added_p99 for run in each], unit="ms"),
            row(f"{at}.cpu", cpu, unit="ms/job", note=parts),
            row(f"{at}.refused", [run.refused for run in each], note="told 503"),
        ]
    return rows


# -- runs ------------------------------------------------------------------------------------------


async def _alternate(
    engines: Mapping[str, Engine], model_url: str, options: Options
) -> tuple[Runs, Mapping[str, Sequence[float]]]:
    """Each in every round, first once for nothing: connections, caches and code get warm.

    The bare client has its turn in each round: what is taken off must be of the same minutes.
    """
    calls: dict[str, list[float]] = defaultdict(list)
    runs: dict[tuple[str, str], list[Run]] = defaultdict(list)
    for engine in engines.values():
        for model in MODELS:
            await run_jobs(engine, model, options.seconds(3))
    for number in range(options.rounds):
        for way, spent in (await _model_calls(model_url, options)).items():
            calls[way] += spent
        for model in MODELS:
            for name in in_turn(engines, number):
                runs[name, model].append(
                    await run_jobs(engines[name], model, options.seconds(SECONDS))
                )
            rates = ", ".join(
                f"{name} {runs[name, model][-1].measured.rate:,.0f}" for name in engines
            )
            options.say(f"round {number + 1}, {model}: {rates} jobs/s")
    return runs, calls


async def run_jobs(engine: Engine, model: str, seconds: float) -> Run:
    before = await engine.completed()
    meter = CpuMeter(services=engine.pids, stores=engine.stores)
    measured, refused = await run_clients(engine.port, engine.request(model), seconds)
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
        added_p50=measured.milliseconds(0.5) - delay,
        added_p99=measured.milliseconds(0.99) - delay,
        refused=refused / (refused + measured.count),
        without_result=measured.accepted - completed if engine.database else 0,
    )


async def run_clients(port: int, request: bytes, seconds: float) -> tuple[Measured, int]:
    """A hundred clients for so long, and how often one was told to come again (503)."""
    measured = Measured()
    refused = 0
    began = time.perf_counter()
    pool = Connections("127.0.0.1", port)

    async def one() -> None:
        nonlocal refused
        connection = await pool.open()
        while (asked := time.perf_counter()) < began + seconds:
            while (status := await connection.ask(request)) == 503:
                refused += 1
                await asyncio.sleep(AGAIN_SECONDS)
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


# -- engines ---------------------------------------------------------------------------------------


@asynccontextmanager
async def _engines(folder: Path, urls: Mapping[str, str]) -> AsyncIterator[Mapping[str, Engine]]:
    """All at once: who has nothing to do costs next to nothing. Each has servers of its own but for
    the broker, and a cache."""
    async with AsyncExitStack() as entered:
        broker = entered.enter_context(RabbitForTests(private=True))
        engines = [
            await our_engine(entered, folder, "ours", urls),
            await our_engine(entered, folder, "ours_rabbitmq", urls, broker),
        ]
        prompt = await engines[0].system_prompt()
        celery = await _celery(entered, folder, urls, broker, prompt)
        stock = replace(celery, name="celery_stock", path="/stock/jobs", client="invoke")
        engines += [celery, stock, await _floor(entered, folder, urls, prompt)]
        for engine in engines:
            await engine.check()
        yield {engine.name: engine for engine in engines}


async def our_engine(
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
