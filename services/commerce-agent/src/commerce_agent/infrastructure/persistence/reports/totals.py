"""SQL report totals: refreshed from what changed, and read at a cost that volume does not raise."""

import asyncio
import time
from collections.abc import Mapping, Sequence
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from typing import Any, Final
from uuid import UUID

from sqlalchemy import Row, select, text
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.ports.cash_book import CashBookFilter, CashEntryKind
from commerce_agent.application.ports.reports import (
    AxisTotal,
    DayTotal,
    LostSale,
    LostTotal,
    Metric,
    OrderFigure,
    UnpaidTotal,
)
from commerce_agent.application.queries.tenant_queries import TenantRow
from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.value_objects.catalogue.units import MAX_STEPS
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.reports.period import Period, next_month
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.reports import lost_sales
from commerce_agent.infrastructure.persistence.reports.cash_totals import (
    read_sums,
    store_cash_totals,
)
from commerce_agent.infrastructure.persistence.reports.facts import CHANGED, FACTS, THOUSANDTHS
from commerce_agent.infrastructure.persistence.reports.order_facts import (
    ORDER_FIGURES,
    booked_orders,
    bounds,
)
from commerce_agent.infrastructure.persistence.reports.profit_facts import (
    GAINS_AND_LOSSES,
    UNPAID_SALES,
)
from commerce_agent.infrastructure.persistence.reports.tables import report_totals
from commerce_agent.infrastructure.persistence.work.queries import waits_of_chats
from llm_worker.infrastructure.persistence.tables import llm_usage
from shared.kernel.ids import TenantId
from shared.kernel.money import Money
from shared.persistence.unit_of_work import Transaction

CHANGES_PER_BATCH: Final = 250
"""Small, because a batch is slow after a bulk load, until PostgreSQL has analysed the tables."""
_LOCK_RETRY_SECONDS: Final = 0.05

