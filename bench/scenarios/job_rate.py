"""The rate at which jobs are completed, beside the last release.

Both versions stay up and take short turns, because a shared machine's speed changes within seconds.
"""

import asyncio
import json
import sys
from asyncio.subprocess import PIPE, Process
from collections import defaultdict
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

from bench.platform import ROOT
from bench.report import Row, invariant
from bench.runner import Options, in_turn
from bench.scenarios.release import RELEASE, compared, environment_of, unpack

_TURNS = 10
"""Of each side in a round, after one to warm up."""
_SECONDS = 1.5


class JobRate:
    name = "job-rate"
    title = f"Jobs from POST to result beside release {RELEASE}"

    async def run(self, options: Options) -> list[Row]:
        release = await asyncio.to_thread(unpack, RELEASE, options.folder / "release")
        seconds = options.seconds(_SECONDS)
        seen: dict[tuple[str, str], list[float]] = defaultdict(list)
        for number in range(options.rounds):
            async with _running(ROOT, seconds) as ours, _running(release, seconds) as theirs:
                means = await _take_turns({"ours": ours, "theirs": theirs})
            for key, value in means.items():
                seen[key].append(value)
            rates = f"ours {means['ours', 'rate']:,.0f}, theirs {means['theirs', 'rate']:,.0f}"
            options.say(f"round {number + 1}: {rates} jobs/s")

        return [
            invariant("job_rate.violations", sum(seen["ours", "violations"]) * _TURNS),
            *compared("job_rate.rate", seen["ours", "rate"], seen["theirs", "rate"], "jobs/s"),
            *compared("job_rate.cpu", seen["ours", "cpu"], seen["theirs", "cpu"], "ms/job"),
        ]


async def _take_turns(sides: dict[str, Process]) -> dict[tuple[str, str], float]:
    """Return the mean of each side's figures."""
    means: dict[tuple[str, str], float] = defaultdict(float)
    for turn in range(_TURNS):
        for side in in_turn(sides, turn):
            for name, value in (await _measure(sides[side])).items():
                means[side, name] += value / _TURNS
    return means


@asynccontextmanager
async def _running(source: Path, seconds: float) -> AsyncIterator[Process]:
    argv = [sys.executable, "-P", str(ROOT / "bench/peers/plain_jobs.py"), str(seconds)]
    process = await asyncio.create_subprocess_exec(
        *argv, cwd=source, env=environment_of(source), stdin=PIPE, stdout=PIPE
    )
    try:
        await _measure(process)
        yield process
    finally:
        assert process.stdin
        process.stdin.close()
        await process.wait()


async def _measure(process: Process) -> dict[str, float]:
    assert process.stdin
    assert process.stdout
    process.stdin.write(b"\n")
    figures: dict[str, float] = json.loads(await process.stdout.readline())
    return figures
