"""The SQL queries of the financial summary."""

from collections import Counter
from collections.abc import Sequence
from datetime import timedelta
from typing import Final
from uuid import UUID

from sqlalchemy import ARRAY, any_, func, literal, select, text
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.ports.cash_book import Balances, CashEntryKind
from commerce_agent.application.ports.financial_summary import (
    AccountAmount,
    NamedAmount,
    Positions,
    SummaryCosts,
    SummaryFlows,
    SummarySums,
)
from commerce_agent.application.queries.tenant_queries import TenantRow
from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.entities.money_account import AccountKind
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.courier_payouts.parcels import IS_HELD
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.reports.cash_totals import (
    Movement,
    read_balances,
    read_movements,
)
from commerce_agent.infrastructure.persistence.reports.order_facts import bounds
from commerce_agent.infrastructure.persistence.reports.summary_facts import (
    BALANCES,
    BEFORE_THE_BOOKS,
    ELSEWHERE,
    FLOWS,
    UNCOSTED,
)
from commerce_agent.infrastructure.persistence.reports.totals import (
    FORCE_REPLAN,
    STEPS_OF_PERIOD,
    TOTALS_OF_PERIOD,
    period_parts,
)
from commerce_agent.infrastructure.persistence.tables import customers
from shared.persistence.unit_of_work import Transaction

_TOTALS: Final = text(
    f"""
    SELECT metric, key, sum(value)::bigint
    FROM unnest(CAST(:metrics AS text[])) wanted (name),
         {TOTALS_OF_PERIOD.format(metric="wanted.name")}
    GROUP BY 1, 2 HAVING sum(value) <> 0
    """  # noqa: S608 - constants
)
# The last of the first day's costs, so that a typing error can be corrected.
_FIRST_COST: Final = """
    CASE WHEN {variant}.cost IS NOT NULL THEN coalesce((
        SELECT new_cost FROM (
            SELECT *, min(created_at) OVER () AS first_at FROM cost_changes
            WHERE tenant_id = :tenant AND variant_id = {variant}.id AND new_cost IS NOT NULL) known
        WHERE created_at < first_at + interval '1 day' ORDER BY created_at DESC, id DESC LIMIT 1
    ), {variant}.cost) END
"""
_COSTS: Final = text(
    f"""
    WITH sold AS MATERIALIZED (
        SELECT key::uuid AS id, sum(value) AS steps FROM {STEPS_OF_PERIOD}
        GROUP BY key HAVING sum(value) <> 0
    ), costed AS MATERIALIZED (
        SELECT v.product_id, sold.steps, coalesce({_FIRST_COST.format(variant="v")}, (
                   SELECT v.pack_count * {_FIRST_COST.format(variant="base")}
                   FROM variants base
                   WHERE v.pack_sku IS NOT NULL AND tenant_id = :tenant AND sku = v.pack_sku
               )) AS cost
        FROM sold, LATERAL (
            SELECT id, product_id, cost, pack_sku, pack_count FROM variants v
            WHERE tenant_id = :tenant AND id = sold.id OFFSET 0) v
    )
    SELECT (SELECT coalesce(sum(round(steps * cost)), 0)::bigint FROM costed) AS first_costs,
           ARRAY(SELECT (SELECT name FROM products WHERE tenant_id = :tenant AND id = product_id)
                 FROM (SELECT product_id FROM costed WHERE cost IS NULL GROUP BY 1
                       ORDER BY sum(steps) DESC, 1 LIMIT 3) most_sold) AS without_cost,
           (SELECT coalesce(sum(cost), 0)::bigint FROM stock_losses
            WHERE tenant_id = :tenant AND created_at >= :start
              AND counted_at BETWEEN :start AND :end) AS stock_losses,
           (SELECT CASE WHEN bool_and(cost IS NOT NULL) THEN round(sum(on_hand * cost))::bigint END
            FROM variants v
            WHERE tenant_id = :tenant AND track_stock AND on_hand > 0) AS stock_value
    """  # noqa: S608 - constants
)
_RECEIPTS: Final = (CashEntryKind.RECEIPT, CashEntryKind.REVERSAL)
_COLLECTIONS: Final = (CashEntryKind.COD_COLLECTED, CashEntryKind.COD_RELEASED)

_Totals = dict[str, Counter[str]]


