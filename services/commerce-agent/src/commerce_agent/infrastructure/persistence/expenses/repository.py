"""SQL storage for expenses."""

from collections.abc import Sequence
from dataclasses import asdict
from uuid import UUID

from sqlalchemy import RowMapping, select
from sqlalchemy.dialects.postgresql import insert

from commerce_agent.domain.entities.expense import (
    Expense,
    ExpenseNotFound,
    ExpenseSource,
)
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.expenses.tables import expenses
from shared.persistence.mapping import from_row


class SqlExpenseRepository(TenantStore):
    """SQL implementation of `ExpenseRepository`."""

    async def get(self, expense_id: UUID) -> Expense:
        if not (found := await self._select(id=expense_id)):
            raise ExpenseNotFound
        return found[0]

    async def of_source(self, source: ExpenseSource, source_id: UUID) -> Sequence[Expense]:
        return await self._select(source=source, source_id=source_id)

    async def of_order(self, order_id: OrderId) -> Sequence[Expense]:
        return await self._select(order_id=order_id)

    async def add(self, expense: Expense) -> Expense | None:
        statement = insert(expenses).values(tenant_id=self._tenant_id, **asdict(expense))
        added = await self._connection.execute(
            statement.on_conflict_do_nothing().returning(expenses)
        )
        return next(map(to_expense, added.mappings()), None)

    async def _select(self, **values: object) -> list[Expense]:
        query = select(expenses).filter_by(tenant_id=self._tenant_id, **values)
        return [*map(to_expense, (await self._connection.execute(query)).mappings())]


def to_expense(row: RowMapping) -> Expense:
    return from_row(Expense, row)
