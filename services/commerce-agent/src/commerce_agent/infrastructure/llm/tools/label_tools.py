"""Label tools. Their docstrings are prompt text."""

from typing import Annotated

from pydantic import Field

from commerce_agent.infrastructure.llm.tools.arguments import (
    ToolArguments,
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
