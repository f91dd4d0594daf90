"""The words of the activity list."""

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Final

from commerce_agent.application.services.activity.undoing import Remainder
from commerce_agent.domain.entities.activity import (
    accounts,
    bank,
    cards,
    orders,
    payments,
    returns,
    stock,
)
from commerce_agent.domain.entities.activity.step import Step, StoredStep
from gateway.interface.formatting.values import money, number
from gateway.interface.i18n.translations import N_, _

STEP_NAMES: Final[Mapping[type[Step], str]] = {
    # Cards
    cards.CardRecorded: "",
    cards.CardDismissed: N_("Card dismissed"),
    cards.CardMatched: N_("Card closed as already recorded"),
    cards.CardReplaced: "",
    # Bank lines
    bank.StatementImported: N_("Statement imported"),
    bank.LinesAdded: N_("Bank lines added"),
    bank.LineExplained: N_("Bank line linked"),
    bank.LineMarkedPrivate: N_("Bank line marked as not the shop's"),
    bank.LineDismissed: N_("Bank line left without an order"),
    # The shop's own money
    accounts.ExpenseRecorded: N_("Expense recorded"),
    accounts.PurchaseOwed: N_("Debt to a supplier entered"),
    accounts.SupplierPaid: N_("Debt to a supplier paid"),
    accounts.SupplierPaydaySet: N_("Day to pay set"),
    accounts.MoveRecorded: N_("Money moved"),
    accounts.IncomeRecorded: N_("Other income recorded"),
    accounts.PayoutRecorded: N_("Courier's payout recorded"),
    accounts.PayoutReplaced: "",
    accounts.OpeningBalanceSet: N_("Account's balance set"),
    accounts.OpeningBalanceTaken: N_("Opening balance taken from the bank"),
    # Orders
    orders.SaleEntered: N_("Sale entered"),
    orders.OldDebtEntered: N_("Old debt entered"),
    orders.SaleCorrected: N_("Order corrected"),
    orders.DealApproved: N_("Deal approved"),
    orders.SaleCancelled: N_("Order cancelled"),
    orders.PackingStarted: N_("Preparation started"),
    orders.GoodsShipped: N_("Shipped or ready for pick-up"),
    orders.GoodsDelivered: N_("Goods handed over"),
    orders.GoodsKept: N_("Goods still in the shop"),
    orders.PaydaySet: N_("Day to pay set"),
    orders.RestWaived: N_("Rest waived"),
    # Questions
    orders.ProofsDecided: N_("Payment proof checked"),
    orders.ProofIgnored: N_("Payment proof ignored"),
    orders.RequestDeclined: N_("Request declined"),
    orders.AnsweredUnpaid: N_("Answered: not paid yet"),
    # Stock
    stock.GoodsReceived: N_("Goods received"),
    stock.GoodsSoldElsewhere: N_("Sold elsewhere"),
    stock.StockCounted: N_("Count set"),
    stock.LossRecorded: N_("Lost or found goods recorded"),
    stock.CostSet: N_("Cost price changed"),
    stock.PriceSet: N_("Price changed"),
    stock.SoldOutSet: N_("Marked as sold out or available"),
    stock.StockModeSet: N_("Counting switched on or off"),
    # Returns and refunds
    returns.ReturnRequested: N_("Return requested"),
    returns.ReturnApproved: N_("Return approved"),
    returns.ReturnRefused: N_("Return refused"),
    returns.ReturnCancelled: N_("Return cancelled or closed"),
    returns.ReturnReceived: N_("Returned goods arrived"),
    returns.ReturnRefunded: N_("Return completed"),
    returns.ReturnReplaced: N_("Replacement placed"),
    returns.RefundPaid: N_("Refund recorded"),
    # Customers' money
    payments.MoneyRecorded: N_("Payment recorded"),
    payments.MoneyCorrected: N_("Payment corrected"),
    payments.MoneyApplied: N_("Paid from the customer's balance"),
}
"""A step without a name always stands beside one that says more."""

REMAINDERS: Final[Mapping[Remainder, str]] = {
    Remainder.MESSAGE_SENT: N_("The customer has had a message about it, which stays sent."),
    Remainder.PROVIDER_PAYMENT: N_(
        "The provider's payment is not undone. Refund it, or use it for another order."
    ),
    Remainder.PRICE_CHANGED: N_("Prices that were changed again stay as they are."),
    Remainder.MONEY_KEPT: N_("Money that was not for this sale alone stays the customer's."),
}


def describe(steps: Sequence[StoredStep]) -> list[str]:
    """Name steps with their sums. Equal ones share a line, such as "Goods handed over (3)"."""
    named = (stored.step for stored in steps if STEP_NAMES[type(stored.step)])
    lines = Counter(map(_describe, named))
    return [line if count == 1 else f"{line} ({count})" for line, count in lines.items()]


def _describe(step: Step) -> str:
    name = _(STEP_NAMES[type(step)])
    figures = [money(step.amount)] if step.amount else []
    if isinstance(step, stock.StockMoved) and step.quantity is not None:
        figures.insert(0, f"{number(step.quantity)} {step.unit}".rstrip())
    return f"{name}: {' @ '.join(figures)}" if figures else name
