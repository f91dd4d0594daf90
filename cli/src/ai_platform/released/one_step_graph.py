"""A minimal LangGraph graph: one node, one step, no state.

LangGraph wraps plain functions and channel writes in traced runs with their own tasks. Tracing is
not used here, so the node is a bare `Runnable` that stores its result on its input.
"""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from typing import Any

from langchain_core.runnables import Runnable, RunnableConfig
from langgraph.channels import EphemeralValue
from langgraph.pregel import NodeBuilder, Pregel

MAX_TURNS_IN_GRAPH = 32
"""Has no effect: every turn runs inside the agent's graph."""


class OneStepGraph[In, Out]:
    """Runs a coroutine function as a graph. Built once and safe for concurrent runs."""

    def __init__(self, agent: Callable[[In], Awaitable[Out]]) -> None:
        node = NodeBuilder().subscribe_only("step").do(_Node(agent)).build()
        self._graph: Pregel[Any, None, Any, Any] = Pregel(
            nodes={"agent": node.copy({"writers": []})},
            channels={"step": EphemeralValue(_Step)},
            input_channels="step",
            output_channels=[],
        )

    async def run(self, given: In) -> Out:
        """Run the agent and return its result."""
        step: _Step[In, Out] = _Step(given)
        await self._graph.ainvoke(step)
        return step.outcome


@dataclass(slots=True, eq=False, repr=False)
class _Step[In, Out]:
    given: In
    outcome: Out = field(init=False)


class _Node[In, Out](Runnable[_Step[In, Out], None]):
    def __init__(self, agent: Callable[[In], Awaitable[Out]]) -> None:
        self._agent = agent

    async def ainvoke(
        self, input: _Step[In, Out], config: RunnableConfig | None = None, **_: Any
    ) -> None:
        input.outcome = await self._agent(input.given)

    def invoke(self, input: _Step[In, Out], config: RunnableConfig | None = None, **_: Any) -> None:
        raise TypeError("the agent has to be awaited")
