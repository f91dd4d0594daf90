"""Splits an order's money over its lines, and each refund over what is left of them.

Every split hands out whole minor units that add up exactly, so a series of refunds returns the
order's total, tax and discount to the last unit.
"""

import math
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any
from uuid import UUID

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.write_off import WriteOffKind
from commerce_agent.domain.services.pricing import ChargeKind, sum_of
from commerce_agent.domain.value_objects.orders.terms import kept_amounts
from commerce_agent.domain.value_objects.pricing import (
    FEES,
    SHIPPING,
    BadRefundItems,
    Refund,
    RefundItems,
    Refunds,
    Share,
    allocate,
)
from shared.kernel.exact import Exact
from shared.kernel.money import divide_half_up


def paid_shares(order: Order) -> list[Share]:
    """Split a priced order's total over its lines, its shipping and its fees.

    Rounding down by more than the fees lowers the other shares, so that none is negative.
    """
    shipping_off = -sum_of(order.charges, ChargeKind.SHIPPING_DISCOUNT)
    shipping = sum_of(order.charges, ChargeKind.SHIPPING) - shipping_off
    shares = _with_kept_total(order, _line_shares(order))
    shares.append(Share(item=SHIPPING, quantity=1, net=shipping, discount=shipping_off))
    fees = order.total.amount - _sum(shares)
    shares.append(Share(item=FEES, quantity=1, net=max(fees, 0)))
    return _lowered(shares, max(-fees, 0))


def refundable(order: Order, left: int) -> list[Share]:
    """Return what is left of each share while ``left`` of the order's payment is not refunded."""
    shares = _unrefunded(order)
    return _without(shares, _unrecorded(shares, left))


def by_items(shares: Sequence[Share], quantities: Mapping[str, Exact]) -> list[Share]:
    """Take some units out of what is left. Raises `BadRefundItems`."""
    left = {each.item: each for each in shares}
    if any(item not in left or not 0 < n <= left[item].quantity for item, n in quantities.items()):
        raise BadRefundItems
    return [_take_units(left[item], units) for item, units in quantities.items()]


def by_amount(shares: Sequence[Share], amount: int) -> list[Share]:
    """Take an amount out of all that is left, in proportion. No units count as returned."""
    if amount == _sum(shares):
        return [each for each in shares if each.amount or each.discount or each.units]
    parts = allocate(amount, [each.amount for each in shares])
    return [
        _take(each, part, discount=divide_half_up(each.discount * part, each.amount))
        for each, part in zip(shares, parts, strict=True)
        if part
    ]


def quote_refund(order: Order, items: RefundItems, *, left: int) -> list[Share]:
    """Return the shares that a refund of these items would have. Raises `BadRefundItems`."""
    if items.shares:
        return list(items.shares)
    positions = {line.id: str(number) for number, line in enumerate(order.lines, start=1)}
    if not items.lines.keys() <= positions.keys():
        raise BadRefundItems
    for line in order.lines:
        line.require_recordable(items.lines.get(line.id, 0))
    quantities = {item: items.lines[key] for key, item in positions.items() if key in items.lines}
    quantities |= {item: 1 for item, on in ((SHIPPING, items.shipping), (FEES, items.fees)) if on}
    return by_items(refundable(order, left), quantities)


def with_rounding(order: Order, items: RefundItems) -> RefundItems:
    """Add what was paid for rounding up to a refund that leaves nothing else of a paid order."""
    if not (items.shares and order.is_paid_by_customer):
        return items
    rest = _without(refundable(order, order.gross_paid), items.shares)
    # a kept total's rounding is on the lines
    rounding = sum_of(order.charges, ChargeKind.ROUNDING) - order.terms.weighing_rounding
    if 0 < _sum(rest) == rest[-1].amount <= rounding:
        return replace(items, shares=(*items.shares, rest[-1]))
    return items


def ask_refund(order: Order, items: RefundItems, *, left: int, restock: bool | None = None) -> int:
    """Note which items the next refund is for, and return its amount. Raises `BadRefundItems`."""
    shares = quote_refund(order, items, left=left)
    if not _sum(shares):
        raise BadRefundItems
    order.request_refund(shares, restock=restock)
    return _sum(shares)


