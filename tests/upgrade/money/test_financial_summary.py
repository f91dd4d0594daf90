"""An order of release 0.3.0 in today's financial summary."""

from datetime import UTC, date, datetime

from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.reports.summary import SqlSummaryQueries
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from commerce_agent.infrastructure.persistence.tenants.queries import SqlTenantQueries
from shared.kernel.ids import new_id
from shared.persistence.database import open_database
from shared.persistence.migrate import migrate
from tests.support import rows
from tests.upgrade.money.remitted_order import TABLES, a_remitted_order
from tests.upgrade.release import RELEASE_0_3


async def test_an_earlier_order_counts_on_the_day_of_its_event(postgres):
    db = await postgres.database_at(RELEASE_0_3.schema)
    try:
        tenant = await rows.a_tenant(db)
        for table in TABLES:
            await db.execute(f"ALTER TABLE {table} DISABLE TRIGGER ALL")
        await a_remitted_order(db, tenant, "Ani")
        [(order_id, total)] = await db.fetch(
            "UPDATE orders SET fulfilment_status = 'delivered' RETURNING id, total"
        )
        event = {"id": new_id(), "tenant_id": tenant, "name": "order.shipped", "version": 1}
        event["occurred_at"] = datetime(2026, 3, 3, tzinfo=UTC)
        await rows.insert(db, "domain_events", event | {"body": {"order_id": str(order_id)}})

        await migrate(db.owner_url)

        async with open_database(db.settings) as database:
            assert await SqlReportTotals(database).refresh(tenant, seconds=60)
            shop = await SqlTenantQueries(database).get(tenant)
            days = (date(2026, 3, day) for day in (3, 5))
            queries = SqlSummaryQueries(database)
            sent, paid = [await queries.sums(shop, Period(e, e)) for e in days]
    finally:
        await postgres.drop(db)

    assert sent.flows.sold == sent.closing.with_couriers + sent.closing.owed == total
    assert (paid.received, paid.flows.withheld) == (total - 15_360, 15_360)
    assert (paid.closing.with_couriers, paid.closing.owed, paid.flows.returned) == (0, 0, 0)
