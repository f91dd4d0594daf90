"""The arguments of the tool that ends a reading. Descriptions are prompt text."""

from typing import Annotated, Any, Final, Literal

from pydantic import BeforeValidator, ConfigDict, Field

from commerce_agent.domain.entities.orders.basket import MAX_LINES
from commerce_agent.infrastructure.llm.tools.arguments import Handle, Quantity, ToolArguments
from commerce_agent.infrastructure.llm.tools.knowledge_tools import Amount, DealAmounts
from shared.kernel import limits

PROPOSE: Final = "propose"

_Messages = Annotated[list[int], Field(min_length=1, max_length=limits.AGENT_QUOTES)]
_Time = Annotated[str | None, Field(description="YYYY-MM-DD HH:MM, or only the day")]


class ItemArguments(ToolArguments):
    product: Handle | None = None
    name: Annotated[str, Field(max_length=limits.NAME, description="If it is no product")] = ""
    quantity: Annotated[Quantity, Field(description="In the product's unit: 250 g is 0.25 kg")]
    options: Annotated[list[str], Field(max_length=limits.AGENT_OPTIONS)] = []
    note: Annotated[str, Field(max_length=limits.LINE_NOTE)] = ""
    price: Annotated[Amount, Field(description="Of 1 unit, with options; 0 for a gift")] = None


class SaidIn(ToolArguments):
    gift: int | None = None
    free_shipping: int | None = None
    credit: int | None = None


class OrderArguments(DealAmounts):
    messages: _Messages
    items: Annotated[list[ItemArguments], Field(min_length=1, max_length=MAX_LINES)]
    delivery: Annotated[
        Literal["pick_up", "shipping", "last_address"],
        Field(description="last_address: to their home, or as usual"),
    ] = "pick_up"
    address: Annotated[str, Field(max_length=limits.ADDRESS)] = ""
    time: _Time = None
    day_open: Annotated[bool, Field(description="For a later day that is not yet fixed")] = False
    total: Annotated[Amount, Field(description="If the chat names it, with shipping")] = None
    voucher: Annotated[str | None, Field(max_length=limits.VOUCHER_CODE)] = None
    payment: Literal["cash", "bank_transfer", "qris"] | None = None
    deposit: Annotated[Amount, Field(description="Agreed, whether paid or not")] = None
    on_credit: Annotated[bool, Field(description="They pay after the hand-over")] = False
    pay_by: Annotated[str | None, Field(description="YYYY-MM-DD, if named for the credit")] = None
    handed_over: Annotated[
        bool, Field(description="They have the goods, as after paying at the door")
    ] = False
    said_in: Annotated[
        SaidIn, Field(description="For each that applies, the number of the message that says it")
    ] = SaidIn()
    note: Annotated[str, Field(max_length=limits.ORDER_NOTE)] = ""
    replaces: Annotated[str | None, Field(description="An order's id in <books>")] = None


class PaymentArguments(ToolArguments):
    # A model is asked for `confirmed` each time, and a call without it confirms nothing.
    model_config = ConfigDict(json_schema_extra={"required": ["messages", "confirmed"]})

    messages: _Messages
    confirmed: Annotated[bool, Field(description="Staff wrote that the money has come")] = False
    order: Annotated[
        str | None, Field(description="Its id in <books>, or new1 for this call's first")
    ] = None
    note: Annotated[
        str, Field(max_length=limits.LINE_NOTE, description="Without an order: what it is for")
    ] = ""
    old_debt: Annotated[
        bool, Field(description="All or some of it is for a debt that <books> lacks")
    ] = False
    old_debt_total: Annotated[
        Amount, Field(description="That debt before this money, if some of it stays")
    ] = None
    pay_by: Annotated[str | None, Field(description="YYYY-MM-DD, if named for the rest")] = None
    pay_by_said_in: Annotated[int | None, Field(description="That message's number")] = None
    amount: Annotated[Amount, Field(description="If the chat or a receipt names it")] = None
    method: Literal["cash", "bank_transfer", "qris"] | None = None
    replaces: Annotated[str | None, Field(description="An open payment's id in <books>")] = None
    another: Annotated[bool, Field(description="Further money, after a payment in <books>")] = False


_WayOut = Literal["cash", "bank_transfer"] | None


class PurchaseArguments(ToolArguments):
    messages: _Messages
    goods: Annotated[str, Field(max_length=limits.NAME)] = ""
    category: Literal[
        "stock_purchase",
        "packaging",
        "shipping",
        "wages",
        "rent",
        "utilities",
        "advertising",
        "other",
    ] = "stock_purchase"
    total: Annotated[Amount, Field(description="Leave out if <books> has the purchase")] = None
    paid: Annotated[Amount, Field(description="What staff have paid now")] = None
    method: _WayOut = None
    on_credit: Annotated[bool, Field(description="Staff will pay later")] = False
    pay_by: Annotated[str | None, Field(description="YYYY-MM-DD")] = None
    replaces: Annotated[str | None, Field(description="An open purchase's id in <books>")] = None


class RefundArguments(ToolArguments):
    messages: _Messages
    order: Annotated[str | None, Field(description="Its id in <books>")] = None
    amount: Amount = None
    method: _WayOut = None
    cancels: Annotated[bool, Field(description="That order is called off")] = False


class PaydayArguments(ToolArguments):
    messages: _Messages
    order: Annotated[str | None, Field(description="Leave out for all that they owe")] = None
    pay_by: Annotated[str, Field(description="YYYY-MM-DD")]


class EntryArguments(ToolArguments):
    id: Annotated[str, Field(description="In <books>")]
    messages: _Messages


class Withdrawal(EntryArguments):
    model_config = ConfigDict(json_schema_extra={"required": ["id", "messages"]})

    messages: Annotated[list[int], Field(max_length=limits.AGENT_QUOTES)] = []


def _from_id(given: Any) -> Any:
    return {"id": given} if isinstance(given, str) else given


class EndingArguments(ToolArguments):
    orders: Annotated[list[OrderArguments], Field(max_length=limits.AGENT_PROPOSALS)] = []
    withdraw: list[Annotated[Withdrawal, BeforeValidator(_from_id)]] = []


class ProposeArguments(ToolArguments):
    orders: Annotated[list[OrderArguments], Field(max_length=limits.AGENT_PROPOSALS)] = []
    payments: Annotated[list[PaymentArguments], Field(max_length=limits.AGENT_PROPOSALS)] = []
    purchases: Annotated[list[PurchaseArguments], Field(max_length=limits.AGENT_PROPOSALS)] = []
    refunds: Annotated[list[RefundArguments], Field(max_length=limits.AGENT_PROPOSALS)] = []
    paydays: Annotated[list[PaydayArguments], Field(max_length=limits.AGENT_PROPOSALS)] = []
    withdraw: list[Annotated[Withdrawal, BeforeValidator(_from_id)]] = []
    handed_over: Annotated[
        list[EntryArguments], Field(description="Recorded orders whose goods the customer has now")
    ] = []
    reply: Annotated[str, Field(max_length=limits.AGENT_REPLY)] = ""
    needs_no_reply: bool = False
    personal: Annotated[
        bool,
        Field(
            description="True if all of <chat> is private life, as with family or friends:"
            " no customer, supplier or courier"
        ),
    ] = False
