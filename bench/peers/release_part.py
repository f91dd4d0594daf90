"""``python release_part.py PART SCALE``: print the figures of one part of the `release` scenario.

It runs on the code in PYTHONPATH, today's or the release's, with that code's own benchmarks. So it
imports only names that both have.
"""

import asyncio
import json
import sys
import tempfile
from contextlib import AsyncExitStack
from pathlib import Path

from bench.machine import cpu_seconds
from bench.platform import Platform, answers
from bench.report import Row, row
from bench.runner import Options
from bench.scenarios import end_to_end
from bench.scenarios.chat_completions import WARM_UP_SECONDS, Endpoint
from bench.scenarios.in_flight import model_and_waha
from bench.scenarios.jobs import SECONDS, our_engine, run_jobs
from bench.scenarios.turn import Turn


async def turn(options: Options) -> list[Row]:
    return list(await Turn().run(options))


async def backlog(options: Options) -> list[Row]:
    size = end_to_end.size(end_to_end.BACKLOG, options.scale)
    async with end_to_end.platforms(options) as new_platform, new_platform() as bench:
        return list(await end_to_end.backlog(bench, size))


async def start(options: Options) -> list[Row]:
    """Measure a gateway's second start, as in an image, whose modules are compiled."""
    async with Platform(options.folder) as platform:
        platform.stop("gateway")
        gateway = platform.start("gateway")
        await answers(gateway, platform.port, "/console/login")
        return [row("start.cpu", [cpu_seconds([gateway.pid])])]


async def jobs(options: Options) -> list[Row]:
    """Measure jobs and chat completions under load, with a model that responds at once."""
    seconds = options.seconds(SECONDS)
    async with AsyncExitStack() as entered:
        url = (await entered.enter_async_context(model_and_waha(0))).model_url
        engine = await our_engine(entered, options.folder, "ours", {"llm_0ms": url, "bench": url})
        key = dict(engine.headers)["Authorization"].removeprefix("Bearer ")
        chat = Endpoint(port=engine.port, key=key, services=engine.services, stores=engine.stores)
        await run_jobs(engine, "llm_0ms", WARM_UP_SECONDS)
        run = await run_jobs(engine, "llm_0ms", seconds)
        await chat.under_load(WARM_UP_SECONDS)
        completions = await chat.under_load(seconds)
    return [
        row("jobs.rate", [run.measured.rate]),
        row("jobs.cpu", [run.services + run.stores]),
        row("completions.rate", [completions["rate"]]),
        row("completions.cpu", [completions["cpu"]]),
    ]


def main(part: str, scale: float) -> None:
    measure = {"turn": turn, "backlog": backlog, "start": start, "jobs": jobs}[part]
    with tempfile.TemporaryDirectory(prefix="aip-bench-") as folder:
        options = Options(rounds=1, quick=scale < 0.1, scale=scale, folder=Path(folder))
        print(json.dumps({each.id: each.value for each in asyncio.run(measure(options))}))


if __name__ == "__main__":
    main(sys.argv[1], float(sys.argv[2]))
