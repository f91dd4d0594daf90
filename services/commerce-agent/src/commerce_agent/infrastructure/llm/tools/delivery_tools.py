"""The shipping tool. Its docstring is prompt text."""

from typing import Annotated

from pydantic import Field

from commerce_agent.infrastructure.llm.tools.arguments import (
    Handle,
    Quantity,
    Region,
    WithReply,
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
