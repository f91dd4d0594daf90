"""SQL for the shop's debts to suppliers."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import asdict
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, func, insert, select, true, update

from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.entities.supplier_debt import (
    SupplierDebt,
    SupplierEntry,
    category_shifts,
)
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.expenses.tables import supplier_entries as entries
from shared.kernel.ids import TenantId
from shared.persistence.locks import lock_names
from shared.persistence.mapping import from_row
from shared.persistence.unit_of_work import Transaction


class SqlSupplierDebtRepository(TenantStore):
    """SQL implementation of `SupplierDebtRepository`."""

    async def lock(self, supplier_id: UUID) -> None:
        await lock_names(self._connection, f"supplier {self._tenant_id} {supplier_id}")

    async def entries_of(self, supplier_id: UUID) -> Sequence[SupplierEntry]:
        return await self._select(entries.c.supplier_id == supplier_id)

    async def owed(self, *, at: datetime | None = None) -> Sequence[SupplierDebt]:
        unpaid = await self.entries_by_supplier(func.sum(entries.c.amount) > 0, at=at)
        debts = filter(None, map(SupplierDebt.of, unpaid))
        return sorted(debts, key=lambda debt: debt.purchases[0].happened_at)

    async def entries_by_supplier(
        self, having: ColumnElement[bool], *, at: datetime | None
    ) -> list[list[SupplierEntry]]:
        """Read the entries until a time, of each supplier whose entries meet a condition."""
        is_in_time = true() if at is None else entries.c.happened_at <= at
        wanted = (
            select(entries.c.supplier_id)
            .filter_by(tenant_id=self._tenant_id, is_void=False)
            .where(is_in_time)
            .group_by(entries.c.supplier_id)
            .having(having)
        )
        by_supplier: dict[UUID, list[SupplierEntry]] = {}
        for entry in await self._select(is_in_time, entries.c.supplier_id.in_(wanted)):
            by_supplier.setdefault(entry.supplier_id, []).append(entry)
        return list(by_supplier.values())

    async def add(self, entry: SupplierEntry) -> None:
        row = asdict(entry) | {"tenant_id": self._tenant_id}
        await self._connection.execute(insert(entries).values(row))

    async def void(self, record_id: UUID) -> None:
        is_its = (entries.c.id == record_id) | (entries.c.expense_id == record_id)
        await self._update(is_its, is_void=True)

    async def follow_customer(self, *, source: UUID, target: UUID) -> None:
        await self._update(entries.c.supplier_id == source, supplier_id=target)

    async def _update(self, which: ColumnElement[bool], **values: object) -> None:
        statement = update(entries).filter_by(tenant_id=self._tenant_id).where(which)
        await self._connection.execute(statement.values(**values))

    async def _select(self, *where: ColumnElement[bool]) -> list[SupplierEntry]:
        query = select(entries).filter_by(tenant_id=self._tenant_id, is_void=False).where(*where)
        rows = await self._connection.execute(query.order_by(entries.c.happened_at, entries.c.id))
        return [from_row(SupplierEntry, row) for row in rows.mappings()]


class SqlSupplierDebtQueries(SqlQueries):
    """SQL implementation of `SupplierDebtQueries`."""

    async def owed(
        self, tenant_id: TenantId, *, at: datetime | None = None
    ) -> Sequence[SupplierDebt]:
        async with Transaction(self._database, tenant_id) as tx:
            return await SqlSupplierDebtRepository(tx.connection, tenant_id).owed(at=at)

    async def category_shifts(
        self, tenant_id: TenantId, *, at: datetime
    ) -> Counter[ExpenseCategory]:
        is_mixed = func.count(entries.c.category.distinct()) > 1
        async with Transaction(self._database, tenant_id) as tx:
            store = SqlSupplierDebtRepository(tx.connection, tenant_id)
            suppliers = await store.entries_by_supplier(is_mixed, at=at)
        shifts = Counter[ExpenseCategory]()
        for of_supplier in suppliers:
            shifts.update(category_shifts(of_supplier))
        return shifts
