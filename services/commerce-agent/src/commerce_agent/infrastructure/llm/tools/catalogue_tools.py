"""Catalogue tools. Their docstrings are prompt text."""

from collections.abc import Mapping, Sequence
from typing import Annotated, Literal, Self

from langchain_core.tools import BaseTool, tool
from pydantic import Field, model_validator

from commerce_agent.application.agent_tools.context import AgentContext, ToolExecutor, ToolOutcome
from commerce_agent.domain.entities.order import MAX_LINES
from commerce_agent.infrastructure.llm.tools.arguments import Handle, WithReply
from shared.kernel import limits

_Query = Annotated[str, Field(max_length=limits.PRODUCT_QUERY)]
_QUERIES = f"For a list: up to {MAX_LINES} products, each with its variant and without a quantity"


class SearchProducts(WithReply):
    query: _Query = ""
    queries: Annotated[list[_Query], Field(max_length=MAX_LINES, description=_QUERIES)] = []
    category: Annotated[str | None, Field(max_length=limits.CATEGORY)] = None
    product: Handle | None = None
    action: Literal["send_photo", "notify_when_back", "send_price_list"] | None = None

    @model_validator(mode="after")
    def _has_product(self) -> Self:
        if self.product is None and self.action in ("send_photo", "notify_when_back"):
            raise ValueError(f"{self.action} needs product")
        return self


def catalogue_tools(executors: Mapping[str, ToolExecutor]) -> list[BaseTool]:
    """Build the catalogue tools, bound to their executors."""

    @tool(args_schema=SearchProducts)
    async def search_products(
        context: AgentContext,
        query: str = "",
        category: str | None = None,
        product: str | None = None,
        action: str | None = None,
        queries: Sequence[str] = (),
    ) -> ToolOutcome | None:
        """Find products, prices and stock. Put a budget, 'cheapest' or 'best-selling' in the query.
        With a code as `product`: its full description and variants, or the action."""
        if action == "send_price_list":
            return await executors["price_list"](context, category=category)
        if product is None:
            listed = {"queries": queries} if queries else {}  # a released executor lacks it
            return await executors["search_products"](
                context, query=query, category=category, **listed
            )
        if action == "send_photo":
            return await executors["send_product_image"](context, product=product)
        if action == "notify_when_back":
            return await executors["check_stock"](context, product=product, notify=True)
        return await executors["get_product_details"](context, product=product)

    return [search_products]
