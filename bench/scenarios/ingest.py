"""Ingest: a signed 1.5 KB webhook, from the request to the response after its commit."""

import asyncio
import os
import shutil
import tempfile
from collections import defaultdict
from contextlib import AsyncExitStack
from dataclasses import dataclass
from pathlib import Path

from bench.audit import audited
from bench.load import Measured, closed_loop, paced, paced_flushes, wrk
from bench.machine import CpuMeter
from bench.platform import Platform, Process, answers, serve_peer
from bench.report import Row, invariant, percentile, ratios, row
from bench.runner import Options, in_turn
from bench.webhooks import SignedWebhooks
from tests.support.servers.ports import free_port
from tests.support.servers.postgres import PostgresForTests
from tests.support.servers.rabbitmq import RabbitForTests

CONNECTIONS = (32, 128)
SECONDS = 3.0
"""Of each run; every round has one of each server and number of connections."""
_FLUSHES = 20
"""Per second, beside a paced run: they meet every stall of 50 ms, and add little load."""
_WORKERS = ("commerce-agent", "messenger")


@dataclass(frozen=True, kw_only=True)
class Server:
    """One of those that are measured beside each other. ``store`` is the root of the processes that
    keep its events; ``most`` is more than it answers in a second."""

    name: str
    process: Process
    port: int
    requests: SignedWebhooks
    most: int
    store: int | None = None


@dataclass(frozen=True, kw_only=True)
class Run:
    measured: Measured
    server_cpu: float
    store_cpu: float

    @property
    def cpu(self) -> float:
        """Microseconds of the server process per accepted request."""
        return self.server_cpu / self.measured.accepted * 1e6

    @property
    def store(self) -> float:
        """The same of the database or broker."""
        return self.store_cpu / self.measured.accepted * 1e6


class Ingest:
    name = "ingest"
    title = "Ingest: signed webhook of 1.5 KB, answered after its commit (fsync on)"

    async def run(self, options: Options) -> list[Row]:
        rows = [*await _paced(options), *await _flooded(options)]
        loader = "wrk" if _has_wrk() else "own, in Python, which takes a core itself"
        options.notes[self.name] = f"loader: {loader}"
        return rows


async def _flooded(options: Options) -> list[Row]:
    """Measure all servers at full load."""
    async with Platform(options.folder) as platform:
        async with AsyncExitStack() as entered:
            servers = await _servers(entered, options.folder, platform)
            runs = await _closed_loops(servers, options)
        return [
            *_closed_rows(runs),
            await _unaccounted(platform, runs),
            await audited("ingest", platform.database, drained=False),
        ]


async def _servers(entered: AsyncExitStack, folder: Path, platform: Platform) -> dict[str, Server]:
    broker = entered.enter_context(RabbitForTests(private=True))
    environment = {
        "BENCH_SECRET": platform.webhook_secret,
        "BENCH_RABBITMQ_URL": broker.url,
        "BENCH_QUEUE": "bench.events",
    }

    async def peer(name: str, *, most: int, store: int | None = None, **more: str) -> Server:
        process, port = await serve_peer(
            entered, f"bench.peers.{name}", folder / f"{name}.log", environment | more
        )
        path = f"/webhook/{platform.tenant_id}"
        requests = SignedWebhooks(path=path, secret=platform.webhook_secret)
        return Server(
            name=name, process=process, port=port, requests=requests, most=most, store=store
        )

    async def peer_with_database(name: str, *, most: int) -> Server:
        """On a server of its own: else one's rows bring on the other's checkpoints."""
        postgres = await entered.enter_async_context(PostgresForTests(private=True, embedded=True))
        events = await postgres.database(migrated=False)
        return await peer(name, most=most, store=postgres.pid, BENCH_DATABASE_URL=events.owner_url)

    return {
        "bare_asgi": await peer("bare_asgi", most=45_000),
        "inbox_alone": await _inbox_alone(entered, folder, platform.webhook_secret),
        "ours": _ours(platform),
        "usual_design": await peer_with_database("usual_design", most=3_000),
        "rabbitmq_publish": await peer("rabbitmq_publish", most=4_000, store=broker.pid),
    }


