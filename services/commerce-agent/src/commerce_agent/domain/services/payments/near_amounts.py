"""The amounts that settle what is due, once staff accept them.

A unique code labels a transfer and is no debt. Customers leave it out, or round the total up.
The difference becomes a rounding on the bill, so the total equals the money that came.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import TypeAlias

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.payments.rounding import is_coins, max_distance
from commerce_agent.domain.services.pricing import ChargeKind, sum_of
from commerce_agent.domain.services.refund_shares import refit_refunds
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.money import Money

Claim: TypeAlias = tuple[Order, Money | None]
"""An order with the sum that is named for it, or ``None`` for what is due."""


@dataclass(frozen=True, slots=True)
class NearRange:
    """An amount that is asked for, and the least and the most that settle it, in minor units."""

    exact: int
    low: int
    high: int
    step: int = 1
    """Customers round up to a multiple of this."""

    @classmethod
    def only(cls, amount: int) -> NearRange:
        return cls(amount, amount, amount)

    def __contains__(self, amount: int) -> bool:
        return self.low <= amount <= self.high


def near_range(due: int, code: int, currency: str) -> NearRange:
    """Return the range from ``due`` without its ``code`` up to the next round amount.

    That is a multiple of Rp1.000, or of 100 minor units. A round ``due`` is not rounded further.
    """
    if due <= 0:
        return NearRange.only(0)
    step = max_distance(currency) + 1
    return NearRange(due, low=max(due - code, 1), high=_round_up(due, step), step=step)


def near_sum(ranges: Iterable[NearRange]) -> NearRange:
    """Return the range of one transfer for several amounts.

    It may lack every code, but is rounded up only once: either the sum or one of the amounts.
    """
    parts = list(ranges)
    exact = sum(part.exact for part in parts)
    step = max((part.step for part in parts), default=1)
    extras = [part.high - part.exact for part in parts]
    extra_of_sum = min(_round_up(exact, step) - exact, sum(extras))
    high = exact + max([extra_of_sum, *extras])
    return NearRange(exact, low=sum(part.low for part in parts), high=high, step=step)


def divide(amount: int, ranges: Sequence[NearRange]) -> list[int]:
    """Split an amount within `near_sum` into one within each range. The first ones differ first."""
    difference = amount - near_sum(ranges).exact
    parts = []
    for near in ranges:
        part = min(max(near.exact + difference, near.low), near.high)
        difference -= part - near.exact
        parts.append(part)
    return parts


def near_outstanding(order: Order) -> NearRange:
    """Return the range that pays an order in full."""
    due = order.outstanding.amount
    if involves_courier(order):
        return NearRange.only(due)
    dropped = max(-order.terms.near_rounding, 0)
    return near_range(due, max(_code_of(order) - dropped, 0), order.currency)


def near_due_now(order: Order) -> NearRange:
    """Return the range of the next payment: the deposit, or else all that is outstanding."""
    if not order.is_deposit_due:
        return near_outstanding(order)
    code = max(_code_of(order) - order.terms.balance_code, 0)
    return near_range(order.due_now.amount, code, order.currency)


def near_earlier(order: Order) -> list[NearRange]:
    """Return the range of each amount that was due before a correction."""
    if involves_courier(order):
        return []
    return [near_range(due, _code_of(order), order.currency) for due in order.earlier_dues]


def settles_as_earlier(order: Order, amount: int, method: ManualMethod | None) -> bool:
    """Check for an amount that was due before a correction, and is within a rounding of today's."""
    difference = amount - order.outstanding.amount
    gets_change = method is ManualMethod.CASH and difference > 0
    if gets_change or not is_coins(difference, order.currency):
        return False
    return any(amount in near for near in near_earlier(order))


def settles_in_full(orders: Iterable[Order], amount: int, method: ManualMethod | None) -> bool:
    """Check whether an amount leaves nothing due on these orders, and nothing to give back."""
    return _is_accepted(amount, near_sum(map(near_outstanding, orders)), method)


def is_near(orders: Iterable[Order], amount: int, method: ManualMethod) -> bool:
    """Check whether an amount is near the orders' totals or next payments."""
    return _near_parts([(order, None) for order in orders], amount, method) is not None


