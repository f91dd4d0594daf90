"""The shipping tool. Its docstring is prompt text."""

from collections.abc import Mapping
from typing import Annotated

from langchain_core.tools import BaseTool
from pydantic import Field

from commerce_agent.application.agent_tools.context import ToolExecutor
from commerce_agent.infrastructure.llm.tools.arguments import (
    Handle,
    Quantity,
    Region,
    WithReply,
    bound_tools,
    text,
)
from shared.kernel import limits


class QuoteShipping(WithReply):
    """Estimate the shipping fee. It needs no basket."""

    place: Annotated[str, text("District and city; leave it out for their pin", limits.ADDRESS)] = (
        ""
    )
    region: Region = None
    product: Handle | None = None
    quantity: Annotated[Quantity, Field(description="In the unit of the product's price")] = 1


def delivery_tools(executors: Mapping[str, ToolExecutor]) -> list[BaseTool]:
    """Build the shipping tool, bound to its executor."""
    return bound_tools(executors, quote_shipping=QuoteShipping)