_HAS_CHANGES = text("SELECT EXISTS (SELECT FROM report_changes WHERE tenant_id = :tenant)")
# The lock lets one refresh run per shop.
_LOCK: Final = "hashtextextended('reports ' || CAST(:tenant AS uuid), 0)"
_AWAIT_LOCK = text(f"SELECT pg_advisory_xact_lock({_LOCK})")
_TRY_LOCK = text(f"SELECT pg_try_advisory_xact_lock({_LOCK})")
FORCE_REPLAN: Final = (
    "SET LOCAL jit = off; SET LOCAL enable_seqscan = off;"
    " SET LOCAL plan_cache_mode = force_custom_plan"
)
"""Plans each statement again: a plan cached while the shop was empty would scan all of it."""
_TAKE_CHANGES = text(
    """
    WITH taken AS (
        DELETE FROM report_changes WHERE tenant_id = :tenant AND subject_id <= (
            SELECT subject_id FROM (SELECT subject_id FROM report_changes WHERE tenant_id = :tenant
                                    ORDER BY subject_id LIMIT :limit) batch
            ORDER BY subject_id DESC LIMIT 1)
        RETURNING subject_id, since
    )
    SELECT array_agg(subject_id) AS ids, array_agg(since) AS since,
           (SELECT count(*) FROM taken) AS taken,
           (SELECT timezone FROM tenants WHERE id = :tenant) AS zone
    FROM (SELECT subject_id, min(since) AS since FROM taken GROUP BY subject_id) subjects
    """
)
_ADD_TO_TOTALS = """
    INSERT INTO report_totals AS t (tenant_id, metric, span, day, key, value)
    SELECT :tenant, figure ->> 0, s.span, s.day, figure ->> 1, {sign} sum((figure ->> 2)::bigint)
    FROM {facts} f, jsonb_array_elements(f.figures) AS figure,
         LATERAL (VALUES ('day', f.day),
                         ('month', date_trunc('month', f.day::timestamp)::date)) s (span, day)
    GROUP BY 2, 3, 4, 5
    ON CONFLICT (tenant_id, metric, span, day, key) DO UPDATE SET value = t.value + excluded.value
"""
_SUBTRACT_OLD_FACTS = text(
    f"""
    WITH {CHANGED}, old AS (
        DELETE FROM report_facts WHERE ctid = ANY(ARRAY(
            SELECT f.ctid FROM changed, LATERAL (
                SELECT ctid FROM report_facts WHERE tenant_id = :tenant
                  AND subject_id = changed.id AND day >= changed.first_day OFFSET 0) f))
        RETURNING day, figures
    ) {_ADD_TO_TOTALS.format(facts="old", sign="-")}
    """  # noqa: S608 - constants
)
_ADD_NEW_FACTS = text(
    f"""
    WITH {CHANGED}, {FACTS}, new AS (
        INSERT INTO report_facts (tenant_id, subject_id, day, figures)
        SELECT :tenant, id, day, figures FROM facts RETURNING day, figures
    ) {_ADD_TO_TOTALS.format(facts="new", sign="")}
    """  # noqa: S608 - constants
)
# Under a new id, which no change names. Searches and reasons for a hand-over quote the customer.
_ADD_ANONYMOUS_FACTS = text(
    f"""
    WITH {CHANGED}, {FACTS}, new AS (
        INSERT INTO report_facts (tenant_id, subject_id, day, figures)
        SELECT :tenant, gen_random_uuid(), day, jsonb_agg(CASE figure ->> 0
                   WHEN 'hand_overs' THEN jsonb_set(figure, '{{1}}', '""') ELSE figure END)
        FROM facts, jsonb_array_elements(figures) AS figure
        WHERE figure ->> 0 <> 'missed_searches' GROUP BY day RETURNING day, figures
    ) {_ADD_TO_TOTALS.format(facts="new", sign="")}
    """  # noqa: S608 - constants
)
_DELETE_EMPTY_TOTALS = text("DELETE FROM report_totals WHERE tenant_id = :tenant AND value = 0")
TOTALS_OF_PERIOD: Final = """
    (VALUES ('day', CAST(:first AS date), CAST(:months_from AS date)),
            ('month', :months_from, :months_until),
            ('day', :months_until, :until)) part (span, first_day, until), LATERAL (
        SELECT metric, key, value FROM report_totals
        WHERE tenant_id = :tenant AND metric = {metric} AND span = part.span
          AND day >= part.first_day AND day < part.until OFFSET 0) t
"""
# The keys are a subquery, which is hashed. A cached plan would search an array anew for each row.
_BY_KEY = text(
    f"""
    SELECT key, sum(value)::bigint AS value FROM {TOTALS_OF_PERIOD.format(metric=":metric")}
    WHERE CAST(:keys AS text[]) IS NULL OR key IN (SELECT unnest(CAST(:keys AS text[])))
    GROUP BY key HAVING sum(value) <> 0 ORDER BY value DESC, key LIMIT :limit
    """  # noqa: S608 - constants
)
STEPS_OF_PERIOD: Final = f"""(
    SELECT key, value / parts AS value
    FROM (VALUES ('', 1.0), ('{THOUSANDTHS}', 1000.0)) ending (text, parts),
         {TOTALS_OF_PERIOD.format(metric="CAST(:metric AS text) || ending.text")}) t
"""  # noqa: S608 - constants
"""The totals of a metric that counts steps, with their decimals."""
_UNITS_BY_KEY = text(
    f"""
    SELECT key, sum(value * ({MAX_STEPS} / steps))::bigint AS value FROM (
        SELECT split_part(key, '/', 1) AS key, sum(value) AS value,
               coalesce(nullif(split_part(key, '/', 2), '')::int, 1) AS steps
        FROM {STEPS_OF_PERIOD}
        WHERE CAST(:keys AS text[]) IS NULL
           OR split_part(key, '/', 1) IN (SELECT unnest(CAST(:keys AS text[])))
        GROUP BY t.key HAVING sum(value) <> 0) stepped
    GROUP BY key ORDER BY value DESC, key LIMIT :limit
    """  # noqa: S608 - constants
)
"""In the smallest steps that a unit can have. A stored key may end in a `steps_suffix`."""
_BY_AXIS = text(
    f"""
    WITH sold AS (
        SELECT key::uuid AS id, sum(steps) AS steps, sum(sales) AS sales FROM (
            SELECT key, value, 0 FROM {STEPS_OF_PERIOD}
            UNION ALL
            SELECT key, 0, value FROM {TOTALS_OF_PERIOD.format(metric="'variant_sales'")}
        ) totals (key, steps, sales) GROUP BY key
    ), summed AS (
        SELECT min(min(a.key)) OVER axis AS axis, min(a.value) AS value,
               sum(units) AS units, sum(sales)::bigint AS sales,
               sum(sum(units)) OVER axis AS of_axis,
               row_number() OVER (axis ORDER BY sum(units) DESC, lower(a.value)) AS place
        FROM sold, LATERAL (
            SELECT v.attributes, p.axes, sold.steps / v.steps_per_unit AS units FROM variants v
            JOIN products p ON p.tenant_id = v.tenant_id AND p.id = v.product_id
            WHERE v.tenant_id = :tenant AND v.id = sold.id OFFSET 0
        ) v, jsonb_each_text(v.attributes) a
        WHERE a.value <> '' AND (v.axes = '[]' OR
              v.axes @> jsonb_build_array(jsonb_build_object('name', a.key)))
        GROUP BY lower(a.key), lower(a.value) HAVING sum(units) <> 0
        WINDOW axis AS (PARTITION BY lower(a.key))
    )
    SELECT axis, value, units, sales FROM summed WHERE place <= :limit
    ORDER BY of_axis DESC, axis, place
    """  # noqa: S608 - constants
)
# Marketing Messages Lite is billed at the marketing rate.
MESSAGES_BY_DAY: Final = text(
    """
    SELECT CAST(delivered_at AT TIME ZONE :zone AS date),
           CASE pricing ->> 'billable' WHEN 'true' THEN 'charged_messages'
                WHEN 'false' THEN 'free_messages' ELSE 'unpriced_messages' END,
           CASE WHEN pricing ->> 'billable' = 'true' AND pricing ->> 'category' IS NOT NULL
                THEN replace(lower(pricing ->> 'category'), 'marketing_lite', 'marketing')
                ELSE '' END,
           count(*)
    FROM message_charges WHERE tenant_id = :tenant AND delivered_at BETWEEN :start AND :end
    GROUP BY 1, 2, 3
    """
)
_OF_ORDERS = text(
    f"""
    WITH changed AS (SELECT unnest(CAST(:ids AS uuid[])) AS id), {ORDER_FIGURES}
    SELECT id, at, metric, key, value FROM order_figures WHERE value <> 0 ORDER BY at
    """  # noqa: S608 - constants
)


