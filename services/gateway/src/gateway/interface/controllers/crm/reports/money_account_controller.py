"""Routes for money accounts: their balances, moves between them, and other income."""

from datetime import date, datetime
from typing import Annotated, Self
from uuid import UUID

from fastapi import Query
from pydantic import AwareDatetime, Field

from commerce_agent.application.ports.cash_book import AccountBalance
from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.application.services.money_accounts.service import MoneyAccountService
from commerce_agent.application.services.reports.figures import Amount
from commerce_agent.domain.entities.money_account import AccountEntryKind, AccountKind
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from commerce_agent.domain.value_objects.payments import EARLIEST_PAYMENT
from gateway.crm.dependencies import CurrentCaller, Service
from gateway.interface.controllers.crm.payments.bank_line_controller import BankReader, BankRecorder
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import RequestBody, ResponseBody, from_attributes
from gateway.interface.schemas.money import AmountInput, MinorUnitsInput
from shared.kernel import limits
from shared.kernel.money import Money

router = tenant_router("/money-accounts", tag="payments")

Accounts = Service[MoneyAccountService]
Moment = Annotated[
    AwareDatetime | None,
    Query(
        ge=EARLIEST_PAYMENT,
        lt=EARLIEST_PAYMENT.replace(year=2200),
        description="Give the balance at this moment; by default now.",
    ),
]


class MoneyAccountCreate(RequestBody):
    bank: str = Field(max_length=limits.BANK_NAME, examples=["BCA"])
    number: str = Field(max_length=limits.BANK_NUMBER)


class MoneyAccountUpdate(RequestBody):
    bank: str | None = Field(default=None, max_length=limits.BANK_NAME)
    is_hidden: bool | None = None


class OpeningBalance(RequestBody):
    amount: MinorUnitsInput = Field(description="As an integer, it can be negative.")
    day: date | None = Field(
        default=None,
        description="The account held `amount` at the start of this day. Without one, it holds"
        " that now.",
    )


class _EntryCreate(RequestBody):
    amount: AmountInput = Field(description="What arrived.")
    paid_at: AwareDatetime | None = Field(
        default=None, description="When the money moved; by default now."
    )
    note: str = Field(default="", max_length=limits.PAYMENT_NOTE)


class MoveCreate(_EntryCreate):
    from_account_id: MoneyAccountId
    to_account_id: MoneyAccountId
    fee: AmountInput | None = Field(
        default=None, description="What left the first account besides. It is an expense."
    )


class IncomeCreate(_EntryCreate):
    account_id: MoneyAccountId


class AccountEntryReversal(RequestBody):
    reason: str = Field(default="", max_length=limits.REASON)


class MoneyAccountResponse(ResponseBody):
    id: MoneyAccountId
    kind: AccountKind
    name: str = Field(description="Empty for the drawer and QRIS.")
    number: str = Field(description="A bank account's digits; otherwise empty.")
    is_prepaid: bool = Field(description="True for the balance that pays for bookings.")
    is_hidden: bool = Field(description="The console leaves it out while it is empty.")
    opening_balance: Amount
    opening_day: date | None
    balance: Amount

    @classmethod
    def of(cls, held: AccountBalance) -> Self:
        opening = Amount(held.account.opening_balance, held.balance.currency)
        return from_attributes(cls, held.account, opening_balance=opening, balance=held.balance)


class MoneyAccountList(ResponseBody):
    data: list[MoneyAccountResponse]
    without_account: Amount = Field(description="The sum of the entries that name no account.")
    total: Amount


class MoveResponse(ResponseBody):
    id: UUID
    from_account_id: MoneyAccountId
    to_account_id: MoneyAccountId
    amount: Amount
    fee: Amount
    note: str
    actor: str
    paid_at: datetime
    created_at: datetime


class IncomeResponse(ResponseBody):
    id: UUID
    account_id: MoneyAccountId
    amount: Amount
    note: str
    actor: str
    paid_at: datetime
    created_at: datetime


@router.get("")
async def list_money_accounts(
    tenant: BankReader, accounts: Accounts, at: Moment = None
) -> MoneyAccountList:
    """List the shop's accounts with their balances."""
    balances = await accounts.balances(tenant, at=at)
    data = [MoneyAccountResponse.of(held) for held in balances.accounts]
    return from_attributes(MoneyAccountList, balances, data=data)


