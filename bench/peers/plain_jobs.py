"""``python plain_jobs.py SECONDS``: print how fast jobs complete with a model that answers at once.

It runs on the code in PYTHONPATH, today's or the release's, with that code's own `jobs` scenario.
"""

import asyncio
import json
import sys
import tempfile
from contextlib import AsyncExitStack
from pathlib import Path

from bench.scenarios import jobs
from bench.scenarios.in_flight import model_and_waha

_MODEL = "llm_0ms"
# in the release, both have private names
our_engine = vars(jobs).get("our_engine") or vars(jobs)["_ours"]
run_jobs = vars(jobs).get("run_jobs") or vars(jobs)["_load"]


async def measure(folder: Path, seconds: float) -> dict[str, float]:
    async with AsyncExitStack() as entered:
        stubs = await entered.enter_async_context(model_and_waha(0))
        engine = await our_engine(entered, folder, "ours", {_MODEL: stubs.model_url})
        await engine.check()
        await run_jobs(engine, _MODEL, seconds / 2)  # warm-up
        run = await run_jobs(engine, _MODEL, seconds)
    return {
        "rate": run.measured.rate,
        "cpu": run.services + run.stores,
        "violations": abs(run.without_result),
    }


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="aip-bench-") as scratch:
        print(json.dumps(asyncio.run(measure(Path(scratch), float(sys.argv[1])))))
