"""The rates at which jobs are accepted and completed, beside the last release."""

import asyncio
from collections import defaultdict

from bench.platform import ROOT
from bench.report import Row, invariant
from bench.runner import Options, in_turn
from bench.scenarios.release import RELEASE, compared, run_peer, unpack


class JobRate:
    name = "job-rate"
    title = f"Jobs from POST to result beside release {RELEASE}"

    async def run(self, options: Options) -> list[Row]:
        return await _compare("job_rate", "plain_jobs", options.seconds(8), options)


class JobKeys:
    name = "job-keys"
    title = f"Jobs with an idempotency key beside release {RELEASE}"

    async def run(self, options: Options) -> list[Row]:
        return await _compare("job_keys", "keyed_jobs", options.seconds(5), options)


async def _compare(prefix: str, script: str, seconds: float, options: Options) -> list[Row]:
    release = await asyncio.to_thread(unpack, RELEASE, options.folder / "release")
    sources = {"ours": ROOT, "theirs": release}
    seen: dict[tuple[str, str], list[float]] = defaultdict(list)
    for number in range(options.rounds):
        for side in in_turn(sources, number):
            figures = await run_peer(script, sources[side], str(seconds))
            options.say(f"round {number + 1}, {side}: {figures['rate']:,.0f} jobs/s")
            for name, value in figures.items():
                seen[side, name].append(value)

    return [
        invariant(f"{prefix}.violations", sum(seen["ours", "violations"])),
        *compared(f"{prefix}.rate", seen["ours", "rate"], seen["theirs", "rate"], "jobs/s"),
        *compared(f"{prefix}.cpu", seen["ours", "cpu"], seen["theirs", "cpu"], "ms/job"),
    ]
