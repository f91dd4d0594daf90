"""Catalogue tools. Their docstrings are prompt text."""

from typing import Annotated

from pydantic import Field

from commerce_agent.domain.entities.orders.basket import MAX_LINES
from commerce_agent.infrastructure.llm.tools.arguments import (
    Handle,
    ToolArguments,
    WithReply,
    text,
)
from shared.kernel import limits

_Query = Annotated[str, Field(max_length=limits.PRODUCT_QUERY)]
_Category = Annotated[str | None, text("Only this category", limits.CATEGORY)]
_QUERIES = f"For a list: up to {MAX_LINES} products, each with its variant and without a quantity"


class SearchProducts(ToolArguments):
    """Find products, with their codes, prices and stock."""

    query: Annotated[
        _Query, Field(description="A product; also a budget, 'cheapest' or 'best-selling'")
    ] = ""
    queries: Annotated[list[_Query], Field(max_length=MAX_LINES, description=_QUERIES)] = []
    category: _Category = None

    def given(self) -> dict[str, object]:
        return {"query": self.query, "category": self.category} | super().given()


class OneProduct(ToolArguments):
    """Read a product's full description, variants and options."""

    product: Handle


class SendProductImage(OneProduct, WithReply):
    """Send a product's photo with your reply."""


class SendPriceList(WithReply):
    """Send the price list with your reply."""

    category: _Category = None


class NotifyWhenBack(OneProduct):
    """Have them told when a sold-out product is back, if they ask for that."""
