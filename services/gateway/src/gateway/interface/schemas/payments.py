"""Request and response schemas for payments, refunds and reconciliations."""

from datetime import date, datetime
from typing import Annotated, Any, Self

from pydantic import Field, model_validator

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.basket import MAX_LINES
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.value_objects.ids import OrderId, PaymentAccountId, PaymentId, RefundId
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentMethod, PaymentStatus
from commerce_agent.domain.value_objects.pricing import RefundItems
from gateway.interface.schemas.common import (
    MoneyAmount,
    RequestBody,
    ResponseBody,
    from_attributes,
    read_fields,
)
from gateway.interface.schemas.money import MoneyInput
from gateway.interface.schemas.pricing import RefundLine
from gateway.interface.schemas.units import cap_items, exact_or
from shared.kernel import limits
from shared.kernel.money import Money


class RefundWay(RequestBody):
    """How the money that you hand back yourself leaves the shop."""

    method: ManualMethod | None = Field(
        default=None, description="How you paid it. By default the way that the payment came."
    )
    paid_from: str | None = Field(
        default=None,
        max_length=limits.NAME,
        description="The shop's bank account that it left, by number or bank.",
    )


class Refund(RefundWay):
    amount: Annotated[int, Field(strict=True, ge=1, le=10**12), MoneyInput()] | None = Field(
        default=None,
        description="In minor units. Null refunds the remaining amount.",
    )
    reason: str = Field(default="", max_length=limits.REASON)
    by_hand: bool = Field(
        default=False,
        description=(
            "Only record the refund, because you sent the money yourself. Use this when the "
            "provider cannot refund."
        ),
    )
    items: list[RefundLine] = Field(
        default=[],
        max_length=MAX_LINES,
        description="Instead of `amount`: refund what the customer paid for these units.",
    )
    shipping: bool = Field(default=False, description="Instead of `amount`: the shipping fee.")
    fees: bool = Field(
        default=False,
        description="Instead of `amount`: the flat service fee, payment fee and unique amount.",
    )
    restock: bool | None = Field(
        default=None,
        strict=True,
        description="Whether the refunded units return to stock. By default they do unless the"
        " order has been shipped. `true` needs `items` or a refund of the whole order.",
    )

    @model_validator(mode="after")
    def _check_choice(self) -> Self:
        if self.amount is not None and self.chosen_items():
            raise ValueError("give an amount, or items, shipping and fees, but not both")
        if len({each.line_id for each in self.items}) < len(self.items):
            raise ValueError("name each line once")
        if "items" in self.model_fields_set and self.amount is None and not self.chosen_items():
            raise ValueError("name at least one item, or leave items out to refund everything")
        return self

    def terms(self) -> dict[str, Any]:
        """Return the arguments that the refund of a payment and of an order share."""
        plain = read_fields(self, Refund, but=("items", "shipping", "fees"))
        return plain | {"items": self.chosen_items()}

    def cap_items(self, order: Order) -> None:
        left = {line.id: line.quantity for line in order.refunds.remaining(order.lines)}
        cap_items(self.items, left)

    def chosen_items(self) -> RefundItems | None:
        if not (self.items or self.shipping or self.fees):
            return None
        lines = {each.line_id: exact_or(each.exact_quantity, each.quantity) for each in self.items}
        return RefundItems(lines=lines, shipping=self.shipping, fees=self.fees)


class PaymentReversal(RequestBody):
    reason: str = Field(min_length=1, max_length=limits.REASON)
    payment_id: PaymentId | None = Field(
        default=None, description="Which payment, if the order has several."
    )
    notify: bool = Field(default=True, description="Tell the customer.")


class RefundReversal(RequestBody):
    reason: str = Field(min_length=1, max_length=limits.REASON)


class RecordedRefundResponse(ResponseBody):
    id: RefundId = Field(description="The same on every payment that paid a part of the refund.")
    amount: MoneyAmount
    method: str
    paid_from: str
    recorded_by: str
    created_at: datetime
    reversed_by: str
    reversed_at: datetime | None


class AppliedMoneyResponse(ResponseBody):
    order_id: OrderId
    amount: MoneyAmount


