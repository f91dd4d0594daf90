"""The prompt tokens, messages and CPU time of a placed order, beside release 0.2.0.

Both play that release's scenarios which end in a placed order. Only those count that both pass.
Prompt tokens are estimated from characters, and include the checking model's.
"""

import asyncio
import json
import subprocess
import sys
from pathlib import Path

from bench.platform import ROOT
from bench.report import Row, ratios, row
from bench.runner import Options, in_turn
from bench.scenarios.release import environment_of, unpack

RELEASE = "90c79c36"
CHATS = 120
GOALS = {"prompt_tokens": 0.5, "messages": 2 / 3, "model_calls": None, "cpu": 1.1}

Costs = dict[str, dict[str, float]]
"""The figures of each chat, by its label."""


class OrderCost:
    name = "order-cost"
    title = f"The cost of a placed order beside release {RELEASE}"

    async def run(self, options: Options) -> list[Row]:
        release = await asyncio.to_thread(unpack, RELEASE, options.folder / "release")
        sources, count = {"ours": ROOT, "theirs": release}, options.count(CHATS)
        runs: dict[str, list[Costs]] = {"ours": [], "theirs": []}
        for number in range(1 if options.quick else options.rounds):
            options.say(f"round {number + 1}")
            for side in in_turn(sources, number):
                costs = await asyncio.to_thread(_play, sources[side], release, count)
                runs[side].append(costs)
        chats = set.intersection(*(set(costs) for side in runs.values() for costs in side))
        options.notes[self.name] = f"{len(chats)} chats passed on both, of {count} at most."

        def per_order(side: str, figure: str) -> list[float]:
            return [
                sum(costs[each][figure] for each in chats)
                / sum(costs[each]["orders"] for each in chats)
                for costs in runs[side]
            ]

        rows = []
        for figure, goal in GOALS.items():
            ours, theirs = per_order("ours", figure), per_order("theirs", figure)
            name, unit = f"order_cost.{figure}", "ms" if figure == "cpu" else ""
            rows += [
                row(f"{name}.ratio", ratios(ours, theirs), goal=goal, better="lower"),
                row(f"{name}.ours", ours, unit=unit, better="lower"),
                row(f"{name}.theirs", theirs, unit=unit, better="lower"),
            ]
        return rows


def _play(source: Path, release: Path, count: int) -> Costs:
    script, scenarios = ROOT / "bench/peers/order_chats.py", release / "tests/scenarios"
    output = subprocess.check_output(
        [sys.executable, "-P", script, scenarios, str(count)], env=environment_of(source)
    )
    costs: Costs = json.loads(output.splitlines()[-1])
    return costs
