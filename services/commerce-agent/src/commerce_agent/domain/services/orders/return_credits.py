"""Credits: the part of a return's value that lowers what is still due on its order.

A credit is an entry among the order's refunds. It is booked when the parcel arrives, and stays
provisional while its return is open and its order unpaid, because the return may be closed or the
full amount may still come. It names its units only if it covers their whole value. A customer who
has paid a courier gets no credit.
"""

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import datetime

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return, ReturnStatus
from commerce_agent.domain.services.refund_shares import by_amount, quote_refund
from commerce_agent.domain.services.returns import credit_of, credit_shares, items_of, kept_units
from commerce_agent.domain.value_objects.ids import LineId, ReturnId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.pricing import Refund, RefundItems, Share
from shared.kernel.exact import Exact, Tally


def book_credit(order: Order, order_return: Return, *, at: datetime, whole: bool = False) -> None:
    """Lower an unpaid order's debt by a return's value, at most to zero.

    With ``whole``, it takes all of the units off an order that is about to be cancelled.
    """
    if order.status is not OrderStatus.CONFIRMED or order.awaits_remittance:
        return
    shares = credit_shares(order, order_return.lines)
    value = sum(each.amount for each in shares)
    if taken := by_amount(shares, value if whole else min(value, order.amount_due.amount)):
        entry = Refund(tuple(taken), at, is_credit=True, return_id=order_return.id)
        order.add_refunds(entry)


def credit_other_arrivals(order: Order, returns: Collection[Return], *, at: datetime) -> None:
    """Take the units that came back without a credit or a refund off an order that is cancelled."""
    remaining = Tally({each.id: each.quantity for each in order.refunds.remaining(order.lines)})
    _credit_units(order, remaining - kept_units(order, returns), at=at)


def credit_lost_units(order: Order, *, at: datetime) -> None:
    """Take the remaining units off an order that is cancelled, so that none is restocked."""
    remaining = {each.id: each.quantity for each in order.refunds.remaining(order.lines)}
    _credit_units(order, remaining, at=at)


def _credit_units(order: Order, units: Mapping[LineId, Exact], *, at: datetime) -> None:
    if units:
        shares = quote_refund(
            order, RefundItems(lines=dict(units.items())), left=order.total.amount
        )
        entry = Refund(tuple(shares), at, is_credit=True)
        order.add_refunds(entry)


def drop_credits(order: Order, returns: Collection[Return]) -> None:
    """Take back the provisional credits."""
    if order.status is OrderStatus.CONFIRMED:
        open_ids = {each.id for each in returns if each.status.is_open}
        order.drop_credits_of(open_ids)


def renew_credits(order: Order, returns: Collection[Return], *, at: datetime) -> None:
    """Book the provisional credits again. An exchange has none: its replacement takes the debt."""
    drop_credits(order, returns)
    for each in returns:
        if each.status is ReturnStatus.RECEIVED and not each.is_exchange:
            book_credit(order, each, at=at)


def rebook_credits(order: Order, returns: Collection[Return], *, at: datetime) -> None:
    """Do as `renew_credits`, and note on each open return what it takes off the debt."""
    drop_credits(order, returns)
    parts = share_debt(order, returns)
    for each in returns:
        if each.id in parts:
            each.record_deduction(parts[each.id])
    renew_credits(order, returns, at=at)


def share_debt(order: Order, returns: Collection[Return]) -> dict[ReturnId, int]:
    """Divide the debt of an order without provisional credits among its open returns.

    Those that hold a credit come first, and those that are only requested come last.
    """
    left = order.customer_due.amount
    parts = {}
    for each in sorted(returns, key=lambda e: (not e.amounts, not e.received_at, e.is_exchange)):
        if each.status.is_open and order.amount_due.amount:
            parts[each.id] = min(left, sum(e.amount for e in credit_shares(order, each.lines)))
            left -= parts[each.id]
    return parts


def before_credit(order: Order, order_return: Return) -> Order:
    """Return a copy on which the return's units can be priced: its credit counts as paid."""
    if (credit := credit_of(order, order_return)) is None:
        return order
    done = tuple(each for each in order.refunds.done if each is not credit)
    return replace(
        order, refunds=replace(order.refunds, done=done), paid=order.paid + credit.amount
    )


def paid_part(order: Order, order_return: Return) -> RefundItems:
    """Return the part of a return that its credit leaves: the money to refund or to move."""
    credit = credit_of(order, order_return)
    if credit and any(each.units for each in credit.shares):
        return RefundItems()
    shares = credit_shares(before_credit(order, order_return), order_return.lines)
    taken = {each.item: each for each in credit.shares} if credit else {}
    rest = tuple(each - taken.get(each.item, Share(item=each.item)) for each in shares)
    return replace(items_of(order_return.lines), shares=rest)