class SqlReportTotals(SqlQueries):
    """SQL implementation of `ReportTotals` and `OrderBooks`."""

    async def refresh(self, tenant_id: TenantId, *, seconds: float) -> bool:
        deadline = time.monotonic() + seconds
        async with Transaction(self._database, tenant_id, tuning=FORCE_REPLAN) as tx:
            # These only make reads faster, so another refresh that is running is not waited for.
            if await tx.connection.scalar(_TRY_LOCK, {"tenant": tenant_id}):
                await store_cash_totals(tx.connection, tenant_id)
                await lost_sales.store_won_back(tx.connection, tenant_id)
            await tx.commit()
        while True:
            async with Transaction(self._database, tenant_id, tuning=FORCE_REPLAN) as tx:
                taken = await _refresh_batch(tx.connection, tenant_id)
                await tx.commit()
            if taken is not None and taken < CHANGES_PER_BATCH:
                return True
            if time.monotonic() >= deadline:
                return False
            if taken is None:
                await asyncio.sleep(_LOCK_RETRY_SECONDS)

    async def by_day(
        self, tenant_id: TenantId, metrics: Sequence[Metric], period: Period
    ) -> Sequence[DayTotal]:
        columns = report_totals.c
        query = select(columns.day, columns.metric, columns.key, columns.value).where(
            columns.tenant_id == tenant_id,
            columns.metric.in_(metrics),
            columns.span == "day",
            columns.day.between(period.first, period.last),
        )
        return [DayTotal(*row) for row in await self._execute(tenant_id, query)]

    async def usage_by_day(
        self, tenant_id: TenantId, period: Period, *, with_jobs: bool = True
    ) -> Sequence[DayTotal]:
        query = select(llm_usage).where(
            llm_usage.c.tenant_id == tenant_id, llm_usage.c.day.between(period.first, period.last)
        )
        totals = []
        for used in await self._execute(tenant_id, query):
            cost = used.cost_nanos if with_jobs else used.cost_nanos - used.job_cost_nanos
            totals += [
                DayTotal(used.day, Metric.AI_COST, "", cost),
                DayTotal(used.day, Metric.PLATFORM_AI_COST, "", used.platform_cost_nanos),
                DayTotal(used.day, Metric.UNPRICED_CALLS, "", used.unpriced_calls),
            ]
        return totals

    async def messages_by_day(
        self, tenant_id: TenantId, period: Period, zone: str
    ) -> Sequence[DayTotal]:
        start, end = bounds(period, zone)
        values = {"tenant": tenant_id, "zone": zone, "start": start, "end": end}
        async with Transaction(self._database, tenant_id, tuning=FORCE_REPLAN) as tx:
            return [DayTotal(*row) for row in await tx.connection.execute(MESSAGES_BY_DAY, values)]

    async def expenses_by_day(
        self, tenant_id: TenantId, period: Period, zone: str
    ) -> Sequence[DayTotal]:
        which = CashBookFilter(kinds=frozenset({CashEntryKind.EXPENSE}))
        async with Transaction(self._database, tenant_id, tuning=FORCE_REPLAN) as tx:
            sums = await read_sums(tx.connection, tenant_id, period, zone, which)
        return [
            DayTotal(spent.day, Metric.EXPENSES, spent.currency, -spent.amount)
            for spent in sums
            if spent.category and ExpenseCategory(spent.category).lowers_profit
        ]

    async def lost_sales(self, shop: TenantRow, period: Period, *, limit: int) -> list[LostTotal]:
        async with Transaction(self._database, shop.id, tuning=FORCE_REPLAN) as tx:
            execute = tx.connection.execute
            reasons = (await execute(lost_sales.totals_by_reason(shop, period))).all()
            items = (await execute(lost_sales.items_by_reason(shop, period, limit))).all()
            latest = {
                reason: await execute(lost_sales.latest_of_reason(shop, period, reason, limit))
                for reason, _, _ in reasons
            }
        waiting = await self.waiting_chats(shop, period) if reasons else set()

        def to_sale(reason: str, row: Row[Any]) -> LostSale:
            by_ai = row.was_ai_only and (row.day, row.conversation_id) not in waiting
            basket = Money(row.basket, shop.currency)
            return LostSale(row.conversation_id, row.day, reason, row.item, basket, by_ai)

        return [
            LostTotal(
                reason=reason,
                chats=chats,
                basket=basket,
                items={row.item: row.chats for row in items if row.reason == reason},
                latest=tuple(to_sale(reason, row) for row in latest[reason]),
            )
            for reason, chats, basket in reasons
        ]

    async def lost_ai_chats(self, shop: TenantRow, period: Period) -> set[tuple[date, UUID]]:
        async with Transaction(self._database, shop.id, tuning=FORCE_REPLAN) as tx:
            rows = await tx.connection.execute(lost_sales.ai_only_chats(shop, period))
        return {(day, chat) for day, chat in rows}

    async def gains_and_losses_by_day(
        self, tenant_id: TenantId, period: Period, zone: str
    ) -> Sequence[DayTotal]:
        start, end = bounds(period, zone)
        values = {"tenant": tenant_id, "zone": zone, "start": start, "end": end}
        rows = await self._execute(tenant_id, text(GAINS_AND_LOSSES), values)
        return [DayTotal(*row) for row in rows]

    async def unpaid_sales(self, tenant_id: TenantId) -> Sequence[UnpaidTotal]:
        async with Transaction(self._database, tenant_id, tuning=FORCE_REPLAN) as tx:
            rows = await tx.connection.execute(text(UNPAID_SALES), {"tenant": tenant_id})
        return [UnpaidTotal(*row) for row in rows]

    async def waiting_chats(self, shop: TenantRow, period: Period) -> set[tuple[date, UUID]]:
        waits = waits_of_chats(shop.timezone, period.first, period.last).c
        query = select(waits.day, waits.conversation_id)
        query = query.where(lost_sales.was_ai_only(shop.id, waits.conversation_id, waits.day))
        rows = await self._execute(shop.id, query, {"tenant": shop.id})
        return {(day, chat) for day, chat in rows}

    async def by_key(
        self,
        tenant_id: TenantId,
        metric: Metric,
        period: Period,
        *,
        limit: int,
        keys: Sequence[str] | None = None,
    ) -> dict[str, int]:
        values = period_parts(period) | {
            "tenant": tenant_id,
            "metric": metric,
            "keys": keys,
            "limit": limit,
        }
        return {row.key: row.value for row in await self._execute(tenant_id, _BY_KEY, values)}

    async def units_by_key(
        self,
        tenant_id: TenantId,
        metric: Metric,
        period: Period,
        *,
        limit: int,
        keys: Sequence[str] | None = None,
    ) -> dict[str, Decimal]:
        values = {"tenant": tenant_id, "metric": metric, "keys": keys, "limit": limit}
        rows = await self._execute(tenant_id, _UNITS_BY_KEY, period_parts(period) | values)
        return {key: Decimal(value) / MAX_STEPS for key, value in rows if value}

    async def by_axis(
        self, tenant_id: TenantId, period: Period, *, limit: int
    ) -> Sequence[AxisTotal]:
        values = period_parts(period) | {"tenant": tenant_id, "limit": limit}
        values["metric"] = Metric.VARIANT_UNITS
        return [AxisTotal(*row) for row in await self._execute(tenant_id, _BY_AXIS, values)]

    async def booked(self, tenant_id: TenantId, period: Period, zone: str) -> Sequence[OrderId]:
        query = booked_orders(tenant_id, *bounds(period, zone))
        async with Transaction(self._database, tenant_id, tuning=FORCE_REPLAN) as tx:
            return sorted(await tx.connection.scalars(query), reverse=True)

    async def figures(
        self, tenant_id: TenantId, order_ids: Sequence[OrderId]
    ) -> Mapping[OrderId, Sequence[OrderFigure]]:
        found: dict[OrderId, list[OrderFigure]] = {each: [] for each in order_ids}
        async with Transaction(self._database, tenant_id, tuning=FORCE_REPLAN) as tx:
            rows = await tx.connection.execute(_OF_ORDERS, {"tenant": tenant_id, "ids": order_ids})
        for order_id, *figure in rows:
            found[order_id].append(OrderFigure(*figure))
        return found


