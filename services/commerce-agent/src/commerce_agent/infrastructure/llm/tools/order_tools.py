"""Basket and order tools. Their docstrings are prompt text."""

from collections.abc import Mapping, Sequence
from typing import Annotated, Any, Literal, Self

from langchain_core.tools import BaseTool, tool
from pydantic import Field, WithJsonSchema, model_validator

from commerce_agent.application.agent_tools.basket_lines import WantedChange, WantedLine
from commerce_agent.application.agent_tools.context import AgentContext, ToolExecutor, ToolOutcome
from commerce_agent.application.ports.turns.tool_names import (
    CANCEL,
    CHECK_PAYMENT,
    CONFIRM,
    PAY,
    QUOTE_TOTAL,
    WITHDRAW,
)
from commerce_agent.domain.entities.order import MAX_LINES
from commerce_agent.infrastructure.llm.tools.arguments import (
    Handle,
    OrderNumber,
    Quantity,
    QuantityOrZero,
    Region,
    ToolArguments,
    WithReply,
)
from shared.kernel import limits

Option = Annotated[str, Field(max_length=limits.AGENT_OPTION)]
Options = Annotated[list[Option], Field(max_length=limits.AGENT_OPTIONS)]
LineNote = Annotated[str, Field(max_length=limits.LINE_NOTE)]
LineCode = Annotated[str | None, Field(max_length=limits.AGENT_HANDLE)]
_REPEAT = {"type": "string", "description": "An earlier order's number, or 'last'"}


class BasketChange(WithReply):
    pass


class Item(ToolArguments):
    product: Handle
    quantity: Quantity
    options: Options = []
    note: LineNote = ""


class AddLines(BasketChange):
    items: Annotated[list[Item], Field(max_length=MAX_LINES)] = []
    repeat: Annotated[OrderNumber | Literal["last", "cart"] | None, WithJsonSchema(_REPEAT)] = None
    """Code passes ``cart`` for a cart that the customer has sent."""

    @model_validator(mode="after")
    def _has_lines(self) -> Self:
        if not (self.items or self.repeat):
            raise ValueError("give items or repeat")
        if self.items and self.repeat:
            raise ValueError("give repeat and items in separate calls")
        return self


class OrderedItem(ToolArguments):
    product: Handle
    replace_with: Handle | None = None
    line: LineCode = None


class ChangedItem(OrderedItem):
    quantity: QuantityOrZero | None = None
    options: Options | None = None
    note: LineNote | None = None

    @model_validator(mode="after")
    def _changes_something(self) -> Self:
        if (self.quantity, self.replace_with, self.options, self.note) == (None, None, None, None):
            raise ValueError("give quantity, replace_with, options or note")
        return self


class OrderFields(BasketChange):
    clearable = ("note", "options", "recipient", "recipient_phone", "sender", "sender_phone")

    items: Annotated[list[ChangedItem], Field(max_length=MAX_LINES)] = []
    delivery: Literal["shipping", "pick_up", "last_address"] | None = None
    address: Annotated[str | None, Field(max_length=limits.ADDRESS)] = None
    region: Region = None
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


class QuoteTotal(OrderFields):
    more_follows: Annotated[bool, Field(description="They want a further, separate order")] = False
    agreed: Annotated[bool, Field(description="They said yes to the recap, with this change")] = (
        False
    )


class ChangeOrder(OrderFields):
    order: OrderNumber | None = None
    action: Literal["cancel", "withdraw_request"] | None = None


class ConfirmOrder(WithReply):
    consent: Annotated[str | None, Field(max_length=limits.LAST_MESSAGE)] = None
    note: Annotated[
        str | None, Field(max_length=limits.LINE_NOTE, description="A wish, not the yes")
    ] = None


class OneOrder(ToolArguments):
    order: OrderNumber | None = None


class OrderLookup(OneOrder, WithReply):
    about: Literal["how_to_pay", "they_paid", "all_orders", "tickets"] | None = None


def wanted_fields(arguments: Mapping[str, Any]) -> dict[str, Any]:
    """Convert the `OrderFields` that a call gives to an executor's arguments."""
    fields = {name: value for name, value in arguments.items() if value is not None}
    if items := fields.pop("items", None):
        fields["items"] = [WantedChange(**dict(each)) for each in items]
    return fields


def order_tools(executors: Mapping[str, ToolExecutor]) -> list[BaseTool]:
    """Build the order tools, bound to their executors."""

    @tool(args_schema=ChangeOrder)
    async def change_order(
        context: AgentContext, order: str | None = None, action: str | None = None, **fields: Any
    ) -> ToolOutcome | None:
        """Change a placed order, with fields as in quote_total. It shows a new recap or asks staff.
        cancel only if they ask; without `order` it drops the basket."""
        if action == "cancel":
            return await executors[CANCEL](context, order=order)
        if action == WITHDRAW:
            return await executors["request_order_change"](context, order=order, withdraw=True)
        return await executors["change_order"](context, order=order, **wanted_fields(fields))

    @tool(args_schema=AddLines)
    async def add_to_order(
        context: AgentContext,
        items: Sequence[Item] = (),
        repeat: str | None = None,
    ) -> ToolOutcome | None:
        """Add all new lines to the basket in one call, or repeat an order."""
        if repeat == "cart":
            return await executors["fill_basket"](context, source="cart")
        if repeat:
            order = None if repeat == "last" else repeat
            return await executors["fill_basket"](context, source="last_order", order=order)
        lines = [WantedLine(each.product, each.quantity, each.options, each.note) for each in items]
        return await executors["add_to_order"](context, items=lines)

    @tool(args_schema=QuoteTotal)
    async def quote_total(
        context: AgentContext, more_follows: bool = False, agreed: bool = False, **fields: Any
    ) -> ToolOutcome | None:
        """Change the basket and show its recap. Give only what is new, in their words. In items,
        quantity is the new total, 0 removes, and options and note replace the old."""
        # Code reads ``more_follows`` and ``agreed`` from the journal.
        return await executors[QUOTE_TOTAL](context, **wanted_fields(fields))

    @tool(args_schema=ConfirmOrder)
    async def confirm_order(
        context: AgentContext, consent: str | None = None, **note: str | None
    ) -> ToolOutcome | None:
        """Place the order if their latest message agrees to the recap, even hours later, or asks
        where to pay. Quote it as consent. A block confirms it and says how to pay; `reply` may be
        empty. For a yes with a change or another way to pay, call only quote_total."""
        return await executors[CONFIRM](context, consent=consent, **note)

    @tool(args_schema=OrderLookup)
    async def get_order_status(
        context: AgentContext,
        order: str | None = None,
        about: str | None = None,
    ) -> ToolOutcome | None:
        """Look up an order by number, or the latest. they_paid: they say so or send a receipt."""
        if about == "how_to_pay":
            return await executors[PAY](context, order=order)
        if about == "they_paid":
            return await executors[CHECK_PAYMENT](context, order=order)
        if about == "tickets":
            return await executors["get_ticket_status"](context)
        if about == "all_orders":
            return await executors["get_customer_orders"](context)
        return await executors["get_order_status"](context, order=order)

    return [add_to_order, quote_total, confirm_order, change_order, get_order_status]
