"""The one table that says how each kind of step is undone."""

from collections.abc import Mapping
from typing import Final

from commerce_agent.application.services.activity import cards, orders, payments, voiding
from commerce_agent.application.services.activity.undoing import Reversal
from commerce_agent.domain.entities.activity import cards as card_steps
from commerce_agent.domain.entities.activity import orders as order_steps
from commerce_agent.domain.entities.activity import payments as payment_steps
from commerce_agent.domain.entities.activity.step import Step

REVERSALS: Final[Mapping[type[Step], Reversal]] = {
    # Cards
    card_steps.CardRecorded: Reversal(cards.reopen_recorded),
    card_steps.CardDismissed: Reversal(cards.reopen_closed),
    card_steps.CardMatched: Reversal(cards.reopen_closed),
    card_steps.CardReplaced: Reversal(cards.restore_replaced),
    # Orders
    order_steps.SaleEntered: Reversal(voiding.void_entered),
    order_steps.OldDebtEntered: Reversal(voiding.void_entered),
    order_steps.SaleCorrected: Reversal(orders.restore_content, (order_steps.SaleCorrected,)),
    order_steps.SaleCancelled: Reversal(orders.reinstate),
    order_steps.PackingStarted: Reversal(orders.restore_standing),
    order_steps.GoodsShipped: Reversal(orders.restore_standing),
    order_steps.GoodsHandedOver: Reversal(orders.restore_standing),
    order_steps.GoodsKept: Reversal(orders.restore_standing),
    order_steps.PaydaySet: Reversal(orders.restore_standing, (order_steps.PaydaySet,)),
    order_steps.RestWaived: Reversal(orders.take_back_waiver),
    order_steps.ProofsDecided: Reversal(orders.reopen_proofs),
    # Customers' money
    payment_steps.MoneyRecorded: Reversal(payments.take_back_recorded),
    payment_steps.MoneyCorrected: Reversal(payments.restore_details),
    payment_steps.MoneyApplied: Reversal(payments.take_off_applied),
}
