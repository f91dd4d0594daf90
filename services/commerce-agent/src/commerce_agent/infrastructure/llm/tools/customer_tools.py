"""Customer profile tools. Their docstrings are prompt text."""

from collections.abc import Mapping
from typing import Annotated, Literal

from langchain_core.tools import BaseTool, tool
from pydantic import Field

from commerce_agent.application.agent_tools.context import AgentContext, ToolExecutor, ToolOutcome
from commerce_agent.infrastructure.llm.tools.arguments import ToolArguments


class NoArguments(ToolArguments):
    pass


class UpdateCustomerProfile(ToolArguments):
    name: Annotated[str | None, Field(max_length=200)] = None
    language: Literal["id", "en"] | None = None
    address: Annotated[str | None, Field(max_length=500)] = None
    note: Annotated[str | None, Field(max_length=500)] = None


class StopMessages(ToolArguments):
    scope: Literal["marketing", "all"]


def customer_tools(executors: Mapping[str, ToolExecutor]) -> list[BaseTool]:
    """Build the customer tools, bound to their executors."""

    @tool(args_schema=NoArguments)
    async def get_customer_profile(context: AgentContext) -> ToolOutcome | None:
        """Read what the shop knows of this customer: name, language, address, note. Use it before
        you ask for something they may have told before."""
        return await executors["get_customer_profile"](context)

    @tool(args_schema=UpdateCustomerProfile)
    async def update_customer_profile(
        context: AgentContext,
        name: str | None = None,
        language: str | None = None,
        address: str | None = None,
        note: str | None = None,
    ) -> ToolOutcome | None:
        """Keep what the customer has just said of themselves, and only that: what to call them, the
        language they want, their address as they wrote it, or a lasting wish such as an allergy."""
        return await executors["update_customer_profile"](
            context, name=name, language=language, address=address, note=note
        )

    @tool(args_schema=StopMessages)
    async def stop_messages(context: AgentContext, scope: str) -> ToolOutcome | None:
        """Call it when the customer asks, in any words, to get no more messages: "marketing" if
        they name offers, otherwise "all". Not for a question, an order or a delivery."""
        return await executors["stop_messages"](context, scope=scope)

    return [get_customer_profile, update_customer_profile, stop_messages]
