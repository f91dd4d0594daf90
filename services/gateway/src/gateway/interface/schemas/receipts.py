"""Request schemas for money that staff book themselves."""

from typing import Self

from pydantic import Field, model_validator

from commerce_agent.application.services.payments.booking import ReceiptOptions
from commerce_agent.domain.services.payments.differences import Answer
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod
from gateway.interface.schemas.common import Moment, RequestBody
from gateway.interface.schemas.money import AmountInput
from shared.kernel import limits
from shared.kernel.money import Money

_PAID_AT = "The date on the bank's statement. The books count the day on which it is recorded."
_PAID_INTO = (
    "The number or the bank of one of the shop's accounts. If it has several, a transfer without"
    " this returns 422 `bad_receipt`, with them in `data.choices`."
)
_OVERPAYMENT = "Accept more than is due, and keep the rest for the customer."
_NEAR = (
    "Let anything from what is due without its unique code up to the next Rp1.000 settle it. The"
    " difference becomes a `rounding` charge. Cash is not rounded up."
)
_SHIPPING = (
    "Whether a courier's `fee` includes the charges of the COD parcels' bookings, which then count"
    " once. Needed with a fee if they have any."
)
ANSWER = (
    "What a difference from what is due is: one of the `answers` in the `data` of `amount_too_low`"
    " or `amount_too_high`. With `debts`, a surplus beyond them all needs `allow_overpayment`."
)
_UNAPPLIED = "Pay nothing with it: it is the customer's until it is refunded or applied."
_HONOUR = "Pay an expired order although its voucher has been used up since."


class _Receipt(RequestBody):
    method: ManualMethod
    amount: AmountInput = Field(description="What the shop received.")
    note: str = Field(
        default="", max_length=limits.PAYMENT_NOTE, description="Such as the transfer's reference."
    )
    allow_overpayment: bool = Field(default=False, description=_OVERPAYMENT)
    allow_partial: bool = Field(default=False, description="Accept less than is due.")
    accept_near: bool = Field(default=False, description=_NEAR)
    answer: Answer | None = Field(default=None, description=ANSWER)
    fee: AmountInput | None = Field(
        default=None, description="What a courier or a bank kept. It counts as paid."
    )
    fee_includes_shipping: bool | None = Field(default=None, description=_SHIPPING)
    paid_at: Moment | None = Field(default=None, description=_PAID_AT)
    paid_into: str | None = Field(default=None, max_length=limits.PAID_INTO, description=_PAID_INTO)
    honour_voucher: bool = Field(default=False, description=_HONOUR)

    def options(self) -> ReceiptOptions:
        fee = self.fee.money() if self.fee else None
        return self.build(ReceiptOptions, but=("method", "amount", "orders"), fee=fee)


class PaymentRecord(_Receipt):
    """Money that the shop received outside a provider."""

    as_unapplied: bool = Field(default=False, description=_UNAPPLIED)


class DebtPaymentRecord(_Receipt):
    """Money for a customer's debts."""

    allow_partial: bool = Field(default=True, description="Let it pay a part of a debt.")


class ProofApproval(RequestBody):
    """The money that arrived for a payment proof."""

    amount: AmountInput | None = Field(
        default=None, description="Null is what was asked for: the deposit, or else what is due."
    )
    allow_partial: bool = Field(default=False, description="Accept less than is due.")
    allow_overpayment: bool = Field(default=False, description=_OVERPAYMENT)
    as_unapplied: bool = Field(default=False, description=_UNAPPLIED)
    accept_near: bool = Field(default=False, description=_NEAR)
    answer: Answer | None = Field(default=None, description=ANSWER)
    paid_at: Moment | None = Field(default=None, description=_PAID_AT)
    paid_into: str | None = Field(default=None, max_length=limits.PAID_INTO, description=_PAID_INTO)
    honour_voucher: bool = Field(default=False, description=_HONOUR)

    def options(self) -> ReceiptOptions:
        return self.build(ReceiptOptions, but=("amount",))


class PaidOrder(RequestBody):
    order_id: OrderId
    amount: AmountInput | None = Field(
        default=None, description="Its part, before the fee. Null is all that is due."
    )


class SharedPaymentRecord(_Receipt):
    """One transfer or remittance for several orders."""

    orders: list[PaidOrder] = Field(
        min_length=1,
        max_length=limits.PAID_ORDERS,
        description="With `allow_partial`, the last one gets less.",
    )

    @model_validator(mode="after")
    def _check_orders(self) -> Self:
        if len(self.claims()) < len(self.orders):
            raise ValueError("name each order once")
        if self.answer and any(each.amount for each in self.orders):
            raise ValueError("give either answer or the orders' amounts")
        return self

    def claims(self) -> dict[OrderId, Money | None]:
        return {each.order_id: each.amount.money() if each.amount else None for each in self.orders}


class PaymentApplication(RequestBody):
    order_id: OrderId = Field(description="An unpaid order of the same customer.")
    amount: AmountInput | None = Field(default=None, description="Null applies as much as fits.")
    honour_voucher: bool = Field(default=False, description=_HONOUR)


class PaymentCorrection(RequestBody):
    """The right details of a recorded payment. Omitted ones stay."""

    amount: AmountInput | None = Field(
        default=None, description="What came, if the unique code was left out or it was rounded up."
    )
    method: ManualMethod | None = None
    paid_into: str | None = Field(default=None, max_length=limits.PAID_INTO, description=_PAID_INTO)
    paid_at: Moment | None = Field(default=None, description=_PAID_AT)
    reason: str = Field(default="", max_length=limits.REASON)


class Waiver(RequestBody):
    reason: str = Field(min_length=1, max_length=limits.REASON)
