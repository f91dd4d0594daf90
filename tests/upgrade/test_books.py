"""The reports of earlier releases keep their figures, and the cash book agrees with them."""

from collections import Counter
from datetime import date, datetime, timedelta

import pytest

from commerce_agent.application.ports.cash_book import PAYMENT_KINDS, CashBookFilter, CashEntryKind
from commerce_agent.application.ports.reports import Metric
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.reports.cash_book import SqlCashBookQueries
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from shared.kernel.ids import new_id
from shared.persistence.database import open_database
from shared.persistence.migrate import migrate
from tests.support import rows
from tests.upgrade.release import RELEASE_0_1, RELEASE_0_2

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
