"""Rules of returns: which units can come back, and what they are worth."""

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
from commerce_agent.domain.value_objects.pricing import Refund, RefundItems, Share
from shared.kernel.exact import Exact, Tally


def returnable(order: Order, returns: Collection[Return]) -> dict[LineId, Exact]:
    """Return the units of each line that the customer has, and that no refund or return covers."""
    if not order.kind.rules.counts_as_sale:
        return {}
    is_in_transit = order.fulfilment_status is FulfilmentStatus.SHIPPED and not order.is_pick_up
    has_left = is_in_transit or order.fulfilment_status is FulfilmentStatus.DELIVERED
    if not has_left or order.status is OrderStatus.REFUNDED or order.delivery is None:
        return {}
    return dict(kept_units(order, returns))


def kept_units(order: Order, returns: Collection[Return]) -> Tally[LineId]:
    """Count the units of each line that no refund or return covers."""
    refunded = _refunded(order) + _units(order, order.refunds.owed)
    # A completed return is among the refunds, unless its provider has refused that refund.
    used_up = (refunded | _completed(returns)) + _unbooked(order, returns, closed=True)
    return Tally({each.id: each.quantity for each in order.lines}) - used_up


def is_all_back(order: Order, returns: Collection[Return]) -> bool:
    """Check whether every unit has come back, and no replacement stands for any."""
    back = sum(
        (
            each.units
            for each in returns
            if each.received_at
            and not (each.replacement_id or (each.status.is_open and each.is_exchange))
        ),
        Tally[LineId](),
    )
    return bool(back) and all(back[each.id] >= each.quantity for each in order.lines)


def shows_delivery(
    order: Order, returns: Collection[Return], *, approving: Return | None = None
) -> bool:
    """Check whether returns show that a COD parcel which counts as in transit was delivered.

    Only a whole parcel without an exchange can have been refused at the door.
    """
    is_in_transit = order.is_sent_cod and order.fulfilment_status is FulfilmentStatus.SHIPPED
    if not (order.awaits_cash and is_in_transit):
        return False
    accepted = [e for e in returns if e.status is ReturnStatus.APPROVED or e.received_at]
    accepted += [approving] if approving else []
    is_opened = any(each.is_exchange for each in accepted) or bool(kept_units(order, returns))
    return bool(accepted) and is_opened


def require_outside_returns(order: Order, returns: Collection[Return]) -> None:
    """Raise `ReturnUnderWay` if the requested refund would pay or restock a return's units."""
    restocks = bool(order.refunds.restock)
    used_up = _refunded(order) | _completed(returns if restocks else ())
    taken = used_up + _unbooked(order, returns, closed=restocks) + _units(order, order.refunds.owed)
    if returns and any(taken[each.id] > each.quantity for each in order.lines):
        raise ReturnUnderWay


def may_pay_ended_return(order: Order, returns: Collection[Return]) -> bool:
    """Check whether the requested refund has lines of a return that ended without its money."""
    closed = _unbooked(order, (each for each in returns if each.is_closed), closed=True)
    unpaid = closed + (_completed(returns) - _refunded(order))
    return bool(unpaid & _units(order, order.refunds.owed))


def items_of(lines: Iterable[ReturnLine]) -> RefundItems:
    return RefundItems(lines={each.line_id: each.quantity for each in lines})


def credit_shares(order: Order, lines: Sequence[ReturnLine]) -> list[Share]:
    """Return what the customer paid for each line's units, or owes for them on an unpaid order."""
    if order.status is OrderStatus.REFUNDED:
        return [Share(item="") for _ in lines]
    left = order.gross_paid + order.customer_due.amount
    return [quote_refund(order, items_of([each]), left=left)[0] for each in lines]


def credit_of(order: Order, order_return: Return) -> Refund | None:
    """Return the entry with which this return lowered the order's debt."""
    return next((each for each in order.refunds.done if each.return_id == order_return.id), None)


def _refunded(order: Order) -> Tally[LineId]:
    return _units(order, (share for each in order.refunds.done for share in each.shares))


def _units(order: Order, shares: Iterable[Share]) -> Tally[LineId]:
    counts = (Tally({order.lines[int(e.item) - 1].id: e.units}) for e in shares if e.units)
    return sum(counts, Tally())


def _unbooked(order: Order, returns: Iterable[Return], *, closed: bool) -> Tally[LineId]:
    """Count the units of open returns, and of ``closed`` ones, that are not among the refunds."""
    units = Tally[LineId]()
    for each in returns:
        if each.status.is_open or (closed and each.is_closed):
            credit = credit_of(order, each)
            units += each.units - _units(order, credit.shares if credit else ())
    return units


def _completed(returns: Iterable[Return]) -> Tally[LineId]:
    return sum((e.units for e in returns if e.status is ReturnStatus.COMPLETED), Tally())
