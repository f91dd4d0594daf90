"""The rate at which jobs with an idempotency key are accepted, beside the last release."""

import asyncio
from collections import defaultdict

from bench.platform import ROOT
from bench.report import Row, invariant
from bench.runner import Options, in_turn
from bench.scenarios.release import RELEASE, compared, run_peer, unpack

SECONDS = 5.0


class JobKeys:
    name = "job-keys"
    title = f"Jobs with an idempotency key beside release {RELEASE}"

    async def run(self, options: Options) -> list[Row]:
        release = await asyncio.to_thread(unpack, RELEASE, options.folder / "release")
        sources = {"ours": ROOT, "theirs": release}
        seen: dict[tuple[str, str], list[float]] = defaultdict(list)
        for number in range(options.rounds):
            for side in in_turn(sources, number):
                figures = await run_peer("keyed_jobs", sources[side], str(options.seconds(SECONDS)))
                options.say(f"round {number + 1}, {side}: {figures['rate']:,.0f} jobs/s")
                for name, value in figures.items():
                    seen[side, name].append(value)

        return [
            invariant("job_keys.violations", sum(seen["ours", "violations"])),
            *compared("job_keys.rate", seen["ours", "rate"], seen["theirs", "rate"], "jobs/s"),
            *compared("job_keys.cpu", seen["ours", "cpu"], seen["theirs", "cpu"], "ms/job"),
        ]
