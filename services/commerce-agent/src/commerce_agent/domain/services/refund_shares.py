"""Splits an order's money over its lines, and each refund over what is left of them.

Every split hands out whole minor units that add up exactly, so a series of refunds returns the
order's total, tax and discount to the last unit.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.pricing import ChargeKind, sum_of
from commerce_agent.domain.value_objects.pricing import (
    FEES,
    SHIPPING,
    BadRefundItems,
    Refund,
    RefundItems,
    Refunds,
    Share,
    divide_half_up,
)


def allocate(amount: int, weights: Sequence[int]) -> list[int]:
    """Split an amount in proportion to the weights, by largest remainder."""
    whole = sum(weights) or 1
    exact = [divmod(amount * weight, whole) for weight in weights]
    parts = [part for part, _ in exact]
    by_remainder = sorted(range(len(parts)), key=lambda index: -exact[index][1])
    for index in by_remainder[: amount - sum(parts)]:
        parts[index] += 1
    return parts


def paid_shares(order: Order) -> list[Share]:
    """Split a priced order's total over its lines, its shipping and its fees."""
    shipping_off = -sum_of(order.charges, ChargeKind.SHIPPING_DISCOUNT)
    shipping = sum_of(order.charges, ChargeKind.SHIPPING) - shipping_off
    lines = _line_shares(order)
    fees = order.total.amount - shipping - sum(each.amount for each in lines)
    return [
        *lines,
        Share(item=SHIPPING, quantity=1, net=shipping, discount=shipping_off),
        Share(item=FEES, quantity=1, net=fees),
    ]


def refundable(order: Order, left: int) -> list[Share]:
    """Return what is left of each share while ``left`` of the order's payment is not refunded."""
    shares = _unrefunded(order)
    return _without(shares, _unrecorded(shares, left))


def by_items(shares: Sequence[Share], quantities: Mapping[str, int]) -> list[Share]:
    """Take some units out of what is left. Raises `BadRefundItems`."""
    left = {each.item: each for each in shares}
    if any(item not in left or not 0 < n <= left[item].quantity for item, n in quantities.items()):
        raise BadRefundItems
    return [_take_units(left[item], units) for item, units in quantities.items()]


def by_amount(shares: Sequence[Share], amount: int) -> list[Share]:
    """Take an amount out of all that is left, in proportion. No units count as returned."""
    if amount == _sum(shares):
        return [each for each in shares if each.amount or each.discount]
    parts = allocate(amount, [each.amount for each in shares])
    return [
        _take(each, part, discount=divide_half_up(each.discount * part, each.amount))
        for each, part in zip(shares, parts, strict=True)
        if part
    ]


def quote_refund(order: Order, items: RefundItems, *, left: int) -> list[Share]:
    """Return the shares that a refund of these items would have. Raises `BadRefundItems`."""
    positions = {line.id: str(number) for number, line in enumerate(order.lines, start=1)}
    if not items.lines.keys() <= positions.keys():
        raise BadRefundItems
    quantities = {item: items.lines[key] for key, item in positions.items() if key in items.lines}
    quantities |= {item: 1 for item, on in ((SHIPPING, items.shipping), (FEES, items.fees)) if on}
    return by_items(refundable(order, left), quantities)


def ask_refund(order: Order, items: RefundItems, *, left: int) -> int:
    """Note which items the next refund is for, and return its amount. Raises `BadRefundItems`."""
    shares = quote_refund(order, items, left=left)
    if not _sum(shares):
        raise BadRefundItems
    order.refunds = replace(order.refunds, asked={each.item: each.quantity for each in shares})
    return _sum(shares)


def record_refund(order: Order, amount: int, *, left: int, as_asked: bool, at: datetime) -> None:
    """Add a completed refund of ``amount``, out of ``left``, to the order's refunds.

    It is split over the items that were asked for if ``as_asked`` and they come to the amount.
    """
    earlier = _unrecorded(_unrefunded(order), left)
    shares = refundable(order, left)
    taken = by_items(shares, order.refunds.asked) if as_asked else []
    if _sum(taken) != amount or amount == left:
        taken = by_amount(shares, amount)
    added = (Refund(tuple(each), at) for each in (earlier, taken) if each)
    order.refunds = Refunds(done=(*order.refunds.done, *added))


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


def _after_discounts(order: Order) -> list[int]:
    """Return each line's price less its part of the discounts that cover it."""
    left, voucher = [each.amount.amount for each in order.lines], order.adjustments.voucher
    for charge in (each for each in order.charges if each.kind is ChargeKind.DISCOUNT):
        terms = voucher.discount if voucher and charge.label == voucher.code else None
        weights = [
            price if terms is None or terms.covers(line) else 0
            for line, price in zip(order.lines, left, strict=True)
        ]
        left = _minus(left, allocate(-charge.amount.amount, weights))
    return left


def _unrefunded(order: Order) -> list[Share]:
    shares = paid_shares(order)
    for refund in order.refunds.done:
        shares = _without(shares, refund.shares)
    return shares


def _unrecorded(shares: Sequence[Share], left: int) -> list[Share]:
    """Split the refunds that an earlier release made without recording their shares."""
    missing = _sum(shares) - left
    return by_amount(shares, missing) if missing > 0 else []


def _take_units(share: Share, units: int) -> Share:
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
