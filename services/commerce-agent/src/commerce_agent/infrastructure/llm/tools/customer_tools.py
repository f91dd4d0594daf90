"""Customer profile tools. Their docstrings are prompt text."""

from collections.abc import Mapping
from typing import Annotated, Literal

from langchain_core.tools import BaseTool, tool
from pydantic import Field

from commerce_agent.application.agent_tools.context import AgentContext, ToolExecutor, ToolOutcome
from commerce_agent.infrastructure.llm.tools.arguments import ToolArguments
from shared.kernel import limits


class UpdateCustomerProfile(ToolArguments):
    clearable = ("name", "address", "note")

    name: Annotated[str | None, Field(max_length=limits.NAME)] = None
    language: Literal["id", "en"] | None = None
    address: Annotated[str | None, Field(max_length=limits.ADDRESS)] = None
    note: Annotated[str | None, Field(max_length=limits.AGENT_NOTE)] = None
    stop_messages: Literal["marketing", "all"] | None = None
    """It is carried out alone, so that an invalid detail cannot keep messages coming."""


def customer_tools(executors: Mapping[str, ToolExecutor]) -> list[BaseTool]:
    """Build the customer tools, bound to their executors."""

    @tool(args_schema=UpdateCustomerProfile)
    async def update_customer_profile(
        context: AgentContext,
        name: str | None = None,
        language: str | None = None,
        address: str | None = None,
        note: str | None = None,
        stop_messages: str | None = None,
    ) -> ToolOutcome | None:
        """Save what they say of themselves, or that they want no more offers or no messages at all.
        No arguments: read it."""
        if stop_messages:
            return await executors["stop_messages"](context, scope=stop_messages)
        if (name, language, address, note) == (None, None, None, None):
            return await executors["get_customer_profile"](context)
        return await executors["update_customer_profile"](
            context, name=name, language=language, address=address, note=note
        )

    return [update_customer_profile]