def ask_refund_amount(order: Order, amount: int, *, restock: bool | None = None) -> None:
    """Note that the next refund returns an amount of a paid order's money."""
    order.request_refund(by_amount(refundable(order, order.gross_paid), amount), restock=restock)


def record_refund(
    order: Order,
    amount: int,
    *,
    left: int,
    as_asked: bool,
    at: datetime,
    restock: bool = False,
    refund_id: UUID | None = None,
) -> None:
    """Add a completed refund of ``amount``, out of ``left``, to the order's refunds.

    If ``as_asked``, it pays what is owed of the requested refund, whose units count as refunded
    with its last part. Any other money is split over the whole order.
    """
    refunds = order.refunds
    shares = refundable(order, left)
    owed = _owed(refunds, shares)
    requested = by_amount(owed, min(amount, _sum(owed))) if as_asked and amount < left else []
    rest = amount - _sum(requested)
    other = by_amount(_without(shares, requested), rest) if rest else []
    taken = [
        [replace(each, restocked=each.units if restock else 0) for each in part]
        for part in (requested, other)
    ]
    earlier = Refund(tuple(_unrecorded(_unrefunded(order), left)), at)
    entry = Refund((), at, id=refund_id, is_outside_returns=refunds.is_outside_returns)
    added = (earlier, *(replace(entry, shares=tuple(each)) for each in taken))
    order.add_refunds(*(each for each in added if each.shares))

    owed = _without(owed, requested)
    if _sum(owed) and amount < left:
        order.keep_refund_owed(owed)
    else:
        order.close_refund_request()


def record_exchange(order: Order, items: RefundItems, *, at: datetime) -> int:
    """Take exchanged units out of a paid order, and return the money that leaves it with them."""
    shares = quote_refund(order, items, left=order.gross_paid)
    earlier = Refund(tuple(_unrecorded(_unrefunded(order), order.gross_paid)), at)
    added = (each for each in (earlier, Refund(tuple(shares), at, is_exchange=True)) if each.shares)
    order.add_refunds(*added)
    return _sum(shares)


def refit_refunds(order: Order) -> None:
    """Fit the refunds of a corrected order to its new bill.

    Each keeps its amount and its units. What a share no longer holds is spread over the others.
    """
    for refund in order.take_out_refunds():
        left = _unrefunded(order)
        had = {each.item: each for each in refund.shares}
        kept = [_within(had.get(each.item, Share(item=each.item)), each) for each in left]
        rest = _without(left, kept)
        rest = _without(rest, by_amount(rest, refund.amount - _sum(kept)))
        shares = (
            replace(taken, restocked=own.restocked)
            for taken, own in zip(_without(left, rest), kept, strict=True)
            if taken != Share(item=taken.item)
        )
        order.add_refunds(replace(refund, shares=tuple(shares)))


def _within(share: Share, maximum: Share) -> Share:
    parts = ("net", "service", "tax", "discount")
    capped: dict[str, Any] = {e: min(getattr(share, e), max(getattr(maximum, e), 0)) for e in parts}
    return replace(share, **capped)


def _owed(refunds: Refunds, shares: Sequence[Share]) -> list[Share]:
    """Return the unpaid shares of the requested refund, cut to what other refunds have left."""
    if not refunds.owed:  # an earlier release noted only the quantities
        return by_items(shares, refunds.asked)
    after = _without(shares, refunds.owed)
    if all(min(each.net, each.service, each.tax, each.discount) >= 0 for each in after):
        return list(refunds.owed)
    return by_items(shares, refunds.asked)


def _line_shares(order: Order) -> list[Share]:
    prices = [each.amount.amount for each in order.lines]
    goods = _after_discounts(order)
    # Only the percentage service charge has a label. The flat one belongs to the fees.
    rated = [each for each in (*order.charges, *order.included_charges) if each.label]
    tax = allocate(sum_of(rated, ChargeKind.TAX), goods)
    net = _minus(goods, tax) if order.included_charges else goods
    service = allocate(sum_of(rated, ChargeKind.SERVICE), net)
    net = _minus(net, service) if order.included_charges else net
    return [
        Share(
            item=str(index + 1),
            quantity=line.quantity,
            net=net[index],
            service=service[index],
            tax=tax[index],
            discount=prices[index] - goods[index],
        )
        for index, line in enumerate(order.lines)
    ]