def _ours(platform: Platform) -> Server:
    return Server(
        name="ours",
        process=platform.processes["gateway"],
        port=platform.port,
        requests=SignedWebhooks(path=platform.webhook_path, secret=platform.webhook_secret),
        most=25_000,
        store=platform.postgres.pid,
    )


async def _inbox_alone(entered: AsyncExitStack, folder: Path, secret: str) -> Server:
    postgres = await entered.enter_async_context(PostgresForTests(private=True, embedded=True))
    port = free_port()
    database = await postgres.database()
    process = Process(
        ["-m", "bench.peers.inbox_alone", str(port)],
        folder / "inbox_alone.log",
        {"BENCH_SECRET": secret, "DATABASE_URL": database.url},
    )
    entered.callback(process.stop)
    await answers(process, port)
    return Server(
        name="inbox_alone",
        process=process,
        port=port,
        requests=SignedWebhooks(path="/", secret=secret),
        most=30_000,
        store=postgres.pid,
    )


Runs = dict[tuple[str, int], list[Run]]


async def _closed_loops(servers: dict[str, Server], options: Options) -> Runs:
    """Each in every round, first once for nothing: connections, caches and code get warm."""
    runs: Runs = defaultdict(list)
    for server in servers.values():
        await _load(server, connections=8, seconds=1)
    for number in range(options.rounds):
        for connections in CONNECTIONS:
            for name in in_turn(servers, number):
                seconds = options.seconds(SECONDS)
                run = await _load(servers[name], connections=connections, seconds=seconds)
                runs[name, connections].append(run)
            rates = ", ".join(
                f"{name} {runs[name, connections][-1].measured.rate:,.0f}/s" for name in servers
            )
            options.say(f"round {number + 1}, {connections} connections: {rates}")
    return runs


async def _load(server: Server, *, connections: int, seconds: float) -> Run:
    count = round(server.most * seconds)
    meter = CpuMeter(server=[server.process.pid], store=[server.store] if server.store else [])
    if _has_wrk():
        # in memory: on the disk its megabytes would be in the way of the commits
        with tempfile.NamedTemporaryFile(dir="/dev/shm") as memory:
            file = Path(memory.name)
            size = server.requests.write(file, count)
            meter.start()
            measured = await wrk(server.port, file, size, connections=connections, seconds=seconds)
            used = meter.read()
    else:
        made = iter([next(server.requests) for _ in range(count)])
        meter.start()
        measured = await closed_loop(
            "127.0.0.1", server.port, made, connections=connections, seconds=seconds
        )
        used = meter.read()
    server.process.check()
    _all_accepted(server, measured)
    return Run(measured=measured, server_cpu=used["server"], store_cpu=used["store"])


def _has_wrk() -> bool:
    return shutil.which("wrk") is not None


def _closed_rows(runs: Runs) -> list[Row]:
    rows = []
    for connections in CONNECTIONS:
        of = {name: each for (name, count), each in runs.items() if count == connections}
        prefix = f"ingest.c{connections}"
        rate = {name: [run.measured.rate for run in each] for name, each in of.items()}
        cpu = {name: [run.cpu for run in each] for name, each in of.items()}
        rows += [
            row(f"{prefix}.vs_bare_asgi", ratios(rate["ours"], rate["bare_asgi"])),
            row(f"{prefix}.cpu_vs_bare_asgi", ratios(cpu["ours"], cpu["bare_asgi"])),
            row(f"{prefix}.vs_inbox_alone", ratios(rate["ours"], rate["inbox_alone"])),
            row(f"{prefix}.vs_usual_design", ratios(rate["ours"], rate["usual_design"])),
            row(f"{prefix}.vs_rabbitmq_publish", ratios(rate["ours"], rate["rabbitmq_publish"])),
        ]
        for name, each in of.items():
            rows += _figures(f"{prefix}.{name}", each)
    return rows


