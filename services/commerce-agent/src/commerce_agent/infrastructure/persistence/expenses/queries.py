"""Read queries for expenses."""

from datetime import date, datetime

from sqlalchemy import BigInteger, Date, Select, cast, func, select

from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.infrastructure.persistence.expenses.tables import expenses
from shared.kernel.ids import TenantId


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