async def remove_facts(
    connection: AsyncConnection, tenant_id: TenantId, subjects: Sequence[UUID]
) -> None:
    """Take deleted conversations out of the totals now, instead of at the next refresh."""
    since = [datetime.fromtimestamp(0, UTC)] * len(subjects)
    values = {"tenant": tenant_id, "ids": subjects, "since": since, "zone": "UTC"}
    for statement in (_AWAIT_LOCK, _SUBTRACT_OLD_FACTS, _DELETE_EMPTY_TOTALS):
        await connection.execute(statement, values)


async def anonymise_facts(
    connection: AsyncConnection, tenant_id: TenantId, subject: UUID, *, timezone: str
) -> None:
    """Keep the counts of a conversation that is about to be deleted, without its words."""
    await remove_facts(connection, tenant_id, [subject])
    since = [datetime.fromtimestamp(0, UTC)]
    values = {"tenant": tenant_id, "ids": [subject], "since": since, "zone": timezone}
    await connection.execute(_ADD_ANONYMOUS_FACTS, values)


async def _refresh_batch(connection: AsyncConnection, tenant_id: TenantId) -> int | None:
    """Replace the facts of some changed subjects, and return the number of changes taken.

    Returns ``None`` if another refresh of the shop is running.
    """
    tenant = {"tenant": tenant_id}
    if not await connection.scalar(_HAS_CHANGES, tenant):
        return 0
    if not await connection.scalar(_TRY_LOCK, tenant):
        return None
    batch = (await connection.execute(_TAKE_CHANGES, tenant | {"limit": CHANGES_PER_BATCH})).one()
    if batch.ids:
        values = tenant | batch._asdict()
        await connection.execute(_SUBTRACT_OLD_FACTS, values)
        await connection.execute(_ADD_NEW_FACTS, values)
        await connection.execute(_DELETE_EMPTY_TOTALS, tenant)
    return int(batch.taken)


def period_parts(period: Period) -> dict[str, object]:
    """Return the parameters of `TOTALS_OF_PERIOD`."""
    until = period.last + timedelta(days=1)
    start, end = _whole_months(period.first, until)
    return {"first": period.first, "months_from": start, "months_until": end, "until": until}


def _whole_months(first: date, until: date) -> tuple[date, date]:
    """Return the range of the whole months within a range of days; it may be empty."""
    start = first if first.day == 1 else next_month(first)
    end = until.replace(day=1)
    return (start, end) if start < end else (until, until)
