"""Stores an order's due date, which follows from the order and its shop's times."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from sqlalchemy import ColumnElement, select
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.delivery.schedule import opening_hours
from commerce_agent.domain.services.orders.due_date import due_date_of
from commerce_agent.domain.value_objects.orders.due_date import DueDate
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from commerce_agent.infrastructure.persistence.tenants.repository import to_tenant
from shared.persistence.tables import tenants


async def refresh_due_date(
    connection: AsyncConnection, order: Order, *, changed_at: ColumnElement[datetime]
) -> None:
    """Apply `due_date_of` to an order that is about to be written."""
    if order.is_open:
        return
    query = select(tenants, changed_at.label("changed_at")).where(tenants.c.id == order.tenant_id)
    row = (await connection.execute(query)).mappings().one()
    tenant = to_tenant(row)
    hours = opening_hours(tenant.business_hours, tenant.profile.hours)
    preparation_time = tenant.delivery.preparation_time
    due_date = due_date_of(order, hours, at=row["changed_at"], preparation_time=preparation_time)
    order.plan_due_date(due_date)


def due_date_row(due: DueDate | None) -> Row:
    return {
        "due_date": due and due.at,
        "due_from": due and due.starts_at,
        "overdue_at": due and due.overdue_at,
    }


def to_due_date(row: Mapping[Any, Any]) -> DueDate | None:
    if row["due_date"] is None:
        return None
    return DueDate(at=row["due_date"], starts_at=row["due_from"], overdue_at=row["overdue_at"])
