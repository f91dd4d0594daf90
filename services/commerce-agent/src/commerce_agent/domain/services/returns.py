"""Rules of returns: which units can come back, and what they are worth."""

from collections import Counter
from collections.abc import Collection, Iterable, Sequence

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import (
    Return,
    ReturnLine,
    ReturnStatus,
    ReturnUnderWay,
)
from commerce_agent.domain.services.refund_shares import quote_refund
from commerce_agent.domain.value_objects.ids import LineId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.pricing import (
    RefundItems,
    Share,
)


def returnable(order: Order, returns: Collection[Return]) -> dict[LineId, int]:
    """Return the units of each line that the customer has, and that no refund or return covers."""
    is_in_transit = order.fulfilment_status is FulfilmentStatus.SHIPPED and not order.is_pick_up
    has_left = is_in_transit or order.fulfilment_status is FulfilmentStatus.DELIVERED
    if not has_left or order.status is OrderStatus.REFUNDED or order.delivery is None:
        return {}
    refunded = _refunded(order) + _units(order, order.refunds.owed)
    # A completed return is among the refunds, unless its provider has refused that refund.
    used_up = (refunded | _completed(returns)) + _open(returns)
    return dict(Counter({each.id: each.quantity for each in order.lines}) - used_up)


def require_outside_returns(order: Order, returns: Collection[Return]) -> None:
    """Raise `ReturnUnderWay` if the requested refund would pay or restock a return's units."""
    used_up = _refunded(order) | _completed(returns if order.refunds.restock else ())
    taken = used_up + _open(returns) + _units(order, order.refunds.owed)
    if returns and any(taken[each.id] > each.quantity for each in order.lines):
        raise ReturnUnderWay


def items_of(lines: Iterable[ReturnLine]) -> RefundItems:
    return RefundItems(lines={each.line_id: each.quantity for each in lines})


def credit_shares(order: Order, lines: Sequence[ReturnLine]) -> list[Share]:
    """Return what the customer paid for each line's units, or owes for them on an unpaid order."""
    if order.status is OrderStatus.REFUNDED:
        return [Share(item="") for _ in lines]
    left = order.paid + order.amount_due.amount
    return [quote_refund(order, items_of([each]), left=left)[0] for each in lines]


def _refunded(order: Order) -> Counter[LineId]:
    return _units(order, (share for each in order.refunds.done for share in each.shares))


def _units(order: Order, shares: Iterable[Share]) -> Counter[LineId]:
    counts = (Counter({order.lines[int(e.item) - 1].id: e.units}) for e in shares if e.units)
    return sum(counts, Counter())


def _open(returns: Iterable[Return]) -> Counter[LineId]:
    return sum((each.units for each in returns if each.status.is_open), Counter())


def _completed(returns: Iterable[Return]) -> Counter[LineId]:
    return sum((e.units for e in returns if e.status is ReturnStatus.COMPLETED), Counter())