class SqlSummaryQueries(SqlQueries):
    """SQL implementation of `SummaryQueries`.

    COD money is with its courier from dispatch until the payout, by the orders' own figures. So a
    courier's account adds only what no parcel explains, such as a payout that came ahead.
    """

    async def sums(self, shop: TenantRow, period: Period) -> SummarySums:
        earlier = Period(BEFORE_THE_BOOKS, period.first - timedelta(days=1))
        year = Period(period.last.replace(month=1, day=1), period.last)
        collected = select(func.sum(orders.c.courier_holds)).where(
            orders.c.tenant_id == shop.id, IS_HELD
        )
        async with Transaction(self._database, shop.id, tuning=FORCE_REPLAN) as tx:
            before = await _read_totals(tx.connection, shop, earlier, BALANCES, ELSEWHERE)
            during = await _read_totals(tx.connection, shop, period, BALANCES, ELSEWHERE, FLOWS)
            of_year = await _read_totals(tx.connection, shop, year, FLOWS)
            present = await read_balances(tx.connection, shop.id)
            moved = await read_movements(tx.connection, shop, period)
            at_doors = int(await tx.connection.scalar(collected) or 0)

            after = {metric: _added(before[metric], during[metric]) for metric in before}
            debtors = await _named(tx.connection, shop, +after[BALANCES])

        moved = [each for each in moved if each.kind not in _COLLECTIONS]
        within = [each for each in moved if not each.is_later]
        first_accounts = _without(present, moved)
        last_accounts = _without(present, [each for each in moved if each.is_later])
        to_couriers = _of_couriers(last_accounts) - _of_couriers(first_accounts)
        expenses = Counter[ExpenseCategory]()
        for each in within:
            if each.category:
                expenses[ExpenseCategory(each.category)] -= each.amount
        return SummarySums(
            flows=SummaryFlows(**during[FLOWS]),
            year=SummaryFlows(**of_year[FLOWS]),
            opening=_positions(before, first_accounts, at_doors),
            closing=_positions(after, last_accounts, at_doors),
            received=_sum(within, *_RECEIPTS) - to_couriers,
            refunded=-_sum(within, CashEntryKind.REFUND),
            other_income=_sum(within, CashEntryKind.INCOME),
            expenses=expenses,
            accounts=[each for each in last_accounts if each.amount and not _is_courier(each)],
            debtors=debtors,
        )

    async def costs(self, shop: TenantRow, period: Period) -> SummaryCosts:
        start, end = bounds(period, shop.timezone)
        values = {"tenant": shop.id, "metric": UNCOSTED, "start": start, "end": end}
        async with Transaction(self._database, shop.id, tuning=FORCE_REPLAN) as tx:
            row = (await tx.connection.execute(_COSTS, period_parts(period) | values)).one()
        return SummaryCosts(**row._asdict())


async def _read_totals(
    connection: AsyncConnection, shop: TenantRow, period: Period, *metrics: str
) -> _Totals:
    totals: _Totals = {metric: Counter() for metric in metrics}
    values = period_parts(period) | {"tenant": shop.id, "metrics": list(metrics)}
    for metric, key, value in await connection.execute(_TOTALS, values):
        totals[metric][key] = value
    return totals


async def _named(
    connection: AsyncConnection, shop: TenantRow, owing: Counter[str]
) -> list[NamedAmount]:
    largest = sorted(owing.items(), key=lambda each: (-each[1], each[0]))
    name = func.coalesce(func.nullif(customers.c.name, ""), customers.c.phone, "")
    ids = literal([UUID(key) for key in owing], ARRAY(customers.c.id.type))
    query = select(customers.c.id, name).where(
        customers.c.tenant_id == shop.id, customers.c.id == any_(ids)
    )
    names = {str(key): text for key, text in await connection.execute(query)}
    return [NamedAmount(names.get(key, ""), amount) for key, amount in largest]


def _added(first: Counter[str], second: Counter[str]) -> Counter[str]:
    """Add two counters. Their own ``+`` would drop what is negative."""
    return Counter({key: first[key] + second[key] for key in {*first, *second}})


def _without(present: Balances, movements: Sequence[Movement]) -> list[AccountAmount]:
    """Return what each account held before these movements."""
    since = Counter[UUID | None]()
    for each in movements:
        since[each.money_account_id] += each.amount
    held = [
        AccountAmount(each.account, each.balance.amount - since[each.account.id])
        for each in present.accounts
    ]
    return [*held, AccountAmount(None, present.without_account.amount - since[None])]


def _positions(totals: _Totals, accounts: Sequence[AccountAmount], at_doors: int) -> Positions:
    unexplained = _of_couriers(accounts) - at_doors
    return Positions(
        owed=(+totals[BALANCES]).total(),
        deposits=(-totals[BALANCES]).total() - totals[ELSEWHERE]["deposits"],
        with_couriers=totals[ELSEWHERE]["couriers"] + unexplained,
        accounts=sum(each.amount for each in accounts if not _is_courier(each)),
    )


def _is_courier(held: AccountAmount) -> bool:
    return held.account is not None and held.account.kind is AccountKind.COURIER


def _of_couriers(accounts: Sequence[AccountAmount]) -> int:
    return sum(each.amount for each in accounts if _is_courier(each))


def _sum(movements: Sequence[Movement], *kinds: CashEntryKind) -> int:
    return sum(each.amount for each in movements if each.kind in kinds)
