"""Request and response bodies of returns."""

from collections.abc import Mapping
from datetime import datetime
from typing import Annotated

from pydantic import Field

from commerce_agent.application.services.returns.counter_returns import (
    CounterReturn,
)
from commerce_agent.application.services.returns.lines import ReturnItem
from commerce_agent.domain.entities.order_return import ReturnReason, ReturnStatus
from commerce_agent.domain.entities.orders.basket import MAX_LINE_STEPS, MAX_LINES
from commerce_agent.domain.value_objects import ids
from commerce_agent.domain.value_objects.orders.shipping_rule import MAX_FEE
from commerce_agent.domain.value_objects.pricing import MAX_AMOUNT
from gateway.interface.schemas.common import RequestBody, ResponseBody
from gateway.interface.schemas.money import MoneyInput
from gateway.interface.schemas.payments import RefundWay
from gateway.interface.schemas.units import (
    ExactInput,
    ExactOutput,
    QuantityBody,
    Rounded,
    RoundedSteps,
    ShownUnit,
    UnitBody,
    cap_items,
    capped_steps,
    exact_of,
    exact_or,
)
from shared.kernel import limits
from shared.kernel.exact import Exact, exact

Answer = Annotated[str, Field(max_length=limits.RETURN_NOTE, description="Sent to the customer.")]


class ReturnItemBody(QuantityBody):
    line_id: ids.LineId
    quantity: int = Field(default=1, strict=True, ge=1, le=MAX_LINE_STEPS)
    reason: ReturnReason
    note: str = Field(
        default="", max_length=limits.RETURN_NOTE, description="The customer's words."
    )
    wanted_variant_id: ids.VariantId | None = Field(default=None, description="Null for a refund.")
    wanted_product_id: ids.ProductId | None = Field(
        default=None, description="The wanted variant's product, if it is not the line's own."
    )

    def item(self) -> ReturnItem:
        quantity = exact_or(self.exact_quantity, self.quantity)
        return self.build(ReturnItem, but={"exact_quantity"}, quantity=quantity)


class ReturnCreate(RequestBody):
    order_id: ids.OrderId
    items: list[ReturnItemBody] = Field(min_length=1, max_length=MAX_LINES)


UnitPrice = Annotated[int, Field(strict=True, ge=0, le=MAX_AMOUNT), MoneyInput()]


class ReturnTerms(RequestBody):
    wanted: dict[ids.LineId, ids.VariantId | None] = Field(
        default={}, description="By line: another variant than the requested one; null refunds it."
    )
    unit_prices: dict[ids.LineId, UnitPrice] = Field(
        default={},
        description="By line: the wanted item's price in minor units, in place of its price and the"
        " order's discounts. Tax is as on the order. A member needs the right to give discounts.",
    )
    shipping_fee: Annotated[int, Field(strict=True, ge=0, le=MAX_FEE), MoneyInput()] = Field(
        default=0, description="Of the replacement, in minor units."
    )


class ReturnApproval(ReturnTerms):
    answer: Answer = ""


class ReturnEnding(RequestBody):
    answer: Answer = ""


class ReturnClosing(RequestBody):
    reason: str = Field(default="", max_length=limits.RETURN_NOTE, description="For staff only.")


class ReturnArrival(RequestBody):
    written_off: dict[ids.LineId, Annotated[int, Field(strict=True)]] = Field(
        default={}, description="By line: the units that cannot be sold again."
    )
    exact_written_off: dict[ids.LineId, ExactInput] = Field(
        default={}, description="The same, in steps with decimals."
    )

    def written_off_steps(self, returned: Mapping[ids.LineId, Exact]) -> dict[ids.LineId, Exact]:
        """Return the steps to write off by line, of the ``returned`` ones."""
        whole = {
            key: capped_steps(count, returned.get(key, 0))
            for key, count in self.written_off.items()
        }
        given = {key: exact(steps) for key, steps in self.exact_written_off.items()}
        return whole | given


class ReturnRefund(RefundWay):
    by_hand: bool = Field(default=False, description="You have sent the money yourself.")


class CounterReturnCreate(ReturnCreate, ReturnArrival, ReturnRefund):
    def counter_return(self, returnable: Mapping[ids.LineId, Exact]) -> CounterReturn:
        cap_items(self.items, returnable)
        items = [each.item() for each in self.items]
        returned = {item.line_id: item.quantity for item in items}
        return self.build(
            CounterReturn,
            but={"exact_written_off"},
            items=items,
            written_off=self.written_off_steps(returned),
        )


class ReturnPolicyBody(RequestBody):
    text: str = Field(default="", description="The terms that the agent tells customers.")
    days: int | None = Field(
        default=None, strict=True, description="A later request is marked `is_late`."
    )


class ReturnableResponse(ResponseBody):
    line_id: ids.LineId
    quantity: RoundedSteps
    exact_quantity: ExactOutput = exact_of("quantity")


class WantedItemResponse(ResponseBody):
    product_id: ids.ProductId
    variant_id: ids.VariantId
    sku: str
    name: str
    unit_price: Rounded = Field(description="In minor units, before discounts.")
    exact_unit_price: ExactOutput = exact_of("unit_price")


class ReturnLineResponse(ResponseBody):
    line_id: ids.LineId
    product_id: ids.ProductId
    variant_id: ids.VariantId
    name: str
    quantity: RoundedSteps
    unit: ShownUnit = UnitBody()
    reason: ReturnReason
    note: str
    wanted: WantedItemResponse | None
    priced_by: str = Field(description="Who set the wanted item's price; empty if nobody did.")
    restocked: RoundedSteps = Field(description="Set on arrival. The other units were written off.")
    exact_quantity: ExactOutput = exact_of("quantity")
    exact_restocked: ExactOutput = exact_of("restocked")


class ReturnAmountsResponse(ResponseBody):
    """Amounts in minor units of the order's currency."""

    credit: int = Field(description="What the customer paid, or still owes, for the units.")
    deducted: int = Field(
        default=0, description="The part of `credit` that lowers what is due on the order."
    )
    price: int = Field(description="The replacement's total, with `shipping_fee`.")
    shipping_fee: int
    due: int = Field(description="The customer pays this.")
    surplus: int = Field(description="The customer gets this back.")


class ReturnResponse(ResponseBody):
    id: ids.ReturnId
    status: ReturnStatus
    order_id: ids.OrderId
    is_late: bool
    lines: list[ReturnLineResponse]
    photo_ids: list[ids.MessageId]
    answer: str
    close_reason: str = ""
    amounts: ReturnAmountsResponse | None = Field(description="Null until it is approved.")
    replacement_id: ids.OrderId | None
    requested_by: str
    created_at: datetime
    received_at: datetime | None
    version: int
