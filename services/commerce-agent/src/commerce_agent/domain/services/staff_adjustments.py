"""Rules for a discount, a shipping fee or terms of payment that staff set on one order."""

from dataclasses import replace
from datetime import datetime

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import OrderIncomplete
from commerce_agent.domain.value_objects.delivery import DeliveryMethod
from commerce_agent.domain.value_objects.deposits import DepositRule
from commerce_agent.domain.value_objects.orders.deals import Deal, DealStatus, DealTerms
from commerce_agent.domain.value_objects.pricing import (
    Adjustments,
    DepositDeal,
    StaffCredit,
    StaffDiscount,
    StaffShippingFee,
)
from shared.kernel.errors import Conflict, Invalid


class DiscountTooLarge(Invalid):
    code = "discount_too_large"
    message = "The discount is more than the order's items cost."


class NotShipped(Conflict):
    code = "not_shipped"
    message = "A shipping fee needs an order with a delivery address."


def give_discount(order: Order, given: StaffDiscount) -> None:
    """Give a discount that holds while the basket is worth at least what it is now.

    Otherwise a customer could get Rp50.000 off a large basket and then empty most of it.

    Raises `OrderIncomplete`, `DiscountTooLarge`, `OrderNotOpen`.
    """
    subtotal = order.subtotal.amount
    if not order.lines:
        raise OrderIncomplete("the order is empty", missing="lines")
    if (given.discount.amount_off or 0) > subtotal:
        raise DiscountTooLarge(subtotal=subtotal)
    bound = replace(given, discount=replace(given.discount, min_spend=subtotal))
    order.adjust(replace(order.adjustments, discount=bound))


def set_shipping_fee(order: Order, fee: StaffShippingFee) -> None:
    """Set a fee that holds until the address changes. Raises `NotShipped`, `OrderNotOpen`."""
    if order.delivery is None or order.delivery.method is DeliveryMethod.PICK_UP:
        raise NotShipped
    order.adjust(replace(order.adjustments, shipping_fee=fee))


def approve_deal(order: Order, *, reason: str, actor: str, at: datetime) -> None:
    """Set what the waiting deal asks for. Without an address, its fee holds for the first one.

    Raises `NoDealWaiting`, and as `give_discount` does.
    """
    deal = order.require_waiting_deal()
    apply_deal(order, deal, reason=reason, actor=actor)
    order.adjust(with_payment_deal(order, deal.terms, actor=actor))
    order.decide_deal(DealStatus.APPROVED, actor=actor, at=at)


def with_payment_deal(order: Order, terms: DealTerms, *, actor: str) -> Adjustments:
    """Return an order's adjustments with a deal's deposit, and its time to pay the rest."""
    adjustments = order.adjustments
    if not (terms.pay_on or terms.splits_payment):
        return adjustments
    subtotal = order.subtotal.amount
    credit = None
    if terms.pay_on:
        credit = StaffCredit(pay_on=terms.pay_on, max_subtotal=subtotal, actor=actor)
    if not (terms.splits_payment or adjustments.deposit_deal):
        return replace(adjustments, credit=credit)

    deposit = terms.deposit
    if deposit is None and order.paid:  # what has come is then the deposit
        deposit = DepositRule(amount=order.paid)
    earlier = adjustments.deposit_deal or DepositDeal(subtotal=subtotal)
    deal = replace(
        earlier,
        subtotal=subtotal if deposit else earlier.subtotal,
        rest_on_delivery=terms.rest_on_delivery,
        rest_due_at=None,
    )
    deposit = deposit or adjustments.deposit
    return replace(adjustments, credit=credit, deposit=deposit, deposit_deal=deal)


def apply_deal(order: Order, deal: Deal, *, reason: str, actor: str) -> None:
    """Set a deal's discount and shipping fee. Raises as `give_discount` does."""
    if not order.lines:
        raise OrderIncomplete("the order is empty", missing="lines")
    if discount := order.discount_for(deal):
        give_discount(order, StaffDiscount(discount=discount, reason=reason, actor=actor))
    elif deal.terms.lowers_goods:  # the agreed total needs none
        order.adjust(replace(order.adjustments, discount=None))
    if deal.terms.shipping_fee is not None and not order.is_pick_up:
        fee = StaffShippingFee(amount=deal.terms.shipping_fee.amount, reason=reason, actor=actor)
        order.adjust(replace(order.adjustments, shipping_fee=fee))
