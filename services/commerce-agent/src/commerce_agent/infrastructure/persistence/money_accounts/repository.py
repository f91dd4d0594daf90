"""SQL storage for money accounts and their entries."""

import re
from collections.abc import Sequence
from dataclasses import asdict
from typing import Any
from uuid import UUID

from sqlalchemy import RowMapping, Select, func, select
from sqlalchemy.dialects.postgresql import insert

from commerce_agent.domain.entities.money_account import (
    AccountEntry,
    AccountEntryNotFound,
    AccountKind,
    MoneyAccount,
    MoneyAccountExists,
    MoneyAccountNotFound,
)
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.money_accounts.tables import (
    account_entries,
    money_accounts,
)
from shared.kernel.ids import TenantId, new_id
from shared.persistence.mapping import from_row


class SqlMoneyAccountRepository(TenantStore):
    """SQL implementation of `MoneyAccountRepository`."""

    async def get(self, account_id: MoneyAccountId) -> MoneyAccount:
        return await self._one(accounts_of(self._tenant_id).filter_by(id=account_id))

    async def lock(self, account_id: MoneyAccountId) -> MoneyAccount:
        query = accounts_of(self._tenant_id).filter_by(id=account_id)
        return await self._one(query.with_for_update(key_share=True))

    async def all(self) -> Sequence[MoneyAccount]:
        rows = await self._connection.execute(accounts_of(self._tenant_id))
        return [*map(to_account, rows.mappings())]

    async def find_bank(self, number: str) -> MoneyAccount | None:
        digits = re.sub(r"[^0-9]", "", number)
        query = (
            select(money_accounts)
            .filter_by(tenant_id=self._tenant_id, kind=AccountKind.BANK)
            .where(func.ltrim(money_accounts.c.number, "0") == digits.lstrip("0"))
            .order_by(money_accounts.c.number != digits)
        )
        return next(map(to_account, (await self._connection.execute(query)).mappings()), None)

    async def courier(self, name: str) -> MoneyAccount:
        opened = select(func.open_courier_account(self._tenant_id, name))
        return await self.get((await self._connection.execute(opened)).scalar_one())

    async def add_bank(self, name: str, number: str) -> MoneyAccount:
        method = ManualMethod.BANK_TRANSFER.value
        statement = insert(money_accounts).values(
            tenant_id=self._tenant_id,
            id=new_id(),
            key=func.money_account_key(method, name, None),
            kind=AccountKind.BANK,
            name=name,
            number=number,
            method=method,
        )
        added = await self._connection.execute(
            statement.on_conflict_do_nothing().returning(money_accounts)
        )
        if (row := added.mappings().first()) is None:
            raise MoneyAccountExists
        return to_account(row)

    async def save(self, account: MoneyAccount) -> None:
        await self._update_rows(
            money_accounts,
            {"id": account.id},
            name=account.name,
            opening_balance=account.opening_balance,
            opening_day=account.opening_day,
            is_hidden=account.is_hidden,
            payout_days=account.payout_days,
        )

    async def book(self, entry: AccountEntry) -> AccountEntry | None:
        statement = insert(account_entries).values(tenant_id=self._tenant_id, **asdict(entry))
        added = await self._connection.execute(
            statement.on_conflict_do_nothing().returning(account_entries)
        )
        return next(map(_to_entry, added.mappings()), None)

    async def get_entry(self, entry_id: UUID) -> AccountEntry:
        query = select(account_entries).filter_by(tenant_id=self._tenant_id, id=entry_id)
        if (row := (await self._connection.execute(query)).mappings().first()) is None:
            raise AccountEntryNotFound
        return _to_entry(row)

    async def entries_of(self, source_id: UUID) -> Sequence[AccountEntry]:
        query = select(account_entries).filter_by(tenant_id=self._tenant_id, source_id=source_id)
        rows = await self._connection.execute(query.order_by(account_entries.c.position))
        return [*map(_to_entry, rows.mappings())]

    async def _one(self, query: Select[Any]) -> MoneyAccount:
        if (row := (await self._connection.execute(query)).mappings().first()) is None:
            raise MoneyAccountNotFound
        return to_account(row)


def accounts_of(tenant_id: TenantId) -> Select[Any]:
    """Select a shop's accounts by kind, then by name."""
    kind = money_accounts.c.kind
    order = (kind == AccountKind.COURIER, kind == AccountKind.PROVIDER, kind, money_accounts.c.name)
    return select(money_accounts).filter_by(tenant_id=tenant_id).order_by(*order)


def to_account(row: RowMapping) -> MoneyAccount:
    return from_row(MoneyAccount, row)


def _to_entry(row: RowMapping) -> AccountEntry:
    return from_row(AccountEntry, row)
