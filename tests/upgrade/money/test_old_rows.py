"""What 0.8.0 still completed on each read or in a sweep is stored, or queued, once."""

import json
from datetime import timedelta

from shared.kernel.ids import new_id
from shared.persistence.migrate import migrate
from tests.support import rows
from tests.upgrade.money.remitted_order import BOOKED, TABLES

SENT = {"payment_method": "cod", "fulfilment_status": "delivered"}
FEE = json.dumps([{"kind": "collection_fee", "amount": 10}])


class OldShop:
    """Writes named rows as they are, without the triggers."""

    def __init__(self, db, tenant, customer):
        self.db = db
        self.ours = {"tenant_id": tenant}
        self.customer = customer
        self.names = {}

    async def order(self, name, **columns):
        key = new_id()
        self.names[str(key)] = name
        row = {"id": key, "number": name, "currency": "IDR", "customer_id": self.customer}
        row |= {"status": "delivered", "derived_version": 1, "due_date_version": 1}
        await rows.insert(self.db, "orders", self.ours | row | {"updated_at": BOOKED} | columns)
        return key

    async def receipt(self, name, order, amount, **columns):
        row = {"id": new_id(), "order_id": order, "reference": name, "recorded_by": "Ani"}
        row |= {"status": "paid", "status_at": BOOKED, "closes_at": BOOKED, "is_production": True}
        row |= {"currency": "IDR", "paid_currency": "IDR"}
        row |= dict.fromkeys(("amount", "captured", "allocated"), amount)
        await rows.insert(self.db, "payments", self.ours | row | columns)
        return row["id"]

    async def amounts(self, column):
        found = await self.db.fetch(
            f"SELECT reference, key, value::int FROM payments, jsonb_each_text({column})"
        )
        return {(receipt, self.names[order]): amount for receipt, order, amount in found}

    async def numbers(self, where):
        return {row[0] for row in await self.db.fetch(f"SELECT number FROM orders WHERE {where}")}


async def old_shop(postgres):
    db = await postgres.database_at("0209")
    tenant = await rows.a_tenant(db)
    for table in TABLES:
        await db.execute(f"ALTER TABLE {table} DISABLE TRIGGER ALL")
    return OldShop(db, tenant, await rows.a_customer(db, tenant))


async def test_old_receipts_get_their_fees_debts_and_transactions(postgres):
    shop = await old_shop(postgres)
    db = shop.db
    try:
        first = await shop.order("first", write_offs=FEE, **SENT)
        second = await shop.order("second", **SENT)
        swap = await shop.order("swap", adjustments='{"exchange_of": "first"}', **SENT)
        moved = json.dumps({str(second): 30, str(swap): 20})
        shared = await shop.receipt("shared", first, 120, moved=moved)
        with_deposit = await shop.order("with deposit", deposit=40, **SENT)
        await shop.receipt("deposit", with_deposit, 40)
        await shop.receipt("rest", with_deposit, 60, is_remittance=True)
        await shop.receipt("transfer", await shop.order("prepaid"), 50)
        await shop.receipt("noted", await shop.order("early", **SENT), 50, remitted="{}")
        for seconds in (0.1, 0.2, 5):
            entry = {"id": new_id(), "posting_id": new_id(), "payment_id": shared, "amount": 1}
            entry |= {"account": "captured", "currency": "IDR", "transaction_at": None}
            entry["created_at"] = BOOKED + timedelta(seconds=seconds)
            await rows.insert(db, "ledger_entries", shop.ours | entry)

        await migrate(db.owner_url)

        assert await shop.amounts("kept_fees") == {("shared", "first"): 10}
        assert await shop.amounts("remitted") == {
            ("shared", "first"): 100,
            ("shared", "second"): 30,
            ("rest", "with deposit"): 60,
        }
        assert await shop.numbers("collected_at IS DISTINCT FROM updated_at") == {"prepaid"}
        assert await db.fetchval("SELECT count(DISTINCT transaction_at) FROM ledger_entries") == 2
    finally:
        await postgres.drop(db)


async def test_what_the_sweeps_had_not_reached_is_handed_to_the_workers(postgres):
    shop = await old_shop(postgres)
    db = shop.db
    owed = {"status": "confirmed", "due_at": BOOKED, "outstanding": 50}
    try:
        await shop.order("part paid", paid=10, **owed)
        await shop.order("undated", status="paid", due_date_version=0)
        await shop.order("without account", awaits_remittance=True, **owed, **SENT)
        await shop.order("old debt", is_opening_balance=True, **owed)
        for name in ("is_outdated", "lacks_summary", "current"):
            facts = {"subject_id": await shop.order(name), "day": BOOKED.date(), "figures": "[]"}
            facts |= {marker: marker == name for marker in ("is_outdated", "lacks_summary")}
            await rows.insert(db, "report_facts", shop.ours | facts)

        await migrate(db.owner_url)

        assert await shop.numbers("derived_version <> version") == {"part paid", "undated"}
        queued = "id::text IN (SELECT key FROM queue_messages WHERE kind = 'order.expire')"
        assert await shop.numbers(queued) == {"without account"}
        counted_again = await shop.numbers("id IN (SELECT subject_id FROM report_changes)")
        assert counted_again == {"is_outdated", "lacks_summary", "old debt"}
    finally:
        await postgres.drop(db)
