"""The one table that says how each kind of step is undone."""

from collections.abc import Mapping
from typing import Final

from commerce_agent.application.services.activity import (
    accounts,
    bank,
    cards,
    orders,
    paydays,
    payments,
    questions,
    returns,
    stock,
    voiding,
)
from commerce_agent.application.services.activity.undoing import Reversal
from commerce_agent.domain.entities.activity import accounts as account_steps
from commerce_agent.domain.entities.activity import bank as bank_steps
from commerce_agent.domain.entities.activity import cards as card_steps
from commerce_agent.domain.entities.activity import orders as order_steps
from commerce_agent.domain.entities.activity import payments as payment_steps
from commerce_agent.domain.entities.activity import returns as return_steps
from commerce_agent.domain.entities.activity import stock as stock_steps
from commerce_agent.domain.entities.activity.step import Step

_WITH_VERSION: Final = (order_steps.SaleCorrected, order_steps.DealApproved)
"""The steps whose undo returns to a copy of the order, and would take back a later one too."""

REVERSALS: Final[Mapping[type[Step], Reversal]] = {
    # Cards
    card_steps.CardRecorded: Reversal(cards.reopen_recorded),
    card_steps.CardDismissed: Reversal(cards.reopen_closed),
    card_steps.CardMatched: Reversal(cards.reopen_closed),
    card_steps.CardReplaced: Reversal(cards.restore_replaced),
    # Bank lines
    bank_steps.StatementImported: Reversal(bank.take_back_import),
    bank_steps.LinesAdded: Reversal(bank.take_back_import),
    bank_steps.LineExplained: Reversal(bank.restore_line, (bank_steps.LineStep,)),
    bank_steps.LineMarkedPrivate: Reversal(bank.restore_line, (bank_steps.LineStep,)),
    bank_steps.LineDismissed: Reversal(bank.restore_line, (bank_steps.LineStep,)),
    # The shop's own money
    account_steps.ExpenseRecorded: Reversal(accounts.take_back_expense),
    account_steps.PurchaseOwed: Reversal(accounts.take_back_supplier_entry),
    account_steps.SupplierPaid: Reversal(accounts.take_back_supplier_entry),
    account_steps.SupplierPaydaySet: Reversal(accounts.take_back_supplier_entry),
    account_steps.MoveRecorded: Reversal(accounts.take_back_entry),
    account_steps.IncomeRecorded: Reversal(accounts.take_back_entry),
    account_steps.PayoutRecorded: Reversal(
        accounts.take_back_payout, (account_steps.PayoutReplaced,)
    ),
    account_steps.PayoutReplaced: Reversal(accounts.restore_payout),
    account_steps.OpeningBalanceSet: Reversal(accounts.restore_opening),
    account_steps.OpeningBalanceTaken: Reversal(accounts.restore_opening),
    # Orders
    order_steps.SaleEntered: Reversal(voiding.void_entered),
    order_steps.OldDebtEntered: Reversal(voiding.void_entered),
    order_steps.SaleCorrected: Reversal(orders.restore_content, _WITH_VERSION),
    order_steps.DealApproved: Reversal(
        orders.take_back_deal, (*_WITH_VERSION, order_steps.PaydaySet)
    ),
    order_steps.SaleCancelled: Reversal(orders.reinstate),
    order_steps.PackingStarted: Reversal(orders.take_back_packing),
    order_steps.GoodsShipped: Reversal(orders.restore_standing),
    order_steps.GoodsDelivered: Reversal(orders.restore_standing),
    order_steps.GoodsKept: Reversal(orders.restore_standing),
    order_steps.PaydaySet: Reversal(paydays.take_back_payday, (order_steps.DealApproved,)),
    order_steps.RestWaived: Reversal(orders.take_back_waiver),
    # Questions
    order_steps.ProofsDecided: Reversal(questions.reopen_proofs),
    order_steps.ProofIgnored: Reversal(questions.reopen_ignored_proof),
    order_steps.RequestDeclined: Reversal(questions.reopen_declined),
    order_steps.AnsweredUnpaid: Reversal(questions.ask_whether_paid),
    # Stock
    stock_steps.GoodsReceived: Reversal(stock.take_back_movement),
    stock_steps.GoodsSoldElsewhere: Reversal(stock.take_back_movement),
    stock_steps.StockCounted: Reversal(stock.take_back_movement),
    stock_steps.LossRecorded: Reversal(stock.take_back_loss),
    stock_steps.CostSet: Reversal(stock.take_back_cost),
    stock_steps.PriceSet: Reversal(stock.restore_price),
    stock_steps.SoldOutSet: Reversal(stock.restore_sold_out, (stock_steps.SoldOutSet,)),
    stock_steps.StockModeSet: Reversal(stock.restore_stock_mode, (stock_steps.StockModeSet,)),
    # Returns and refunds
    return_steps.ReturnRequested: Reversal(returns.withdraw_request),
    return_steps.ReturnApproved: Reversal(returns.take_back_approval),
    return_steps.ReturnRefused: Reversal(returns.resume),
    return_steps.ReturnCancelled: Reversal(returns.resume),
    return_steps.ReturnReceived: Reversal(returns.take_back_arrival),
    return_steps.ReturnRefunded: Reversal(returns.reopen_refunded),
    return_steps.ReturnReplaced: Reversal(returns.take_back_replacement),
    return_steps.RefundPaid: Reversal(returns.take_back_refund),
    # Customers' money
    payment_steps.MoneyRecorded: Reversal(payments.take_back_recorded),
    payment_steps.MoneyCorrected: Reversal(payments.restore_details),
    payment_steps.MoneyApplied: Reversal(payments.take_off_applied),
}
