"""Read queries for expenses."""

from datetime import date, datetime

from sqlalchemy import BigInteger, Date, Select, cast, func, select

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.expense import Expense, ExpenseCategory
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.expenses.repository import to_expense
from commerce_agent.infrastructure.persistence.expenses.tables import expenses
from commerce_agent.infrastructure.persistence.reports.order_facts import bounds
from shared.kernel.ids import TenantId


class SqlExpenseQueries(SqlQueries):
    """Reads a tenant's expenses. Each call is its own transaction."""

    async def list(
        self,
        tenant_id: TenantId,
        period: Period,
        zone: str,
        *,
        limit: int,
        cursor: str | None,
        **wanted: object,
    ) -> Page[Expense]:
        """List a period's entries, newest first, whose columns have the values that are given."""
        given = {name: value for name, value in wanted.items() if value is not None}
        query = select(expenses).filter_by(tenant_id=tenant_id, **given)
        query = query.where(expenses.c.created_at.between(*bounds(period, zone)))
        key = {"created_at": expenses.c.created_at.desc(), "id": expenses.c.id.desc()}
        return (await self._select_page(tenant_id, query, limit, cursor, **key)).map(to_expense)


def expenses_by_day(
    tenant_id: TenantId, start: datetime, end: datetime, zone: str
) -> Select[date, str, int]:
    """Select ``day``, ``currency`` and ``amount`` of the expenses that lower profit."""
    columns = expenses.c
    day = cast(func.timezone(zone, columns.created_at), Date).label("day")
    return (
        select(day, columns.currency, cast(func.sum(columns.amount), BigInteger).label("amount"))
        .where(
            columns.tenant_id == tenant_id,
            columns.created_at.between(start, end),
            columns.category.in_([each for each in ExpenseCategory if each.lowers_profit]),
        )
        .group_by("day", columns.currency)
    )
