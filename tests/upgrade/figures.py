"""Compare the migrated reports and cash book with the orders that a release stored."""

from collections import Counter
from datetime import UTC, datetime, timedelta
from uuid import UUID

from commerce_agent.application.ports.cash_book import PAYMENT_KINDS, CashBookFilter, CashEntryKind
from commerce_agent.application.ports.reports import Metric
from commerce_agent.application.services.reports.sales_rows import SalesRow
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.orders.queries import SqlOrderQueries
from commerce_agent.infrastructure.persistence.reports.cash_book import SqlCashBookQueries
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from shared.config.settings import DatabaseSettings
from shared.persistence.database import open_database
from shared.persistence.roles import RUNTIME
from tests.upgrade.make_fixture_0_6 import GROCERY
from tests.upgrade.make_fixture_0_7 import STALL
from tests.upgrade.make_fixture_0_8 import BAKERY, KIOSK
from tests.upgrade.release import RELEASE_0_1


async def check_the_figures(release, postgres, before):
    today = datetime.now(UTC).date()
    week = Period(today - timedelta(days=5), today + timedelta(days=1))
    sums = Counter()
    cash = 0
    orders = {}
    # test_upgrade.py compares these shops with the figures that their release gave
    slugs = ("dress-laras", GROCERY, STALL, BAKERY, KIOSK)
    others = {row["id"] for row in before["tenants"] if row["slug"] in slugs}
    before = {
        table: [row for row in before[table] if row["tenant_id"] not in others]
        for table in ("orders", "payments")
    }
    settings = DatabaseSettings(database_url=postgres.url(RUNTIME, "ai_platform"))
    async with open_database(settings) as database:
        totals = SqlReportTotals(database)
        book = SqlCashBookQueries(database)
        for tenant in {UUID(row["tenant_id"]) for row in before["orders"]}:
            assert await totals.refresh(tenant, seconds=60)
            for _, metric, key, value in await totals.by_day(tenant, list(Metric), week):
                sums[metric, key] += value
            cash += sum(
                s.amount
                for s in await book.sums(
                    tenant,
                    week,
                    "UTC",
                    CashBookFilter(kinds=PAYMENT_KINDS | {CashEntryKind.EXPENSE}),
                )
            )
            for order in (await SqlOrderQueries(database).list(tenant)).data:
                orders[str(order.id)] = order

    paid = [row["total"] for row in before["orders"] if row["status"] in ("shipped", "delivered")]
    refunded = sum(row["refunded"] for row in before["payments"])
    assert (sum(paid), refunded > 0) == (
        (36_000, False) if release is RELEASE_0_1 else (196_000, True)
    )
    report = SalesRow.of(today, sums, "IDR")
    assert (report.sales.amount, report.orders_paid) == (sum(paid), len(paid))
    assert (report.refunds.amount, report.part_payments.amount) == (refunded, 0)
    assert report.revenue.amount == report.net_cash.amount == cash == sum(paid) - refunded
    for row in (row for row in before["orders"] if row["number"]):
        order = orders[row["id"]]
        due = row["total"] if row["status"] == "confirmed" else 0
        assert (order.status, order.total.amount) == (row["status"], row["total"])
        returned = sum(p["refunded"] for p in before["payments"] if p["order_id"] == row["id"])
        assert order.amount_paid.amount == row["total"] - due - returned
        assert order.amount_due.amount == due
