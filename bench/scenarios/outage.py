"""Beside the last release: jobs that meet a short outage of their model's provider."""

import asyncio

from bench.platform import ROOT
from bench.report import Row, invariant
from bench.runner import Options
from bench.scenarios.release import RELEASE, compared, run_peer, unpack

JOBS = 100
OUTAGE_SECONDS = 5
FIGURES = {"last_job": "s", "median_job": "s", "model_calls": "", "runs": ""}
"""The unit of each figure."""


class Outage:
    name = "outage"
    title = f"{JOBS} jobs in an outage of {OUTAGE_SECONDS} seconds, beside release {RELEASE}"

    async def run(self, options: Options) -> list[Row]:
        release = await asyncio.to_thread(unpack, RELEASE, options.folder / "release")
        arguments = (str(options.count(JOBS)), str(0 if options.quick else OUTAGE_SECONDS))

        rounds = []
        for number in range(1 if options.quick else options.rounds):
            options.say(f"round {number + 1}")
            # both at once, because they mostly wait
            sides = [run_peer("outage_jobs", source, *arguments) for source in (ROOT, release)]
            rounds.append(await asyncio.gather(*sides))

        rows = [
            invariant(f"outage.{name}", sum(side[name] for both in rounds for side in both))
            for name in ("not_completed", "violations")
        ]
        for name, unit in FIGURES.items():
            ours = [figures[name] for figures, _ in rounds]
            theirs = [figures[name] for _, figures in rounds]
            rows += compared(f"outage.{name}", ours, theirs, unit)
        return rows
