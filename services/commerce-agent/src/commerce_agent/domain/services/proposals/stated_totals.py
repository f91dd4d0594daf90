"""Changes a proposed order so that it costs the sum that staff named in the chat."""

from dataclasses import replace

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.proposals.content import ProposedLine, ProposedOrder
from commerce_agent.domain.services.customer_texts.deals import extra_line_name
from commerce_agent.domain.services.pricing import ChargeKind, sum_of
from shared.kernel.money import Money


def has_other_sum(proposed: ProposedOrder, order: Order) -> bool:
    """Check whether staff named a sum that the priced order does not have."""
    if proposed.stated_total is not None:
        return proposed.stated_total != order.total
    return proposed.deal.goods_total not in (None, order.goods_total)


def may_lower_fee(proposed: ProposedOrder, order: Order) -> bool:
    """Check whether staff named a lower total, and neither they nor a recap named the fee."""
    stated = proposed.stated_total
    if stated is None or proposed.deal.shipping_fee is not None or proposed.basket_id:
        return False
    return stated.amount < order.total.amount and sum_of(order.charges, ChargeKind.SHIPPING) > 0


def stated_fees(stated: Money, order: Order, *, without_fee: Money) -> list[Money]:
    """Return what shipping may have to cost for the named total. The fee may be taxed."""
    room = stated.amount - without_fee.amount
    if room < 0:
        return []
    usual = sum_of(order.charges, ChargeKind.SHIPPING)
    fee = usual * room // (order.total.amount - without_fee.amount)
    return [Money(guess, order.currency) for guess in (fee, fee + 1)]


def with_fee(proposed: ProposedOrder, fee: Money) -> ProposedOrder:
    return replace(proposed, deal=replace(proposed.deal, shipping_fee=fee))


def stated_goods_totals(proposed: ProposedOrder, order: Order) -> list[Money]:
    """Return what the goods may have to cost for the named sum. Pricing shows which is right."""
    if proposed.stated_total is None:
        return [proposed.deal.goods_total] if proposed.deal.goods_total else []

    total = order.total.amount
    goods = order.goods_total.amount
    difference = proposed.stated_total.amount - total
    guesses = [goods + difference]
    if tax := sum_of(order.charges, ChargeKind.TAX):
        for taxed in (goods, total - tax):  # the fees may be taxed too
            untaxed = difference * taxed // (taxed + tax)
            guesses += [goods + untaxed, goods + untaxed + 1]
    return [Money(guess, order.currency) for guess in dict.fromkeys(guesses) if guess > 0]


def with_goods_total(
    proposed: ProposedOrder, order: Order, goods_total: Money, language: str
) -> ProposedOrder:
    """Reach a lower sum by a discount, and a higher one by a line for the difference."""
    deal = replace(proposed.deal.only_shipping(), goods_total=goods_total)
    extra = goods_total.amount - order.goods_total.amount
    if extra <= 0:
        return replace(proposed, deal=deal)

    price = Money(extra, order.currency)
    line = ProposedLine(name=extra_line_name(language), quantity=1, agreed_price=price)
    return replace(proposed, deal=deal, lines=(*proposed.lines, line))
