"""Scaling: the throughput of one llm-worker and of two, on the same jobs.

The model takes one second and each worker runs eight jobs at once, so one worker completes at most
eight per second. RabbitMQ notifies the workers.
"""

from contextlib import AsyncExitStack
from uuid import UUID

import httpx2

from bench.audit import audited
from bench.platform import Platform
from bench.report import Row, ratios, row
from bench.runner import Options
from bench.scenarios.in_flight import model_and_waha
from shared.kernel.ids import new_id
from tests.support.servers.rabbitmq import RabbitForTests
from tests.support.waiting import until

MODEL_SECONDS = 1.0
SLOTS = 8
JOBS = 160
_CONFIG = "second"


class Scaling:
    name = "scaling"
    title = "Scaling: the same jobs on one llm-worker and on two"

    async def run(self, options: Options) -> list[Row]:
        rates: dict[int, list[float]] = {1: [], 2: []}
        async with AsyncExitStack() as entered:
            broker = entered.enter_context(RabbitForTests(private=True))
            stubs = await entered.enter_async_context(model_and_waha(MODEL_SECONDS))
            settings = {
                "RABBITMQ_URL": broker.url,
                "OUTBOUND_ALLOW_HOSTS": "127.0.0.1",
                "WORKER_CONCURRENCY": str(SLOTS),
            }
            platform = await entered.enter_async_context(
                Platform(options.folder, settings=settings)
            )
            await platform.database.execute(
                "INSERT INTO llm_configs (id, name, provider, model, base_url, temperature)"
                " VALUES ($1, $2, 'openai_compatible', 'stub', $3, 0)",
                new_id(),
                _CONFIG,
                stubs.model_url,
            )
            for number in range(options.rounds):
                for workers, measured in rates.items():
                    measured.append(await _rate(platform, workers, options.count(JOBS)))
                told = ", ".join(f"{each[-1]:.1f}" for each in rates.values())
                options.say(f"round {number + 1}: {told} jobs/s")
            violations = await audited(self.name, platform.database, drained=True)
        return [
            row("scaling.two_workers_vs_one", ratios(rates[2], rates[1]), goal=1.8),
            *(row(f"scaling.{n}.rate", each, unit="jobs/s") for n, each in rates.items()),
            violations,
        ]


async def _rate(platform: Platform, workers: int, jobs: int) -> float:
    """Jobs a second, from the first that is taken to the last that is done."""
    numbers = range(1, workers + 1)
    for number in numbers:
        platform.start("llm-worker", another=number)
    for number in numbers:
        await platform.at_work("llm-worker", another=number)
    batch = await _submit(platform, jobs)

    async def all_done() -> bool:
        done = "SELECT count(*) FROM jobs WHERE batch_id = $1 AND status = 'COMPLETED'"
        return await platform.database.fetchval(done, batch) == jobs

    await until(all_done, seconds=10 * jobs * MODEL_SECONDS / SLOTS)
    for number in numbers:
        platform.stop(f"llm-worker-{number}")
    seconds = await platform.database.fetchval(
        "SELECT extract(epoch FROM max(finished_at) - min(started_at))::float FROM jobs"
        " WHERE batch_id = $1",
        batch,
    )
    assert isinstance(seconds, float)
    return jobs / seconds


async def _submit(platform: Platform, jobs: int) -> UUID:
    job = {"prompt": "Apa bedanya arabika dan robusta?", "config_name": _CONFIG}
    async with httpx2.AsyncClient(trust_env=False, timeout=30) as client:
        answer = await client.post(
            f"http://127.0.0.1:{platform.port}/v1/jobs/batch",
            json={"jobs": [job] * jobs},
            headers={"Authorization": f"Bearer {platform.api_key}"},
        )
    answer.raise_for_status()
    return UUID(answer.json()["batch_id"])
