"""Beside the last release: the statements and transactions of one linked shop without customers."""

import asyncio

from bench.platform import ROOT
from bench.report import Row
from bench.runner import Options
from bench.scenarios.release import RELEASE, compared, run_peer, unpack

SECONDS = 240
"""One period of the check of the numbers, and a whole number of the shorter periods."""


class Idle:
    name = "idle"
    title = f"An idle shop's queries beside release {RELEASE}"

    async def run(self, options: Options) -> list[Row]:
        seconds = str(20 if options.quick else SECONDS)
        release = await asyncio.to_thread(unpack, RELEASE, options.folder / "release")
        # Timers decide the counts, so both sides can run at once, and one round is enough.
        ours, theirs = await asyncio.gather(
            run_peer("idle_shop", ROOT, seconds), run_peer("idle_shop", release, seconds)
        )

        rows = []
        for name in ours:
            rows += compared(f"idle.{name}", [ours[name]], [theirs[name]], "/min")
        return rows