class PaymentCodeResponse(ResponseBody):
    method: PaymentMethod
    value: str = Field(description="The content of the QRIS code, or the virtual account number.")
    biller: str = Field(description="The company code of a Mandiri bill payment; otherwise empty.")


class PaymentResponse(ResponseBody):
    id: PaymentId
    order_id: OrderId
    account_id: PaymentAccountId | None = Field(description="Null for a recorded payment.")
    is_production: bool = Field(description="The payment moves real money.")
    reference: str = Field(description="The payment's reference at the provider.")
    status: PaymentStatus
    amount: MoneyAmount = Field(description="The amount requested.")
    url: str | None = Field(description="The checkout URL, while the payment is open.")
    method: str
    received: MoneyAmount
    refunded: MoneyAmount
    unapplied: MoneyAmount = Field(
        description="Money that is not applied to an order. Refund it or apply it."
    )
    applied: list[AppliedMoneyResponse] = Field(default=[], description="The orders that it pays.")
    recorded_refunds: list[RecordedRefundResponse] = Field(
        default=[], description="The refunds that staff paid themselves, oldest first."
    )
    paid_at: datetime | None = Field(
        default=None, description="The date that staff gave, or else when they recorded it."
    )
    paid_into: str = Field(default="", description="The shop's bank account, if it is known.")
    corrects: PaymentId | None = Field(default=None, description="The payment that it replaces.")
    customer_fee: MoneyAmount | None = Field(
        default=None, description="The provider's fee that the customer paid on top of `received`."
    )
    is_advance: bool = Field(
        default=False,
        description="It received nothing, and stands in for COD money that was refunded or paid a"
        " replacement while the courier held it.",
    )
    is_unconfirmed: bool = Field(
        default=False,
        description="The provider reported a payment that its status has not confirmed.",
    )
    recorded_by: str = Field(default="", description="Who took the money outside a provider.")
    note: str = ""
    reversed_by: str = Field(default="", description="Who reversed a recorded payment.")
    reversal_reason: str = ""
    created_at: datetime
    closes_at: datetime
    code: PaymentCodeResponse | None = Field(
        default=None, description="What the customer pays with instead of `url`, while it is open."
    )

    @classmethod
    def of(cls, payment: Payment) -> PaymentResponse:
        balance = payment.balance

        def money(amount: int) -> MoneyAmount:
            return MoneyAmount.model_validate(Money(amount, balance.currency))

        is_open = payment.status is PaymentStatus.OPEN
        code = payment.code
        method = payment.code_method
        return from_attributes(
            cls,
            payment,
            applied=[
                AppliedMoneyResponse(order_id=order_id, amount=money(amount))
                for order_id, amount in payment.applied.items()
            ],
            recorded_refunds=[
                from_attributes(
                    RecordedRefundResponse,
                    each,
                    amount=money(each.amount),
                    method=each.method or payment.method,
                    paid_from=payment.paid_into if each.paid_from is None else each.paid_from,
                    recorded_by=each.actor,
                    created_at=each.at,
                )
                for each in payment.payouts
            ],
            paid_at=payment.paid_at or (payment.created_at if payment.is_recorded else None),
            amount=MoneyAmount.model_validate(payment.amount),
            url=payment.url or None if is_open else None,
            code=PaymentCodeResponse(method=method, value=code.value, biller=code.biller)
            if is_open and code and method
            else None,
            received=money(balance.captured),
            refunded=money(balance.refunded),
            unapplied=money(balance.unapplied),
            customer_fee=money(payment.customer_fee),
            is_advance=payment.is_advance,
            is_unconfirmed=payment.unconfirmed is not None,
        )


class PaymentTotalsResponse(ResponseBody):
    """A payment's status and totals, in minor units."""

    status: str
    captured: int
    refunded: int


class DifferenceResponse(ResponseBody):
    payment_id: PaymentId
    reference: str
    currency: str
    ours: PaymentTotalsResponse
    theirs: PaymentTotalsResponse


class ReconciliationResponse(ResponseBody):
    day: date = Field(description="In the shop's time zone.")
    checked: int
    differences: list[DifferenceResponse] = Field(
        description="The differences as found. Our records have been corrected since."
    )
    done_at: datetime | None