def _figures(prefix: str, runs: list[Run]) -> list[Row]:
    p50 = [run.measured.milliseconds(0.5) for run in runs]
    p99 = [run.measured.milliseconds(0.99) for run in runs]
    return [
        row(f"{prefix}.rate", [run.measured.rate for run in runs], unit="req/s"),
        row(f"{prefix}.p50", p50, unit="ms"),
        row(f"{prefix}.p99", p99, unit="ms"),
        row(f"{prefix}.cpu", [run.cpu for run in runs], unit="µs/req"),
        row(f"{prefix}.store_cpu", [run.store for run in runs], unit="µs/req"),
    ]


async def _unaccounted(platform: Platform, runs: Runs) -> Row:
    """Answers whose row is not there. Requests that wrk cut off may have left a row more."""
    accepted = sum(
        run.measured.accepted for (name, _), each in runs.items() if name == "ours" for run in each
    )
    stored = await _stored(platform)
    missing = max(0, accepted - stored)
    note = f"{accepted} accepted, {stored} rows"
    return invariant("ingest.answers_without_row", missing, note=note)


@dataclass(frozen=True, kw_only=True)
class Paced:
    """Webhooks at a given rate, and what a flush took meanwhile on the same disk."""

    webhooks: Measured
    disk: Measured


async def _paced(options: Options) -> list[Row]:
    """On a new platform: first with the workers stopped, then while they drain what came."""
    folder = options.folder / "paced"
    folder.mkdir()
    async with Platform(folder, settings={"SEND_PACE_SECONDS": "0"}) as platform:
        ours = _ours(platform)
        os.sync()  # what was installed or removed before shall not be written in our time
        alone = await _at_pace(ours, folder, rate=300, seconds=options.seconds(30))
        for service in _WORKERS:
            platform.start(service)
        for service in _WORKERS:
            await platform.at_work(service)
        draining = await _at_pace(ours, folder, rate=150, seconds=options.seconds(60))
        for process in platform.processes.values():
            process.check()
        waiting = await platform.database.fetchval(
            "SELECT count(*) FROM inbox_events WHERE state = 'received'"
        )
        accepted = alone.webhooks.accepted + draining.webhooks.accepted
        stored = await _stored(platform)
        return [
            *_latencies("ingest.paced_300", alone),
            *_latencies("ingest.paced_150_draining", draining),
            invariant(
                "ingest.paced.answers_minus_rows",
                abs(accepted - stored),
                note=f"{accepted} accepted, {stored} rows, {waiting} not yet drained",
            ),
            await audited("ingest.paced", platform.database, drained=False),
        ]


async def _at_pace(server: Server, folder: Path, *, rate: float, seconds: float) -> Paced:
    made = iter([next(server.requests) for _ in range(round(rate * seconds))])
    webhooks, disk = await asyncio.gather(
        paced("127.0.0.1", server.port, made, rate=rate, seconds=seconds),
        asyncio.to_thread(paced_flushes, folder, rate=_FLUSHES, seconds=seconds),
    )
    _all_accepted(server, webhooks)
    return Paced(webhooks=webhooks, disk=disk)


def _all_accepted(server: Server, measured: Measured) -> None:
    if measured.accepted != measured.count or measured.errors:
        raise RuntimeError(f"{server.name} refused: {measured.statuses}, {measured.errors} errors")


def _latencies(prefix: str, run: Paced) -> list[Row]:
    return [
        _latency(f"{prefix}.p50", run.webhooks, 0.5),
        _latency(f"{prefix}.p99", run.webhooks, 0.99),
        _latency(f"{prefix}.disk_p99", run.disk, 0.99),
    ]


def _latency(id: str, measured: Measured, share: float) -> Row:
    """A percentile of the whole run; lo and hi are those of its thirds."""
    third = len(measured.latencies) // 3
    parts = [sorted(measured.latencies[start : start + third]) for start in (0, third, 2 * third)]
    of_parts = [percentile(part, share) * 1000 for part in parts]
    return Row(
        id=id,
        value=measured.milliseconds(share),
        lo=min(of_parts),
        hi=max(of_parts),
        unit="ms",
    )


async def _stored(platform: Platform) -> int:
    stored = await platform.database.fetchval("SELECT count(*) FROM inbox_events")
    assert isinstance(stored, int)
    return stored
