"""Fees, bookings and cashiers of release 0.3.0 in today's cash book."""

from datetime import date

from commerce_agent.application.ports.cash_book import CashBookFilter
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.reports.cash_book import SqlCashBookQueries
from shared.kernel.ids import new_id
from shared.persistence.database import open_database
from shared.persistence.migrate import migrate
from tests.support import rows
from tests.upgrade.money.remitted_order import TABLES, a_remitted_order
from tests.upgrade.release import RELEASE_0_3

MARCH = Period(date(2026, 3, 1), date(2026, 3, 31))


async def test_earlier_costs_count_once_on_their_days_and_a_unique_name_gets_its_id(postgres):
    db = await postgres.database_at(RELEASE_0_3.schema)
    try:
        tenant = await rows.a_tenant(db)
        members = {}
        for table in TABLES:
            await db.execute(f"ALTER TABLE {table} DISABLE TRIGGER ALL")
        for name in ("Ani", "Siti", "Siti"):
            members[name] = new_id()
            member = {"id": members[name], "name": name, "email": f"{new_id()}@example.com"}
            await rows.insert(db, "memberships", member | {"tenant_id": tenant, "role": "agent"})
        for name in members:
            await a_remitted_order(db, tenant, name)

        await migrate(db.owner_url)
        await db.execute("UPDATE memberships SET name = 'Ani B.' WHERE name = 'Ani'")

        async with open_database(db.settings) as database:
            book = SqlCashBookQueries(database)
            sums = await book.sums(tenant, MARCH, "Asia/Jakarta", CashBookFilter())
    finally:
        await postgres.drop(db)

    spent = [each for each in sums if each.kind == "expense"]
    by_day = {day: -sum(each.amount for each in spent if each.day.day == day) for day in (1, 5)}
    assert by_day == {1: 2 * 12_000, 5: 2 * 15_360}
    named = {(each.member, each.member_id) for each in sums if each.member}
    assert named == {("Ani", members["Ani"]), ("Siti", None)}
