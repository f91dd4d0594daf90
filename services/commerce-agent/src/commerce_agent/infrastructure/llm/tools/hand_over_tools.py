"""The tools that end a turn without an ordinary reply. Their docstrings are prompt text."""

from typing import Annotated

from pydantic import Field

from commerce_agent.infrastructure.llm.tools.arguments import (
    ToolArguments,
    WithReply,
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
