"""SQL query for the orders for which a customer or a courier owes money."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import BigInteger, ColumnElement, Row, case, cast, func, select
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.queries.receivables import CourierDebt, Receivable, Receivables
from commerce_agent.domain.entities.money_account import AccountKind
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from commerce_agent.infrastructure.persistence.base.paging import select_page
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.courier_payouts.parcels import (
    IS_HELD,
    IS_ON_THE_ROAD,
    IS_PAYOUT_LATE,
    PAYOUT_DUE_AT,
    of_courier,
)
from commerce_agent.infrastructure.persistence.money_accounts.tables import money_accounts
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.reports.cash_totals import read_balances
from commerce_agent.infrastructure.persistence.tables import customers
from shared.kernel.ids import TenantId
from shared.kernel.money import Money
from shared.persistence.mapping import from_row
from shared.persistence.tables import tenants
from shared.persistence.unit_of_work import Transaction

_DUE = orders.c.outstanding
_COURIER = case((IS_HELD, of_courier(money_accounts.c.name)), else_="")
_DUE_AT = func.coalesce(orders.c.due_at, orders.c.confirmed_at, orders.c.created_at).label("since")
IS_DELIVERED = orders.c.awaits_cash & (orders.c.fulfilment_status == FulfilmentStatus.DELIVERED)
_OWES_ON_DELIVERY: ColumnElement[bool] = (  # as `Order.owes_on_delivery`
    orders.c.awaits_cash
    & orders.c.adjustments["deposit_deal"]["rest_on_delivery"].as_boolean().is_(True)
    & (orders.c.fulfilment_status != FulfilmentStatus.DELIVERED)
    & ~(orders.c.collect_later | orders.c.awaits_deposit | (orders.c.uncollected > 0))
)
IS_OWED = (orders.c.is_on_credit | IS_DELIVERED) & (_DUE > 0)


def is_overdue(tenant_id: TenantId | ColumnElement[Any]) -> ColumnElement[bool]:
    """Match the orders on credit whose due day is over, in the shop's time zone."""
    today = func.date_trunc("day", func.platform_now(), tenants.c.timezone)
    start = select(today).where(tenants.c.id == tenant_id).scalar_subquery()
    return orders.c.is_on_credit & (orders.c.due_at < start) & ~_OWES_ON_DELIVERY


class SqlReceivableQueries(SqlQueries):
    """SQL implementation of `ReceivableQueries`."""

    async def list(
        self,
        tenant_id: TenantId,
        *,
        customer_id: CustomerId | None = None,
        overdue_only: bool = False,
        lists_held: bool = False,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Receivables:
        where = [orders.c.tenant_id == tenant_id, ~orders.c.is_test]
        if customer_id is not None:
            where.append(orders.c.customer_id == customer_id)
        is_late = is_overdue(tenant_id)
        if overdue_only:
            where.append(is_late)
        is_filtered = overdue_only or customer_id is not None
        sums = select(
            func.count().filter(IS_OWED).label("orders"),
            _sum(_DUE, IS_OWED).label("total"),
            _sum(_DUE, IS_OWED & is_late).label("overdue"),
            _sum(orders.c.courier_holds, IS_OWED).label("held"),
            _sum(_DUE, ~IS_OWED).label("on_the_road"),
        ).where(*where, IS_OWED | IS_ON_THE_ROAD)
        shop = select(tenants.c.currency).where(tenants.c.id == tenant_id)
        async with Transaction(self._database, tenant_id) as tx:
            currency = (await tx.connection.execute(shop)).scalar_one()
            summed = (await tx.connection.execute(sums)).one()
            couriers = [] if is_filtered else await _read_couriers(tx.connection, tenant_id)
            query = (
                select(orders, customers.c.name, customers.c.phone)
                .add_columns(_DUE_AT, is_late.label("is_overdue"))
                .add_columns(_COURIER.label("courier"), IS_PAYOUT_LATE.label("is_payout_late"))
                .join_from(orders, customers)
                .where(*where, IS_OWED)
            )
            if lists_held:
                query = query.where(orders.c.awaits_remittance)
            key = {"due_at": _DUE_AT, "id": orders.c.id}
            page = await select_page(tx.connection, query, limit, cursor, **key)
        held = summed.held if is_filtered else sum(courier.held.amount for courier in couriers)
        return Receivables(
            page=page.map(
                lambda row: from_row(
                    Receivable,
                    row,
                    order_id=row["id"],
                    customer_name=row["name"],
                    customer_phone=row["phone"],
                    total=Money(row["total"], currency),
                    paid=Money(row["paid"], currency),
                    due=Money(row["outstanding"], currency),
                    due_at=row["since"],
                    held_by_courier=row["awaits_remittance"],
                )
            ),
            count=summed.orders,
            total=Money(summed.total - summed.held + held, currency),
            overdue=Money(summed.overdue, currency),
            held_by_couriers=Money(held, currency),
            on_the_road=Money(summed.on_the_road, currency),
            couriers=couriers,
        )

    async def couriers(self, tenant_id: TenantId) -> Sequence[CourierDebt]:
        async with Transaction(self._database, tenant_id) as tx:
            return await _read_couriers(tx.connection, tenant_id)


async def _read_couriers(connection: AsyncConnection, tenant_id: TenantId) -> list[CourierDebt]:
    held = (
        select(
            orders.c.courier_account_id,
            func.count().label("parcels"),
            _sum(orders.c.courier_holds, IS_HELD).label("collected"),
            func.min(PAYOUT_DUE_AT).label("due_at"),
            func.bool_or(IS_PAYOUT_LATE).label("is_late"),
        )
        .where(orders.c.tenant_id == tenant_id, IS_HELD)
        .group_by(orders.c.courier_account_id)
        .subquery()
    )
    query = (
        select(money_accounts, held, tenants.c.currency)
        .join_from(money_accounts, tenants)
        .outerjoin(held, held.c.courier_account_id == money_accounts.c.id)
        .where(money_accounts.c.tenant_id == tenant_id)
        .where(money_accounts.c.kind == AccountKind.COURIER)
        .order_by(money_accounts.c.name)
    )
    rows = (await connection.execute(query)).all()
    if not rows:
        return []
    balances = await read_balances(connection, tenant_id)
    return [_to_debt(row, balances.of(row.id).balance.amount) for row in rows]


def _to_debt(row: Row[Any], balance: int) -> CourierDebt:
    return CourierDebt(
        account_id=row.id,
        name=row.name,
        parcels=row.parcels or 0,
        held=Money(max(balance, 0), row.currency),
        paid_ahead=Money(max((row.collected or 0) - balance, 0), row.currency),
        payout_days=row.payout_days,
        due_at=row.due_at,
        is_late=bool(row.is_late),
    )


def _sum(amount: ColumnElement[int], condition: ColumnElement[bool]) -> ColumnElement[int]:
    return cast(func.coalesce(func.sum(amount).filter(condition), 0), BigInteger)
