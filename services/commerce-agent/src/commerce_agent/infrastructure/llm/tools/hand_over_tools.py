"""The tools that end a turn without an ordinary reply. Their docstrings are prompt text."""

from collections.abc import Mapping
from typing import Annotated

from langchain_core.tools import BaseTool, tool
from pydantic import Field

from commerce_agent.application.agent_tools.context import AgentContext, ToolExecutor, ToolOutcome
from commerce_agent.application.ports.turns.tool_names import HAND_OVER, STAY_SILENT
from commerce_agent.infrastructure.llm.tools.arguments import ToolArguments, WithReply
from shared.kernel import limits


class HandOverToHuman(WithReply):
    reason: Annotated[str, Field(min_length=1, max_length=limits.REASON)]
    summary: Annotated[str, Field(min_length=1, max_length=limits.AGENT_SUMMARY)]


class StaySilent(ToolArguments):
    reason: Annotated[str, Field(min_length=1, max_length=limits.REASON)]


def hand_over_tools(executors: Mapping[str, ToolExecutor]) -> list[BaseTool]:
    """Build the tools for a hand-over and for silence, bound to their executors."""

    @tool(args_schema=HandOverToHuman)
    async def hand_over_to_human(
        context: AgentContext, reason: str, summary: str
    ) -> ToolOutcome | None:
        """Give staff the chat: they want a person, complain, or need what no tool does.
        `reply` must say that staff will answer."""
        return await executors[HAND_OVER](context, reason=reason, summary=summary)

    @tool(args_schema=StaySilent)
    async def stay_silent(context: AgentContext, reason: str) -> ToolOutcome | None:
        """Send no reply to a closing "ok", thanks or emoji, or to a message not meant for the
        shop. Staff read `reason`, in the shop's language."""
        return await executors[STAY_SILENT](context)

    return [hand_over_to_human, stay_silent]
