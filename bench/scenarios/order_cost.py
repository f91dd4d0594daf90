"""The prompt tokens, model calls and messages of a placed order, beside the last release.

Both play that release's scenarios which end in a placed order. Only those count that both pass.
Prompt tokens are estimated from characters, and include the checking model's. These are counts, so
one round is enough.
"""

import asyncio

from bench.platform import ROOT
from bench.report import Row, row
from bench.runner import Options
from bench.scenarios.release import RELEASE, compared, run_peer, unpack

CHATS = 120
FIGURES = (
    "priced_busy",
    "priced_cold",
    "prompt_tokens",
    "uncached_tokens",
    "model_calls",
    "messages",
)


class OrderCost:
    name = "order-cost"
    title = f"The cost of a placed order beside release {RELEASE}"

    async def run(self, options: Options) -> list[Row]:
        release = await asyncio.to_thread(unpack, RELEASE, options.folder / "release")
        scenarios = str(release / "tests/scenarios")
        count = options.count(CHATS)
        ours, theirs = await asyncio.gather(
            *(run_peer("order_chats", source, scenarios, str(count)) for source in (ROOT, release))
        )
        chats = ours.keys() & theirs.keys()
        lost = sorted(theirs.keys() - ours.keys())
        options.notes[self.name] = f"{len(chats)} chats passed on both, of {count} at most."

        def per_order(costs: dict[str, dict[str, float]], figure: str) -> list[float]:
            orders = sum(costs[each]["orders"] for each in chats)
            return [sum(costs[each][figure] for each in chats) / orders]

        rows = [row("order_cost.lost", [len(lost)], note="; ".join(lost))]
        for figure in FIGURES:
            sides = per_order(ours, figure), per_order(theirs, figure)
            rows += compared(f"order_cost.{figure}", *sides, "")
        return rows
