"""The shipping tool. Its docstring is prompt text."""

from collections.abc import Mapping
from typing import Annotated

from langchain_core.tools import BaseTool, tool
from pydantic import Field

from commerce_agent.application.agent_tools.context import AgentContext, ToolExecutor, ToolOutcome
from commerce_agent.domain.value_objects.catalogue.units import Units
from commerce_agent.infrastructure.llm.tools.arguments import Handle, Quantity, Region, WithReply
from shared.kernel import limits


class QuoteShipping(WithReply):
    place: Annotated[str, Field(max_length=limits.ADDRESS)] = ""
    region: Region = None
    product: Handle | None = None
    quantity: Quantity = 1


def delivery_tools(executors: Mapping[str, ToolExecutor]) -> list[BaseTool]:
    """Build the shipping tool, bound to its executor."""

    @tool(args_schema=QuoteShipping)
    async def quote_shipping(
        context: AgentContext,
        place: str = "",
        product: str | None = None,
        quantity: Units = 1,
        region: str | None = None,
    ) -> ToolOutcome | None:
        """The fee to a district and city, or without place to their pin. Needs no basket."""
        return await executors["quote_shipping"](
            context, place=place, product=product, quantity=quantity, region=region
        )

    return [quote_shipping]
