"""Request and response schemas for an order's voucher, staff adjustments and refunds."""

from datetime import date, datetime
from typing import Annotated
from uuid import UUID

from pydantic import Field

from commerce_agent.domain.entities.orders.basket import MAX_LINE_STEPS
from commerce_agent.domain.value_objects.ids import VoucherId
from commerce_agent.domain.value_objects.orders.deals import DealStatus
from commerce_agent.domain.value_objects.pricing import (
    Discount,
    Percent,
    StaffDiscount,
    StaffShippingFee,
)
from gateway.interface.schemas.common import MoneyAmount, RequestBody, ResponseBody
from gateway.interface.schemas.deposits import DepositRuleBody
from gateway.interface.schemas.money import AmountInput
from gateway.interface.schemas.units import ExactOutput, QuantityBody, RoundedSteps, exact_of
from shared.kernel import limits
from shared.kernel.errors import Detail
from shared.kernel.money import CurrencyMismatch

PercentOff = Annotated[
    float, Field(strict=True, gt=0, le=100, description="At most two decimals.", examples=[10])
]
Reason = Annotated[str, Field(min_length=1, max_length=limits.REASON)]


def minor_units(money: MoneyAmount, currency: str) -> int:
    """Return an amount that must be in the shop's currency. Raises `CurrencyMismatch`."""
    if money.currency != currency:
        raise CurrencyMismatch(Detail("this shop's currency is %(currency)s", currency=currency))
    return money.amount


class VoucherCode(RequestBody):
    code: str = Field(
        min_length=1,
        max_length=limits.TYPED_VOUCHER_CODE,
        description="Case and spaces do not matter.",
    )


class DiscountBody(RequestBody):
    """A discount on the items: either `percent_off` or `amount_off`."""

    percent_off: PercentOff | None = None
    amount_off: AmountInput | None = None
    reason: Reason

    def given_by(self, actor: str, currency: str) -> StaffDiscount:
        discount = Discount(
            percent_off=Percent.parse(self.percent_off) if self.percent_off else None,
            amount_off=minor_units(self.amount_off, currency) if self.amount_off else None,
        )
        return StaffDiscount(discount=discount, reason=self.reason, actor=actor)


class ShippingFeeBody(RequestBody):
    amount: AmountInput
    reason: Reason

    def set_by(self, actor: str, currency: str) -> StaffShippingFee:
        amount = minor_units(self.amount, currency)
        return StaffShippingFee(amount=amount, reason=self.reason, actor=actor)


class RefundLine(QuantityBody):
    line_id: UUID = Field(description="The `id` of one of the order's lines.")
    quantity: int = Field(strict=True, ge=1, le=MAX_LINE_STEPS)


class AppliedVoucherResponse(ResponseBody):
    id: VoucherId
    code: str


class StaffAdjustmentResponse(ResponseBody):
    reason: str
    actor: str


class AdjustmentsResponse(ResponseBody):
    """Why the price differs from the shop's rules. The amounts are in the order's `charges`."""

    voucher: AppliedVoucherResponse | None = None
    discount: StaffAdjustmentResponse | None = None
    shipping_fee: StaffAdjustmentResponse | None = None
    lapsed_code: str = Field(
        default="", description="A voucher that a recap dropped because it was no longer valid."
    )
    exchange_of: str = Field(default="", description="A replacement's original order, by number.")


class DealTermsResponse(ResponseBody):
    """At most one of `discount`, `percent` and `goods_total`, a fee and terms of payment."""

    discount: MoneyAmount | None
    percent: int | None
    goods_total: MoneyAmount | None = Field(description="After discounts, without shipping or tax.")
    shipping_fee: MoneyAmount | None
    pay_on: date | None = Field(default=None, description="The order is collected on this day.")
    deposit: DepositRuleBody | None = Field(default=None, description="Of the whole order.")
    rest_on_delivery: bool = Field(
        default=False, description="Once the deposit is paid, the order becomes `cash` or `cod`."
    )


class DealResponse(ResponseBody):
    """What staff or a text promised, as the AI reports it. It changes no price until approved."""

    status: DealStatus
    terms: DealTermsResponse
    subtotal: MoneyAmount = Field(description="The order's subtotal when it was proposed.")
    proposed_at: datetime
    decided_at: datetime | None
    actor: str = Field(description="Who decided it.")
    source: str | None = Field(
        default=None, description="The shop's text that promises it. Null if staff agreed to it."
    )


class ShareResponse(ResponseBody):
    """One part of a refund, in minor units: `amount` = `net` + `service` + `tax`."""

    item: str = Field(description="A line's position from `1`, `shipping` or `fees`.")
    quantity: RoundedSteps = Field(description="The units refunded; 0 in a refund by amount.")
    amount: int
    net: int
    service: int
    tax: int
    discount: int = Field(description="The discount on this part, which is not paid out.")
    restocked: RoundedSteps = Field(default=0, description="The units that went back into stock.")
    exact_quantity: ExactOutput = exact_of("quantity")
    exact_restocked: ExactOutput = exact_of("restocked")


class RefundResponse(ResponseBody):
    amount: int = Field(description="In minor units.")
    shares: list[ShareResponse]
    at: datetime
    is_exchange: bool = Field(default=False, description="The money paid a replacement instead.")
    is_credit: bool = Field(
        default=False, description="A return lowered what was due, and no money moved."
    )


class RefundsResponse(ResponseBody):
    done: list[RefundResponse] = Field(default=[], description="Completed refunds, oldest first.")