@router.post("", status_code=201, responses=errors(409))
async def add_money_account(
    body: MoneyAccountCreate, tenant: BankRecorder, accounts: Accounts
) -> MoneyAccountResponse:
    """Add a bank account that customers are not asked to pay to.

    Also needs the scope `payments:record`.

    Returns 409 `money_account_exists` if the shop has an account with this number.
    """
    account = await accounts.add_bank(tenant, bank=body.bank, number=body.number)
    return await get_money_account(account.id, tenant, accounts)


@router.post("/moves", status_code=201)
async def record_move(
    body: MoveCreate, tenant: BankRecorder, caller: CurrentCaller, accounts: Accounts
) -> MoveResponse:
    """Move money between two accounts. Send an `Idempotency-Key`, or a retry books it again.

    Returns 422 `bad_account_entry` for a wrong amount or date, and for a courier's account.

    Also needs the scope `payments:record`.
    """
    fee = body.fee.amount if body.fee else 0
    move = await accounts.move(
        tenant,
        body.from_account_id,
        body.to_account_id,
        body.amount.money(),
        actor=caller.name,
        fee=fee,
        paid_at=body.paid_at,
        note=body.note,
    )
    return from_attributes(
        MoveResponse,
        move.arrived,
        id=move.id,
        from_account_id=move.sent.account_id,
        to_account_id=move.arrived.account_id,
        amount=Amount(move.arrived.amount, move.arrived.currency),
        fee=Amount(fee, move.arrived.currency),
    )


@router.post("/moves/{move_id}/reverse", status_code=204, responses=errors(409))
async def reverse_move(
    move_id: UUID,
    tenant: BankRecorder,
    caller: CurrentCaller,
    accounts: Accounts,
    body: AccountEntryReversal | None = None,
) -> None:
    """Take a move and its fee back with entries of today.

    Returns 409 `account_entry_not_reversible` the second time, and for a courier's payout.

    Also needs the scope `payments:record`.
    """
    reason = body.reason if body else ""
    await accounts.reverse(tenant, AccountEntryKind.MOVE, move_id, actor=caller.name, reason=reason)


@router.post("/income", status_code=201)
async def record_income(
    body: IncomeCreate, tenant: BankRecorder, caller: CurrentCaller, accounts: Accounts
) -> IncomeResponse:
    """Record income that pays no order. Send an `Idempotency-Key`, or a retry books it again.

    Also needs the scope `payments:record`.
    """
    income = await accounts.record_income(
        tenant,
        body.account_id,
        body.amount.money(),
        actor=caller.name,
        paid_at=body.paid_at,
        note=body.note,
    )
    return from_attributes(IncomeResponse, income, amount=Amount(income.amount, income.currency))


@router.post("/income/{income_id}/reverse", status_code=204, responses=errors(409))
async def reverse_income(
    income_id: UUID,
    tenant: BankRecorder,
    caller: CurrentCaller,
    accounts: Accounts,
    body: AccountEntryReversal | None = None,
) -> None:
    """Take income back with an entry of today.

    Returns 409 `account_entry_not_reversible` the second time.

    Also needs the scope `payments:record`.
    """
    reason = body.reason if body else ""
    kind = AccountEntryKind.INCOME
    await accounts.reverse(tenant, kind, income_id, actor=caller.name, reason=reason)


@router.get("/{money_account_id}")
async def get_money_account(
    money_account_id: MoneyAccountId, tenant: BankReader, accounts: Accounts, at: Moment = None
) -> MoneyAccountResponse:
    """Get an account with its balance."""
    return MoneyAccountResponse.of((await accounts.balances(tenant, at=at)).of(money_account_id))


@router.patch("/{money_account_id}")
async def update_money_account(
    money_account_id: MoneyAccountId,
    body: MoneyAccountUpdate,
    tenant: BankRecorder,
    accounts: Accounts,
) -> MoneyAccountResponse:
    """Hide or show an account, or rename the bank of one that is not in the payment settings.

    Also needs the scope `payments:record`.
    """
    await accounts.change(tenant, money_account_id, bank=body.bank, is_hidden=body.is_hidden)
    return await get_money_account(money_account_id, tenant, accounts)


@router.put("/{money_account_id}/opening-balance")
async def set_opening_balance(
    money_account_id: MoneyAccountId,
    body: OpeningBalance,
    tenant: BankRecorder,
    accounts: Accounts,
    shops: Service[TenantQueries],
) -> MoneyAccountResponse:
    """Set or change an account's opening balance. Earlier entries then no longer count in it.

    Also needs the scope `payments:record`.
    """
    amount = Money(body.amount, (await shops.get(tenant)).currency)
    await accounts.set_opening_balance(tenant, money_account_id, amount, day=body.day)
    return await get_money_account(money_account_id, tenant, accounts)
