"""Prompt size: our prompts compared with sending all tools and the last 30 messages.

It runs ``tests/scenarios`` with the offline model and measures every prompt as sent. The baseline
is a typical tool agent in the same turns. It calls the model for every step, including those that
our code handles, and each call carries every tool in LangChain's format, the same instructions, and
the last 30 messages with their tool calls and results. Tokens are estimated from characters on both
sides.
"""

from collections import defaultdict
from collections.abc import Sequence
from pathlib import Path
from typing import Any
from unittest.mock import patch

import orjson
from langchain_core.messages import AIMessage, BaseMessage
from langchain_core.utils.function_calling import convert_to_openai_tool

from ai_platform.scenarios.run import open_scratch_environment, run_scenario
from ai_platform.scenarios.scenario import read_folder
from bench.report import Row, row
from bench.runner import Options
from commerce_agent.application.ports.shop_agent import (
    JournalStep,
    ModelResponseStep,
    OrderHandle,
    ToolResultStep,
    Turn,
)
from commerce_agent.domain.value_objects.ids import TurnId
from commerce_agent.infrastructure.llm import crm_langgraph_runner
from commerce_agent.infrastructure.llm.conversation_messages import build_messages
from commerce_agent.infrastructure.llm.tools.catalogue_tools import catalogue_tools
from commerce_agent.infrastructure.llm.tools.customer_tools import customer_tools
from commerce_agent.infrastructure.llm.tools.hand_over_tools import hand_over_tools
from commerce_agent.infrastructure.llm.tools.label_tools import label_tools
from commerce_agent.infrastructure.llm.tools.order_tools import order_tools
from commerce_agent.infrastructure.llm.tools.payment_tools import payment_tools
from commerce_agent.infrastructure.llm.tools.tool_registry import ToolRegistry
from llm_worker.domain.services.llm_selector import estimated_tokens
from shared.config.settings import ObservabilitySettings
from shared.kernel.ids import ConversationId
from shared.observability import logging

_SCENARIOS = Path(__file__).parents[1] / "tests" / "scenarios"
_TOOLS = ToolRegistry({})
_EVERY_TOOL = [
    convert_to_openai_tool(tool)
    for tools in (
        catalogue_tools,
        order_tools,
        payment_tools,
        label_tools,
        customer_tools,
        hand_over_tools,
    )
    for tool in tools({})
]
"""As LangChain describes them."""


_USUAL_HISTORY = 30


class Prompts:
    title = "Prompt tokens of a turn"

    async def run(self, options: Options) -> list[Row]:
        logging.configure("bench", ObservabilitySettings(log_level="ERROR"))
        filed = read_folder(_SCENARIOS)
        chosen = filed[:: max(1, len(filed) // 5)] if options.quick else filed
        sizes = _Sizes()
        with patch.object(crm_langgraph_runner, "build_messages", sizes.build):
            async with open_scratch_environment() as stage:
                for number, each in enumerate(chosen):
                    await run_scenario(stage, each, config="offline", slug=f"bench-{number}")
        ours, usual = sizes.ours, sizes.usual
        shares = [ours[turn] / usual[turn] for turn in ours]
        return [
            row("turn.prompt_tokens", [sum(ours.values()) / sum(usual.values())], goal=0.40,
                better="lower", note="of all tools and the last 30 messages"),
            row("turn.prompt_tokens.by_turn", shares, better="lower"),
            row("turn.prompt_tokens.by_call", [sizes.by_call], better="lower",
                note="the same, without the steps that no model is asked for"),
            row("turn.prompt_tokens.count", list(ours.values()), better="lower"),
        ]  # fmt: skip


class _Sizes:
    """Takes the place of `build_messages`, and notes for each turn what was sent and what the usual
    agent would have sent."""

    def __init__(self) -> None:
        self.ours: dict[TurnId, int] = defaultdict(int)
        self.usual: dict[TurnId, int] = defaultdict(int)
        self._same_calls = 0
        self._sized: dict[TurnId, set[int]] = defaultdict(set)
        """The lengths of the journal at which the usual agent's model was asked."""
        self._past: dict[ConversationId, list[BaseMessage]] = defaultdict(list)
        self._last: dict[ConversationId, tuple[Turn, Sequence[JournalStep], str]] = {}

    @property
    def by_call(self) -> float:
        return sum(self.ours.values()) / self._same_calls

    def build(
        self, turn: Turn, steps: Sequence[JournalStep], language: str, *, history: int
    ) -> list[BaseMessage]:
        messages = build_messages(turn, steps, language, history=history)
        done = [step for step in steps if isinstance(step, ToolResultStep)]
        state = [turn.state, *(each.state for each in done if each.state)][-1]
        shown = (*turn.handles, *(handle for each in done for handle in each.handles))
        ordered = any(isinstance(handle, OrderHandle) for handle in shown)
        self.ours[turn.id] += _size(messages, _TOOLS.schemas(state, ordered))
        self._remember(turn)
        asked = [at for at, step in enumerate(steps) if isinstance(step, ModelResponseStep)]
        for at in {*asked, len(steps)} - self._sized[turn.id]:
            size = self._usual_size(turn, steps[:at], language)
            self.usual[turn.id] += size
            self._same_calls += size if at == len(steps) else 0
            self._sized[turn.id].add(at)
        self._last[turn.conversation_id] = (turn, tuple(steps), language)
        return messages

    def _usual_size(self, turn: Turn, steps: Sequence[JournalStep], language: str) -> int:
        system, *now = build_messages(turn, steps, language, history=0)
        past = self._past[turn.conversation_id][-_USUAL_HISTORY:]
        return _size([system, *past, *now], _EVERY_TOOL)

    def _remember(self, turn: Turn) -> None:
        """Once a turn is over: what was heard, called and found in it, then what was answered."""
        last = self._last.get(turn.conversation_id)
        if last is None or last[0].id == turn.id:
            return
        before, steps, language = last
        _, *messages = build_messages(before, steps, language, history=0)
        said = (each for each in turn.history if each.at > before.now and each.by != "customer")
        self._past[turn.conversation_id] += [*messages, *(AIMessage(each.text) for each in said)]


def _size(messages: Sequence[BaseMessage], tools: Sequence[dict[str, Any]]) -> int:
    calls = [message.tool_calls for message in messages if isinstance(message, AIMessage)]
    texts = [message.text for message in messages]
    texts += [orjson.dumps(each).decode() for each in (*filter(None, calls), tools)]
    return estimated_tokens(texts)
