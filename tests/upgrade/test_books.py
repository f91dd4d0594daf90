"""The reports of earlier releases keep their figures, and the cash book agrees with them."""

from collections import Counter
from datetime import UTC, date, datetime, timedelta
from uuid import UUID

import pytest

from ai_platform.backup.installation import temporary_server
from ai_platform.embedded.data_dir import DataDir
from ai_platform.embedded.prepare import prepare_database
from commerce_agent.application.ports.cash_book import PAYMENT_KINDS, CashBookFilter, CashEntryKind
from commerce_agent.application.ports.reports import Metric
from commerce_agent.application.services.reports.sales_rows import SalesRow
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.orders.queries import SqlOrderQueries
from commerce_agent.infrastructure.persistence.reports.cash_book import SqlCashBookQueries
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from shared.config.settings import DatabaseSettings
from shared.kernel.ids import new_id
from shared.persistence.database import open_database
from shared.persistence.migrate import migrate
from shared.persistence.roles import OWNER, RUNTIME
from tests.support import rows
from tests.upgrade.make_fixture_0_6 import GROCERY
from tests.upgrade.make_fixture_0_7 import STALL
from tests.upgrade.make_fixture_0_8 import BAKERY, KIOSK
from tests.upgrade.release import RELEASE_0_1, RELEASE_0_2, RELEASES, read_rows

MARCH = Period(date(2026, 3, 1), date(2026, 3, 31))
NOON = datetime.fromisoformat("2026-03-01T12:00+07:00")
POSTINGS = {
    "paid": ("captured", "allocated"),
    "reversed": ("allocated", "captured"),
    "refunded": ("allocated", "refunded"),
}


async def an_order(db, tenant, total, *payments, **columns):
    """Write an order as a release left it. A payment maps what happened to its day of March."""
    order_id = new_id()
    order = {"tenant_id": tenant, "id": order_id, "number": order_id.hex[-12:], "currency": "IDR"}
    order |= {"subtotal": total, "total": total, "confirmed_at": NOON, "expires_at": NOON}
    customer = await rows.a_customer(db, tenant, address=str(order_id))
    await rows.insert(db, "orders", order | {"customer_id": customer} | columns)
    line = {"tenant_id": tenant, "order_id": order_id, "variant_id": new_id(), "position": 0}
    line |= {"product_id": new_id(), "sku": "KM", "name": "Kemeja"}
    await rows.insert(db, "order_lines", line | {"unit_price": total, "quantity": 1})
    for steps in payments:
        payment = await rows.a_payment(
            db, tenant, order_id=order_id, account_id=new_id(), status=list(steps)[-1]
        )
        for step, day in steps.items():
            entry = {"tenant_id": tenant, "posting_id": new_id(), "payment_id": payment}
            entry |= {"currency": "IDR", "created_at": NOON + timedelta(days=day - 1)}
            for account, amount in zip(POSTINGS[step], (total, -total), strict=True):
                side = {"id": new_id(), "account": account, "amount": amount}
                await rows.insert(db, "ledger_entries", entry | side)


@pytest.mark.parametrize("release", [RELEASE_0_1, RELEASE_0_2], ids=lambda r: r.name)
async def test_a_payment_that_a_release_reversed_is_no_sale(postgres, release):
    db = await postgres.database_at(release.schema)
    try:
        tenant = await rows.a_tenant(db)
        tables = ("orders", "order_lines", "payments")
        for table in (*tables, "ledger_entries"):
            await db.execute(f"ALTER TABLE {table} DISABLE TRIGGER ALL")
        undone = {"paid": 1, "reversed": 2}
        await an_order(db, tenant, 1, {"paid": 1}, status="shipped")
        await an_order(db, tenant, 20, undone, status="confirmed")
        await an_order(db, tenant, 300, undone, {"paid": 3}, status="paid")
        await an_order(db, tenant, 4000, undone, status="refunded", is_reversed=True)
        await an_order(db, tenant, 50000, {"paid": 1, "refunded": 4}, status="refunded")

        await migrate(db.owner_url)

        async with open_database(db.settings) as database:
            totals = SqlReportTotals(database)
            book = SqlCashBookQueries(database)
            assert await totals.refresh(tenant, seconds=60)
            found = await totals.by_day(tenant, list(Metric), MARCH)
            entries = await book.entries(
                tenant,
                MARCH,
                "Asia/Jakarta",
                CashBookFilter(kinds=PAYMENT_KINDS | {CashEntryKind.EXPENSE}),
                limit=50,
                cursor=None,
            )
    finally:
        await postgres.drop(db)

    days = {metric: Counter() for metric in (*Metric, "cash")}
    for day, metric, _, value in found:
        days[metric][day.day] += value
    for entry in entries.data:
        days["cash"][entry.day.day] += entry.amount.amount
    assert days["sales"] == days["charges"] == days["method_sales"] == {1: 50001, 3: 300}
    assert days["orders_paid"] == days["method_orders"] == {1: 2, 3: 1}
    assert days["product_sales"] == {1: 1, 3: 300}
    assert (days["refunds"], days["reversals"]) == ({4: 50000}, {})
    assert days["unapplied"] == {1: 4320, 2: -4320}
    assert days["cash"] == {1: 54321, 2: -4320, 3: 300, 4: -50000}


@pytest.mark.parametrize("release", RELEASES, ids=lambda r: r.name)
async def test_the_orders_that_a_release_stored_keep_their_figures(release, old_data_dir):
    today = datetime.now(UTC).date()
    week = Period(today - timedelta(days=5), today + timedelta(days=1))
    sums = Counter()
    cash = 0
    orders = {}
    async with temporary_server(DataDir(old_data_dir)) as postgres:
        before = await read_rows(postgres.url(OWNER, "ai_platform"))
        # test_upgrade.py compares these shops with the figures that their release gave
        slugs = ("dress-laras", GROCERY, STALL, BAKERY, KIOSK)
        others = {row["id"] for row in before["tenants"] if row["slug"] in slugs}
        for table in ("orders", "payments"):
            before[table] = [row for row in before[table] if row["tenant_id"] not in others]
        await prepare_database(postgres)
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
