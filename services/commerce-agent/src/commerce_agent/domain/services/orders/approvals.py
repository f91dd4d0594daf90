"""Rules for the orders that a customer cannot place without the approval of staff."""

from collections.abc import Sequence
from statistics import median_high
from typing import Final

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.deposits import DepositSettings

_TYPICAL_ORDERS: Final = 5
_TYPICAL_ITEMS: Final = 15
_MIN_ORDERS: Final = 5


def needs_approval(order: Order, settings: DepositSettings, original: Order | None = None) -> bool:
    """Check whether a shown basket asks the shop to work unpaid beyond what it has allowed.

    ``original`` is the order that the basket corrects.
    """
    if original is not None and _is_within(order, original):
        return False
    if order.adjustments.credit:
        return order.exceeds_credit
    if original is not None and original.collect_later:
        return order.total.amount > original.total.amount  # only staff extend their credit
    is_prepaid = not order.is_paid_at_hand_over or order.deposit > 0
    return not is_prepaid and settings.needs_approval(order.total.amount)


def _is_within(change: Order, original: Order) -> bool:
    """Check that the shop already works unpaid on as much, for the same time."""
    times = {each.delivery and each.delivery.scheduled_for for each in (change, original)}
    is_accepted = original.runs_unpaid and not original.lacks_deposit
    return is_accepted and len(times) == 1 and change.total.amount <= original.total.amount


def suggested_limit(totals: Sequence[int], prices: Sequence[int]) -> int | None:
    """Suggest a round amount well above a typical order or, in a new shop, a typical price."""
    if len(totals) >= _MIN_ORDERS:
        amount = median_high(totals) * _TYPICAL_ORDERS
    elif prices:
        amount = median_high(prices) * _TYPICAL_ITEMS
    else:
        return None
    digits = len(str(amount))
    return round(amount, 1 - digits)
