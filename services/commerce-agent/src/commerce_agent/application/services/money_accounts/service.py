"""What the owner does with her accounts: balances, opening balances, moves and other income."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, time
from uuid import UUID
from zoneinfo import ZoneInfo

from commerce_agent.application.ports.cash_book import Balances, CashBookQueries
from commerce_agent.application.services.money_accounts.entries import (
    Move,
    book_income,
    get_entries,
    is_payout,
    move_money,
    reverse_entries,
)
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.activity.accounts import OpeningBalanceSet
from commerce_agent.domain.entities.money_account import (
    AccountEntry,
    AccountEntryKind,
    AccountEntryNotFound,
    AccountEntryNotReversible,
    AccountKind,
    BadAccountEntry,
    BadMoneyAccount,
    MoneyAccount,
)
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from commerce_agent.domain.value_objects.payment_settings import BadPaymentSettings, BankAccount
from commerce_agent.domain.value_objects.payments import EARLIEST_PAYMENT
from commerce_agent.domain.value_objects.pricing import MAX_AMOUNT
from shared.kernel.ids import TenantId
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True)
class MoneyAccountService:
    """Reads and changes a shop's money accounts."""

    uow: UnitOfWorkFactory
    cash_book: CashBookQueries

    async def accounts(self, tenant_id: TenantId) -> Sequence[MoneyAccount]:
        return await self.cash_book.accounts(tenant_id)

    async def in_use(self, tenant_id: TenantId) -> list[MoneyAccount]:
        """List the accounts that are not hidden."""
        return [account for account in await self.accounts(tenant_id) if not account.is_hidden]

    async def balances(self, tenant_id: TenantId, *, at: datetime | None = None) -> Balances:
        return await self.cash_book.balances(tenant_id, at=at)

    async def add_bank(self, tenant_id: TenantId, *, bank: str, number: str) -> MoneyAccount:
        """Add a bank account that customers are not asked to pay to.

        Raises `BadMoneyAccount`, `BadText`, `MoneyAccountExists`.
        """
        details = _bank_account(bank, number)
        async with self.uow(tenant_id) as uow:
            account = await uow.money_accounts.add_bank(details.name, details.number)
            await uow.commit()
        return account

    async def change(
        self,
        tenant_id: TenantId,
        account_id: MoneyAccountId,
        *,
        bank: str | None = None,
        is_hidden: bool | None = None,
    ) -> None:
        """Rename the bank of an account that the owner added, or hide or show an account.

        Raises `BadMoneyAccount`, `BadText`, `MoneyAccountNotFound`.
        """
        async with self.uow(tenant_id) as uow:
            account = await uow.money_accounts.lock(account_id)
            if bank is not None:
                account = await _renamed(uow, account, bank)
            if is_hidden is not None:
                account = replace(account, is_hidden=is_hidden)
            await uow.money_accounts.save(account)
            await uow.commit()

    async def set_opening_balance(
        self,
        tenant_id: TenantId,
        account_id: MoneyAccountId,
        amount: Money,
        *,
        day: date | None = None,
        kind: type[OpeningBalanceSet] = OpeningBalanceSet,
    ) -> None:
        """Say what an account held at the start of ``day`` or, without one, what it holds now.

        Raises `BadMoneyAccount`, `MoneyAccountNotFound`.
        """
        async with self.uow(tenant_id) as uow:
            shop = await uow.tenants.get(tenant_id)
            zone = ZoneInfo(shop.timezone)
            today = (await uow.now()).astimezone(zone).date()
        if abs(amount.amount) > MAX_AMOUNT or amount.currency != shop.currency:
            raise BadMoneyAccount("The amount is too large or in another currency.", field="amount")
        if day is not None and not EARLIEST_PAYMENT.date() <= day <= today:
            raise BadMoneyAccount("Choose today or an earlier day.", field="day")

        opening = amount.amount
        if day is None:
            last_night = datetime.combine(today, time.min, zone) - time.resolution
            before = (await self.balances(tenant_id, at=last_night)).of(account_id)
            present = (await self.balances(tenant_id)).of(account_id)
            opening -= present.balance.amount - before.balance.amount

        async with self.uow(tenant_id) as uow:
            account = await uow.money_accounts.lock(account_id)
            opened = replace(account, opening_balance=opening, opening_day=day or today)
            await uow.money_accounts.save(opened)
            if opened != account:
                step = kind(
                    account_id=account.id,
                    balance_before=account.opening_balance,
                    day_before=account.opening_day,
                    amount=amount,
                )
                await uow.activity.note(step)
            await uow.commit()

    async def move(
        self,
        tenant_id: TenantId,
        from_account_id: MoneyAccountId,
        to_account_id: MoneyAccountId,
        amount: Money,
        *,
        actor: str,
        fee: int = 0,
        paid_at: datetime | None = None,
        note: str = "",
    ) -> Move:
        """Book a move as `move_money` does. A courier's money moves only by a payout."""
        sides = {"from_account_id": from_account_id, "to_account_id": to_account_id}
        async with self.uow(tenant_id) as uow:
            for field, account_id in sides.items():
                if await _is_courier(uow, account_id):
                    raise BadAccountEntry(
                        "A courier's money moves only by recording its payout.", field=field
                    )
            move = await move_money(
                uow,
                from_account_id,
                to_account_id,
                amount,
                actor=actor,
                fee=fee,
                paid_at=paid_at,
                note=note,
            )
            await uow.commit()
        return move

    async def record_income(
        self,
        tenant_id: TenantId,
        account_id: MoneyAccountId,
        amount: Money,
        *,
        actor: str,
        paid_at: datetime | None = None,
        note: str = "",
    ) -> AccountEntry:
        """Book other income as `book_income` does."""
        async with self.uow(tenant_id) as uow:
            income = await book_income(
                uow, account_id, amount, actor=actor, paid_at=paid_at, note=note
            )
            await uow.commit()
        return income

    async def first_entry(self, tenant_id: TenantId, source_id: UUID) -> AccountEntry:
        """Return an income, or the outgoing side of a move. Raises `AccountEntryNotFound`."""
        async with self.uow(tenant_id) as uow:
            entries = await get_entries(uow, source_id)
        return entries[0]

    async def reverse(
        self,
        tenant_id: TenantId,
        kind: AccountEntryKind,
        source_id: UUID,
        *,
        actor: str,
        reason: str = "",
    ) -> None:
        """Take back a move with its fee, or an income. A payout is reversed with its parcels.

        Raises `AccountEntryNotFound`, `AccountEntryNotReversible`, `BadText`.
        """
        first = await self.first_entry(tenant_id, source_id)
        if first.kind is not kind:
            raise AccountEntryNotFound
        async with self.uow(tenant_id) as uow:
            if await is_payout(uow, first.account_id, first.other_account_id):
                raise AccountEntryNotReversible("This is a courier's payout. Reverse the payout.")
            await reverse_entries(uow, source_id, actor=actor, reason=reason)
            await uow.commit()


async def _is_courier(uow: UnitOfWork, account_id: MoneyAccountId) -> bool:
    return (await uow.money_accounts.get(account_id)).kind is AccountKind.COURIER


async def _renamed(uow: UnitOfWork, account: MoneyAccount, bank: str) -> MoneyAccount:
    settings = (await uow.tenants.get(uow.tx.tenant_id)).payment_settings
    if not account.can_be_renamed(settings):
        raise BadMoneyAccount("Only a bank account that you added is renamed here.", field="bank")
    return replace(account, name=_bank_account(bank, account.number).name)


def _bank_account(bank: str, number: str) -> BankAccount:
    """Check the details as the payment settings do. Nobody is shown this account's holder."""
    try:
        return BankAccount(bank=bank, number=number, holder="-")
    except BadPaymentSettings as error:
        raise BadMoneyAccount(error.detail, **error.data) from error
