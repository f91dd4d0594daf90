"""Basket and order tools. Their docstrings are prompt text."""

import re
from contextlib import suppress
from typing import Annotated, Any, ClassVar, Literal, Self

from pydantic import Field, WithJsonSchema, model_validator

from commerce_agent.application.agent_tools.basket_lines import WantedChange
from commerce_agent.application.ports.turns.tool_names import REPLY
from commerce_agent.domain.entities.orders.basket import MAX_LINES
from commerce_agent.domain.value_objects.catalogue.units import UnreadableQuantity, parse_quantity
from commerce_agent.infrastructure.llm.tools.arguments import (
    Handle,
    OrderNumber,
    QuantityOrZero,
    Region,
    ToolArguments,
    WithReply,
    text,
)
from shared.kernel import limits

Option = Annotated[str, Field(max_length=limits.AGENT_OPTION)]
Options = Annotated[
    list[Option], Field(max_length=limits.AGENT_OPTIONS, description="All chosen options")
]
LineNote = Annotated[str, text("A wish for this item", limits.LINE_NOTE)]
LineCode = Annotated[str | None, text("Its `line` code, if it has one", limits.AGENT_HANDLE)]
_REPEAT = {
    "type": "string",
    "description": "Copies a whole order, then your fields: its number or 'last'",
}
_OpenLines = Annotated[
    list[Annotated[str, Field(min_length=1, max_length=limits.PRODUCT_QUERY)]],
    Field(max_length=MAX_LINES),
]
_OPEN = "All goods that they want and you must still ask about, in their words; [] if none is left"
_WITH_UNIT = re.compile(r"(.+?) ?([A-Za-z]+)")


class OrderedItem(ToolArguments):
    product: Handle
    unit: Annotated[
        str, text("Of a weight or length, as they wrote it: gram, ons, kg, cm", limits.UNIT_NAME)
    ] = ""
    replace_with: Annotated[Handle | None, Field(description="The product in its place")] = None
    line: LineCode = None

    @model_validator(mode="before")
    @classmethod
    def _splits_quantity(cls, item: Any) -> Any:
        """Read a quantity that comes with its unit, such as "250 gram"."""
        quantity = item.get("quantity") if isinstance(item, dict) else None
        if isinstance(quantity, str) and (match := _WITH_UNIT.fullmatch(quantity)):
            with suppress(UnreadableQuantity):
                return item | {"quantity": float(parse_quantity(match[1])), "unit": match[2]}
        return item


class ChangedItem(OrderedItem):
    quantity: Annotated[
        QuantityOrZero | None, Field(description="The total that they want of it; 0 removes it")
    ] = None
    options: Options | None = None
    note: LineNote | None = None

    @model_validator(mode="after")
    def _changes_something(self) -> Self:
        if (self.quantity, self.replace_with, self.options, self.note) == (None, None, None, None):
            raise ValueError("give quantity, replace_with, options or note")
        return self


class OrderFields(WithReply):
    clearable: ClassVar[tuple[str, ...]] = (
        "note",
        "options",
        "recipient",
        "recipient_phone",
        "sender",
        "sender_phone",
    )

    items: Annotated[
        list[ChangedItem], Field(max_length=MAX_LINES, description="Other products stay")
    ] = []
    delivery: Literal["shipping", "pick_up", "last_address"] | None = None
    address: Annotated[str | None, text("As they wrote it", limits.ADDRESS)] = None
    region: Region = None
    note: Annotated[str | None, text("For the order; replaces the old", limits.ORDER_NOTE)] = None
    voucher: Annotated[str | None, text("Code, or 'none'", limits.TYPED_VOUCHER_CODE)] = None
    payment: Annotated[str | None, text("Only if they name one", limits.AGENT_CHOICE)] = None
    courier: Annotated[str | None, text("Their choice", limits.COURIER_SERVICE)] = None
    recipient: Annotated[str | None, text("If it is someone else", limits.CONTACT_NAME)] = None
    recipient_phone: Annotated[str | None, Field(max_length=limits.PHONE)] = None
    time: Annotated[str | None, text("When they want it, in their words", limits.AGENT_CHOICE)] = (
        None
    )
    sender: Annotated[str | None, text("A dropshipper", limits.CONTACT_NAME)] = None
    sender_phone: Annotated[str | None, Field(max_length=limits.PHONE)] = None

    def given(self) -> dict[str, object]:
        fields = {name: value for name, value in super().given().items() if value is not None}
        if fields.pop("items", None):
            fields["items"] = [WantedChange(**dict(each)) for each in self.items]
        return fields


class UpdateBasket(OrderFields):
    """Put goods into the basket or change them, and set its delivery. Goods after an unpaid order
    join that order. For one product with different options, give an item for each, those in the
    basket too. One refused item saves none."""

    clearable = (*OrderFields.clearable, "open")
    read_from_journal = (REPLY, "more_follows", "agreed")

    repeat: Annotated[OrderNumber | Literal["last", "cart"] | None, WithJsonSchema(_REPEAT)] = None
    """Code passes ``cart`` for a cart that the customer has sent."""
    new_order: Annotated[bool, Field(description="They want it apart from their unpaid order")] = (
        False
    )
    open: Annotated[_OpenLines | None, Field(description=_OPEN)] = None
    more_follows: Annotated[bool, Field(description="They want a further order after it")] = False
    agreed: Annotated[bool, Field(description="They said yes to the recap, with this change")] = (
        False
    )


class ConfirmOrder(WithReply):
    """Place the order if their latest message agrees to the recap, even a day later, or asks where
    to pay. A block confirms it and says how to pay; `reply` may be empty. For a yes with a change
    or another way to pay, call only update_basket."""

    consent: Annotated[str | None, text("Quote their yes", limits.LAST_MESSAGE)] = None
    note: Annotated[str | None, text("A wish, not the yes", limits.LINE_NOTE)] = None


class ChangeOrder(OrderFields):
    """Change a placed order. It does so, shows a recap, or asks staff."""

    order: OrderNumber | None = None
    withdraw: Annotated[bool, Field(description="They take their waiting request back")] = False


class OneOrder(ToolArguments):
    """Read the state of an order."""

    order: OrderNumber | None = None


class CancelOrder(OneOrder, WithReply):
    """Cancel the basket or an order, only if they ask for that."""


class GetCustomerOrders(ToolArguments):
    """List their latest orders."""


class InitiatePayment(OneOrder, WithReply):
    """Tell them how to pay a placed order."""


class CheckPaymentStatus(OneOrder, WithReply):
    """Check a payment when they say that they paid, or send a receipt."""
