"""Rules that decide whether a received payment can be applied to an order."""

from enum import StrEnum

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.order_status import OrderStatus
from shared.kernel.money import Money


class PaymentIssue(StrEnum):
    """A payment problem that staff must handle. The values appear in tickets' source keys."""

    UNDERPAID = "underpaid"
    OVERPAID = "overpaid"
    SURPLUS = "surplus"
    """Staff recorded more than the total: the order is paid, and the rest is owed."""
    WRONG_CURRENCY = "wrong_currency"
    PAID_TWICE = "paid_twice"
    PAID_AFTER_CANCELLATION = "paid_after_cancellation"
    """Also for an order that expired and was then replaced by a changed one."""
    PAID_THOUGH_CALLED_OFF = "paid_though_called_off"
    """The payment arrived before a pending cancellation completed."""
    PAID_AFTER_EXPIRY = "paid_after_expiry"
    """Paid after the order expired, and its stock is sold out."""
    VOUCHER_USED_UP = "voucher_used_up"
    """Paid after the order expired, and another order has taken its voucher's use."""
    WRONG_ENVIRONMENT = "wrong_environment"
    """A test payment for a production order, or the reverse."""
    UNKNOWN_REFERENCE = "unknown_reference"
    REVERSED = "reversed"
    REFUNDED_ELSEWHERE = "refunded_elsewhere"
    REFUNDED_TWICE = "refunded_twice"
    """Refunded manually and then also by the provider."""
    DISPUTED = "disputed"
    PROVIDER_SILENT = "provider_silent"
    PROVIDER_REFUSES = "provider_refuses"
    REFUND_REFUSED = "refund_refused"
    REFUND_WITHOUT_AMOUNT = "refund_without_amount"
    """The provider reports a partial refund without an amount."""
    UNCONFIRMED = "unconfirmed"
    """The provider reported money, and its status does not confirm it."""
    UNREADABLE = "unreadable"
    """The provider answered something that could not be interpreted."""


def find_payment_issue(order: Order, money: Money) -> PaymentIssue | None:
    """Return the reason a payment cannot be applied to the order, or ``None`` if it can.

    Only the exact total is accepted. An expired order may still be paid; the caller checks its
    stock.
    """
    if money.currency != order.total.currency:
        return PaymentIssue.WRONG_CURRENCY
    if money.amount != order.total.amount:
        short = money.amount < order.total.amount
        return PaymentIssue.UNDERPAID if short else PaymentIssue.OVERPAID
    if order.status in (OrderStatus.CONFIRMED, OrderStatus.EXPIRED):
        return None
    if order.status in (OrderStatus.CANCELLED, OrderStatus.REFUNDED):
        return PaymentIssue.PAID_AFTER_CANCELLATION
    return PaymentIssue.PAID_TWICE
