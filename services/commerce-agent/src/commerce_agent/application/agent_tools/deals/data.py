"""A basket's deal, as the model sees it."""

from typing import Any, Final

from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.orders.deals import Deal, DealStatus
from shared.kernel.money import Money

_NOTES: Final = {
    DealStatus.WAITING: "Not granted yet. Code sends the recap when staff decide. If the customer"
    " would rather order without it, propose discount 0.",
    DealStatus.APPROVED: "The basket's price includes it.",
    DealStatus.DECLINED: "Staff said no. The basket's price holds.",
    DealStatus.REPLACED: "Staff set the price themselves. The basket's price holds.",
    DealStatus.WITHDRAWN: "The basket's price holds.",
}
WAITS_ON_ORDER: Final = "Not granted yet. Code tells the customer how to pay when staff decide."
_LAPSED: Final = (
    "The discount has ended, because the basket is smaller than the one that staff approved. Say"
    " so, or propose it again if staff agreed to it for this basket too."
)


def deal_data(context: AgentContext, order: Order) -> dict[str, Any]:
    """Describe the deal of a basket, or the one for which an order waits. Empty without one."""
    deal = order.deal
    if deal is None or not (order.is_open or order.waiting_deal):
        return {}
    terms = deal.terms
    amounts = {
        "discount": terms.discount,
        "goods_total": terms.goods_total,
        "shipping_fee": terms.shipping_fee,
    }
    data: dict[str, Any] = {"status": deal.status.value}
    data |= {name: format_money(each, context.language) for name, each in amounts.items() if each}
    is_credit_over = deal.status is DealStatus.APPROVED and order.adjustments.credit is None
    if terms.pay_on and not is_credit_over:
        data["pay_on"] = terms.pay_on.isoformat()
    if (rule := terms.deposit) and rule.amount:
        data["deposit"] = format_money(Money(rule.amount, order.currency), context.language)
    elif rule:
        data["deposit_percent"] = rule.percent
    if terms.rest_on_delivery:
        data["rest_on_delivery"] = True
    if terms.percent:
        data["percent"] = terms.percent
    if terms.goods_total and deal.subtotal != order.subtotal:
        data["agreed_for_subtotal"] = format_money(deal.subtotal, context.language)
    data["note"] = _LAPSED if _has_lapsed(order, deal) else _NOTES[deal.status]
    return {"deal": data if order.is_open else data | {"note": WAITS_ON_ORDER}}


def _has_lapsed(order: Order, deal: Deal) -> bool:
    given = order.adjustments.discount
    is_unearned = given is not None and not given.discount.is_earned_by(order.lines)
    return deal.status is DealStatus.APPROVED and is_unearned
