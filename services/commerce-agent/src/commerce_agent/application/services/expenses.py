"""Expenses: those that staff enter, and the handler that books a provider's fees."""

from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from commerce_agent.application.services.money_accounts.expenses import (
    book_expense,
    reverse_expense,
)
from commerce_agent.application.services.money_accounts.supplier_debts import (
    book_supplier_payment,
    owe_purchase,
    require_debt,
)
from commerce_agent.application.services.payments.receipts import BadReceipt, find_account
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.expense import (
    BadExpense,
    Expense,
    ExpenseCategory,
    ExpenseSource,
)
from commerce_agent.domain.entities.proposals.proposal import PossibleDuplicate
from commerce_agent.domain.entities.supplier_debt import (
    SAME_PURCHASE_WITHIN,
    SupplierDebt,
    SupplierEntry,
)
from commerce_agent.domain.events.payment_events import PaymentReceived, PaymentReversed
from commerce_agent.domain.value_objects.ids import MoneyAccountId, OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.domain.value_objects.text import optional_line
from shared.kernel import limits
from shared.kernel.ids import TenantId, new_id
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True)
class ExpenseService:
    """Records and reverses the expenses that staff enter, and what the shop owes for them."""

    uow: UnitOfWorkFactory

    async def record(
        self,
        tenant_id: TenantId,
        amount: Money,
        *,
        category: ExpenseCategory,
        method: ManualMethod,
        actor: str,
        paid_from: str | None = None,
        note: str = "",
        order_id: OrderId | None = None,
        money_account_id: MoneyAccountId | None = None,
        paid_at: datetime | None = None,
        is_postage: bool = False,
    ) -> Expense:
        """Book an expense as `book_expense` does. ``paid_from`` names a bank account.

        Shipping that may be a top-up, whose parcels are expenses already, needs ``is_postage``.
        """
        if paid_from and method is ManualMethod.CASH:
            raise BadExpense("Cash is not paid from a bank account.", field="paid_from")
        async with self.uow(tenant_id) as uow:
            if category is ExpenseCategory.SHIPPING and not (is_postage or order_id):
                accounts = (each for each in await uow.money_accounts.all() if not each.is_hidden)
                if any(each.is_prepaid and each.id != money_account_id for each in accounts):
                    raise BadExpense(
                        "Record a top-up as a move, or say that this is postage.",
                        field="is_postage",
                    )
            try:
                account = await find_account(uow, method, paid_from, field="paid_from")
            except BadReceipt as error:
                raise BadExpense(error.detail, **error.data) from error
            expense = await book_expense(
                uow,
                amount,
                category=category,
                actor=actor,
                money_account_id=money_account_id,
                method=method.value,
                account=account,
                paid_at=paid_at,
                note=note,
                order_id=order_id,
            )
            await uow.commit()
        return expense

    async def owe(
        self,
        tenant_id: TenantId,
        amount: Money,
        *,
        supplier: str,
        category: ExpenseCategory,
        note: str = "",
        bought_at: datetime | None = None,
        due_at: datetime | None = None,
        is_distinct: bool = False,
    ) -> None:
        """Enter an unpaid purchase. It joins the debt to a supplier of that name, if there is one.

        Raises `BadExpense` and `BadText`. Unless it ``is_distinct``, it raises `PossibleDuplicate`
        with the ``supplier`` if a card has recorded such a purchase.
        """
        name = optional_line(supplier, field="supplier", max_length=limits.NAME)
        async with self.uow(tenant_id) as uow:
            debts = await uow.supplier_debts.owed()
            known = (debt for debt in debts if debt.supplier.casefold() == name.casefold())
            purchase = SupplierEntry(
                supplier_id=next((debt.supplier_id for debt in known), new_id()),
                supplier=name,
                amount=amount.amount,
                currency=amount.currency,
                category=category,
                note=note,
                happened_at=bought_at or await uow.now(),
                due_at=due_at,
            )
            for debt in () if is_distinct else debts:
                for other in debt.purchases:
                    gap = abs(other.happened_at - purchase.happened_at)
                    is_similar = other.amount == amount.amount and gap <= SAME_PURCHASE_WITHIN
                    if is_similar and await uow.proposals.recorded_as(other.id):
                        raise PossibleDuplicate(supplier=debt.supplier)
            await owe_purchase(uow, purchase)
            await uow.commit()

    async def debt_to(self, tenant_id: TenantId, supplier_id: UUID) -> SupplierDebt:
        """Raises `SupplierNotOwed`."""
        async with self.uow(tenant_id) as uow:
            return await require_debt(uow, supplier_id)

    async def pay_supplier(
        self,
        tenant_id: TenantId,
        supplier_id: UUID,
        amount: Money,
        *,
        money_account_id: MoneyAccountId,
        paid_at: datetime | None = None,
        actor: str,
    ) -> None:
        """Raises `SupplierNotOwed`, `BadExpense`, `MoneyAccountNotFound`."""
        async with self.uow(tenant_id) as uow:
            debt = await require_debt(uow, supplier_id)
            if amount.amount > debt.total.amount:
                raise BadExpense("This is more than you owe this supplier.", field="amount")
            await book_supplier_payment(
                uow, debt, amount, money_account_id=money_account_id, paid_at=paid_at, actor=actor
            )
            await uow.commit()

    async def get(self, tenant_id: TenantId, expense_id: UUID) -> Expense:
        """Raises `ExpenseNotFound`."""
        async with self.uow(tenant_id) as uow:
            return await uow.expenses.get(expense_id)

    async def reverse(
        self, tenant_id: TenantId, expense_id: UUID, *, actor: str, reason: str = ""
    ) -> Expense:
        """Take an expense back as `reverse_expense` does."""
        async with self.uow(tenant_id) as uow:
            reversal = await reverse_expense(uow, expense_id, actor=actor, reason=reason)
            await uow.commit()
        return reversal


async def book_provider_fee(uow: UnitOfWork, event: PaymentReceived | PaymentReversed) -> None:
    """Book the fee of a provider's payment, and take it back if the provider reverses that."""
    payment = await uow.payments.get(event.payment_id)
    if payment.account_id is None or (await uow.orders.get(payment.order_id)).is_test:
        return
    account = await uow.payment_accounts.get(payment.account_id)
    earlier = await uow.expenses.of_source(ExpenseSource.PROVIDER_FEE, payment.id)
    amount = -sum(each.amount for each in earlier)
    if isinstance(event, PaymentReceived):  # a link can be paid more than once
        by_rate = account.fee_for(event.amount) - payment.customer_fee
        fee = by_rate if event.provider_fee is None else event.provider_fee
        amount = max(min(fee, event.amount), 0)
    entry = Expense(
        source=ExpenseSource.PROVIDER_FEE,
        source_id=payment.id,
        position=len(earlier),  # the caller holds the order's lock
        category=ExpenseCategory.FEES,
        amount=amount,
        currency=event.currency,
        method=payment.method,
        order_id=payment.order_id,
        payment_id=payment.id,
        created_at=event.occurred_at,
    )
    if amount:
        await uow.expenses.add(entry)
