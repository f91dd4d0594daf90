"""Fees, bookings and cashiers of release 0.3.0 in today's cash book."""

from datetime import date, datetime, timedelta

from commerce_agent.application.ports.cash_book import CashBookFilter
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.reports.cash_book import SqlCashBookQueries
from shared.kernel.ids import new_id
from shared.persistence.database import open_database
from shared.persistence.migrate import migrate
from tests.support import rows
from tests.upgrade.release import RELEASE_0_3

MARCH = Period(date(2026, 3, 1), date(2026, 3, 31))
BOOKED = datetime.fromisoformat("2026-03-01T12:00+07:00")
REMITTED = BOOKED + timedelta(days=4)
TABLES = ("orders", "payments", "ledger_entries")


async def a_remitted_order(db, tenant, actor):
    """Write a COD order of Rp112.000, booked for Rp12.000, whose courier kept Rp15.360."""
    order, ours = new_id(), {"tenant_id": tenant}
    values = {"id": order, "number": order.hex[-12:], "currency": "IDR", "status": "delivered"}
    values |= {"subtotal": 112_000, "total": 112_000, "confirmed_at": BOOKED}
    customer = await rows.a_customer(db, tenant, address=str(order))
    await rows.insert(db, "orders", ours | values | {"customer_id": customer})
    await db.execute(
        "UPDATE orders SET write_offs = jsonb_build_array(jsonb_build_object("
        " 'kind', 'collection_fee', 'amount', 15360, 'reason', '', 'actor', $2::text,"
        " 'at', $3::timestamptz)) WHERE id = $1",
        *(order, actor, REMITTED),
    )
    parcel = dict.fromkeys(("courier", "service", "collection"), "x") | {"grams": 1, "units": 1}
    parcel |= {"provider": "biteship", "status": "delivered", "price": 12_000, "cod_amount": 1}
    parcel |= {"id": new_id(), "order_id": order, "created_at": BOOKED}
    await rows.insert(db, "shipments", ours | parcel)
    payment = await rows.a_payment(db, tenant, order_id=order, account_id=new_id(), status="paid")
    entry = {"posting_id": new_id(), "payment_id": payment, "currency": "IDR", "actor": actor}
    for account, amount in (("captured", 96_640), ("allocated", -96_640)):
        side = {"id": new_id(), "account": account, "amount": amount, "created_at": REMITTED}
        await rows.insert(db, "ledger_entries", ours | entry | side)


async def test_earlier_costs_count_once_on_their_days_and_a_unique_name_gets_its_id(postgres):
    db = await postgres.database(migrated=False)
    try:
        await migrate(db.owner_url, RELEASE_0_3.schema)
        tenant, members = await rows.a_tenant(db), {}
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
