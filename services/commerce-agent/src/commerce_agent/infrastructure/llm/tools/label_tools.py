"""Label tools. Their docstrings are prompt text."""

from collections.abc import Mapping
from typing import Annotated

from langchain_core.tools import BaseTool
from pydantic import Field

from commerce_agent.application.agent_tools.context import ToolExecutor
from commerce_agent.infrastructure.llm.tools.arguments import (
    ToolArguments,
    bound_tools,
    text,
)
from shared.kernel import limits

Name = Annotated[str, Field(min_length=1, max_length=limits.LABEL_NAME)]


class LabelConversation(ToolArguments):
    """Label this chat for staff."""

    labels: Annotated[list[Name], Field(min_length=1, max_length=limits.AGENT_LABELS)]
    reason: Annotated[str, text("For staff", limits.LABEL_TEXT)] = ""


class RemoveLabel(ToolArguments):
    """Take a label off this chat."""

    label: Name


class GetAvailableLabels(ToolArguments):
    """Read what each label is for."""


def label_tools(executors: Mapping[str, ToolExecutor]) -> list[BaseTool]:
    """Build the label tools, bound to their executors."""
    return bound_tools(
        executors,
        label_conversation=LabelConversation,
        get_available_labels=GetAvailableLabels,
        remove_label=RemoveLabel,
    )
