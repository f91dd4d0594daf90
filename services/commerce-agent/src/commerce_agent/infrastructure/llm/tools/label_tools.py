"""Label and ticket tools. Their docstrings are prompt text."""

from collections.abc import Mapping
from typing import Annotated

from langchain_core.tools import BaseTool, tool
from pydantic import Field

from commerce_agent.application.agent_tools.context import AgentContext, ToolExecutor, ToolOutcome
from commerce_agent.infrastructure.llm.tools.arguments import ToolArguments

Name = Annotated[str, Field(min_length=1, max_length=60)]


class LabelConversation(ToolArguments):
    labels: Annotated[list[Name], Field(min_length=1, max_length=5)]
    reason: Annotated[str, Field(max_length=300)] = ""


class RemoveLabel(ToolArguments):
    label: Name


class NoArguments(ToolArguments):
    pass


class CreateTicket(ToolArguments):
    subject: Annotated[str, Field(min_length=1, max_length=150)]
    description: Annotated[
        str, Field(min_length=1, max_length=2000, description="What happened and what they want")
    ]


def label_tools(executors: Mapping[str, ToolExecutor]) -> list[BaseTool]:
    """Build the label and ticket tools, bound to their executors."""

    @tool(args_schema=LabelConversation)
    async def label_conversation(
        context: AgentContext, labels: list[str], reason: str = ""
    ) -> ToolOutcome | None:
        """Mark this conversation for the shop's staff with labels that the shop has."""
        return await executors["label_conversation"](context, labels=labels, reason=reason)

    @tool(args_schema=NoArguments)
    async def get_available_labels(context: AgentContext) -> ToolOutcome | None:
        """List the shop's labels and what each is for, before you label."""
        return await executors["get_available_labels"](context)

    @tool(args_schema=RemoveLabel)
    async def remove_label(context: AgentContext, label: str) -> ToolOutcome | None:
        """Take a label off this conversation that does not fit any more."""
        return await executors["remove_label"](context, label=label)

    @tool(args_schema=CreateTicket)
    async def create_ticket(
        context: AgentContext, subject: str, description: str
    ) -> ToolOutcome | None:
        """Write down a problem that staff must see to later, such as a damaged parcel. The chat
        goes on with you; to give it away use hand_over_to_human."""
        return await executors["create_ticket"](context, subject=subject, description=description)

    @tool(args_schema=NoArguments)
    async def get_ticket_status(context: AgentContext) -> ToolOutcome | None:
        """Look up this customer's tickets. Use it when they ask what became of a complaint."""
        return await executors["get_ticket_status"](context)

    return [
        label_conversation,
        get_available_labels,
        remove_label,
        create_ticket,
        get_ticket_status,
    ]
