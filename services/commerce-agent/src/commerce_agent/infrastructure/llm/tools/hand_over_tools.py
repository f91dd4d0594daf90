"""The tool that hands a conversation over to staff. Its docstring is prompt text."""

from collections.abc import Mapping
from typing import Annotated

from langchain_core.tools import BaseTool, tool
from pydantic import Field

from commerce_agent.application.agent_tools.context import AgentContext, ToolExecutor, ToolOutcome
from commerce_agent.application.ports.turns.tool_names import HAND_OVER
from commerce_agent.infrastructure.llm.tools.arguments import WithReply
from shared.kernel import limits


class HandOverToHuman(WithReply):
    reason: Annotated[str, Field(min_length=1, max_length=limits.REASON)]
    summary: Annotated[str, Field(min_length=1, max_length=limits.AGENT_SUMMARY)]


def hand_over_tools(executors: Mapping[str, ToolExecutor]) -> list[BaseTool]:
    """Build the hand-over tool, bound to its executor."""

    @tool(args_schema=HandOverToHuman)
    async def hand_over_to_human(
        context: AgentContext, reason: str, summary: str
    ) -> ToolOutcome | None:
        """Give staff the chat: they want a person, complain, or need what no tool does.
        `reply` must say that staff will answer."""
        return await executors[HAND_OVER](context, reason=reason, summary=summary)

    return [hand_over_to_human]
