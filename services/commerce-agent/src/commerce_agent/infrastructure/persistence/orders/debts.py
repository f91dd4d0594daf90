"""The SQL queries of who owes."""

from collections import Counter, defaultdict
from collections.abc import Collection, Sequence
from typing import Final
from uuid import UUID

from sqlalchemy import (
    BigInteger,
    ColumnElement,
    FromClause,
    RowMapping,
    and_,
    case,
    cast,
    func,
    select,
)
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.queries.debts import Debt, Debtor, DebtSums, due_for_later
from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.value_objects.ids import WALK_IN, CustomerId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from commerce_agent.infrastructure.persistence.base.paging import select_page
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.orders.debt_rule import IS_DEBT, OLDEST_FIRST
from commerce_agent.infrastructure.persistence.orders.departures import LEFT_AT
from commerce_agent.infrastructure.persistence.orders.held_money import (
    covers,
    is_met_by_held,
    read_covered,
    select_held,
)
from commerce_agent.infrastructure.persistence.orders.receivables import is_overdue
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.payments.repository import to_payment
from commerce_agent.infrastructure.persistence.payments.tables import payments
from commerce_agent.infrastructure.persistence.tables import customers
from shared.kernel.ids import TenantId
from shared.kernel.money import Money
from shared.persistence.mapping import from_row
from shared.persistence.tables import tenants
from shared.persistence.unit_of_work import Transaction

_HAS_GOODS: Final = orders.c.fulfilment_status == FulfilmentStatus.DELIVERED
_BUYER: Final = case((orders.c.customer_id == WALK_IN, orders.c.id), else_=orders.c.customer_id)


