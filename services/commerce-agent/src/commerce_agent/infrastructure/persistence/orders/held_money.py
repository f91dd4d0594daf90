"""The SQL rules for the money that a shop holds for its customers, and the debts that it covers."""

from collections.abc import Collection
from typing import Any, Final

from sqlalchemy import BigInteger, ColumnElement, Select, Subquery, cast, func, select, text
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.value_objects.ids import WALK_IN, CustomerId, OrderId
from commerce_agent.domain.value_objects.payments import PaymentStatus
from commerce_agent.infrastructure.persistence.orders.debt_rule import IS_DEBT, OLDEST_FIRST
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.payments.tables import UNSETTLED, payments
from shared.kernel.ids import TenantId

_HAS_NO_REFUND_DUE: Final = payments.c.refund_asked <= payments.c.refunded
IS_KEPT: Final = payments.c.keeps_unapplied & (payments.c.unapplied > 0) & _HAS_NO_REFUND_DUE
"""The SQL form of `Payment.is_kept`."""


def select_held(
    tenant_id: TenantId | ColumnElement[Any], customer_ids: Collection[CustomerId] | None = None
) -> Select[Any]:
    """Select the unapplied money that can pay its customer's orders, with or without a ticket."""
    source = orders.alias("source")
    is_source = (source.c.tenant_id == payments.c.tenant_id) & (source.c.id == payments.c.order_id)
    query = (
        select(source.c.customer_id, payments.c.unapplied)
        .select_from(payments.join(source, is_source))
        .where(
            payments.c.tenant_id == tenant_id,
            text(f"({UNSETTLED})"),  # for its index
            _HAS_NO_REFUND_DUE,
            payments.c.is_production,
            payments.c.status != PaymentStatus.DISPUTED,
            payments.c.paid_currency == source.c.currency,
            source.c.customer_id != WALK_IN,
            ~source.c.is_test,
        )
        .correlate(None)
    )
    return query if customer_ids is None else query.where(source.c.customer_id.in_(customer_ids))


def covers(
    tenant_id: TenantId | ColumnElement[Any], customer_ids: Collection[CustomerId] | None = None
) -> Subquery:
    """Select the ``covered`` part of the debts of customers whose money the shop holds.

    Rp50.000 covers all of an older debt of Rp30.000, and Rp20.000 of the next.
    """
    each = select_held(tenant_id, customer_ids).subquery()
    held = (
        select(each.c.customer_id, func.sum(each.c.unapplied).label("amount"))
        .group_by(each.c.customer_id)
        .subquery()
    )
    due = orders.c.outstanding
    running = func.sum(due).over(partition_by=orders.c.customer_id, order_by=OLDEST_FIRST)
    left = func.greatest(held.c.amount - running + due, 0)
    return (
        select(
            orders.c.id,
            due,
            running.label("running"),
            cast(func.least(due, left), BigInteger).label("covered"),
        )
        .join_from(held, orders, orders.c.customer_id == held.c.customer_id)
        .where(orders.c.tenant_id == tenant_id, IS_DEBT, ~orders.c.is_test)
        .correlate(None)
        .subquery()
    )


def is_met_by_held(tenant_id: TenantId | ColumnElement[Any]) -> ColumnElement[bool]:
    """Match the debts that held money covers in full."""
    debts = covers(tenant_id).c
    return orders.c.id.in_(select(debts.id).where(debts.covered == debts.outstanding))


async def read_covered(
    connection: AsyncConnection, tenant_id: TenantId, customer_ids: Collection[CustomerId]
) -> dict[OrderId, int]:
    """Return the covered part of the debts that have one, each customer's oldest first."""
    debts = covers(tenant_id, customer_ids).c
    query = select(debts.id, debts.covered).where(debts.covered > 0).order_by(debts.running)
    return {row.id: row.covered for row in await connection.execute(query)}
