"""Label tools. Their docstrings are prompt text."""

from collections.abc import Mapping
from typing import Annotated

from langchain_core.tools import BaseTool, tool
from pydantic import Field

from commerce_agent.application.agent_tools.context import AgentContext, ToolExecutor, ToolOutcome
from commerce_agent.infrastructure.llm.tools.arguments import ToolArguments
from shared.kernel import limits

Name = Annotated[str, Field(min_length=1, max_length=limits.LABEL_NAME)]


class LabelConversation(ToolArguments):
    labels: Annotated[list[Name], Field(min_length=1, max_length=limits.AGENT_LABELS)]
    reason: Annotated[str, Field(max_length=limits.LABEL_TEXT)] = ""


class RemoveLabel(ToolArguments):
    label: Name


class NoArguments(ToolArguments):
    pass


def label_tools(executors: Mapping[str, ToolExecutor]) -> list[BaseTool]:
    """Build the label tools, bound to their executors."""

    @tool(args_schema=LabelConversation)
    async def label_conversation(
        context: AgentContext, labels: list[str], reason: str = ""
    ) -> ToolOutcome | None:
        """Label this chat for staff."""
        return await executors["label_conversation"](context, labels=labels, reason=reason)

    @tool(args_schema=NoArguments)
    async def get_available_labels(context: AgentContext) -> ToolOutcome | None:
        """What each label is for."""
        return await executors["get_available_labels"](context)

    @tool(args_schema=RemoveLabel)
    async def remove_label(context: AgentContext, label: str) -> ToolOutcome | None:
        """Take a label off this chat."""
        return await executors["remove_label"](context, label=label)

    return [label_conversation, get_available_labels, remove_label]
