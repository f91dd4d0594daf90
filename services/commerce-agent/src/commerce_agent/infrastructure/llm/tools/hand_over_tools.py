"""The tools that end a turn without an ordinary reply. Their docstrings are prompt text."""

from collections.abc import Mapping
from typing import Annotated

from langchain_core.tools import BaseTool
from pydantic import Field

from commerce_agent.application.agent_tools.context import ToolExecutor
from commerce_agent.infrastructure.llm.tools.arguments import (
    ToolArguments,
    WithReply,
    bound_tools,
    text,
)
from shared.kernel import limits

_Reason = Annotated[
    str, Field(min_length=1), text("For staff, in the shop's language", limits.REASON)
]


class HandOverToHuman(WithReply):
    """Give staff the chat: they want a person, complain, or need what no tool does.
    `reply` must say that staff will answer."""

    reason: _Reason
    summary: Annotated[
        str, Field(min_length=1), text("Of the chat, for staff", limits.AGENT_SUMMARY)
    ]


class StaySilent(ToolArguments):
    """Send no reply to a closing "ok", thanks or emoji, or to a message not meant for the shop."""

    read_from_journal = ("reason",)

    reason: _Reason


def hand_over_tools(executors: Mapping[str, ToolExecutor]) -> list[BaseTool]:
    """Build the tools for a hand-over and for silence, bound to their executors."""
    return bound_tools(executors, hand_over_to_human=HandOverToHuman, stay_silent=StaySilent)
