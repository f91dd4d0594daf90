"""``python keyed_jobs.py SECONDS``: print how fast a gateway accepts jobs with idempotency keys.

It runs on the code in PYTHONPATH, today's or the release's, so it imports only names that both
have.
"""

import asyncio
import json
import sys
import tempfile
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from uuid import uuid4

from bench.load import closed_loop, request_bytes
from bench.machine import CpuMeter
from bench.platform import Platform

CLIENTS = 100
WARM_UP_SECONDS = 1.0
_JOB = b'{"prompt": "Apa bedanya kopi arabika dan robusta?", "config_name": "offline"}'


def requests(api_key: str) -> Iterator[bytes]:
    while True:
        headers = [("Authorization", f"Bearer {api_key}"), ("Idempotency-Key", uuid4().hex)]
        yield request_bytes("/v1/jobs", _JOB, headers)


async def measure(folder: Path, seconds: float) -> dict[str, float]:
    async with Platform(folder) as platform:
        jobs = requests(platform.api_key)
        load = partial(closed_loop, "127.0.0.1", platform.port, jobs, connections=CLIENTS)
        warm_up = await load(seconds=WARM_UP_SECONDS)

        meter = CpuMeter(both=[platform.processes["gateway"].pid, platform.postgres.pid])
        measured = await load(seconds=seconds)
        cpu_seconds = meter.read()["both"]
        stored = await platform.database.fetchval("SELECT count(*) FROM jobs")

    assert isinstance(stored, int)
    return {
        "rate": measured.rate,
        "cpu": cpu_seconds / measured.accepted * 1000,
        "violations": abs(warm_up.accepted + measured.accepted - stored),
    }


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="aip-bench-") as scratch:
        print(json.dumps(asyncio.run(measure(Path(scratch), float(sys.argv[1])))))
