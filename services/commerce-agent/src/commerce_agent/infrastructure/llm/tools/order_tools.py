"""Basket and order tools. Their docstrings are prompt text."""

from collections.abc import Mapping, Sequence
from typing import Annotated, Any, Literal, Self

from langchain_core.tools import BaseTool, tool
from pydantic import Field, model_validator

from commerce_agent.application.agent_tools.basket_lines import WantedLine
from commerce_agent.application.agent_tools.context import AgentContext, ToolExecutor, ToolOutcome
from commerce_agent.infrastructure.llm.tools.arguments import Handle, OrderNumber, ToolArguments

CONFIRM = "confirm_order"
REPLY = "reply"
"""The argument that carries the turn's reply. The runner reads it; executors never see it."""

Quantity = Annotated[int, Field(ge=1, le=100_000)]
Options = Annotated[list[Annotated[str, Field(max_length=110)]], Field(max_length=30)]
LineNote = Annotated[str, Field(max_length=200)]
LineCode = Annotated[str | None, Field(max_length=12, description="If the basket shows one")]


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


class CreateOrder(ToolArguments):
    source: Literal["last_order", "cart"] | None = None
    order: OrderNumber | None = None


class Item(ToolArguments):
    product: Handle
    quantity: Quantity
    options: Annotated[Options, Field(description="Of the product's options: less sugar")] = []
    note: Annotated[LineNote, Field(description="Other wishes for this line only")] = ""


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
    line: LineCode = None
    options: Annotated[Options | None, Field(description="All that it should have now")] = None
    note: LineNote | None = None


class RemoveFromOrder(BasketChange):
    product: Handle
    line: LineCode = None


class QuoteTotal(BasketChange):
    delivery: Literal["shipping", "pick_up", "last_address"] | None = None
    address: Annotated[
        str | None, Field(max_length=500, description="All of it, as the customer wrote it")
    ] = None
    note: Annotated[
        str | None,
        Field(
            max_length=500,
            description="Other wishes, in their words. Replaces the earlier note",
        ),
    ] = None
    voucher: Annotated[
        str | None, Field(max_length=64, description="A code that they typed; 'none' removes it")
    ] = None
    payment: Annotated[
        str | None, Field(max_length=100, description="How they want to pay, in their words")
    ] = None
    courier: Annotated[str | None, Field(max_length=100, description="Such as JNE REG")] = None
    recipient: Annotated[str | None, Field(max_length=100)] = None
    recipient_phone: Annotated[str | None, Field(max_length=40)] = None
    time: Annotated[
        str | None, Field(max_length=100, description="Their words, such as besok jam 10")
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

    @tool(args_schema=CreateOrder)
    async def create_order(
        context: AgentContext, source: str | None = None, order: str | None = None
    ) -> ToolOutcome | None:
        """With source last_order, fill the basket with "the same as last time". The system takes
        carts itself, and add_to_order opens a basket by itself."""
        if source is None and order is None:
            return await executors["create_order"](context)
        return await executors["fill_basket"](context, source=source or "last_order", order=order)

    @tool(args_schema=OneOrder)
    async def change_order(context: AgentContext, order: str | None = None) -> ToolOutcome | None:
        """Copy a placed, unpaid order to the basket to change it or its way to pay. This
        closes its payment link. Then change the basket and call quote_total."""
        return await executors["change_order"](context, order=order)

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
        lines = [WantedLine(each.product, each.quantity, each.options, each.note) for each in items]
        listed = [(each.product, each.quantity) for each in items]
        is_separate = product is not None and (product, quantity) not in listed
        return await add(context, items=[(product, quantity), *lines] if is_separate else lines)

    @tool(args_schema=UpdateOrderItem)
    async def update_order_item(
        context: AgentContext,
        product: str,
        quantity: int,
        replace_with: str | None = None,
        **details: Any,
    ) -> ToolOutcome | None:
        """Change a basket line's quantity, options or note, or exchange it for another variant."""
        return await executors["update_order_item"](
            context, product=product, quantity=quantity, replace_with=replace_with, **details
        )

    @tool(args_schema=RemoveFromOrder)
    async def remove_from_order(
        context: AgentContext, product: str, **line: Any
    ) -> ToolOutcome | None:
        """Take a product out of the customer's basket."""
        return await executors["remove_from_order"](context, product=product, **line)

    @tool(args_schema=QuoteTotal)
    async def quote_total(
        context: AgentContext,
        delivery: str | None = None,
        address: str | None = None,
        note: str | None = None,
        voucher: str | None = None,
        payment: str | None = None,
        **details: str | None,
    ) -> ToolOutcome | None:
        """Work out fees and total and ask the customer to agree: when they have chosen, and again
        after every change. Give each argument only when they said it."""
        return await executors["quote_total"](
            context,
            delivery=delivery,
            address=address,
            note=note,
            voucher=voucher,
            payment=payment,
            **details,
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
        change_order,
        get_order_status,
        get_customer_orders,
    ]
