"""Form fields for percentages, discounts and shipping fees, as people type them."""

from dataclasses import replace
from decimal import Decimal, InvalidOperation

from pydantic import Field

from commerce_agent.application.services.orders.new_order import NewOrder
from commerce_agent.domain.value_objects.delivery import DeliveryMethod
from commerce_agent.domain.value_objects.pricing import (
    BadDiscount,
    BadPercent,
    Discount,
    Percent,
    StaffDiscount,
    StaffShippingFee,
)
from commerce_agent.domain.value_objects.tenants.role import Right
from commerce_agent.domain.value_objects.text import BadText
from gateway.interface.console.forms import FieldError, FormModel, errors_on, parse_money
from gateway.interface.console.view import View
from gateway.interface.i18n.translations import _
from shared.kernel import limits


class AdjustmentForm(FormModel):
    voucher: str = Field(default="", max_length=limits.TYPED_VOUCHER_CODE)
    discount: str = Field(default="", max_length=limits.AMOUNT)
    shipping_fee: str = Field(default="", max_length=limits.AMOUNT)
    reason: str = Field(default="", max_length=limits.REASON)

    def adjust(self, view: View, new: NewOrder) -> NewOrder:
        """Add what was entered to an order made by hand. Raises `RightMissing`, `FieldError`."""
        fee = self.shipping_fee if new.delivery.method is DeliveryMethod.SHIPPING else ""
        return replace(
            new,
            voucher_code=self.voucher,
            discount=staff_discount(view, self.discount, self.reason) if self.discount else None,
            shipping_fee=staff_shipping_fee(view, fee, self.reason) if fee else None,
        )


def parse_percent(field: str, text: str) -> Percent:
    """Read ``10``, ``12,5`` or ``12.5%``; no text is zero. Raises `FieldError`."""
    try:
        return Percent.parse(Decimal(text.rstrip("% ").replace(",", ".") or 0))
    except (InvalidOperation, BadPercent) as error:
        raise FieldError(field, _("Enter a percentage up to 100, such as 10 or 12,5.")) from error


def parse_positive(field: str, text: str, currency: str) -> int:
    """Read an amount above zero, in minor units. Raises `FieldError`."""
    if not (amount := parse_money(field, text, currency).amount):
        raise FieldError(field, _("Enter more than zero."))
    return amount


def staff_discount(view: View, text: str, reason: str) -> StaffDiscount:
    """Read the member's discount: ``10%`` or an amount. Raises `RightMissing`, `FieldError`."""
    view.caller.require_right(Right.DISCOUNT)
    with errors_on("discount", BadDiscount), errors_on("reason", BadText):
        if text.endswith("%"):
            discount = Discount(percent_off=parse_percent("discount", text))
        else:
            discount = Discount(amount_off=parse_positive("discount", text, view.shop.currency))
        return StaffDiscount(discount=discount, reason=_required(reason), actor=view.caller.name)


def staff_shipping_fee(view: View, text: str, reason: str) -> StaffShippingFee:
    """Read the member's shipping fee. Raises `RightMissing`, `FieldError`."""
    view.caller.require_right(Right.DISCOUNT)
    amount = parse_money("shipping_fee", text, view.shop.currency).amount
    with errors_on("reason", BadText):
        return StaffShippingFee(amount=amount, reason=_required(reason), actor=view.caller.name)


def _required(reason: str) -> str:
    if not reason:
        raise FieldError("reason", _("Give a reason for the discount or the shipping fee."))
    return reason
