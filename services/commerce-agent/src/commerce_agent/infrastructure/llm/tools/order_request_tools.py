"""The tool that asks staff for a return. Its docstring is prompt text."""

from collections.abc import Mapping, Sequence
from typing import Annotated, Any

from langchain_core.tools import BaseTool, tool
from pydantic import Field

from commerce_agent.application.agent_tools.basket_lines import WantedReturn
from commerce_agent.application.agent_tools.context import AgentContext, ToolExecutor, ToolOutcome
from commerce_agent.domain.entities.order import MAX_LINES
from commerce_agent.domain.entities.order_return import ReturnReason
from commerce_agent.infrastructure.llm.tools.arguments import OrderNumber, Quantity, WithReply
from commerce_agent.infrastructure.llm.tools.order_tools import OrderedItem
from shared.kernel import limits


class ReturnedItem(OrderedItem):
    quantity: Quantity
    reason: Annotated[ReturnReason, Field(strict=False)]
    note: Annotated[
        str, Field(max_length=limits.RETURN_NOTE, description="Why, in their words")
    ] = ""


class RequestReturn(WithReply):
    order: OrderNumber | None = None
    items: Annotated[list[ReturnedItem], Field(max_length=MAX_LINES)] = []
    withdraw: bool = False


def order_request_tools(executors: Mapping[str, ToolExecutor]) -> list[BaseTool]:
    """Build the return tool, bound to its executor."""

    @tool(args_schema=RequestReturn)
    async def request_return(
        context: AgentContext, items: Sequence[ReturnedItem] = (), **details: Any
    ) -> ToolOutcome | None:
        """Ask staff to take shipped items back, once you know which, why and, for an exchange,
        replace_with. Do not wait for a photo; a call without items adds a later one."""
        returned = [WantedReturn(**dict(each)) for each in items]
        return await executors["request_return"](context, items=returned, **details)

    return [request_return]
