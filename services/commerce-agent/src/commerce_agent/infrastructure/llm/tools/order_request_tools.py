"""The tool that asks staff for a return. Its docstring is prompt text."""

from typing import Annotated

from pydantic import Field

from commerce_agent.application.agent_tools.basket_lines import WantedReturn
from commerce_agent.domain.entities.order_return import ReturnReason
from commerce_agent.domain.entities.orders.basket import MAX_LINES
from commerce_agent.infrastructure.llm.tools.arguments import (
    OrderNumber,
    Quantity,
    WithReply,
    text,
)
from commerce_agent.infrastructure.llm.tools.order_tools import OrderedItem
from shared.kernel import limits


class ReturnedItem(OrderedItem):
    quantity: Annotated[Quantity, Field(description="How many go back")]
    reason: Annotated[ReturnReason, Field(strict=False)]
    note: Annotated[str, text("Why, in their words", limits.RETURN_NOTE)] = ""


class RequestReturn(WithReply):
    """Ask staff to take shipped items back, once you know which, why and, for an exchange,
    replace_with. Do not wait for a photo; a call without items adds a later one. In `reply`, say
    what the shop's policy has them do, and ask for a photo of a visible fault."""

    order: OrderNumber | None = None
    items: Annotated[list[ReturnedItem], Field(max_length=MAX_LINES)] = []
    withdraw: Annotated[bool, Field(description="They no longer want the return")] = False

    def given(self) -> dict[str, object]:
        return super().given() | {"items": [WantedReturn(**dict(each)) for each in self.items]}
