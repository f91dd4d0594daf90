"""Estimates a proposed order's price as a customer would, from the chat and the catalogue.

An estimate has no voucher or tax. It is only compared with other amounts, and never booked.
"""

from collections.abc import Sequence

from commerce_agent.domain.entities.proposals.content import ProposedLine
from commerce_agent.domain.value_objects.catalogue.options import line_amount
from commerce_agent.domain.value_objects.orders.deals import DealTerms
from shared.kernel.money import Money, Price


def estimate_goods(
    lines: Sequence[ProposedLine], list_prices: Sequence[Price | None]
) -> Money | None:
    """Add up the lines at their agreed or else listed prices. ``None`` if a line has neither."""
    total: Money | None = None
    for line, listed in zip(lines, list_prices, strict=True):
        price = line.agreed_price or listed
        if price is None:
            return None
        cost = line_amount(price, line.quantity)
        total = cost if total is None else total + cost
    return total


def estimate_total(
    goods: Money | None, deal: DealTerms, *, usual_fee: Money | None = None
) -> Money | None:
    """Apply a deal to the goods' estimate, and add its shipping fee or else the usual one."""
    goods = deal.goods_total or goods
    if goods is None:
        return None
    discount = deal.discount.amount if deal.discount else goods.amount * (deal.percent or 0) // 100
    fee = deal.shipping_fee or usual_fee
    return Money(max(goods.amount - discount, 0) + (fee.amount if fee else 0), goods.currency)
