"""The least graph that LangGraph runs: one node, one step, no state.

Of a plain function, and of a node that writes to a channel, LangGraph makes traced runs in tasks of
their own. Nobody traces here, so the node is a bare `Runnable` that leaves its outcome with its
input.
"""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from typing import Any, Generic, TypeVar

from langchain_core.runnables import Runnable, RunnableConfig
from langgraph.channels import EphemeralValue
from langgraph.pregel import NodeBuilder, Pregel

In = TypeVar("In")
Out = TypeVar("Out")


class OneStepGraph(Generic[In, Out]):
    """Built once, for any number of runs at a time."""

    def __init__(self, agent: Callable[[In], Awaitable[Out]]) -> None:
        node = NodeBuilder().subscribe_only("step").do(_Node(agent)).build()
        self._graph: Pregel[Any, None, Any, Any] = Pregel(
            nodes={"agent": node.copy({"writers": []})},
            channels={"step": EphemeralValue(_Step)},
            input_channels="step",
            output_channels=[],
        )

    async def run(self, given: In) -> Out:
        """What the agent returns or raises."""
        step: _Step[In, Out] = _Step(given)
        await self._graph.ainvoke(step)
        return step.outcome


@dataclass(slots=True, eq=False, repr=False)
class _Step(Generic[In, Out]):
    given: In
    outcome: Out = field(init=False)


class _Node(Runnable[_Step[In, Out], None]):
    def __init__(self, agent: Callable[[In], Awaitable[Out]]) -> None:
        self._agent = agent

    async def ainvoke(
        self, input: _Step[In, Out], config: RunnableConfig | None = None, **_: Any
    ) -> None:
        input.outcome = await self._agent(input.given)

    def invoke(self, input: _Step[In, Out], config: RunnableConfig | None = None, **_: Any) -> None:
        raise TypeError("the agent has to be awaited")