class SqlDebtQueries(SqlQueries):
    """SQL implementation of `DebtQueries`. It reads only orders that await payment."""

    async def sums(self, tenant_id: TenantId, *, net: bool = False) -> DebtSums:
        debts: FromClause = orders
        due: ColumnElement[int] = orders.c.outstanding
        if net:
            cover = covers(tenant_id)
            debts = orders.outerjoin(cover, cover.c.id == orders.c.id)
            due = due - func.coalesce(cover.c.covered, 0)
        # As `due_for_later`.
        for_later = func.least(_sum(due), _sum(orders.c.outstanding, LEFT_AT.is_(None)))
        each = select(
            _sum(due).label("total"),
            _sum(due, is_overdue(tenant_id)).label("overdue"),
            _sum(due, _HAS_GOODS).label("with_goods"),
            for_later.label("for_later"),
        )
        buyers = each.select_from(debts).where(_debts_of(tenant_id)).group_by(_BUYER).subquery()
        query = select(
            func.count().label("debtors"),
            *(_sum(column).label(column.name) for column in buyers.c),
            select(tenants.c.currency).where(tenants.c.id == tenant_id).label("currency"),
        ).where(buyers.c.total > 0)
        row = (await self._execute(tenant_id, query)).one()
        return DebtSums(
            count=row.debtors,
            total=Money(row.total, row.currency),
            overdue=Money(row.overdue, row.currency),
            with_goods=Money(row.with_goods, row.currency),
            for_later=row.for_later,
        )

    async def list(
        self,
        tenant_id: TenantId,
        *,
        customer_id: CustomerId | None = None,
        overdue_only: bool = False,
        net: bool = False,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[Debtor]:
        buyer = _BUYER.label("buyer")
        grouped = (
            select(buyer, orders.c.customer_id, func.min(orders.c.confirmed_at).label("since"))
            .where(_debts_of(tenant_id))
            .group_by(buyer, orders.c.customer_id)
        )
        if customer_id is not None:
            grouped = grouped.where(orders.c.customer_id == customer_id)
        if net:
            grouped = grouped.where(~is_met_by_held(tenant_id))
        if overdue_only:
            grouped = grouped.having(func.bool_or(is_overdue(tenant_id)))
        buyers = grouped.subquery()

        async with Transaction(self._database, tenant_id) as tx:
            key = {"since": buyers.c.since, "id": buyers.c.buyer}
            page = await select_page(tx.connection, select(buyers), limit, cursor, **key)
            debtors = await _read_debtors(tx.connection, tenant_id, page.data) if page.data else ()
        if net:
            debtors = [debtor.net() for debtor in debtors]
        return Page(tuple(debtor for debtor in debtors if debtor.debts), page.next_cursor)

    async def of_customer(self, tenant_id: TenantId, customer_id: CustomerId) -> Sequence[Debt]:
        async with Transaction(self._database, tenant_id) as tx:
            found = await _read_debts(tx.connection, tenant_id, [customer_id])
        return [debt for _, debt in found]

    async def held_for(self, tenant_id: TenantId, customer_id: CustomerId) -> Sequence[Payment]:
        query = select_held(tenant_id, [customer_id]).with_only_columns(payments)
        rows = await self._execute(tenant_id, query.order_by(payments.c.id))
        return [to_payment(row) for row in rows.mappings()]


def _debts_of(tenant_id: TenantId) -> ColumnElement[bool]:
    return and_(orders.c.tenant_id == tenant_id, IS_DEBT, ~orders.c.is_test)


def _sum(due: ColumnElement[int], *conditions: ColumnElement[bool]) -> ColumnElement[int]:
    summed = func.sum(due).filter(*conditions)
    return cast(func.coalesce(summed, 0), BigInteger)


async def _read_debtors(
    connection: AsyncConnection, tenant_id: TenantId, buyers: Sequence[RowMapping]
) -> Sequence[Debtor]:
    customer_ids = {buyer["customer_id"] for buyer in buyers}
    debts: dict[UUID, list[Debt]] = defaultdict(list)
    for buyer_id, debt in await _read_debts(connection, tenant_id, customer_ids):
        debts[buyer_id].append(debt)
    held = Counter[CustomerId]()
    for payment in await connection.execute(select_held(tenant_id, customer_ids)):
        held[payment.customer_id] += payment.unapplied
    query = select(customers.c.id, customers.c.name, customers.c.phone).where(
        customers.c.tenant_id == tenant_id, customers.c.id.in_(customer_ids)
    )
    people = {row.id: row for row in await connection.execute(query)}

    debtors = []
    for buyer in buyers:
        person = people[buyer["customer_id"]]
        if own := debts[buyer["buyer"]]:  # else they have paid since the page was read
            currency = own[0].amount.currency
            debtor = Debtor(
                customer_id=person.id,
                customer_name=person.name,
                customer_phone=person.phone,
                debts=own,
                unapplied=Money(held[person.id], currency),
                for_later=due_for_later(own),
            )
            debtors.append(debtor)
    return debtors


async def _read_debts(
    connection: AsyncConnection, tenant_id: TenantId, customer_ids: Collection[CustomerId]
) -> Sequence[tuple[UUID, Debt]]:
    """Return each debt with its buyer."""
    query = (
        select(
            _BUYER.label("buyer"),
            orders.c.id.label("order_id"),
            *orders.c["number", "outstanding", "currency", "due_at", "is_opening_balance"],
            orders.c.confirmed_at.label("placed_at"),
            is_overdue(tenant_id).is_(True).label("is_overdue"),
            _HAS_GOODS.label("has_goods"),
            LEFT_AT.is_not(None).label("has_left"),
            orders.c.proof_at.is_not(None).label("has_waiting_proof"),
        )
        .where(_debts_of(tenant_id), orders.c.customer_id.in_(customer_ids))
        .order_by(*OLDEST_FIRST)
    )
    rows = (await connection.execute(query)).mappings().all()
    covered = await read_covered(connection, tenant_id, customer_ids) if rows else {}
    return [(row["buyer"], _to_debt(row, covered.get(row["order_id"], 0))) for row in rows]


def _to_debt(row: RowMapping, covered: int) -> Debt:
    amount = Money(row["outstanding"], row["currency"])
    return from_row(
        Debt, row, amount=amount, covered=Money(min(covered, amount.amount), amount.currency)
    )