def _with_kept_total(order: Order, shares: list[Share]) -> list[Share]:
    """Put a kept total's rounding on the weighed lines, so that they refund what was paid."""
    kept = order.terms.kept_total
    if kept is None:
        return shares
    lines = zip(order.lines, shares, strict=True)
    weights = [share.net if line.id in kept.line_ids else 0 for line, share in lines]
    if not any(weights):
        return shares
    parts = zip(shares, allocate(kept.rounding, weights), strict=True)
    return [replace(share, net=max(share.net + part, 0)) for share, part in parts]


def _after_discounts(order: Order) -> list[int]:
    """Return each line's price less its part of the discounts that cover it."""
    left = [each.amount.amount for each in order.lines]
    voucher = order.adjustments.voucher
    for charge in (each for each in order.charges if each.kind is ChargeKind.DISCOUNT):
        terms = voucher.discount if voucher and charge.label == voucher.code else None
        weights = [
            price if terms is None or terms.covers(line) else 0
            for line, price in zip(order.lines, left, strict=True)
        ]
        if kept := order.terms.kept_discounts:
            weights = [math.ceil(each) for each in kept_amounts(kept, order.lines)]
            weights = weights if sum(weights) >= -charge.amount.amount else left
        left = _minus(left, allocate(-charge.amount.amount, weights))
    return left


def _unrefunded(order: Order) -> list[Share]:
    """Take the refunds and the waivers out of the paid shares, in the order they happened."""
    waivers = [each for each in order.write_offs if each.kind is WriteOffKind.WAIVED]
    shares = paid_shares(order)
    waived = sum(each.amount for each in waivers)
    for refund in order.refunds.done:
        if waived and refund.at >= waivers[-1].at:
            shares = _lowered(shares, waived)
            waived = 0
        shares = _without(shares, refund.shares)
    return _lowered(shares, waived)


def _lowered(shares: Sequence[Share], amount: int) -> list[Share]:
    """Take money that never came out of the fees, then the prices, and the tax only after them."""
    fees = min(amount, shares[-1].net)
    left = _without(shares, [Share(item=FEES, net=fees)])
    prices = min(amount - fees, sum(each.net for each in left))
    cuts = allocate(prices, [each.net for each in left])
    left = [replace(each, net=each.net - cut) for each, cut in zip(left, cuts, strict=True)]
    cuts = allocate(amount - fees - prices, [each.amount for each in left])
    return [each - _take(each, cut, discount=0) for each, cut in zip(left, cuts, strict=True)]


def _unrecorded(shares: Sequence[Share], left: int) -> list[Share]:
    """Split the refunds that an earlier release made without recording their shares."""
    missing = _sum(shares) - left
    return by_amount(shares, missing) if missing > 0 else []


def _take_units(share: Share, units: Exact) -> Share:
    amount = divide_half_up(share.amount * units, share.quantity)
    discount = divide_half_up(share.discount * units, share.quantity)
    return replace(_take(share, amount, discount=discount), quantity=units)


def _take(share: Share, amount: int, *, discount: int) -> Share:
    net, service, tax = allocate(amount, [share.net, share.service, share.tax])
    return Share(item=share.item, net=net, service=service, tax=tax, discount=discount)


def _without(shares: Sequence[Share], taken: Sequence[Share]) -> list[Share]:
    by_item = {each.item: each for each in taken}
    return [each - by_item[each.item] if each.item in by_item else each for each in shares]


def _minus(amounts: Sequence[int], parts: Sequence[int]) -> list[int]:
    return [amount - part for amount, part in zip(amounts, parts, strict=True)]


def _sum(shares: Sequence[Share]) -> int:
    return sum(each.amount for each in shares)
