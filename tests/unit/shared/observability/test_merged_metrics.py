"""Several processes on one page of metrics: valid text, each sample with its process."""

import asyncio
import sys
from pathlib import Path

import pytest
from prometheus_client import CollectorRegistry, Counter, Gauge, Histogram, generate_latest
from prometheus_client.parser import text_string_to_metric_families

from shared.config.settings import ObservabilitySettings
from shared.observability.merged_metrics import merge, read_all
from shared.observability.metrics import serve_metrics


def page(times: int) -> bytes:
    registry = CollectorRegistry()
    sent = Counter("merge_sent", "Bubbles \\ sent", ["outcome"], registry=registry)
    sent.labels(outcome='o"k').inc(times)
    Gauge("merge_busy", "Busy", registry=registry).set(times)
    Histogram("merge_seconds", "Seconds", buckets=(1, 2), registry=registry).observe(times)
    return generate_latest(registry)


def samples(text: bytes, name: str) -> dict[str, float]:
    return {
        sample.labels["process"]: sample.value
        for family in text_string_to_metric_families(text.decode())
        for sample in family.samples
        if sample.name == name
    }


def test_a_family_of_several_processes_is_told_once_with_every_sample() -> None:
    merged = merge({"web": page(1), "worker": page(3)})

    lines = merged.decode().splitlines()
    for name in ("merge_sent_total", "merge_busy", "merge_seconds"):
        assert len([line for line in lines if line.startswith(f"# TYPE {name} ")]) == 1
        assert len([line for line in lines if line.startswith(f"# HELP {name} ")]) == 1
    assert 'merge_sent_total{outcome="o\\"k",process="worker"} 3.0' in lines
    assert "# HELP merge_sent_total Bubbles \\\\ sent" in lines
    for name in ("merge_sent_total", "merge_busy", "merge_seconds_sum"):
        assert samples(merged, name) == {"web": 1.0, "worker": 3.0}
    assert 'merge_seconds_bucket{le="2.0",process="web"} 1.0' in lines
    assert 'merge_seconds_bucket{le="2.0",process="worker"} 0.0' in lines


def test_samples_of_one_family_stand_together() -> None:
    names = [
        line.split("{")[0]
        for line in merge({"a": page(1), "b": page(2)}).decode().splitlines()
        if not line.startswith("#")
    ]
    sent = [place for place, name in enumerate(names) if name == "merge_sent_total"]
    assert sent == list(range(sent[0], sent[0] + 2))


def test_one_process_alone_and_one_that_did_not_answer() -> None:
    assert samples(merge({"web": page(1), "worker": b""}), "merge_busy") == {"web": 1.0}


NAME = "python_info"  # in every process' registry


async def test_neighbours_are_asked_and_we_are_not_asked_twice(tmp_path: Path) -> None:
    run = ObservabilitySettings(run_dir=tmp_path)
    (tmp_path / "gone.metrics.sock").touch()  # left by a process that was killed
    async with serve_metrics("web", run):
        assert samples(await read_all("gateway", tmp_path), NAME) == {"web": 1.0}
    assert samples(await read_all("gateway", tmp_path), NAME) == {"gateway": 1.0}
    assert samples(await read_all("gateway", None), NAME) == {"gateway": 1.0}


WORKER = """
import sys
from prometheus_client import Counter
from shared.observability.process import run_service

async def serve(settings, stop):
    Counter("merge_jobs", "").inc(int(sys.argv[1]))
    print("ready", flush=True)
    await stop.wait()

run_service("worker", serve)
"""


@pytest.mark.slow
async def test_each_worker_counts_through_stops_and_crashes(tmp_path, monkeypatch):
    monkeypatch.setenv("RUN_DIR", str(tmp_path))
    workers = []

    async def start(jobs):
        command = (sys.executable, "-c", WORKER, str(jobs))
        workers.append(
            await asyncio.create_subprocess_exec(*command, stdout=asyncio.subprocess.PIPE)
        )
        await workers[-1].stdout.readuntil(b"ready\n")
        return workers[-1]

    async def counted():
        lines = (await read_all("gateway", tmp_path)).decode().splitlines()
        name = "merge_jobs_total"
        return [line.removeprefix(name) for line in lines if line.startswith(name)]

    second = '{process="worker",replica="2"} 20.0'
    try:
        first = await start(10)
        await start(20)
        assert await counted() == ['{process="worker"} 10.0', second]

        first.kill()
        await first.communicate()
        successor = await start(30)
        assert await counted() == ['{process="worker"} 30.0', second]

        successor.terminate()
        await successor.communicate()
        assert successor.returncode == 0
        assert await counted() == [second]
    finally:
        for worker in workers:
            if worker.returncode is None:
                worker.kill()
                await worker.communicate()
