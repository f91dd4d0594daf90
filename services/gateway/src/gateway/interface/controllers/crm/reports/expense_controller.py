"""Routes for expenses, and the rules for who may enter and reverse them."""

from datetime import datetime
from typing import Annotated, Any, Self
from uuid import UUID

from fastapi import Depends
from pydantic import Field

from commerce_agent.application.services.expenses import ExpenseService
from commerce_agent.application.services.reports.figures import Amount
from commerce_agent.domain.entities.expense import (
    BadExpense,
    Expense,
    ExpenseCategory,
    ExpenseSource,
)
from commerce_agent.domain.value_objects.ids import MoneyAccountId, OrderId, PaymentId
from commerce_agent.domain.value_objects.payments import ManualMethod
from gateway.crm.dependencies import Collector, CurrentCaller, Service
from gateway.domain.entities.api_key import Caller, Right, Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import (
    Moment,
    MoneyAmount,
    RequestBody,
    ResponseBody,
    from_attributes,
)
from gateway.interface.schemas.money import MoneyInput
from shared.kernel import limits
from shared.kernel.ids import TenantId

router = tenant_router("/expenses", tag="payments")

Cashier = Annotated[TenantId, Depends(Collector(Right.TAKE_CASH))]


class ExpenseCreate(RequestBody):
    amount: Annotated[MoneyAmount, MoneyInput(checks_currency=False)]
    category: ExpenseCategory
    method: ManualMethod | None = Field(
        default=None, description="By default `cash`, or with `paid_from` a transfer."
    )
    paid_from: str | None = Field(
        default=None,
        max_length=limits.PAID_INTO,
        description="The number or bank of one of the shop's accounts. A transfer implies the only"
        " one.",
    )
    note: str = Field(default="", max_length=limits.PAYMENT_NOTE)
    order_id: OrderId | None = None
    money_account_id: MoneyAccountId | None = Field(
        default=None, description="Any of the shop's accounts, instead of `method` and `paid_from`."
    )
    paid_at: Moment | None = Field(
        default=None,
        description="When the money left. Balances go by it; the cash book counts it today.",
    )
    is_postage: bool = Field(
        default=False,
        description="Confirms that `shipping` without an order is no top-up of a prepaid account.",
    )


class ExpenseReversal(RequestBody):
    reason: str = Field(default="", max_length=limits.REASON)


class ExpenseResponse(ResponseBody):
    id: UUID
    amount: Amount = Field(description="Negative for an entry that takes an earlier one back.")
    category: ExpenseCategory
    source: ExpenseSource
    source_id: UUID = Field(description="Its shipment, payment or order, or its first entry.")
    method: str
    account: str = Field(description="Empty for a fee, whose account is that of its payment.")
    note: str
    order_id: OrderId | None
    payment_id: PaymentId | None
    actor: str
    member_id: UUID | None
    paid_at: datetime
    created_at: datetime

    @classmethod
    def of(cls, expense: Expense) -> Self:
        amount = Amount(expense.amount, expense.currency)
        paid_at = expense.paid_at or expense.created_at
        return from_attributes(cls, expense, amount=amount, paid_at=paid_at)


def categories_for(caller: Caller) -> list[ExpenseCategory]:
    """List the categories that a caller may use. A cashier cannot book the owner's drawing."""
    may_draw = caller.may(Scope.PAYMENTS_RECORD)
    return [c for c in ExpenseCategory if may_draw or c is not ExpenseCategory.OWNER_DRAWING]


def require_may_spend(
    caller: Caller,
    category: ExpenseCategory,
    method: ManualMethod,
    account_id: MoneyAccountId | None = None,
) -> None:
    """Let a member who takes cash enter what left their drawer. Raises `ScopeMissing`."""
    caller.require_may_collect(Right.TAKE_CASH)
    if account_id or method is not ManualMethod.CASH or category not in categories_for(caller):
        caller.require(Scope.PAYMENTS_RECORD)


async def get_reversible(
    caller: Caller, expenses: ExpenseService, tenant_id: TenantId, expense_id: UUID
) -> Expense:
    """Return an expense that the caller may reverse. Raises `ScopeMissing`, `ExpenseNotFound`."""
    caller.require_may_collect(Right.TAKE_CASH)
    expense = await expenses.get(tenant_id, expense_id)
    if expense.member_id != caller.member_id or expense.method != ManualMethod.CASH:
        caller.require(Scope.PAYMENTS_RECORD)
    return expense


@router.post("", status_code=201)
async def record_expense(
    body: ExpenseCreate, tenant: Cashier, caller: CurrentCaller, expenses: Service[ExpenseService]
) -> ExpenseResponse:
    """Record an expense. Send an `Idempotency-Key`, or a retry books it again.

    Returns 422 `bad_expense` for a wrong amount, currency or account, and for a test order.
    A shop with a prepaid account also gets it for `shipping` without `order_id` or `is_postage`.
    """
    method = body.method or (ManualMethod.BANK_TRANSFER if body.paid_from else ManualMethod.CASH)
    require_may_spend(caller, body.category, method, body.money_account_id)
    if body.money_account_id and (body.method or body.paid_from):
        raise BadExpense("Give either the account or the method.", field="money_account_id")
    details: dict[str, Any] = body.model_dump(exclude={"amount"}) | {"method": method}
    expense = await expenses.record(tenant, body.amount.money(), actor=caller.name, **details)
    return ExpenseResponse.of(expense)


@router.post("/{expense_id}/reverse", responses=errors(409))
async def reverse_expense(
    expense_id: UUID,
    tenant: Cashier,
    caller: CurrentCaller,
    expenses: Service[ExpenseService],
    body: ExpenseReversal | None = None,
) -> ExpenseResponse:
    """Take a manual expense back with an entry of today, and return that entry.

    Returns 409 `expense_not_reversible` for an automatic or reversed one.
    """
    await get_reversible(caller, expenses, tenant, expense_id)
    reason = body.reason if body else ""
    reversal = await expenses.reverse(tenant, expense_id, actor=caller.name, reason=reason)
    return ExpenseResponse.of(reversal)
