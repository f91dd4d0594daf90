"""``python outage_jobs.py JOBS SECONDS``: print the figures of one side of the `outage` scenario.

It runs on the code in PYTHONPATH, today's or the release's, so it imports only names that both
have.
"""

import asyncio
import json
import sys
import tempfile
import time
from pathlib import Path

import httpx2

from bench.audit import audited
from bench.peers.stubs import Model
from bench.platform import Platform
from shared.kernel.ids import new_id

_UNFINISHED = "SELECT count(*) FROM jobs WHERE finished_at IS NULL"
_FIGURES = """
    SELECT json_build_object(
        'last_job', extract(epoch FROM max(finished_at) - min(created_at)),
        'median_job', percentile_cont(0.5)
            WITHIN GROUP (ORDER BY extract(epoch FROM finished_at - created_at)),
        'runs', sum(run),
        'not_completed', count(*) FILTER (WHERE status <> 'COMPLETED'))::text
    FROM jobs WHERE prompt = 'measured'
"""


class FailingModel(Model):
    """A model that answers 503 until ``back_at``."""

    delay = 0.2
    back_at = 0.0
    calls = 0

    def asked(self, path: str, body: bytes) -> None:
        FailingModel.calls += 1
        if time.monotonic() < self.back_at:
            self._transport.write(b"HTTP/1.1 503 Service Unavailable\r\ncontent-length: 0\r\n\r\n")
        else:
            super().asked(path, body)


async def run_jobs(platform: Platform, prompts: list[str]) -> None:
    """Submit a job for each prompt, and wait until all have ended."""
    url = f"http://127.0.0.1:{platform.port}/v1/jobs"
    headers = {"Authorization": f"Bearer {platform.api_key}"}
    async with httpx2.AsyncClient(trust_env=False, timeout=30, headers=headers) as client:
        for prompt in prompts:
            answer = await client.post(url, json={"prompt": prompt, "config_name": "failing"})
            answer.raise_for_status()

    while await platform.database.fetchval(_UNFINISHED):
        platform.processes["llm-worker"].check()
        await asyncio.sleep(1)


async def measure(folder: Path, jobs: int, seconds: float) -> dict[str, float]:
    server = await asyncio.get_running_loop().create_server(FailingModel, "127.0.0.1", 0)
    settings = {"OUTBOUND_ALLOW_HOSTS": "127.0.0.1"}
    async with server, Platform(folder, settings=settings) as platform:
        await platform.database.execute(
            "INSERT INTO llm_configs (id, name, provider, model, base_url, temperature, max_tokens)"
            " VALUES ($1, 'failing', 'openai_compatible', 'fake', $2, 0, 100)",
            new_id(),
            f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}/v1",
        )
        platform.start("llm-worker")
        await run_jobs(platform, ["warm-up"])

        FailingModel.calls = 0
        FailingModel.back_at = time.monotonic() + seconds
        await run_jobs(platform, ["measured"] * jobs)

        figures = json.loads(str(await platform.database.fetchval(_FIGURES)))
        violations = await audited("outage", platform.database, drained=True)
    return {**figures, "model_calls": FailingModel.calls, "violations": violations.value}


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="aip-bench-") as scratch:
        print(json.dumps(asyncio.run(measure(Path(scratch), int(sys.argv[1]), float(sys.argv[2])))))
