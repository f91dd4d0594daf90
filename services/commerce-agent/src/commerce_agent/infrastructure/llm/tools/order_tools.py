"""Basket and order tools. Their docstrings are prompt text."""

from collections.abc import Mapping, Sequence
from typing import Annotated, Any, Literal, Self

from langchain_core.tools import BaseTool, tool
from pydantic import Field, model_validator

from commerce_agent.application.agent_tools.basket_lines import WantedLine
from commerce_agent.application.agent_tools.context import AgentContext, ToolExecutor, ToolOutcome
from commerce_agent.domain.entities.order import MAX_LINES
from commerce_agent.infrastructure.llm.tools.arguments import (
    Handle,
    OrderNumber,
    ToolArguments,
    WithReply,
)
from shared.kernel import limits

CONFIRM = "confirm_order"
REPLY = "reply"
"""The argument that carries the turn's reply. The runner reads it; executors never see it."""

Quantity = Annotated[int, Field(ge=1, le=100_000)]
Option = Annotated[str, Field(max_length=limits.AGENT_OPTION)]
Options = Annotated[list[Option], Field(max_length=limits.AGENT_OPTIONS)]
LineNote = Annotated[str, Field(max_length=limits.LINE_NOTE)]
LineCode = Annotated[str | None, Field(max_length=limits.AGENT_HANDLE)]


class Nothing(ToolArguments):
    pass


class BasketChange(WithReply):
    pass


class CreateOrder(ToolArguments):
    source: Literal["last_order", "cart"] | None = None
    order: OrderNumber | None = None


class Item(ToolArguments):
    product: Handle
    quantity: Quantity
    options: Options = []
    note: LineNote = ""


class AddToOrder(BasketChange):
    items: Annotated[list[Item], Field(max_length=MAX_LINES)] = []
    product: Handle | None = None
    quantity: Quantity | None = None

    @model_validator(mode="after")
    def _has_lines(self) -> Self:
        if (self.product is None) != (self.quantity is None) or not (self.items or self.product):
            raise ValueError("give items, or product and quantity")
        return self


class UpdateOrderItem(BasketChange):
    product: Handle
    quantity: Annotated[int, Field(ge=0, le=100_000)]
    replace_with: Handle | None = None
    line: LineCode = None
    options: Annotated[Options | None, Field(description="All of them")] = None
    note: LineNote | None = None


class RemoveFromOrder(BasketChange):
    product: Handle
    line: LineCode = None


class QuoteTotal(BasketChange):
    delivery: Literal["shipping", "pick_up", "last_address"] | None = None
    address: Annotated[str | None, Field(max_length=limits.ADDRESS)] = None
    note: Annotated[
        str | None, Field(max_length=limits.ORDER_NOTE, description="Replaces the old")
    ] = None
    voucher: Annotated[
        str | None, Field(max_length=limits.TYPED_VOUCHER_CODE, description="Code, or 'none'")
    ] = None
    payment: Annotated[str | None, Field(max_length=limits.AGENT_CHOICE)] = None
    courier: Annotated[str | None, Field(max_length=limits.COURIER_SERVICE)] = None
    recipient: Annotated[str | None, Field(max_length=limits.CONTACT_NAME)] = None
    recipient_phone: Annotated[str | None, Field(max_length=limits.PHONE)] = None
    time: Annotated[str | None, Field(max_length=limits.AGENT_CHOICE)] = None
    sender: Annotated[
        str | None, Field(max_length=limits.CONTACT_NAME, description="A dropshipper")
    ] = None
    sender_phone: Annotated[str | None, Field(max_length=limits.PHONE)] = None


class ConfirmOrder(WithReply):
    consent: Annotated[str | None, Field(max_length=limits.LAST_MESSAGE)] = None
    note: Annotated[
        str | None, Field(max_length=limits.LINE_NOTE, description="A wish, not the yes")
    ] = None


class OneOrder(ToolArguments):
    order: OrderNumber | None = None


class OrderLookup(OneOrder):
    list_all: bool = False


def order_tools(executors: Mapping[str, ToolExecutor]) -> list[BaseTool]:
    """Build the order tools, bound to their executors."""

    @tool(args_schema=CreateOrder)
    async def create_order(
        context: AgentContext, source: str | None = None, order: str | None = None
    ) -> ToolOutcome | None:
        """Fill the basket with an earlier order."""
        if source is None and order is None:
            return await executors["create_order"](context)
        return await executors["fill_basket"](context, source=source or "last_order", order=order)

    @tool(args_schema=OneOrder)
    async def change_order(context: AgentContext, order: str | None = None) -> ToolOutcome | None:
        """Reopen an unpaid order as a basket, to change it."""
        return await executors["change_order"](context, order=order)

    @tool(args_schema=AddToOrder)
    async def add_to_order(
        context: AgentContext,
        items: Sequence[Item] = (),
        product: str | None = None,
        quantity: int | None = None,
    ) -> ToolOutcome | None:
        """Add all new lines to the basket in one call."""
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
        """Change a basket line. quantity is the new total; 0 removes it."""
        if quantity == 0:
            line = details.get("line")
            return await executors["remove_from_order"](context, product=product, line=line)
        return await executors["update_order_item"](
            context, product=product, quantity=quantity, replace_with=replace_with, **details
        )

    @tool(args_schema=RemoveFromOrder)
    async def remove_from_order(
        context: AgentContext, product: str, **line: Any
    ) -> ToolOutcome | None:
        """Take a line out of the basket."""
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
        """Show the recap with fees and total, also after a change. Give only what they said, in
        their words."""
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
        context: AgentContext, consent: str | None = None, **note: str | None
    ) -> ToolOutcome | None:
        """Place the order if their latest message agrees to the recap without doubt or change.
        Quote it as consent. A block confirms it and says how to pay; `reply` may be empty."""
        return await executors[CONFIRM](context, consent=consent, **note)

    @tool(args_schema=OneOrder)
    async def cancel_order(context: AgentContext, order: str | None = None) -> ToolOutcome | None:
        """Only if they ask: cancel the basket or any order."""
        return await executors["cancel_order"](context, order=order)

    @tool(args_schema=OrderLookup)
    async def get_order_status(
        context: AgentContext, order: str | None = None, list_all: bool = False
    ) -> ToolOutcome | None:
        """Look up an order by number, or the latest."""
        if list_all:
            return await executors["get_customer_orders"](context)
        return await executors["get_order_status"](context, order=order)

    @tool(args_schema=Nothing)
    async def get_customer_orders(context: AgentContext) -> ToolOutcome | None:
        """List their latest orders."""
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
