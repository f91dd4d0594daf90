"""Prompt caching and model calls, over ``tests/scenarios`` with the offline model.

Every prompt is measured as sent: tool schemas, system text, then the messages. Its repeated prefix
is the longest beginning that it shares with an earlier prompt, as a provider's cache finds it.
Each scenario has a new shop. Tokens are estimated from characters.
"""

from bisect import bisect
from collections import Counter
from collections.abc import Sequence
from itertools import takewhile
from math import inf
from pathlib import Path
from random import Random
from time import monotonic
from typing import Any
from unittest.mock import patch

import orjson
from langchain_core.messages import BaseMessage

from ai_platform.scenarios.run import open_scratch_environment, run_scenario
from ai_platform.scenarios.scenario import read_folder
from bench.report import Row, row
from bench.runner import Options
from llm_worker.domain.services.llm_selector import estimated_tokens
from llm_worker.infrastructure.llm.model_call import ModelCaller
from shared.config.settings import ObservabilitySettings
from shared.observability import logging

_SCENARIOS = Path(__file__).parents[2] / "tests" / "scenarios"
_QUICK_SECONDS = 25
_ONE_ITEM_ORDERS = """
    SELECT count(*) FILTER (WHERE kind = 'model' AND body ->> 'model' <> '') AS calls
    FROM turn_steps GROUP BY tenant_id, turn_id
    HAVING count(*) FILTER (WHERE kind = 'read') = 1
       AND count(*) FILTER (WHERE name = 'add_to_order') = 1
       AND NOT bool_or(kind = 'tool' AND (body::text LIKE '%"items"%' OR result LIKE '{"error"%'))
"""
"""The model calls of each turn in which one message added one line and no tool failed."""


class Prompts:
    name = "prompts"
    title = "Prompt caching and model calls"

    async def run(self, options: Options) -> list[Row]:
        logging.configure("bench", ObservabilitySettings(log_level="ERROR"))
        filed = read_folder(_SCENARIOS)
        Random(0).shuffle(filed)  # so that a quick run is a fair sample
        played = 0
        cache, call = _PrefixCache(), ModelCaller.call_recorded

        async def measured(caller: ModelCaller, chain: Any, messages: Any, **more: Any) -> Any:
            cache.send(more.get("tools") or (), messages)
            return await call(caller, chain, messages, **more)

        with patch.object(ModelCaller, "call_recorded", measured):
            async with open_scratch_environment() as stage:
                end = monotonic() + (_QUICK_SECONDS if options.quick else inf)
                for each in takewhile(lambda _: monotonic() < end, filed):
                    await run_scenario(stage, each, config="offline", slug=f"bench-{played}")
                    played += 1
                calls = [each["calls"] for each in await stage.owner.fetch(_ONE_ITEM_ORDERS)]
        spread = ", ".join(f"{n} × {count}" for count, n in sorted(Counter(calls).items()))
        total = sum(cache.sizes)
        return [
            row("turn.repeated_prefix", [cache.repeated / total], goal=0.80,
                note=f"of the prompt tokens of {played} scenarios"),
            row("turn.repeated_prefix.static", [cache.static / total],
                note="tool schemas and system text alone"),
            row("turn.one_item_order.calls", calls, goal=2, better="lower",
                note=f"turns × calls: {spread}"),
            row("turn.prompt_tokens.per_call", cache.sizes, better="lower"),
        ]  # fmt: skip


class _PrefixCache:
    """Counts the tokens that a provider's cache would have seen before."""

    def __init__(self) -> None:
        self.sizes: list[int] = []
        self.repeated = 0
        self.static = 0
        self._seen: list[tuple[str, ...]] = []
        """Earlier prompts, sorted: the one that shares most with a prompt is next to it."""

    def send(self, tools: Sequence[dict[str, Any]], messages: Sequence[BaseMessage]) -> None:
        """Count a prompt. Only whole parts (the schemas, a message) count as repeated."""
        parts = (orjson.dumps(tools).decode(), *map(_text, messages))
        at = bisect(self._seen, parts)
        shared = max(
            (_shared_parts(parts, other) for other in self._seen[max(0, at - 1) : at + 1]),
            default=0,
        )
        self.sizes.append(estimated_tokens(parts))
        self.repeated += estimated_tokens(parts[:shared])
        self.static += estimated_tokens(parts[: min(shared, 2)])
        self._seen.insert(at, parts)


def _shared_parts(one: Sequence[str], other: Sequence[str]) -> int:
    return len(list(takewhile(lambda pair: pair[0] == pair[1], zip(one, other, strict=False))))


def _text(message: BaseMessage) -> str:
    calls = getattr(message, "tool_calls", None)
    return message.text + (orjson.dumps(calls).decode() if calls else "")
