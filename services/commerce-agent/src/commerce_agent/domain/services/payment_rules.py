"""Does this money pay for this order?"""

from enum import StrEnum

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.order_status import OrderStatus
from shared.kernel.money import Money


class PaymentIssue(StrEnum):
    """What staff have to see to. The values stand in the tickets' source keys."""

    UNDERPAID = "underpaid"
    OVERPAID = "overpaid"
    WRONG_CURRENCY = "wrong_currency"
    PAID_TWICE = "paid_twice"
    PAID_AFTER_CANCELLATION = "paid_after_cancellation"
    PAID_THOUGH_CALLED_OFF = "paid_though_called_off"
    """The money was there before the order could be cancelled."""
    PAID_AFTER_EXPIRY = "paid_after_expiry"
    """And what was ordered is sold out."""
    WRONG_ENVIRONMENT = "wrong_environment"
    """Play money for a real order, or the other way round."""
    UNKNOWN_REFERENCE = "unknown_reference"
    REVERSED = "reversed"
    REFUNDED_ELSEWHERE = "refunded_elsewhere"
    REFUNDED_TWICE = "refunded_twice"
    """By hand, and by the provider after all."""
    DISPUTED = "disputed"
    PROVIDER_SILENT = "provider_silent"
    PROVIDER_REFUSES = "provider_refuses"
    REFUND_REFUSED = "refund_refused"
    REFUND_WITHOUT_AMOUNT = "refund_without_amount"
    """The provider says that a part went back, and not how much."""
    UNCONFIRMED = "unconfirmed"
    """The provider reported money, and its status does not confirm it."""
    UNREADABLE = "unreadable"
    """The provider answered something that could not be interpreted."""


def find_payment_issue(order: Order, money: Money) -> PaymentIssue | None:
    """Why the provider's money does not pay for the order as it stands; ``None``: it does.

    Only exactly what was asked for pays. An order that expired may still be paid: whether its units
    are left is for the stock to say.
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
