"""Basket and order tools. Their docstrings are prompt text."""

from collections.abc import Mapping, Sequence
from typing import Annotated, Literal, Self

from langchain_core.tools import BaseTool, tool
from pydantic import Field, model_validator

from commerce_agent.application.agent_tools.context import AgentContext, ToolExecutor, ToolOutcome
from commerce_agent.infrastructure.llm.tools.arguments import Handle, OrderNumber, ToolArguments

CONFIRM = "confirm_order"
REPLY = "reply"
"""The argument that carries the turn's reply. The runner reads it; executors never see it."""

Quantity = Annotated[int, Field(ge=1, le=100_000)]


class Nothing(ToolArguments):
    pass


class BasketChange(ToolArguments):
    reply: Annotated[
        str | None,
        Field(
            max_length=2000,
            description="Your whole reply, with [[order]] where the basket or recap belongs. Give "
            "it on your last call: if every call succeeds, it is sent and your turn is over",
        ),
    ] = None


class Item(ToolArguments):
    product: Handle
    quantity: Quantity


class AddToOrder(BasketChange):
    items: Annotated[list[Item], Field(max_length=50, description="Every line to add")] = []
    product: Annotated[Handle | None, Field(description="Instead of items, for one line")] = None
    quantity: Quantity | None = None

    @model_validator(mode="after")
    def _has_lines(self) -> Self:
        if (self.product is None) != (self.quantity is None) or not (self.items or self.product):
            raise ValueError("give items, or product and quantity")
        return self


class UpdateOrderItem(BasketChange):
    product: Handle
    quantity: Annotated[
        int, Field(ge=1, le=100_000, description="How many in all, not how many more")
    ]
    replace_with: Annotated[
        Handle | None, Field(description="Code of what they want instead, such as another size")
    ] = None


class RemoveFromOrder(BasketChange):
    product: Handle


class QuoteTotal(BasketChange):
    delivery: Literal["shipping", "pick_up"] | None = None
    address: Annotated[
        str | None, Field(max_length=500, description="All of it, as the customer wrote it")
    ] = None
    note: Annotated[
        str | None,
        Field(
            max_length=500,
            description="Wishes, recipient and time, in their words. Replaces the earlier note",
        ),
    ] = None


class ConfirmOrder(ToolArguments):
    consent: Annotated[
        str | None,
        Field(
            max_length=500,
            description="The consenting words, quoted exactly from the customer's latest message",
        ),
    ] = None


class OneOrder(ToolArguments):
    order: OrderNumber | None = None


def order_tools(executors: Mapping[str, ToolExecutor]) -> list[BaseTool]:
    """Build the order tools, bound to their executors."""

    @tool(args_schema=Nothing)
    async def create_order(context: AgentContext) -> ToolOutcome | None:
        """Open an empty basket for a new order. add_to_order does so by itself."""
        return await executors["create_order"](context)

    @tool(args_schema=AddToOrder)
    async def add_to_order(
        context: AgentContext,
        items: Sequence[Item] = (),
        product: str | None = None,
        quantity: int | None = None,
    ) -> ToolOutcome | None:
        """Add products to the basket, on top of what is in it, when the customer says what they
        want to buy. Put all lines into one call. After an error nothing was added."""
        add = executors["add_to_order"]
        if not items:
            return await add(context, product=product, quantity=quantity)
        lines = [(each.product, each.quantity) for each in items]
        is_separate = product is not None and (product, quantity) not in lines
        return await add(context, items=[(product, quantity), *lines] if is_separate else lines)

    @tool(args_schema=UpdateOrderItem)
    async def update_order_item(
        context: AgentContext, product: str, quantity: int, replace_with: str | None = None
    ) -> ToolOutcome | None:
        """Change how many of something are in the basket, or exchange it for another variant."""
        return await executors["update_order_item"](
            context, product=product, quantity=quantity, replace_with=replace_with
        )

    @tool(args_schema=RemoveFromOrder)
    async def remove_from_order(context: AgentContext, product: str) -> ToolOutcome | None:
        """Take a product out of the customer's basket."""
        return await executors["remove_from_order"](context, product=product)

    @tool(args_schema=QuoteTotal)
    async def quote_total(
        context: AgentContext,
        delivery: str | None = None,
        address: str | None = None,
        note: str | None = None,
    ) -> ToolOutcome | None:
        """Work out fees and total and ask the customer to agree: when they have chosen, and again
        after every change. Give delivery, address or note only when they said it."""
        return await executors["quote_total"](
            context, delivery=delivery, address=address, note=note
        )

    @tool(args_schema=ConfirmOrder)
    async def confirm_order(
        context: AgentContext, consent: str | None = None
    ) -> ToolOutcome | None:
        """Place the order when the customer's latest message agrees to the recap, in any wording.
        A pick-up time or name in that message is saved with it. Not after a refusal, doubt, delay
        or change, nor for a yes to another question."""
        return await executors[CONFIRM](context, consent=consent)

    @tool(args_schema=OneOrder)
    async def cancel_order(context: AgentContext, order: str | None = None) -> ToolOutcome | None:
        """Cancel the basket or an unpaid order, only when the customer asks for it or says yes to
        your question whether to cancel it."""
        return await executors["cancel_order"](context, order=order)

    @tool(args_schema=OneOrder)
    async def get_order_status(
        context: AgentContext, order: str | None = None
    ) -> ToolOutcome | None:
        """Look up one order: what is in it, whether it is paid, where it is."""
        return await executors["get_order_status"](context, order=order)

    @tool(args_schema=Nothing)
    async def get_customer_orders(context: AgentContext) -> ToolOutcome | None:
        """List this customer's latest orders with their numbers."""
        return await executors["get_customer_orders"](context)

    return [
        create_order,
        add_to_order,
        update_order_item,
        remove_from_order,
        quote_total,
        confirm_order,
        cancel_order,
        get_order_status,
        get_customer_orders,
    ]
