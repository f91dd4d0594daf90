"""``python plain_jobs.py SECONDS``: print how fast jobs complete with a model that answers at once.

It measures once for each line of its input. It runs on the code in PYTHONPATH, today's or the
release's, with that code's own `jobs` scenario.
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


async def serve(folder: Path, seconds: float) -> None:
    async with AsyncExitStack() as entered:
        stubs = await entered.enter_async_context(model_and_waha(0))
        engine = await our_engine(entered, folder, "ours", {_MODEL: stubs.model_url})
        await engine.check()
        while await asyncio.to_thread(sys.stdin.readline):
            run = await run_jobs(engine, _MODEL, seconds)
            figures = {
                "rate": run.measured.rate,
                "cpu": run.services + run.stores,
                "violations": abs(run.without_result),
            }
            print(json.dumps(figures), flush=True)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="aip-bench-") as scratch:
        asyncio.run(serve(Path(scratch), float(sys.argv[1])))
