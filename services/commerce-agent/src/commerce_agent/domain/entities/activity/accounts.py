"""The steps that book the shop's own money."""

from datetime import date
from typing import Self
from uuid import UUID

from commerce_agent.domain.entities.activity.step import Step
from commerce_agent.domain.entities.expense import Expense
from commerce_agent.domain.entities.money_account import AccountEntry, AccountEntryKind
from commerce_agent.domain.entities.payments.courier_payout import CourierPayout
from commerce_agent.domain.value_objects.ids import (
    CourierPayoutId,
    MoneyAccountId,
    OrderId,
    PaymentId,
)
from shared.kernel.money import Money


class ExpenseRecorded(Step):
    kind = "expense_recorded"

    expense_id: UUID
    account_id: MoneyAccountId | None = None
    order_id: OrderId | None = None

    @classmethod
    def of(cls, expense: Expense) -> Self:
        amount = Money(expense.amount, expense.currency)
        return cls(
            expense_id=expense.id,
            account_id=expense.money_account_id,
            order_id=expense.order_id,
            amount=amount,
        )


class EntryStep(Step):
    source_id: UUID
    account_id: MoneyAccountId
    other_account_id: MoneyAccountId | None = None

    @staticmethod
    def of(first: AccountEntry) -> EntryStep:
        """Describe an income, or a move by its outgoing side."""
        kind = MoveRecorded if first.kind is AccountEntryKind.MOVE else IncomeRecorded
        return kind(
            source_id=first.source_id,
            account_id=first.account_id,
            other_account_id=first.other_account_id,
            amount=Money(abs(first.amount), first.currency),
        )


class MoveRecorded(EntryStep):
    kind = "move_recorded"


class IncomeRecorded(EntryStep):
    kind = "income_recorded"


class PayoutRecorded(Step):
    kind = "payout_recorded"

    payout_id: CourierPayoutId
    courier_id: MoneyAccountId
    account_id: MoneyAccountId
    order_ids: tuple[OrderId, ...]
    payment_ids: tuple[PaymentId, ...]

    @classmethod
    def of(cls, payout: CourierPayout) -> Self:
        return cls(
            payout_id=payout.id,
            courier_id=payout.courier_account_id,
            account_id=payout.account_id,
            order_ids=tuple(parcel.order_id for parcel in payout.parcels),
            payment_ids=payout.payment_ids,
            amount=payout.amount,
        )


class PayoutReplaced(Step):
    """A payout that lacked its fee was reversed for one with the bank's amount."""

    kind = "payout_replaced"

    payout_id: CourierPayoutId


class OpeningBalanceSet(Step):
    kind = "opening_balance_set"

    account_id: MoneyAccountId
    balance_before: int
    day_before: date | None


class OpeningBalanceTaken(OpeningBalanceSet):
    """It was computed from the account's bank lines."""

    kind = "opening_balance_taken"


class SupplierStep(Step):
    entry_id: UUID
    supplier_id: UUID


class PurchaseOwed(SupplierStep):
    kind = "purchase_owed"


class SupplierPaid(SupplierStep):
    kind = "supplier_paid"

    expense_id: UUID


class SupplierPaydaySet(SupplierStep):
    kind = "supplier_payday_set"