def _near_parts(claims: Sequence[Claim], amount: int, method: ManualMethod) -> list[int] | None:
    """Divide an amount that is near the orders' totals or next payments; else return ``None``.

    A sum that is named for an order stays.
    """
    for range_of in (near_outstanding, near_due_now):
        ranges = [
            range_of(order) if named is None else NearRange.only(named.amount)
            for order, named in claims
        ]
        if _is_accepted(amount, near_sum(ranges), method):
            return divide(amount, ranges)
    return None


def accept_near(claims: Sequence[Claim], amount: int, method: ManualMethod) -> Sequence[Claim]:
    """Round the orders that a near amount pays in full, and return what each claims of it.

    A deposit's difference goes to the balance. Any other amount leaves the claims as they are.
    """
    parts = _near_parts(claims, amount, method)
    if parts is None:
        return claims

    accepted = []
    for (order, named), part in zip(claims, parts, strict=True):
        if named is None and part in near_outstanding(order):
            round_order(order, part - order.outstanding.amount)
        accepted.append((order, named or Money(part, order.currency)))
    return accepted


def round_order(order: Order, amount: int) -> None:
    """Add a signed amount to an order's total, and fit its earlier refunds to that bill."""
    if amount:
        order.round_total(amount)
        refit_refunds(order)


def undo_rounding(order: Order) -> None:
    """Give an order that lost money the total that was asked, if its customer then still owes.

    What a courier collects stays as it is.
    """
    rounding = order.terms.near_rounding
    owed = order.outstanding.amount
    if order.is_sent_cod:
        owed = min(owed, order.uncollected)
    if owed > max(rounding, 0):
        round_order(order, -rounding)


def near_recorded(order: Order, recorded: int) -> NearRange:
    """Return the range to which the money that was recorded for an order can be corrected."""
    if involves_courier(order) or not (order.status.is_paid or order.owes_rest):
        return NearRange.only(recorded)

    code = _code_of(order)
    rounding = order.terms.near_rounding
    asked = near_range(order.deposit, code, order.currency)
    if recorded not in asked:
        asked = near_range(recorded - min(rounding, 0), code, order.currency)

    if order.owes_rest:  # a correction does not complete a sale
        high = min(asked.high, recorded + order.outstanding.amount - 1)
        return replace(asked, exact=recorded, high=high)
    paid_above_price = max(code + rounding, 0)
    return replace(asked, exact=recorded, low=max(recorded - paid_above_price, 1))


def near_shares(receipt: Payment, orders: Mapping[OrderId, Order]) -> dict[OrderId, NearRange]:
    """Return `near_recorded` for each order that a receipt pays.

    What was refunded or is unapplied counts with the first, so that they add up to what came.
    """
    is_by_itself = receipt.is_recorded and receipt.courier_account_id is None
    is_net = receipt.kept_fees or receipt.borne_fees or receipt.advances
    if is_net or not is_by_itself:
        return {receipt.order_id: NearRange.only(receipt.balance.captured)}

    elsewhere = receipt.balance.captured - receipt.balance.allocated
    shares = {}
    for order_id, applied in receipt.applied.items():
        near = near_recorded(orders[order_id], applied + elsewhere)
        shares[order_id] = replace(near, low=max(near.low, elsewhere + 1))
        elsewhere = 0
    return shares or {receipt.order_id: NearRange.only(elsewhere)}


def near_receipt(receipt: Payment, orders: Mapping[OrderId, Order]) -> NearRange:
    """Return the amounts to which a receipt can be corrected. ``orders`` has those that it pays."""
    return near_sum(near_shares(receipt, orders).values())


def _round_up(amount: int, step: int) -> int:
    return amount + -amount % step


def _is_accepted(amount: int, near: NearRange, method: ManualMethod | None) -> bool:
    gets_change = method is ManualMethod.CASH and amount > near.exact
    return amount in near and not gets_change


def _code_of(order: Order) -> int:
    return sum_of(order.charges, ChargeKind.UNIQUE_AMOUNT)


def involves_courier(order: Order) -> bool:
    """Check for a bill that cannot be rounded, because a courier's account is charged with it."""
    return order.is_sent_cod or order.advanced > 0
