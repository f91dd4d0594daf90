"""Basket and order tools. Their docstrings are prompt text."""

from collections.abc import Mapping
from typing import Annotated, Literal

from langchain_core.tools import BaseTool, tool
from pydantic import Field

from commerce_agent.application.agent_tools.context import AgentContext, ToolExecutor, ToolOutcome
from commerce_agent.infrastructure.llm.tools.arguments import Handle, OrderNumber, ToolArguments

CONFIRM = "confirm_order"

Quantity = Annotated[int, Field(ge=1, le=100_000)]


class Nothing(ToolArguments):
    pass


class AddToOrder(ToolArguments):
    product: Handle
    quantity: Quantity


class UpdateOrderItem(ToolArguments):
    product: Handle
    quantity: Annotated[
        int, Field(ge=1, le=100_000, description="How many in all, not how many more")
    ]
    replace_with: Annotated[
        Handle | None, Field(description="Code of what they want instead, such as another size")
    ] = None


class RemoveFromOrder(ToolArguments):
    product: Handle


class QuoteTotal(ToolArguments):
    delivery: Literal["shipping", "pick_up"] | None = None
    address: Annotated[
        str | None, Field(max_length=500, description="All of it, as the customer wrote it")
    ] = None
    note: Annotated[
        str | None, Field(max_length=500, description="A wish for this order, in their words")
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
        context: AgentContext, product: str, quantity: int
    ) -> ToolOutcome | None:
        """Put so many more of a product or variant into the basket, when the customer says what
        they want to buy."""
        return await executors["add_to_order"](context, product=product, quantity=quantity)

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
